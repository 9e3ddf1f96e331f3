import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { buffer } from 'node:stream/consumers'
import * as fc from 'fast-check'
import { describe, expect, onTestFinished, test } from 'vitest'
import { seed, usually } from '../../../testing/random.ts'
import { realClock } from '../../host/clock.ts'
import type { Ticket } from '../ticket.ts'
import { encodeMessage, stampAt } from '../wire.ts'
import { createAuthoriser, type Origin } from './access.ts'
import { type ClientRequest, decodeRequest, lengthOf } from './requests.ts'
import { revokeAt } from './revoke-at.ts'
import { serveClients } from './server.ts'

const key = Buffer.alloc(32, 'k')

function request(cmd: string, at: number | null = 0): Buffer {
  const header = { from: 1, cmd, request: '', options: 0, reason: '', result: '' }
  const body = Buffer.from('shop'.padEnd(cmd.startsWith('A') ? 256 : 76, '\0'))
  return encodeMessage(header, body, at === null ? undefined : { bytes: key, stamp: stampAt(at) })
}

describe('requests', () => {
  const commands = fc.constantFrom('CLst', 'Peer', 'CGnt', 'CRvk', 'ASet', 'AGet', 'ADel', 'ALst')
  const run = { seed, numRuns: usually(300) }

  test('with a key, a request with a flipped bit is refused', async () => {
    const property = fc.property(commands, fc.nat(), fc.nat(7), (cmd, place, bit) => {
      const bytes = request(cmd)
      expect(decodeRequest(bytes, key)).toMatchObject({ ticket: 'shop' })
      const at = place % (bytes.length - 4)
      bytes[at] = (bytes[at] as number) ^ (1 << bit)
      expect(decodeRequest(bytes, key)).toHaveProperty('refused')
    })
    await fc.assert(property, run)
  })

  test('without one, any bytes give a request within its limits or a reason', async () => {
    const property = fc.property(commands, fc.nat(300), fc.nat(200), fc.nat(255), (cmd, at, length, value) => {
      const whole = request(cmd, null)
      const bytes = whole.fill(value, Math.min(at, whole.length), Math.min(at + length, whole.length))
      expect(lengthOf(bytes)).toBeLessThanOrEqual(332)
      const read = decodeRequest(bytes.subarray(0, lengthOf(bytes)))
      expect('refused' in read || (read.ticket.length < 64 && read.name.length < 64 && read.value.length < 128)).toBe(
        true,
      )
    })
    await fc.assert(property, run)
  })
})

describe('authorisation', () => {
  const authoriserOf = (keyed: boolean, tls: boolean) => {
    const authorise = createAuthoriser({ keyed, tls, maxtimeskew: 600 }, { wall: () => 1_000_000 })
    return (bytes: Buffer, origin: Origin) => authorise(decodeRequest(bytes) as ClientRequest, bytes, origin)
  }
  const origins: readonly Origin[] = ['local', 'member', 'remote']

  test.each([
    [true, false, 'local member remote', 'local member remote'],
    [false, false, 'local member remote', 'local member'],
    [true, true, 'local member remote', 'local'],
    [false, true, 'local', ''],
  ])('authfile %s, TLS %s: reads from "%s", changes from "%s"', (keyed, tls, reads, changes) => {
    const admitted = (cmd: string): string =>
      origins.filter(one => authoriserOf(keyed, tls)(request(cmd, 1_000_000), one) === undefined).join(' ')
    for (const cmd of ['CLst', 'Peer', 'AGet', 'ALst']) expect(admitted(cmd)).toBe(reads)
    for (const cmd of ['CGnt', 'CRvk', 'ASet', 'ADel']) expect(admitted(cmd)).toBe(changes)
  })

  test('refuses an old request, and a change that it has seen, also with other padding', () => {
    const authorise = authoriserOf(true, false)
    expect(authorise(request('CLst', 0), 'local')).toMatch(/too old/)
    const revoke = request('CRvk', 1_000_000)
    expect(authorise(revoke, 'local')).toBeUndefined()
    expect(authorise(revoke.fill(7, revoke.length - 4), 'local')).toBe('it is a replay')
  })
})

describe('the server', () => {
  const [ip, port] = ['127.43.1.1', 20_000 + (process.pid % 10_000)]

  async function serve(): Promise<string[]> {
    const logged: string[] = []
    const ticket = {
      status: () => ({ ticket: 'shop', leader: null, otherOwners: [] }),
      revoke: async () => ({ result: 'Success' }),
    }
    const service = await serveClients({
      self: 1,
      members: () => [{ id: 1, role: 'site', address: ip, ip }],
      port,
      key,
      tls: false,
      maxtimeskew: 600,
      tickets: new Map([['shop', ticket as unknown as Ticket]]),
      traffic: new Map(),
      clock: realClock,
      log: text => void logged.push(text),
    })
    onTestFinished(() => void service.close?.())
    return logged
  }

  test('answers a request that comes in pieces, while idle connections exceed their limit', async () => {
    const logged = await serve()
    const idle: Socket[] = Array.from({ length: 260 }, () => connect(port, ip).on('error', () => undefined))
    await Promise.all(idle.map(one => once(one, 'connect')))
    const bytes = request('CLst', Date.now())
    const client = connect({ port, host: ip, noDelay: true })
    client.write(bytes.subarray(0, 30), () => setTimeout(() => client.write(bytes.subarray(30)), 5))
    expect((await buffer(client)).subarray(76).toString()).toBe('ticket: shop, leader: NONE\n')
    expect(logged[0]).toMatch(/256 are incomplete/)
    for (const one of idle) one.destroy()
  })

  test('a member revokes at another with the key, and is redirected without it', async () => {
    await serve()
    expect(await revokeAt(ip, port, 'shop', { self: 2, key })).toEqual({ result: 'Success' })
    expect(await revokeAt(ip, port, 'shop', { self: 2 })).toEqual({ result: 'Redirect', owner: ip })
  })

  test('a port that is taken is logged, and is not an error', async () => {
    await serve()
    expect(await serve()).toEqual([expect.stringMatching(/not served: .*EADDRINUSE/)])
  })
})
