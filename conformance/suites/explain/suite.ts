import type { AnyMachine } from '../../../src/core/machine.ts'
import type { Datagram } from '../../../src/formats/pcap.ts'
import { loadSpecs } from '../../../src/spec-loader/load.ts'
import { wireMachinesOf } from '../../checker/captures/check.ts'
import { type CaptureExplanation, explainCapture } from '../../checker/shadows/explain.ts'
import { totals } from '../../checker/shadows/report.ts'
import { captureFiles, datagramsOf, generateMutants, mutantCount, read, type Source } from '../captures/suite.ts'
import { type SuiteOptions, type SuiteResult, skipped } from '../suite.ts'
import { expectedOf } from './expected.ts'

/** A replay takes seconds. Without MUSTER_NIGHTLY, the suite takes every fourth capture and one mutant of each kind. */
const [stride, sampleSize] = process.env.MUSTER_NIGHTLY ? [1, mutantCount] : [4, 7]

/**
 * Tests that the Totem machine reproduces the packets of the real captures in the corpus, except as listed in `expected.ts`, and that it
 * cannot reproduce mutants with one injected fault. The suite reports how many packets later each fault is detected.
 */
export async function explain({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const suite = 'explain'
  const { program } = await loadSpecs()
  const evs = program && (await wireMachinesOf(program))?.evs
  if (!evs) throw new TypeError('the shipped specs have no machine of the ring')
  const explained = captureFiles(corpus)
    .filter((_, i) => i % stride === 0)
    .flatMap(name => {
      const one = explainCapture(() => read(corpus, name), evs)
      return one.datagrams > 0 ? [{ name, one }] : []
    })
  if (explained.length === 0) return skipped(suite, `no capture of corosync below ${corpus}`)
  const regressed = explained.flatMap(({ name, one }) => {
    const lines = regressions(name, one)
    return lines.length > 0 ? [{ name, lines }] : []
  })
  // A mutant proves nothing if its original capture is not explained either.
  const sources = explained
    .filter(({ one }) => one.judgement === 'explained')
    .map(({ name }) => ({ name, datagrams: () => datagramsOf(corpus, name) }))
  const caught = replayMutants(sources, evs, new Map(explained.map(({ name, one }) => [name, stopsOf(one)])))
  const missed = caught.filter(({ after }) => after === undefined)
  const sums = explained.map(({ one }) => totals(one))
  const whole = explained.filter(({ one }) => one.judgement === 'explained').length
  const played = explained.length + caught.length
  return {
    suite,
    matched: played - regressed.length - missed.length,
    played,
    looks: sums.reduce((sum, { explained: count }) => sum + count, 0),
    failures: [...regressed, ...missed.map(({ name }) => ({ name, lines: ['it is explained, although it is wrong'] }))],
    leftOut: explained.flatMap(({ name, one }) => {
      const reason = formatStops(one)
      return reason ? [{ name, reason }] : []
    }),
    told: [
      `${whole} of ${explained.length} captures explained to the end, and ${formatPackets(sums)}`,
      ...formatCaught(caught),
    ],
  }
}

/** Lists where the result is worse than `expected.ts` allows. */
function regressions(name: string, one: CaptureExplanation): string[] {
  const { explained, packets } = totals(one)
  const { atLeast = packets, stops = 0 } = expectedOf(name) ?? {}
  const stopped = one.nodes.reduce((sum, node) => sum + node.stopped, 0)
  return [
    ...(explained < atLeast ? [`${explained} of ${packets} packets explained, which were ${atLeast}`] : []),
    ...(stopped > stops ? [`${stopped} places that are not explained, which were ${stops}: ${formatStops(one)}`] : []),
  ]
}

function formatStops({ nodes }: CaptureExplanation): string {
  const all = nodes.flatMap(({ stops }) => stops)
  return all.map(({ node, seen }) => `node ${node} at packet ${seen.datagram.index}, ${seen.message.kind}`).join('; ')
}

function formatPackets(sums: readonly { explained: number; packets: number }[]): string {
  const sum = (of: (one: { explained: number; packets: number }) => number) =>
    sums.reduce((all, one) => all + of(one), 0)
  return `${sum(one => one.explained)} of ${sum(one => one.packets)} packets that nodes sent`
}

/** Returns the indices of the packets at which the replay of a node fails. */
function stopsOf({ nodes }: CaptureExplanation): ReadonlySet<number> {
  return new Set(nodes.flatMap(({ stops }) => stops.map(({ seen }) => seen.datagram.index)))
}

interface Caught {
  readonly kind: string
  readonly name: string
  /** The distance from the first altered packet to the first unexplained one; `undefined` if the mutant is fully explained. */
  readonly after: number | undefined
}

/** Replays mutants of these captures. `ends` holds the packets at which each original already fails; those are ignored. */
function replayMutants(
  sources: readonly Source[],
  evs: AnyMachine,
  ends: ReadonlyMap<string, ReadonlySet<number>>,
): Caught[] {
  const caught: Caught[] = []
  for (const { kind, name, source, mutated } of generateMutants(sources, sampleSize)) {
    if (!mutated || source === undefined) continue
    const isNew = (packet: number) => !ends.get(source)?.has(packet)
    const found = explainCapture(
      () => upTo(mutated.datagrams, mutated.shown),
      evs,
      ({ seen }) => isNew(seen.datagram.index),
    )
    const first = [...stopsOf(found)].filter(isNew).sort((a, b) => a - b)[0]
    caught.push({ kind, name, after: first === undefined ? undefined : first - mutated.changed })
  }
  return caught
}

/** A fault may be detectable only by its consequences, so this many later packets are replayed too. */
const lookahead = 1_000

function* upTo(datagrams: readonly Datagram[], shown: number): Generator<Datagram> {
  for (const one of datagrams) {
    if (one.index > shown + lookahead) return
    yield one
  }
}

function formatCaught(all: readonly Caught[]): string[] {
  const of = (some: readonly Caught[]) => {
    const after = some.flatMap(one => (one.after === undefined ? [] : [one.after])).sort((a, b) => a - b)
    const atOnce = after.filter(packets => packets <= 0).length
    return `${after.length} of ${some.length}, ${atOnce} at the packet itself, the last ${after.at(-1) ?? 0} packets behind it`
  }
  const kinds = [...new Set(all.map(({ kind }) => kind))]
  return [
    `${of(all)}: mutants that are not explained`,
    ...kinds.map(kind => `${kind}: ${of(all.filter(one => one.kind === kind))}`),
  ]
}
