import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import tls from 'node:tls'
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest'
import { realClock } from '../../host/clock.ts'
import { frame } from '../frames.ts'
import { type LinkOptions, type Links, largestMessage } from './links.ts'
import { openMesh } from './mesh.ts'
import { makeTrialCertificates } from './trial-certificates.ts'

const [one, two, three] = ['127.43.0.1', '127.43.0.2', '127.43.0.3']
const addresses = new Map([one, two, three].map((address, i) => [i + 1, address]))
const day = 86_400_000
const beat = 1000
const greeting = (process: string): Buffer => frame(Buffer.from(`muster-sites/1 ${process}`))
const until = (check: () => unknown): Promise<unknown> => vi.waitFor(check, { interval: 2, timeout: 10_000 })
const closers: (() => unknown)[] = []
let folder: string
let port: number

interface Member {
  readonly links: Links
  readonly received: string[]
  /** Timers fire only when a test says so. */
  readonly timers: Set<{ readonly ms: number; readonly fire: () => void }>
  readonly logs: (text: string | RegExp) => Promise<unknown>
}

async function member(self: number, name: string, more: Partial<LinkOptions> = {}, wall = Date.now): Promise<Member> {
  const [received, lines, timers]: [string[], string[], Member['timers']] = [[], [], new Set()]
  const after = (ms: number, run: () => void): (() => void) => {
    const timer = { ms, fire: (): unknown => timers.delete(timer) && run() }
    timers.add(timer)
    return () => timers.delete(timer)
  }
  const links = await openMesh(
    {
      self,
      addresses,
      ...more,
      port,
      beat,
      folder: path.join(folder, name),
      log: text => lines.push(text),
      receive: (from, channel, bytes) => received.push(`${from} ${channel} ${bytes}`),
    },
    { now: () => 0, soon: realClock.soon, wall, after },
  )
  closers.push(() => links.close())
  return { links, received, timers, logs: text => until(() => expect(lines.join('\n')).toMatch(text)) }
}

function tick({ timers }: Member): void {
  for (const timer of [...timers]) if (timer.ms === beat) timer.fire()
}

function client(name: string | undefined, to = port): Socket {
  const read = (file: string): Buffer | undefined => (name ? readFileSync(path.join(folder, name, file)) : undefined)
  const socket = tls.connect({
    host: one,
    port: to,
    cert: read('cert.pem'),
    key: read('key.pem'),
    rejectUnauthorized: false,
  })
  closers.push(() => socket.destroy())
  return socket.on('error', () => undefined)
}

describe.skipIf(spawnSync('openssl', ['version']).error)('TLS between members', () => {
  beforeAll(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'muster-tls-'))
    const valid = { from: Date.now() - 2 * day, until: Date.now() + 99 * day }
    makeTrialCertificates(path.join(folder, 'ours'), [
      { name: '1', addresses: [one], ...valid },
      { name: '2', addresses: [two], ...valid },
      { name: 'both', addresses: [two, three], ...valid },
      { name: 'expired', addresses: [two], ...valid, until: Date.now() - day },
    ])
    makeTrialCertificates(path.join(folder, 'theirs'), [{ name: '2', addresses: [two], ...valid }])
    const probe = createServer().listen(0, one)
    await once(probe, 'listening')
    port = (probe.address() as AddressInfo).port
    await once(probe.close(), 'close')
  })
  afterEach(() => Promise.all(closers.splice(0).map(close => close())))
  afterAll(() => rmSync(folder, { recursive: true }))

  test('messages arrive with their sender, also after it has restarted', async () => {
    const a = await member(1, 'ours/1')
    for (const round of ['first', 'second']) {
      const b = await member(2, 'ours/2')
      b.links.send(1, 'ticket', Buffer.from(round))
      await until(() => expect(a.received).toEqual([`2 ticket ${round}`]))
      a.links.send(2, 'configuration', Buffer.from(a.received.splice(0).join()))
      await until(() => expect(b.received).toEqual([`1 configuration 2 ticket ${round}`]))
      await b.links.close()
      await until(() => expect(a.links.connected(2)).toBe(false))
    }
  })

  test('a member with a valid certificate is told that the other does not list it, and none of its messages arrives', async () => {
    const a = await member(1, 'ours/1', { addresses: new Map([...addresses].filter(([id]) => id !== 2)) })
    const told: number[] = []
    const b = await member(2, 'ours/2', { unlisted: by => told.push(by) })
    b.links.send(1, 'ticket', Buffer.from('vote'))
    await b.logs('its booth.conf does not list this member')
    expect([told, a.received, b.links.connected(1)]).toEqual([[1], [], false])
  })

  test.each([
    ['theirs/2', 'does not verify against ca.pem'],
    ['ours/expired', /its certificate expired on .* \(CERT_HAS_EXPIRED\)/],
    ['ours/both', 'must name exactly one member'],
    ['ours/1', `its certificate is that of ${one}`],
    [undefined, 'it has no certificate'],
  ])('a client with certificate %s is refused: %s', async (name, cause) => {
    const a = await member(1, 'ours/1')
    const socket = client(name).resume()
    socket.write(Buffer.concat([greeting('x'), frame(Buffer.from('\0vote'))]))
    await new Promise(resolve => socket.once('close', resolve))
    await a.logs(cause)
    expect([a.received, socket.bytesRead]).toEqual([[], 0])
  })

  test('so is a server', async () => {
    await member(2, 'theirs/2')
    const a = await member(1, 'ours/1')
    await a.logs(`refused ${two}: its certificate does not verify`)
    expect(a.links.connected(2)).toBe(false)
  })

  test('a recorded connection cannot be replayed', async () => {
    const a = await member(1, 'ours/1')
    const recorded: Buffer[] = []
    const dial = (): Socket => connect(port, one).on('error', () => undefined)
    const relay = createServer(socket => {
      socket.on('data', chunk => recorded.push(chunk)).on('error', () => undefined)
      socket.pipe(dial()).pipe(socket)
    })
    await once(relay.listen(0, one), 'listening')
    closers.push(() => relay.close())
    client('ours/2', (relay.address() as AddressInfo).port).end(
      Buffer.concat([greeting('x'), frame(Buffer.from('\0vote'))]),
    )
    await until(() => expect(a.received).toHaveLength(1))
    dial().resume().write(Buffer.concat(recorded))
    await a.logs(/TLS handshake with .* failed/)
    expect(a.received).toEqual(['2 ticket vote'])
  })

  test('a peer that stops reading fills a bounded queue, and is dropped', async () => {
    const a = await member(1, 'ours/1')
    client('ours/2').write(greeting('x'))
    await a.logs(`connected to ${two}`)
    for (let i = 0; i < 8; i++) a.links.send(2, 'configuration', Buffer.alloc(largestMessage))
    await a.logs('its queue is full')
    for (let i = 0; i < 6; i++) tick(a)
    await a.logs(`disconnected from ${two}: it missed 5 heartbeats`)
  })

  test('attempts to connect back off to two heartbeats', async () => {
    const a = await member(1, 'ours/1', { addresses: new Map([...addresses].slice(0, 2)) })
    for (const most of [125, 250, 500, 1000, 2000, 2000]) {
      const redial = () => [...a.timers].find(({ ms }) => ms < most && ms >= 0.75 * most)
      await until(() => expect(redial()).toBeDefined())
      redial()?.fire()
    }
  })

  test('expiry is announced, and a reload takes only a valid certificate of this member', async () => {
    const install = (name: string): void =>
      cpSync(path.join(folder, name), path.join(folder, 'live'), { recursive: true })
    install('ours/expired')
    const b = await member(2, 'live', {}, () => Date.now() + 90 * day)
    await b.logs(/cert.pem expired on .*: other members refuse new connections/)
    expect(b.links.reload()).toMatch('expired on')
    install('ours/1')
    expect(b.links.reload()).toMatch(`must name ${two} and no other member`)
    install('ours/2')
    expect(b.links.reload()).toBeUndefined()
    tick(b)
    await b.logs('cert.pem expires on')
    await (await member(1, 'ours/1')).logs(`connected to ${two}`)
  })
})
