import { fileURLToPath } from 'node:url'
import { connectGroup, type GroupClient, type GroupEvent, type Member as Process } from '../../src/client/index.ts'
import { Child } from './child.ts'
import type { Host } from './hosts/host.ts'

/** A member of a process group on a corosync or Muster node, which records the events that it receives. */
export interface RecordingClient {
  readonly node: number
  /** The received events, each as one line of `formatEvent`. */
  readonly told: readonly string[]
  /** Messages are sent in the order of the calls. */
  readonly send: (body: Uint8Array) => void
  /** Disconnects without leaving the group first. */
  readonly close: () => Promise<void>
}

const program = fileURLToPath(new URL('../../../conformance/examples/clients/cpg-client.py', import.meta.url))

/** A group member on a host with corosync. It is cpg-client.py, a client over libcpg. */
export function libcpgClient(host: Host, group: string): RecordingClient {
  const told: string[] = []
  const child = new Child(host.inside('python3', program, group), { hasInput: true, seconds: Infinity })
  async function read(): Promise<void> {
    for (let line = await child.line(); ; line = await child.line()) {
      const event = JSON.parse(line) as GroupEvent & { readonly body?: string }
      const body = event.body === undefined ? {} : { body: Uint8Array.from(Buffer.from(event.body, 'base64')) }
      told.push(formatEvent({ ...event, ...body } as GroupEvent))
    }
  }
  // It reads until the client ends.
  read().catch(() => undefined)
  return {
    node: host.id,
    told,
    close: async () => void (await child.kill()),
    send: body => child.write(`send ${Buffer.from(body).toString('base64')}\n`),
  }
}

/** A client over the control socket of a Muster node. */
export async function controlSocketClient(node: number, socket: string, group: string): Promise<RecordingClient> {
  const told: string[] = []
  const client: GroupClient = await connectGroup({ socket, onEvent: event => told.push(formatEvent(event)) })
  await client.join(group)
  return {
    node,
    told,
    send: body => {
      client.send(body).catch(error => told.push(`could not send: ${error.message}`))
    },
    close: client.close,
  }
}

/** Formats an event as one line that is equal at all receivers. A long body is shown by its start, size and checksum. */
function formatEvent(event: GroupEvent): string {
  const names = (all: readonly (Process & { readonly reason?: string })[]) =>
    all
      .map(({ node, pid, reason }) => `${node}:${pid}${reason === undefined ? '' : ` ${reason}`}`)
      .sort()
      .join(', ')
  switch (event.event) {
    case 'deliver': {
      const { node, pid, body } = event
      const text = Buffer.from(body).toString('utf8')
      const sum = body.reduce((hash, byte) => (hash * 31 + byte) % 1_000_003, 7)
      return `${node}:${pid} says ${text.length < 40 ? text : `${text.slice(0, 20)}… (${body.byteLength}, ${sum})`}`
    }
    case 'configuration': {
      const changes = [`left ${names(event.left)}`, `joined ${names(event.joined)}`]
      return `members ${names(event.members)}; ${changes.join('; ')}`
    }
    case 'ring':
      return `ring ${event.ring} of ${event.members.join(' ')}`
    case 'missed':
      return 'missed'
    default:
      return `${event.event} at ${event.waiting}`
  }
}
