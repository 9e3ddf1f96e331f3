import { once } from 'node:events'
import { type AddressInfo, createConnection, createServer, type Socket } from 'node:net'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import type { Named } from '../../core/machine.ts'
import type { SatelliteConf } from '../../formats/satellite-options.ts'
import { authkey } from '../ring/authkey.ts'
import { counters } from '../ring/counters.ts'
import type { MessageCodec } from './codec.ts'
import { answer, authenticateParent, authenticateSatellite, greeting, proofOfParent, sizes } from './handshake.ts'
import { longestFrame, maxUnread } from './link.ts'
import { createParentLinks } from './parent-links.ts'
import { maxUnauthenticated, openSatelliteServer } from './satellite-server.ts'

// Each kind of bad connection, over loopback to an end that the test has started: it is closed and counted, and little is read of it.

const address = '127.0.0.1'
const ends = { parent: 1, satellite: 101 }
const [key, other] = [authkey(new Uint8Array(32).fill(1)), authkey(new Uint8Array(32).fill(2))]
const nonce = new Uint8Array(32).fill(3)
const large = new Uint8Array(2 ** 18).fill(1)
const codec: MessageCodec = {
  carries: () => true,
  encode: ({ kind }) => (kind === 'Large' ? large : Buffer.from(kind)),
  decode: bytes => ({ kind: Buffer.from(bytes).toString() }) as Named,
}
const codecs = { out: codec, into: codec }
const soon = (check: () => void) => vi.waitFor(check, { interval: 2, timeout: 20_000 })
const fakeTimeouts = () => vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })

afterEach(() => void vi.useRealTimers())

function owned(socket: Socket): Socket {
  onTestFinished(() => void socket.destroy())
  return socket.on('error', () => undefined)
}

const closing = (socket: Socket) => new Promise(resolve => socket.resume().once('close', resolve))

/** Offers up to 256 MiB behind `head`, until the connection is closed. Resolves with the bytes that were taken. */
async function pour(socket: Socket, head: Uint8Array): Promise<number> {
  let taken = 0
  socket.resume().write(head)
  while (taken < 2 ** 28 && !(await new Promise(resolve => socket.write(large, resolve)))) taken += large.length
  return taken
}
/** More than the kernel's buffers take. */
const kernel = 16 * 2 ** 20

async function satellite() {
  const [count, heard] = [counters(), [] as string[]]
  const server = await openSatelliteServer({
    self: ends.satellite,
    address,
    port: 0,
    key: () => key,
    codecs,
    counters: count,
    deliver: (_, { kind }) => heard.push(kind),
    lost: (_, why) => heard.push(why),
  })
  onTestFinished(server.close)
  const dial = () => owned(createConnection(server.port, address))
  async function asParent() {
    const socket = dial()
    const { ciphers } = await authenticateSatellite(socket, key, ends, nonce)
    const content = ciphers.out.seal(0, Buffer.from('Hello'))
    return { socket, hello: Buffer.concat([lengthOf(content.length), content]) }
  }
  const counted = (all: Record<string, number>) => soon(() => expect(count.all()).toMatchObject(all))
  return { dial, asParent, counted, heard }
}

function lengthOf(length: number): Buffer {
  const head = Buffer.alloc(4)
  head.writeUInt32LE(length)
  return head
}

test('half-open connections beyond the limit displace the oldest, and a parent still gets in', async () => {
  const { dial, asParent, counted, heard } = await satellite()
  const sockets = Array.from({ length: maxUnauthenticated + 10 }, () => dial().resume())
  await counted({ 'stranger: displaced': 10 })
  await soon(() => expect(sockets.filter(one => !one.destroyed)).toHaveLength(maxUnauthenticated))
  const { socket, hello } = await asParent()
  socket.write(hello)
  await soon(() => expect(heard).toEqual(['Hello']))
})

test('a slow handshake ends after 10 s', async () => {
  const { dial, counted } = await satellite()
  fakeTimeouts()
  const socket = dial()
  socket.write(greeting(key, ends, nonce))
  await once(socket, 'data')
  socket.write('x')
  vi.advanceTimersByTime(10_000)
  await closing(socket)
  await counted({ 'stranger: timed out': 1 })
})

test.each([
  ['no greeting', greeting(other, ends, nonce)],
  ['for another satellite', greeting(key, { ...ends, satellite: 102 }, nonce)],
  ['not authentic', greeting(key, ends, nonce)],
])('an unauthenticated stream is not read: %s', async (cause, head) => {
  const { dial, counted, heard } = await satellite()
  expect(await pour(dial(), head)).toBeLessThan(kernel)
  await counted({ [`stranger: ${cause}`]: 1 })
  expect(heard).toEqual([])
})

test('a replayed handshake is refused', async () => {
  const { dial, counted, heard } = await satellite()
  const [first, greeted] = [dial(), greeting(key, ends, nonce)]
  first.write(greeted)
  const [answered] = await once(first, 'data')
  const proof = proofOfParent(key, greeted, answered)
  first.write(proof)
  await counted({ 'parents met': 1 })
  expect(await pour(dial(), Buffer.concat([greeted, proof]))).toBeLessThan(kernel)
  await counted({ 'parents met': 1, 'stranger: not authentic': 1 })
  expect(heard).toEqual([])
})

test('a replayed frame is not delivered, and ends the connection', async () => {
  const { asParent, counted, heard } = await satellite()
  const { socket, hello } = await asParent()
  expect(await pour(socket, Buffer.concat([hello, hello]))).toBeLessThan(kernel)
  await counted({ 'parent not authentic': 1 })
  expect(heard).toEqual(['Hello', 'not authentic'])
})

test('an oversized frame is not read', async () => {
  const { asParent, counted } = await satellite()
  expect(await pour((await asParent()).socket, lengthOf(2 ** 31))).toBeLessThan(kernel)
  await counted({ 'parent frame too long': 1 })
})

/** A parent that has sent `Hello` to a server of the test's. */
async function parent() {
  const [count, lost] = [counters(), [] as unknown[]]
  const server = createServer().listen(0, address)
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const listed = new Map([[ends.satellite, { address, port: (server.address() as AddressInfo).port } as SatelliteConf]])
  const links = createParentLinks({
    self: ends.parent,
    key: () => key,
    satellites: () => listed,
    codecs,
    counters: count,
    deliver: () => undefined,
    lost: (_, why) => lost.push(why),
  })
  const send = (kind: string) => links.send(ends.satellite, { kind } as Named)
  send('Hello')
  const socket = owned((await once(server, 'connection'))[0])
  async function meet(): Promise<void> {
    await authenticateParent(socket, key, ends.satellite, nonce)
    await once(socket, 'readable')
  }
  const counted = (name: string) => soon(() => expect(count.all()).toEqual({ [`satellite ${name}`]: 1 }))
  return { socket, send, meet, counted, lost }
}

test('a parent cuts off a satellite that does not read', async () => {
  const { send, meet, counted, lost } = await parent()
  await meet()
  for (let sent = 0; sent < maxUnread + kernel && lost.length === 0; sent += large.length) {
    send('Large')
    await new Promise(setImmediate)
  }
  await counted('too slow')
  expect(lost).toEqual(['too slow'])
})

test('a parent closes a half-open connection', async () => {
  fakeTimeouts()
  const { socket, meet, counted } = await parent()
  await meet()
  vi.advanceTimersByTime(20_000)
  await closing(socket)
  await counted('silent')
})

test('a parent does not read an oversized frame', async () => {
  const { socket, meet, counted } = await parent()
  await meet()
  expect(await pour(socket, lengthOf(longestFrame + 1))).toBeLessThan(kernel)
  await counted('frame too long')
})

test('a parent reads nothing after a replayed answer', async () => {
  const { socket, counted } = await parent()
  const recorded = answer(key, greeting(key, ends, nonce), nonce)
  expect(recorded).toHaveLength(sizes.answer)
  expect(await pour(socket, recorded)).toBeLessThan(kernel)
  await counted('not authentic')
})
