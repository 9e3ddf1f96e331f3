import { expect, test } from 'vitest'
import { Evs } from '../../../gen/totem/evs.ts'
import type { Input, Named } from '../../core/machine.ts'
import { List, rec, setOf } from '../../core/value.ts'
import { evsCodec } from './codec.ts'

const codec = evsCodec(Evs)
const ids = [1, 2, 3]
const texts = Array.from({ length: 200 }, (_, i) => `message ${i}`)

/** Three members that exchange real datagrams. Their ring forms, has `counter` moved to `start`, and then carries `texts`. */
function play(counter: 'seq' | 'hop', start: number, settings = {}) {
  const nodes = ids.map(self => {
    const made = Evs.configure(self, { peers: setOf(ids), seqnoUnchanged: 10_000, reserve: 0, ...settings })
    if ('refused' in made) throw new Error(made.refused.join())
    const context = { self, config: made.config }
    return { context, state: Evs.initial(context), got: [] as unknown[], rings: [] as number[] }
  })
  let flight: { from: number; to: number; message: Named }[] = []
  let unsendable = 0

  function step(id: number, input: Input): void {
    const node = nodes[id - 1] as (typeof nodes)[number]
    const { state, effects } = Evs.step(node.context, node.state, input)
    node.state = state
    for (const effect of effects) {
      if (effect.kind === 'send') for (const to of effect.to) flight.push({ from: id, to, message: effect.message })
      if (effect.kind !== 'emit') continue
      const signal = effect.signal as Named & { of: { body: { pieces: List<string> } } }
      if (signal.kind === 'Delivered') node.got.push(...signal.of.body.pieces)
      if (signal.kind !== 'Installed') continue
      node.rings.push(state.members.size)
      step(id, { kind: 'signal', signal: rec({ kind: 'SyncDone', ring: state.ring }) })
    }
  }

  function run(steps: number): void {
    for (let i = 0; i < steps; i++) {
      const next = flight.shift()
      if (!next) {
        for (const id of ids) step(id, { kind: 'timer', timer: rec({ kind: 'joinAgain' }) })
        continue
      }
      const encoded = codec.encode(next.message, next.from)
      const decoded = 'bytes' in encoded && codec.decode(encoded.bytes)
      if (decoded && 'message' in decoded) step(next.to, { kind: 'message', from: next.from, message: decoded.message })
      else unsendable++
    }
  }

  for (const id of ids) step(id, { kind: 'start' })
  // Each node hears of the others first, and so forms no ring of its own.
  flight = flight.filter(one => one.from !== one.to)
  run(400)
  expect(nodes.map(one => one.rings.splice(0).at(-1))).toEqual([3, 3, 3])
  const token = counter === 'seq' ? { seq: start, aru: start } : { hop: start }
  flight = flight.map(one => ({ ...one, message: rec({ ...one.message, ...token }) }))
  const counters = { aru: start, high: start, delivered: start, released: start, lastAru: start }
  if (counter === 'seq') for (const node of nodes) node.state = { ...node.state, ...counters }
  for (const text of texts) {
    const body = rec({ kind: 'Packet', pieces: new List([text]), goesOn: 0, continues: 0 })
    step(2, { kind: 'signal', signal: rec({ kind: 'Send', body, urgent: false }) })
  }
  run(1000)
  return { unsendable, got: nodes.map(one => one.got), rings: nodes.map(one => one.rings) }
}

test.each(['seq', 'hop'] as const)('a ring whose %s nears its limit is renewed once, and loses no message', counter => {
  for (const start of [2_000_000_000 - 20, 2 ** 32 - 20])
    expect(play(counter, start)).toEqual({ unsendable: 0, got: [texts, texts, texts], rings: [[3], [3], [3]] })
})

test.each(['seq', 'hop'] as const)('without renewal, %s overflows on the wire', counter => {
  const { unsendable, got } = play(counter, 2 ** 32 - 20, { renewAt: 2 ** 40 })
  expect(unsendable).toBeGreaterThan(0)
  expect(got[0]?.length).toBeLessThan(texts.length)
})
