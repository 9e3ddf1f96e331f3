import { createHash } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { connectViews, type ViewName, type ViewsEvent } from '../../../src/client/index.ts'
import type { Random } from '../../../src/core/random.ts'
import type { Chain, Entry } from './history.ts'

export interface Application {
  readonly history: readonly Entry[]
  readonly state: () => Chain | undefined
  /** Loses the state, as after the replacement of a disk. */
  readonly forget: () => void
  /** The process stays away until `resume`. */
  readonly suspend: () => Promise<void>
  readonly resume: () => void
  readonly stop: () => Promise<void>
}

interface Options {
  readonly node: number
  readonly socket: string
  readonly group: string
  /** Whether the application opens the group itself. */
  readonly opens: boolean
  readonly random: Random
}

const keyOf = ({ lineage, generation }: ViewName): string => `${lineage}#${generation}`

/** A replicated hash chain, which keeps its state while its node is down. The members send it to those that join. */
export function application({ node, socket, group, opens, random }: Options): Application {
  const history: Entry[] = []
  let state: Chain | undefined
  let last: ViewName | undefined
  let held: string[] = []
  let [sent, isWanted, isStopped] = [0, true, false]
  let close = (): Promise<void> => Promise.resolve()

  function apply(operation: string): void {
    const { count, hash } = state as Chain
    state = {
      count: count + 1,
      hash: createHash('md5')
        .update(hash + operation)
        .digest('hex')
        .slice(0, 8),
    }
  }

  function receive(view: ViewName, body: string): void {
    const [kind, of, snapshot = ''] = body.split(' ')
    if (kind === 'op' && state) apply(body)
    else if (kind === 'op') held.push(body)
    else if (!state && of === keyOf(view)) {
      state = JSON.parse(snapshot) as Chain
      held.forEach(apply)
    }
  }

  async function session(): Promise<void> {
    const client = await connectViews({ socket, onEvent })
    const join = (): Promise<void> => {
      const remembers = state && last
      history.push({ event: 'join', remembers: remembers !== undefined })
      return (opens ? client.open : client.join)(group, remembers)
    }
    function onEvent(event: ViewsEvent): void {
      if (event.event === 'message') {
        const body = Buffer.from(event.body).toString().trimEnd()
        history.push({ ...event, body })
        receive(event.view, body)
        return
      }
      if (event.event === 'view') {
        ;[last, held] = [event.view, []]
        if (event.joined.length === event.members.length) state = { count: 0, hash: event.view.lineage }
        else if (event.joined.includes(node)) state = undefined
        if (state) client.send(Buffer.from(`state ${keyOf(last)} ${JSON.stringify(state)}`)).catch(() => undefined)
      }
      history.push({ ...event, ...(state && { state }) } as Entry)
      if (event.event !== 'evicted') return
      ;[state, last] = [undefined, undefined]
      join().catch(client.close)
    }
    let isOpen = true
    close = client.close
    void client.closed.then(() => (isOpen = false))
    await join().catch(client.close)
    while (isOpen) {
      const body = `op ${node} ${++sent}`
      const padded = body.padEnd(random.between(0, 9) === 0 ? 5000 : 0)
      // The answer may be read together with later events, so the entry cannot wait for it.
      history.push({ event: 'sent', body })
      await client.send(Buffer.from(padded)).catch(() => history.push({ event: 'refused', body }))
      await sleep(random.between(0, 1) * random.between(0, 1200))
      if (!isWanted) await client.close()
    }
    history.push({ event: 'closed' })
  }

  const running = (async () => {
    while (!isStopped) {
      if (isWanted) await session().catch(() => undefined)
      await sleep(200)
    }
  })()
  const suspend = (): Promise<void> => {
    isWanted = false
    return close()
  }
  return {
    history,
    state: () => state,
    forget: () => ([state, last] = [undefined, undefined]),
    suspend,
    resume: () => (isWanted = true),
    stop: async () => {
      isStopped = true
      await suspend()
      await running
    },
  }
}
