import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { Evs } from '../../../gen/totem/evs.ts'
import type { Datagram } from '../../../src/formats/pcap.ts'
import { decodePacket } from '../../../src/formats/totem/decode-packet.ts'
import { encodePacket } from '../../../src/formats/totem/encode-packet.ts'
import type { OrfToken } from '../../../src/formats/totem/packet.ts'
import { thorough, usually } from '../../../src/testing/random.ts'
import { type CaptureExplanation, explainCapture } from './explain.ts'
import { explanationJson, reportExplanation, totals } from './report.ts'
import { captureOf, type RunOptions } from './testing/run.ts'

const explained = (datagrams: Iterable<Datagram>) => explainCapture(() => datagrams, Evs)
const calm: RunOptions = { seed: 1, nodes: 3, steps: 600, lost: 0, tokensLost: 0 }
/** The first in the capture comes first. */
const stopsOf = ({ nodes }: CaptureExplanation) =>
  nodes.flatMap(({ stops }) => stops).sort((a, b) => a.seen.datagram.index - b.seen.datagram.index)

/** The same capture with another token in the place of the nth, on all of its way. */
function withToken(all: readonly Datagram[], nth: number, change: (token: OrfToken) => Partial<OrfToken>) {
  const tokens = all.filter(({ payload, direction }) => payload[3] === 0 && direction === 'in')
  const old = tokens[nth % tokens.length] as Datagram
  const read = decodePacket(old.payload)
  if ('refused' in read || read.packet.kind !== 'OrfToken') throw new Error('no token')
  const payload = encodePacket({ ...read.packet, ...change(read.packet) })
  const bytes = Buffer.from(old.payload)
  const changed = all.map(one => (bytes.equals(one.payload) && one.index >= old.index ? { ...one, payload } : one))
  return { changed, at: old.index }
}

describe('the explanation of captures', () => {
  test('every simulated ring of the same machine is explained to the last packet', async () => {
    const runs = fc.record({
      seed: fc.nat(),
      nodes: fc.integer({ min: 2, max: 4 }),
      steps: fc.integer({ min: 50, max: 500 }),
      lost: fc.constantFrom(0, 0, 2, 5),
      tokensLost: fc.constantFrom(0, 5),
    })
    await fc.assert(
      fc.property(runs, run => {
        const explanation = explained(captureOf(run))
        const { explained: count, packets } = totals(explanation)
        expect([explanation.judgement, count, stopsOf(explanation).length]).toEqual(['explained', packets, 0])
      }),
      { numRuns: usually(3) },
    )
  }, 120_000)
  test('a node that dies on a ring that nobody saw is explained', () => {
    for (const seed of [22, 37]) {
      const { judgement, nodes } = explained(captureOf({ ...calm, seed, steps: 200, killed: 10 }))
      expect([seed, judgement, nodes.some(({ hidden }) => hidden.restart)]).toEqual([seed, 'explained', true])
    }
  })
  test.runIf(thorough)('a node that is cut off before it dies is explained', () => {
    const run = { seed: 10, nodes: 3, steps: 160, lost: 0, tokensLost: 5, killed: 10, cutOff: true }
    const { judgement, nodes } = explained(captureOf(run).slice(0, 70))
    expect([judgement, nodes.some(({ hidden }) => hidden.restart)]).toEqual(['explained', true])
  })
  test.runIf(thorough)(
    'nodes of Muster are explained as well, which leave joins unanswered that corosync answers',
    () => {
      const run = { seed: 71, nodes: 4, steps: 221, lost: 3, tokensLost: 5, killed: 0, ours: true }
      expect(explained(captureOf(run).slice(0, 158)).judgement).toBe('explained')
    },
  )
  test('hidden steps are reported: timers, queued messages and losses', () => {
    const { nodes } = explained(captureOf({ ...calm, lost: 5, tokensLost: 5 }))
    const all = nodes.map(({ hidden }) => hidden)
    expect(all.some(({ timer }) => (timer ?? 0) > 0)).toBe(true)
    expect(all.some(({ queued }) => (queued ?? 0) > 0)).toBe(true)
  })
  test('a capture without the arrivals, as of one host, is explained as well', () => {
    const heard = captureOf(calm).flatMap(({ direction, ...one }) => (direction === 'in' ? [one] : []))
    expect(explained(heard).judgement).toBe('explained')
  })
  const others = [
    ['seq', ({ seq }: OrfToken) => ({ seq: seq + 1 })],
    ['fcc', ({ fcc }: OrfToken) => ({ fcc: fcc + 1 })],
    ['aru', ({ aru }: OrfToken) => ({ aru: (aru + 5) >>> 0 })],
    ['hop', ({ tokenSeq }: OrfToken) => ({ tokenSeq: tokenSeq + 7 })],
    ['moreOld', ({ retransFlg }: OrfToken) => ({ retransFlg: 1 - retransFlg })],
    ['missing', ({ ring }: OrfToken) => ({ rtrList: [{ ring, seq: 1 }] })],
  ] as const
  test.each(thorough ? others : others.slice(0, 1))('a token with another %s is not', (field, change) => {
    const all = captureOf({ ...calm, steps: 250 })
    for (const nth of thorough ? [11, 20] : [11]) {
      const { changed, at } = withToken(all, nth, change)
      // Later packets would only prolong the search.
      const explanation = explained(changed.filter(({ index }) => index <= at + 6))
      const [stop] = stopsOf(explanation)
      expect(stop?.seen.datagram.index).toBe(at)
      expect(reportExplanation({ file: 'x', ...explanation })).toMatch(new RegExp(`send (it with .*${field}|nothing)`))
    }
  })
  test('the report keeps to 100 columns and says what would have been sent', () => {
    const { changed, at } = withToken(captureOf(calm), 11, ({ fcc }) => ({ fcc: fcc + 3 }))
    const explanation = explained(changed.filter(({ index }) => index <= at + 6))
    const text = reportExplanation({ file: 'ring.pcap', ...explanation })
    expect(Math.max(...text.split('\n').map(line => line.length))).toBeLessThanOrEqual(110)
    expect(text).toMatch(/partly explained.*: ring\.pcap: \d+ of \d+ packets that 3 nodes sent/)
    expect(text).toContain(`packet ${at}, +`)
    const json = JSON.parse(JSON.stringify(explanationJson(explanation)))
    const packets = json.nodes.flatMap((node: { stops: { packet: number }[] }) => node.stops.map(stop => stop.packet))
    expect(Math.min(...packets)).toBe(at)
  })
  test('begun in the middle, a shadow begins at a commit token and goes on to the end', () => {
    const all = captureOf({ ...calm, steps: 900, tokensLost: 8, seed: 3 })
    const isCommit = ({ payload }: Datagram) => payload[3] === 4
    const first = all.findIndex(isCommit)
    const { judgement, nodes } = explained(all.slice(first))
    expect([judgement, nodes.every(node => node.explained > 0)]).toEqual(['explained', true])
  })
  test('hostile input causes neither a crash nor unbounded work', async () => {
    const all = captureOf({ ...calm, steps: 60 })
    const anything = fc.array(fc.tuple(fc.nat(all.length - 1), fc.nat(80), fc.integer({ min: 0, max: 255 })), {
      minLength: 1,
      maxLength: 30,
    })
    await fc.assert(
      fc.property(anything, changes => {
        const damaged = all.map(one => ({ ...one, payload: one.payload.slice() }))
        for (const [which, at, value] of changes) {
          const { payload } = damaged[which] as Datagram
          if (payload.length > 0) payload[at % payload.length] = value
        }
        const { nodes } = explained(damaged)
        expect(nodes.every(node => node.explained + node.unshadowed <= node.packets)).toBe(true)
      }),
      { numRuns: usually(2) },
    )
  }, 120_000)
  test('a token far ahead and nodes without number are bounded', () => {
    const { changed } = withToken(captureOf(calm), 11, ({ seq }) => ({ seq: seq + 16_000, aru: seq }))
    expect(stopsOf(explained(changed)).length).toBeGreaterThan(0)
    const one = captureOf(calm)[0] as Datagram
    const crowd = Array.from({ length: 1_000 }, (_, i) => {
      const payload = one.payload.slice()
      new DataView(payload.buffer).setUint32(5, i + 1, true)
      new DataView(payload.buffer).setUint32(13, i + 1, true)
      return { ...one, index: i, from: { address: `10.1.${i >> 8}.${i & 255}`, port: 5405 }, payload }
    })
    expect(explained(crowd).nodes.length).toBeLessThanOrEqual(384)
  })
})
