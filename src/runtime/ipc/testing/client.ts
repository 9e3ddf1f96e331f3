import { type Clock, realClock } from '../../host/clock.ts'
import { createConnections } from '../connection.ts'
import type { Library } from '../library.ts'
import { type Field, message, Request } from '../wire.ts'

/** A client without shared memory. Responses and events are wrapped in `Request` for reading: the error code is `u32(16)`. */
export interface TestClient {
  /** Returns the response if it is synchronous. */
  readonly ask: (id: number, size?: number, fields?: Readonly<Record<number, Field>>) => Request | undefined
  readonly send: (bytes: Buffer) => Request | undefined
  readonly responses: Request[]
  readonly events: Request[]
  /** The server's log, which gives the reason for a disconnection. */
  readonly log: string[]
  readonly state: { reads: boolean; paused: boolean; connected: boolean }
  readonly close: () => void
}

export function connect(library: Library, clock: Clock = realClock, pid = 4_242): TestClient {
  const [responses, events, log]: [Request[], Request[], string[]] = [[], [], []]
  const state = { reads: true, paused: false, connected: true }
  const client = --lastClient
  const numbered: Library = { ...library, open: connection => library.open({ ...connection, client }) }
  const handler = createConnections(clock, (_, text) => log.push(text)).serveChannel(numbered, {
    pid,
    respond: bytes => responses.push(new Request(Buffer.from(bytes))) > 0,
    offer: bytes => state.reads && events.push(new Request(Buffer.from(bytes))) > 0,
    pause: paused => Object.assign(state, { paused }),
    disconnect: () => clock.soon(close),
  })

  function close(): void {
    if (!state.connected) return
    state.connected = false
    handler.closed()
  }

  function send(bytes: Buffer): Request | undefined {
    const before = responses.length
    handler.requests([bytes])
    return responses[before]
  }

  function ask(id: number, size = 16, fields: Readonly<Record<number, Field>> = {}): Request | undefined {
    const bytes = message(id, 'Ok', Math.max(size, 24), { 8: size, 16: 0, ...fields })
    return send(bytes.subarray(0, size))
  }

  return { ask, send, responses, events, log, state, close }
}

let lastClient = 0
