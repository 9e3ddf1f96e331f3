import type { Socket } from 'node:net'
import { Duplex } from 'node:stream'
import { expect, test, vi } from 'vitest'
import { inSlice, sliceIsOver } from '../host/slices.ts'
import { authkey } from '../ring/authkey.ts'
import {
  answer,
  deriveCiphers,
  greeting,
  proofOfParent,
  readGreeting,
  verifyParent,
  verifySatellite,
} from './handshake.ts'
import { Link, longestFrame, maxUnread } from './link.ts'

const ends = { parent: 1, satellite: 101 }
const [key, other] = [authkey(new Uint8Array(32).fill(1)), authkey(new Uint8Array(32).fill(2))]
const greeted = greeting(key, ends, new Uint8Array(32).fill(3))
const answered = answer(key, greeted, new Uint8Array(32).fill(4))

test('both sides prove that they have the key', () => {
  expect(readGreeting(key, greeted)).toEqual(ends)
  expect(readGreeting(other, greeted)).toBeUndefined()
  expect(verifySatellite(key, greeted, answered)).toBe(true)
  expect(verifySatellite(other, greeted, answered)).toBe(false)
  expect(verifyParent(key, greeted, answered, proofOfParent(key, greeted, answered))).toBe(true)
  // The satellite's proof is not valid as the parent's.
  expect(verifyParent(key, greeted, answered, answered.subarray(32))).toBe(false)
})

/** One end of a connection. What it writes is in `sent`; if it is `stuck`, no write completes. */
function end(side: 'parent' | 'satellite', stuck = false) {
  const [sent, received, why] = [[] as Buffer[], [] as string[], [] as string[]]
  const write = (bytes: Buffer, _: unknown, done: () => void) => void (sent.push(bytes) && (stuck || done()))
  const socket = Object.assign(new Duplex({ read: () => undefined, write }), { setNoDelay: () => undefined })
  const link = new Link({
    socket: socket as unknown as Socket,
    ciphers: deriveCiphers(side, key, ends, greeted, answered),
    take: bytes => received.push(Buffer.from(bytes).toString()),
    closed: one => why.push(one),
  })
  return { link, socket, sent, received, why }
}

const idle = () => new Promise<void>(resolve => setImmediate(() => inSlice(() => inSlice(resolve))))

async function twoFrames(): Promise<Buffer> {
  const { link, sent } = end('parent')
  for (const text of ['one', 'two']) link.send(Buffer.from(text))
  await idle()
  return Buffer.concat(sent)
}

test('frames arrive in any pieces, also those just before the connection closes', async () => {
  const { socket, received, why } = end('satellite')
  for (const byte of await twoFrames()) socket.emit('data', Buffer.of(byte))
  socket.emit('close')
  await vi.waitFor(() => expect(why).toEqual(['closed']), { interval: 1 })
  expect(received).toEqual(['one', 'two'])
})

test.each([
  ['changed', (bytes: Buffer) => bytes.fill(bytes[30] === 0 ? 1 : 0, 30, 31), 'not authentic'],
  ['replayed', (bytes: Buffer) => Buffer.concat([bytes.subarray(0, bytes.length / 2), bytes]), 'not authentic'],
  ['oversized', () => Buffer.from(Uint32Array.of(longestFrame + 1).buffer), 'frame too long'],
  ['empty', () => Buffer.alloc(64), 'not authentic'],
])('a frame that is %s closes the connection', async (_, change, cause) => {
  const { socket, why } = end('satellite')
  socket.emit('data', change(await twoFrames()))
  await vi.waitFor(() => expect(why).toEqual([cause]), { interval: 1 })
})

test('for a peer that does not read little is encrypted, and it is cut off', async () => {
  const { link, socket, why } = end('parent', true)
  const message = new Uint8Array(2 ** 16)
  for (let sent = 0; sent < maxUnread / 2; sent += message.length) link.send(message)
  await idle()
  expect([why, socket.writableLength < 2 * message.length]).toEqual([[], true])
  for (let sent = 0; sent < maxUnread; sent += message.length) link.send(message)
  await idle()
  expect([why, socket.destroyed]).toEqual([['too slow'], true])
})

test.each([1, 4_999])('a half-open connection is closed 20 s after its last data, which came at %i ms', async at => {
  const frames = await twoFrames()
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'setTimeout', 'clearTimeout'] })
  const { socket, why } = end('satellite')
  vi.advanceTimersByTime(at)
  socket.emit('data', frames)
  vi.advanceTimersByTime(19_999)
  const early = socket.destroyed
  vi.advanceTimersByTime(1)
  vi.useRealTimers()
  expect([early, socket.destroyed]).toEqual([false, true])
  await idle()
  expect(why).toEqual(['silent'])
})

test('the event loop turns between slices', async () => {
  const order: string[] = []
  inSlice(() => {
    setImmediate(() => order.push('ring'))
    for (const until = performance.now() + 3; performance.now() < until;);
  })
  inSlice(() => order.push('satellite'))
  await vi.waitFor(() => expect(order).toEqual(['ring', 'satellite']), { interval: 1 })
})

test('adoptions go before traffic, but do not starve it', async () => {
  const order: string[] = []
  const wholeSlice = (name: string) => () => {
    order.push(name)
    while (!sliceIsOver());
  }
  for (let i = 0; i < 8; i++) inSlice(wholeSlice('traffic'))
  for (let i = 0; i < 8; i++) inSlice(wholeSlice('adoption'), 'adoption')
  await idle()
  expect(order.slice(0, 8).filter(name => name === 'traffic')).toHaveLength(1)
})
