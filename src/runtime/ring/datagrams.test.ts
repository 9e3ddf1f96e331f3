import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { SocketAddress } from 'node:net'
import { networkInterfaces } from 'node:os'
import * as fc from 'fast-check'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { batchedDatagrams, plainDatagrams } from './datagrams.ts'
import { loadMmsg, type Mmsg } from './mmsg.ts'
import { addressIn, sockaddrOf } from './sockaddr.ts'

const mmsg = (await loadMmsg()) as Mmsg
const loopbacks = Object.values(networkInterfaces()).flatMap(all => all?.filter(one => one.internal) ?? [])

async function end(address: string, calls: Mmsg | undefined, to = 1) {
  const family = address.includes(':') ? 6 : 4
  const socket = createSocket({
    type: `udp${family}`,
    recvBufferSize: 2 ** 20,
    lookup: (host, _, found) => found(null, host, family),
  })
  const bound = once(socket, 'listening')
  socket.bind(0, address)
  await bound
  const datagrams = calls ? batchedDatagrams(socket, to, calls) : plainDatagrams(socket, to)
  onTestFinished(datagrams.close)
  const got: string[] = []
  datagrams.listen((datagram, from) => got.push(said(datagram, from)))
  return { ...datagrams, port: socket.address().port, got }
}

const said = (datagram: Uint8Array, from: string) => `${from} ${Buffer.from(datagram).toString('hex')}`
/** More datagrams than fit one batch, including the smallest and the largest size. */
const burst = [...Array.from({ length: 70 }, (_, i) => 500 + i), 0, 65_507, 26, 600].map((size, i) =>
  Buffer.alloc(size, i),
)

async function passes(address: string, sending: Mmsg | undefined, receiving: Mmsg | undefined): Promise<void> {
  const receiver = await end(address, receiving)
  const sender = await end(address, sending, receiver.port)
  const left = vi.fn()
  for (const one of burst) sender.send(one, address, left)
  await vi.waitUntil(() => receiver.got.length >= burst.length, 20_000)
  expect(receiver.got).toEqual(burst.map(one => said(one, address)))
  expect(left.mock.calls.map(([error]) => error)).toEqual(burst.map(() => null))
}

test('an address comes out of its sockaddr as Node writes it', async () => {
  await fc.assert(
    fc.property(fc.oneof(fc.ipV4(), fc.ipV6()), address => {
      const family = address.includes(':') ? 'ipv6' : 'ipv4'
      expect(addressIn(sockaddrOf(address, 5405))).toBe(new SocketAddress({ address, family }).address)
    }),
  )
})

describe.skipIf(!mmsg && !process.env.CI)('with sendmmsg and recvmmsg', () => {
  test.each(loopbacks)('a burst over $address passes whole and in order, in few calls', async ({ address }) => {
    const calls = { ...mmsg, send: vi.fn(mmsg.send), receive: vi.fn(mmsg.receive) }
    await passes(address, calls, undefined)
    await passes(address, undefined, calls)
    expect(calls.send).toHaveReturnedWith(64)
    expect(calls.receive.mock.results.some(({ value }) => value > 1)).toBe(true)
  })

  test('datagrams that the kernel does not accept at once are sent by Node', async () => {
    await passes('127.0.0.1', { ...mmsg, send: (fd, vector, count) => mmsg.send(fd, vector, count >> 1) }, mmsg)
    await passes('127.0.0.1', { ...mmsg, send: () => -1 }, mmsg)
  })

  test('a datagram that cannot be sent reports its error, and delays no other', async () => {
    const receiver = await end('127.0.0.1', mmsg)
    const sender = await end('127.0.0.1', mmsg, receiver.port)
    const failed = new Set<number>()
    for (const size of [500, 66_000, 100_000, 501])
      sender.send(Buffer.alloc(size), '127.0.0.1', error => error && failed.add(size))
    await vi.waitUntil(() => receiver.got.length === 2, 20_000)
    expect(failed).toEqual(new Set([66_000, 100_000]))
  })

  test('each datagram of a batch has its own sender', async () => {
    const receiver = await end('127.0.0.1', mmsg)
    const from = ['127.0.0.2', '127.0.0.2', '127.0.0.3', '127.0.0.2']
    const senders = await Promise.all(from.map(one => end(one, undefined, receiver.port)))
    for (const [i, sender] of senders.entries()) sender.send(Buffer.alloc(500, i), '127.0.0.1', () => undefined)
    await vi.waitUntil(() => receiver.got.length === from.length, 20_000)
    expect(receiver.got).toEqual(from.map((one, i) => said(Buffer.alloc(500, i), one)))
  })
})
