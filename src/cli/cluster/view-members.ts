import { connectViews, type ViewName, type ViewsClient, type ViewsEvent } from '../../client/index.ts'

/** The member processes of a group with views, one for each node. */
interface ViewMembers {
  /** Resolves when all members have disconnected. */
  readonly close: () => Promise<void>
}

interface MembersOptions {
  readonly group: string
  readonly nodes: readonly { readonly id: number; readonly socket: string }[]
  /** Prints a progress line. */
  readonly print: (line: string) => void
}

/** The delay before a member reconnects to its node, in milliseconds. */
const reconnectMs = 200

/**
 * Each member outlives its node and rejoins with its state, which is its last view and the number of messages received. An evicted member
 * discards that state and joins again. In every view the lowest member sends one message.
 */
export function viewMembers({ group, nodes, print }: MembersOptions): ViewMembers {
  const clients = new Map<number, ViewsClient>()
  let closing = false

  async function runMember(id: number, socket: string): Promise<void> {
    let lastView: ViewName | undefined
    let received = 0
    const report = (what: string) => print(`the process on node ${id}: ${what}`)

    function handleEvent(event: ViewsEvent): void {
      const client = clients.get(id)
      if (event.event === 'message') received++
      const text = eventText(event, received)
      if (text !== undefined) report(text)
      if (event.event === 'view') {
        lastView = event.view
        if (event.members[0]?.node === id)
          client?.send(Buffer.from(`of ${event.view.generation}`)).catch(() => undefined)
      }
      if (event.event !== 'evicted') return
      lastView = undefined
      received = 0
      client?.join(group).catch(() => undefined)
    }

    while (!closing) {
      const client = await connectViews({ socket, onEvent: handleEvent }).catch(() => undefined)
      if (client) {
        clients.set(id, client)
        if (lastView) report(`is back with the state of ${viewText(lastView)}`)
        await client.join(group, lastView).catch((error: Error) => report(error.message))
        await client.closed
        clients.delete(id)
        if (!closing) report('its node is gone')
      }
      await new Promise(resolve => setTimeout(resolve, reconnectMs))
    }
  }

  const running = nodes.map(({ id, socket }) => runMember(id, socket))
  return {
    close: async () => {
      closing = true
      await Promise.all([...clients.values()].map(client => client.close()))
      await Promise.all(running)
    },
  }
}

function eventText(event: ViewsEvent, received: number): string | undefined {
  switch (event.event) {
    case 'view': {
      const names = (nodes: readonly number[], what: string) => (nodes.length > 0 ? `, ${what} ${nodes.join(' ')}` : '')
      const members = event.members.map(one => one.node).join(' ')
      const changes = names(event.joined, 'joined') + names(event.left, 'left')
      return `${viewText(event.view)} of ${members}${changes}`
    }
    case 'blocked':
      return event.reason === 'nobody' ? undefined : `blocked: ${event.reason}`
    case 'evicted':
      return `evicted (${event.reason}) by ${viewText(event.by)}; discards the messages it received (${received}) and restarts`
    case 'unsent':
      return `${event.count} of its messages were not sent`
    default:
      return undefined
  }
}

function viewText({ lineage, generation }: ViewName): string {
  return `view ${generation} of lineage ${lineage}`
}
