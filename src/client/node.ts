import type { Socket } from 'node:net'
import { createInterface } from 'node:readline'
import { connectTrusted } from '../os/trust.ts'
import { GroupError, readLine } from './connection.ts'

export interface NodeOptions {
  /** The control socket of a running ring node, or of a satellite, which is a node outside the ring. */
  readonly socket: string
}

export interface ListedNode {
  readonly node: number
  readonly name?: string
}

export interface NodeLists {
  /** The configured ring nodes, and any other current members. `member` is true for those in the latest ring that is known here. */
  readonly ring: readonly (ListedNode & { readonly member: boolean })[]
  /** All configured satellites, whether or not they are attached to a ring node. */
  readonly satellites: readonly ListedNode[]
  /** With resources: the ring nodes of the CIB. An added node is missing until it has joined. */
  readonly joined?: readonly number[]
}

export interface ShutdownOptions extends NodeOptions {
  /**
   * With `vetoable`, the default, the clients that called `trackShutdown` can veto. With `regardless` they are asked but cannot veto, and
   * with `immediate` they are not asked.
   */
  readonly mode?: 'vetoable' | 'regardless' | 'immediate'
}

export interface TrackOptions extends NodeOptions {
  /** Returns whether the node may shut down. No answer within 5 s is a veto, and so is an error. */
  readonly onShutdown: (proposal: { readonly vetoable: boolean }) => boolean | Promise<boolean>
}

export interface ShutdownTracker {
  /** Resolves when either side has closed the connection. */
  readonly closed: Promise<void>
  readonly close: () => Promise<void>
}

export function listNodes({ socket }: NodeOptions): Promise<NodeLists> {
  return askOnce(socket, { do: 'nodes' })
}

/** The keys of cmap that begin with `prefix`. Only a satellite has `runtime.satellite`. */
export async function readKeys({
  socket,
  prefix = '',
}: NodeOptions & { readonly prefix?: string }): Promise<Readonly<Record<string, string | number>>> {
  return (await askOnce<{ readonly keys: Record<string, string | number> }>(socket, { do: 'cmap', prefix })).keys
}

/** As corosync_cfg_try_shutdown(3). Resolves when the node begins to stop; rejects after a veto. */
export async function shutDown({ socket, mode }: ShutdownOptions): Promise<void> {
  await askOnce(socket, { do: 'shutdown', mode })
}

/** Registers `onShutdown` to be asked before `shutDown` or `corosync-cfgtool -H` stops the node. A Unix signal bypasses it. */
export async function trackShutdown({ socket: path, onShutdown }: TrackOptions): Promise<ShutdownTracker> {
  const { socket, closed } = await request(path, { do: 'shutdown-track' }, async ({ event, vetoable }, socket) => {
    if (event !== 'shutdown') return
    const agrees = await (async () => onShutdown({ vetoable: vetoable === true }))().catch(() => false)
    if (socket.writable) socket.write(`${JSON.stringify({ do: 'shutdown-reply', agrees: agrees === true })}\n`)
  })
  return { closed, close: () => socket.destroy() && closed }
}

interface Line {
  readonly error?: string
  readonly event?: string
  readonly vetoable?: boolean
}

interface Answered {
  readonly answer: Line
  readonly socket: Socket
  readonly closed: Promise<void>
}

async function askOnce<T>(path: string, asked: object): Promise<T> {
  const { answer, socket } = await request(path, asked, () => undefined)
  socket.destroy()
  return answer as T
}

/** Sends a request as a line of JSON. The first line without `event` is the answer. Lines with `event` are passed to `onEvent`. */
function request(path: string, asked: object, onEvent: (line: Line, socket: Socket) => void): Promise<Answered> {
  return new Promise((resolve, reject) => {
    let answered = false
    const socket = connectTrusted({ path }, () => socket.write(`${JSON.stringify(asked)}\n`))
    const closed = new Promise<void>(done => socket.once('close', () => done()))
    void closed.then(() => reject(new GroupError('the node closed the connection')))
    const lines = createInterface({ input: socket }).on('error', reject)
    lines.on('line', text => {
      const line = readLine<Line>(text)
      if (line.event !== undefined) return onEvent(line, socket)
      if (answered) return
      answered = true
      if (line.error === undefined) return resolve({ answer: line, socket, closed })
      reject(new GroupError(line.error))
      socket.destroy()
    })
  })
}
