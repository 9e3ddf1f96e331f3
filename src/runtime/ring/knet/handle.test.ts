import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Crypto } from '../../../formats/knet/crypto.ts'
import { Handle } from './handle.ts'
import type { Secrets } from './keyring.ts'
import type { KnetSettings } from './settings.ts'

const plain: Crypto = { cipher: 'none', hash: 'none' }
const signed: Crypto = { cipher: 'none', hash: 'sha1' }
const aes: Crypto = { cipher: 'aes256', hash: 'sha256' }
const secrets = (crypto: Crypto, key = 1): Secrets => ({ crypto, keys: [Buffer.alloc(128, key)] })

interface Datagram {
  readonly link: number
  readonly to: number
  readonly bytes: Uint8Array
}

function settingsOf(crypto: Crypto, mode: KnetSettings['mode']): KnetSettings {
  const links = [0, 1].map(link => ({
    link,
    port: 5405,
    sctp: false,
    priority: link,
    pingInterval: 750,
    pingTimeout: 1500,
    pongCount: 2,
    addresses: new Map([1, 2].map(node => [node, `10.0.${link}.${node}`])),
  }))
  const compression = { model: 'none', threshold: 100 } as const
  return { mode, links, crypto, compression, pmtudInterval: 30_000, mtu: 1500, key: undefined }
}

/** Nodes 1 and 2 on a simulated clock, with both links up. Link 1 has the higher priority. */
class Pair {
  passes = (_: Datagram) => true
  readonly wire: Datagram[] = []
  readonly #handles = new Map<number, Handle>()
  readonly #timers = new Set<{ readonly at: number; readonly fire: () => void }>()
  readonly #settings: KnetSettings
  #carried = 0
  #now = 0

  constructor(crypto = aes, mode: KnetSettings['mode'] = 'passive') {
    this.#settings = settingsOf(crypto, mode)
    this.start(1)
    this.start(2)
    this.wait(2000)
  }
  node(id: number): Handle {
    return this.#handles.get(id) as Handle
  }
  start(self: number, now = this.#now): void {
    const after = (ms: number, fire: () => void) => {
      const timer = { at: this.#now + ms, fire }
      this.#timers.add(timer)
      return () => void this.#timers.delete(timer)
    }
    this.#handles.get(self)?.machines.stop()
    const handle = new Handle({
      self,
      settings: this.#settings,
      secrets: secrets(this.#settings.crypto),
      clock: { now: () => now, after },
      launch: (link, to, bytes) => this.wire.push({ link, to, bytes }),
      log: () => undefined,
    })
    this.#handles.set(self, handle)
    handle.machines.start()
  }
  wait(ms: number): void {
    for (const end = this.#now + ms; this.#now < end; this.#now += 50) {
      for (const timer of this.#timers) if (timer.at <= this.#now && this.#timers.delete(timer)) timer.fire()
      this.#carry()
    }
  }
  /** Sends a message from node 1, and returns the deliveries at node 2. */
  say(text: string): string[] {
    this.node(1).send([2], Buffer.from(text), true)
    return this.#carry()
  }
  receive({ link, to, bytes }: Datagram) {
    return this.node(to).receive(link, 3 - to, bytes)
  }
  states(): unknown {
    return [1, 2].map(id => this.node(id).machines).map(({ links, sizes, keys }) => [links(), sizes(), keys()])
  }
  #carry(): string[] {
    const handed: string[] = []
    while (this.#carried < this.wire.length) {
      const one = this.wire[this.#carried++] as Datagram
      const got = this.passes(one) ? this.receive(one) : 'lost'
      if (typeof got !== 'string') handed.push(Buffer.from(got).toString())
    }
    return handed
  }
}

describe('two ends of knet', () => {
  test.each([
    ['passive', [1, 1]],
    ['active', [1, 0, 1, 0]],
    ['rr', [1, 0]],
  ] as const)('%s takes its links, and each message is handed up once', (mode, links) => {
    const pair = new Pair(aes, mode)
    const before = pair.wire.length
    expect([...pair.say('a'), ...pair.say('b')]).toEqual(['a', 'b'])
    expect(pair.wire.slice(before).map(one => one.link)).toEqual(links)
    const large = '0123456789'.repeat(6500)
    expect(pair.say(large)).toEqual([large])
  })

  test('a cut link is left within its timeout, the last one later', () => {
    const pair = new Pair()
    pair.passes = one => one.link === 0
    pair.wait(1500)
    expect(pair.say('a')).toEqual(['a'])
    pair.passes = () => false
    pair.wait(2500)
    expect(pair.node(1).mtu(2, 0)).toBe(1500)
    pair.wait(1500)
    expect(pair.node(1).mtu(2, 0)).toBeUndefined()
  })

  test.each([plain, aes])('a path that drops large packets is measured, with $cipher', crypto => {
    const pair = new Pair(crypto)
    pair.passes = one => one.bytes.length + 28 <= 1300
    pair.wait(50_000)
    expect(pair.node(1).mtu(2, 1)).toBeGreaterThanOrEqual(1300)
    expect(pair.say('x'.repeat(9000))).toHaveLength(1)
  })

  test('the fragments of a message fit together, although they come over links with different MTUs', () => {
    const pair = new Pair(plain, 'active')
    const fits = ({ link, bytes }: Datagram) => link === 0 || bytes.length + 28 <= 1300
    pair.passes = fits
    pair.wait(50_000)
    let sent = 0
    pair.passes = one => fits(one) && ++sent > 1
    const text = 'fragments'.repeat(220)
    expect(pair.say(text)).toEqual([text])
  })

  test.each([
    ['process', undefined, 2000],
    ['machine, whose clock begins anew,', 0, 4000],
  ])('after a restart of its %s the messages of a peer are accepted again', (_, clock, ms) => {
    const pair = new Pair()
    pair.wait(10_000)
    pair.say('a')
    pair.wait(1000)
    pair.start(1, clock)
    pair.wait(ms)
    expect(pair.say('b')).toEqual(['b'])
  })

  test.each([
    [aes, aes],
    [plain, aes],
    [signed, plain],
    [plain, signed],
  ])('from %j to %j, one node after the other, nothing is lost', (from, to) => {
    const pair = new Pair(from)
    const [old] = pair.wire
    for (const node of [2, 1]) {
      pair.node(node).rekey(secrets(to, 2))
      for (let i = 0; i < 10; i++) {
        expect(pair.say('a')).toEqual(['a'])
        pair.wait(500)
      }
    }
    if (to !== plain) expect(pair.receive(old as Datagram)).toBe('not authentic')
  })

  test('a peer that is delisted has no links, until it is listed again', () => {
    const pair = new Pair()
    pair.node(1).relink(settingsOf(plain, 'passive'), [1])
    pair.wait(1000)
    expect(pair.node(1).machines.keys().paths.items).toEqual([])
    pair.node(1).relink(settingsOf(plain, 'passive'), [1, 2])
    pair.wait(3000)
    expect(pair.say('a')).toEqual(['a'])
  })

  test('replayed, reflected, modified, truncated or extended datagrams change nothing', () => {
    const pair = new Pair()
    for (const size of [1, 100, 5000]) pair.say('x'.repeat(size))
    pair.wait(1000)
    const [heard, before] = [[...pair.wire], pair.states()]
    const spoiled = heard.flatMap((one, i) => [
      one,
      { ...one, to: 3 - one.to },
      { ...one, link: 1 - one.link },
      { ...one, bytes: one.bytes.map((byte, at) => (at === i % one.bytes.length ? byte ^ 1 : byte)) },
      { ...one, bytes: one.bytes.subarray(0, i % one.bytes.length) },
      { ...one, bytes: Buffer.concat([one.bytes], 65_507) },
    ])
    expect(spoiled.map(one => pair.receive(one)).filter(got => typeof got !== 'string')).toEqual([])
    expect(pair.states()).toEqual(before)
  })

  test('without a key no frame does lasting harm', async () => {
    const pair = new Pair(plain)
    const type = fc.constantFrom(0, 0x81, 0x82, 0x83, 0x84)
    const rest = fc.array(fc.oneof(fc.nat(1), fc.nat(255)), { maxLength: 40, size: 'max' })
    await fc.assert(
      fc.property(type, rest, (kind, more) => {
        pair.receive({ link: 0, to: 2, bytes: Uint8Array.of(1, kind, 0, 1, 0, 0, ...more) })
      }),
      { numRuns: 500 },
    )
    pair.wait(5000)
    expect(pair.say('a')).toEqual(['a'])
  })
})
