import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { type Random, random } from '../../../src/core/random.ts'
import { type CaptureFault, type Datagram, readCapture } from '../../../src/formats/pcap.ts'
import { programWith } from '../../../src/testing/shipped.ts'
import { type CaptureJudgement, checkCapture, type WireMachines, wireMachinesOf } from '../../checker/captures/check.ts'
import { checkCaptureFile } from '../../checker/captures/check-file.ts'
import { type SuiteOptions, type SuiteResult, skipped } from '../suite.ts'
import { mutations } from './mutate.ts'
import { type Mutated, recordedOf } from './recorded.ts'

/** Removes packets, as a real capture may miss them. A property that then fails wrongly assumes a complete capture. */
type Thinning = (datagrams: readonly Datagram[], random: Random) => readonly Datagram[]

const thinnings: Readonly<Record<string, Thinning>> = {
  'three in ten missing': (all, random) => all.filter(() => !random.chance(0.3)),
  'missing in bursts': (all, random) => {
    let here = true
    return all.filter(() => {
      if (random.chance(0.01)) here = !here
      return here
    })
  },
  'begun in the middle': (all, random) => all.slice(random.between(0, all.length)),
  'seen at one node': (all, random) => {
    const address = all.length === 0 ? '' : random.pick(all).from.address
    return all.filter(({ from, to }) => from.address === address || to.address === address)
  },
  'one kind of packet missing': (all, random) => {
    const kind = random.between(0, 5)
    return all.filter(({ payload }) => payload[3] !== kind)
  },
}

/** The number of mutants, all generated from one seed. */
export const mutantCount = 200
const seed = 1
/** The maximum number of captures that are drawn to find one to which a mutation applies. */
const maxAttempts = 50

/**
 * Tests the capture checker. Every capture of a real ring in the corpus must satisfy the wire properties, also after packets are removed.
 * Each of 200 mutants with one injected fault must be rejected exactly at the first packet that reveals the fault. The captures below
 * CORPUS/knet have their own suite.
 */
export async function captures({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const suite = 'captures'
  const machines = await wireMachinesOf(await programWith('WireLaws', 'Evs'))
  if (!machines) throw new TypeError('the shipped specs have no monitor WireLaws')
  const judged = captureFiles(corpus)
    .filter(name => !name.startsWith(`knet${path.sep}`))
    .map(name => ({ name, judgement: checkCaptureFile(bytesOf(corpus, name), machines) }))
  const real = judged.filter(({ judgement }) => judgement.judgement !== 'undetermined')
  if (real.length === 0) return skipped(suite, `no capture of corosync below ${corpus}`)
  const rejected = real.flatMap(({ name, judgement }) =>
    judgement.judgement === 'rejected' ? [{ name, lines: [formatVerdict(judgement)] }] : [],
  )
  const accepted = real
    .filter(({ judgement }) => judgement.judgement === 'accepted' && !judgement.knet)
    .map(({ name }) => name)
  const sources = accepted.map(name => ({ name, datagrams: () => datagramsOf(corpus, name) }))
  const trials = checkMutants(sources, machines)
  const thinned = checkThinned(sources, machines)
  const missed = [...thinned, ...trials].filter(({ failure }) => failure !== undefined)
  return {
    suite,
    matched: real.length - rejected.length + thinned.length + trials.length - missed.length,
    played: real.length + thinned.length + trials.length,
    looks: real.reduce((sum, { judgement }) => sum + judgement.datagrams, 0),
    failures: [...rejected, ...missed.map(({ name, failure }) => ({ name, lines: [failure as string] }))],
    leftOut: judged.flatMap(({ name, judgement }) =>
      judgement.judgement === 'undetermined' ? [{ name, reason: judgement.reasons.join('; ') }] : [],
    ),
    told: [
      `${real.length - rejected.length} of ${real.length} captures accepted`,
      formatThinned(thinned),
      ...counts(trials),
    ],
  }
}

interface Trial {
  readonly kind: string
  readonly name: string
  /** The failure message, or `undefined` if the verdict was the expected one. */
  readonly failure: string | undefined
}

export interface Source {
  readonly name: string
  readonly datagrams: () => readonly Datagram[]
}

/** A generated mutant. `mutated` is `undefined` if the mutation applied to none of the captures tried. */
export interface Mutant {
  readonly kind: string
  readonly name: string
  /** The name of the original capture. */
  readonly source: string | undefined
  readonly mutated: Mutated | undefined
}

/** Generates mutants deterministically, using each mutation in turn. */
export function* generateMutants(sources: readonly Source[], count = mutantCount): Generator<Mutant> {
  const kinds = Object.keys(mutations)
  const loaded = new Map<string, ReturnType<typeof recordedOf>>()
  const recorded = ({ name, datagrams }: Source) => {
    const known = loaded.get(name) ?? recordedOf(datagrams())
    loaded.set(name, known)
    return known
  }
  for (let i = 0; i < (sources.length === 0 ? 0 : count); i++) {
    const kind = kinds[i % kinds.length] as string
    const draw = random(seed).fork(i)
    let found: Mutant = { kind, name: `mutant ${i}, ${kind}`, source: undefined, mutated: undefined }
    for (let attempt = 0; attempt < maxAttempts && !found.mutated; attempt++) {
      const source = draw.pick(sources)
      const mutated = mutations[kind]?.(recorded(source), draw)
      if (mutated) found = { kind, name: `mutant ${i}, ${kind}, of ${source.name}`, source: source.name, mutated }
    }
    yield found
  }
}

/** Checks that mutants of these captures are rejected at the expected packet. */
export function checkMutants(sources: readonly Source[], machines: WireMachines, count = mutantCount): Trial[] {
  return Array.from(generateMutants(sources, count), ({ kind, name, mutated }) => ({
    kind,
    name,
    failure: mutated
      ? mismatchOf(mutated, checkCapture(mutated.datagrams, machines))
      : `no capture has a place for it, of ${maxAttempts} tried`,
  }))
}

/** Checks that no capture is rejected after each kind of packet loss. */
export function checkThinned(sources: readonly Source[], machines: WireMachines): Trial[] {
  const draw = random(seed).fork(mutantCount)
  return sources.flatMap(({ name, datagrams }) => {
    const all = datagrams()
    return Object.entries(thinnings).map(([kind, thin]) => {
      const judgement = checkCapture(thin(all, draw), machines)
      const failure = judgement.judgement === 'rejected' ? formatVerdict(judgement) : undefined
      return { kind, name: `${name}, ${kind}`, failure }
    })
  })
}

function formatThinned(all: readonly Trial[]): string {
  const good = all.filter(({ failure }) => failure === undefined).length
  return `${good} of ${all.length} captures accepted with packets taken out of them`
}

function mismatchOf({ changed, shown }: Mutated, judgement: CaptureJudgement): string | undefined {
  const where = `changed at packet ${changed}, shown at ${shown}`
  if (judgement.judgement !== 'rejected') return `${where}: ${judgement.judgement}`
  return judgement.rejection.packet === shown ? undefined : `${where}: ${formatVerdict(judgement)}`
}

function counts(trials: readonly Trial[]): string[] {
  const of = (all: readonly Trial[]) => `${all.filter(({ failure }) => failure === undefined).length} of ${all.length}`
  const kinds = Object.keys(mutations).map(kind => `${kind}: ${of(trials.filter(one => one.kind === kind))}`)
  return [`${of(trials)} mutants caught (seed ${seed})`, ...kinds]
}

function formatVerdict(judgement: CaptureJudgement): string {
  if (judgement.judgement !== 'rejected') return judgement.judgement
  const { packet, law, what } = judgement.rejection
  return `rejected at packet ${packet} by ${law}: ${what}`
}

/** Lists the captures below a folder, sorted by path. */
export function captureFiles(folder: string): string[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  return names.filter(name => /\.(pcap|pcapng|cap)(\.gz)?$/.test(name)).sort()
}

export function read(corpus: string, name: string): Iterable<Datagram | CaptureFault> {
  return readCapture(bytesOf(corpus, name))
}

function bytesOf(corpus: string, name: string): Uint8Array {
  return readFileSync(path.join(corpus, name))
}

export function datagramsOf(corpus: string, name: string): Datagram[] {
  return [...read(corpus, name)].filter((one): one is Datagram => !('error' in one))
}
