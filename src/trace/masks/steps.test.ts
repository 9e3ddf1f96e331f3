import { expect, test } from 'vitest'
import { conform } from '../../../conformance/checker/traces/conform.ts'
import { linkRelease } from '../../../conformance/checker/traces/linked-release.ts'
import { judged } from '../../../conformance/checker/traces/testing/runs.ts'
import { decode, encode } from '../../core/json.ts'
import { random } from '../../core/random.ts'
import { List, rec } from '../../core/value.ts'
import { readCorosyncConf } from '../../formats/corosync-conf.ts'
import { confText } from '../../formats/print-conf.ts'
import { configureFromConf } from '../../runtime/control/configure.ts'
import { createHost } from '../../runtime/host/host.ts'
import { loadSpecs, shippedFolder } from '../../spec-loader/load.ts'
import { corosyncStack } from '../../spec-loader/stacks.ts'
import { clearInBody, showsApplications } from './bodies.ts'
import { clearIn, Fragments, prefixAfter } from './packets.ts'
import { valueMask } from './values.ts'

const ids = [1, 2, 3]
/** No other text of a trace has these letters, so a fragment of one byte shows too. */
const [secret, own] = ['§', 'ß']

/** Three nodes on a lossy network. Each sends messages of a group, of a view and of the controllers, many of them in fragments. */
async function recorded(seed: number, netmtu: number, masked: boolean) {
  const nodes = ids.map(id => ({ nodeid: id, ring0_addr: `127.0.0.${id}` }))
  const { conf } = readCorosyncConf(confText({ totem: { transport: 'udpu', netmtu }, nodes }), 'corosync.conf')
  const stack = await corosyncStack()
  const draw = random(seed)
  const [files, stores] = [ids.map((): string[] => []), ids.map((): string[] => [])]
  const delivered: string[] = []
  let [now, isCut] = [0, false]
  const due: { at: number; act: () => void }[] = []
  function after(ms: number, act: () => void) {
    const entry = { at: now + ms, act }
    due.splice(due.findLastIndex(one => one.at <= entry.at) + 1, 0, entry)
    return () => void (due.includes(entry) && due.splice(due.indexOf(entry), 1))
  }
  const hosts = ids.map((id, i) => {
    const { node } = configureFromConf(conf, stack, id, 'Manual', { groups: ['v'] })
    function send(to: number, message) {
      const shape = stack.machines[0].receives.find(one => one.name === message.kind)
      const isLost = to !== id && ((isCut && (to === 3 || id === 3)) || (message.kind === 'Mcast' && draw.chance(0.1)))
      if (!isLost) after(1, () => hosts[to - 1].deliver(id, decode(shape, encode(shape, message)).value))
    }
    function observe({ effects }) {
      for (const { signal } of effects.map(one => one.effect)) {
        if (signal?.kind === 'AwaitSave')
          after(1, () => hosts[i].sendSignal(rec({ ...signal, kind: 'SaveEnded', stored: true })))
        if (signal?.kind === 'ViewDeliver') delivered.push(`view ${signal.body[0]}`)
        if (signal?.kind === 'CpgDeliver') delivered.push(`group ${signal.parts.items[0][0]}`)
      }
    }
    function admits(_: number, header) {
      if (stores[i].length % 211 === 0) stores[i].push([...header({})].join(''))
      return true
    }
    const store = { admits, append: (line: string) => void stores[i].push(line) }
    const record = (line: string) => void files[i].push(line)
    const ports = { now: () => now, after, send, observe, store, record, save: () => {}, choose: draw.between }
    const origin = masked ? ({ masked } as const) : undefined
    return createHost(node, ports, { incarnation: 0, changes: true, origin, onHalt: why => expect.fail(why) })
  })
  const signal = (i: number, fields: object) => hosts[i].sendSignal(rec(fields))
  for (const [i, host] of hosts.entries()) {
    host.start()
    after(2000, () => signal(i, { kind: 'CpgJoin', client: 1, group: 'g', pid: 7 }))
    after(2000, () => signal(i, { kind: 'ViewJoin', client: 2, group: 'v', view: null, opens: false }))
    for (let n = 0; n < 45; n++) {
      const size = draw.pick([1, 20, 900, 900, 900, 3000])
      const body = Array.from({ length: size }, () => draw.pick([secret, '±'])).join('')
      const payload = rec({ kind: 'GroupMcast', group: 'muster-resources-4', pid: 1, body: own.repeat(size), size })
      const sent = draw.pick([
        { kind: 'CpgMcast', client: 1, body: secret + body.slice(1), size },
        { kind: 'ViewSend', client: 2, body: secret + body.slice(1), size },
        { kind: 'Multicast', payload },
      ])
      after(4000 + 100 * Math.floor(n / 12), () => signal(i, sent))
    }
  }
  after(4205, () => (isCut = seed % 2 === 0))
  after(16_000, () => (isCut = false))
  while (due[0].at < 22_000) {
    const { at, act } = due.shift()
    now = at
    act()
  }
  for (const host of hosts) host.stop(true)
  return { files, stores, delivered: new Set(delivered) }
}

const count = (lines: readonly string[][], letter: string) => lines.flat().join('').split(letter).length - 1

test.each([
  [2, 1500],
  [3, 280],
  [4, 280],
])('seed %i, netmtu %i: traces have no byte of an application, and replay', async (seed, netmtu) => {
  const { files, stores, delivered } = await recorded(seed, netmtu, true)
  expect(delivered).toEqual(new Set([`view ${secret}`, `group ${secret}`]))
  expect([count(files, secret), count(stores, secret)]).toEqual([0, 0])
  const release = await linkRelease((await loadSpecs(shippedFolder())).program)
  for (const traces of [files, stores])
    expect(judged(traces, names => conform(names, release))).toMatchObject({ judgement: 'accepted' })
  const clear = await recorded(seed, netmtu, false)
  expect(count(clear.stores, secret)).toBeGreaterThan(0)
  const packets = clear.stores[0].filter(line => line.includes('"kind":"Mcast"') && line.includes('"continues":0'))
  const heads = packets.filter(line => line.includes(secret) || line.includes(own))
  expect(heads.filter(line => line.includes(secret)).map(showsApplications)).not.toContain(false)
  expect(packets.map(showsApplications)).toContain(false)
  // A duplicate, or a fragment that is never delivered, may be masked although it is the controller's.
  const shown = (lines: readonly string[][]) =>
    count(
      lines.map(one => one.filter(line => line.startsWith('{"node"'))),
      own,
    )
  expect(shown(stores)).toBeGreaterThan(0.9 * shown(clear.stores))
})

test('the parents relay the message of a satellite behind its JSON', () => {
  const body = `\x0c\0\0\0{"kind":"X"}${secret.repeat(3)}`
  expect(clearInBody('muster-satellites', body)).toBe(16)
  const masked = valueMask()(List.of(rec({ kind: 'GroupMcast', group: 'muster-satellites', body })))
  expect(masked.items[0].body).toBe(`${body.slice(0, 16)}...`)
})

test("a header may be cut at any byte, as corosync's are", () => {
  const message = `\x01\0\x01\0a\x03\0\x02\0${'\0'.repeat(180)}${secret.repeat(5)}`
  for (let at = 1; at < message.length; at++)
    expect(clearIn(prefixAfter('', message.slice(0, at)), message.slice(at))).toBe(Math.max(0, 189 - at))
})

test('a message of a synchronisation may use the number of a fragment that awaits its continuation', () => {
  const fragments = new Fragments(0)
  function receive(ring: number, seq: number, piece: string, continues: number, goesOn: number) {
    const body = rec({ kind: 'Packet', pieces: List.of(piece), continues, goesOn })
    const of = rec({ ring: rec({ rep: 3, seq: ring }), seq, from: 3, body })
    const parts = [{ effects: [{ kind: 'emit', signal: rec({ kind: 'Delivered', of }) }] }]
    fragments.observe({ kind: 'message', from: 3, message: rec({ kind: 'Mcast', of }) }, { parts, state: [{}] })
    return clearIn(fragments.prefixOf(body.pieces), piece)
  }
  const message = `\x01\0\x01\0a\x03\0\x02\0${'\0'.repeat(180)}${secret.repeat(5)}`
  receive(4, 227, message.slice(0, 28), 0, 1)
  receive(8, 11, 'a list of joins', 0, 1)
  receive(8, 12, 'and its end', 1, 0)
  expect(receive(8, 54, message.slice(28), 1, 0)).toBe(189 - 28)
})
