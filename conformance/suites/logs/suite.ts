import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import type { AnyMachine, NodeId } from '../../../src/core/machine.ts'
import { random } from '../../../src/core/random.ts'
import { survey } from '../../../src/diagnose/survey.ts'
import { type CorosyncConf, readCorosyncConf } from '../../../src/formats/corosync-conf.ts'
import { loadSpecs } from '../../../src/spec-loader/load.ts'
import { checkLogs, type LogJudgement, logMonitorOf } from '../../checker/logs/check.ts'
import type { SuiteOptions, SuiteResult } from '../suite.ts'
import { mutations } from './mutate.ts'
import {
  asNodeLogs,
  asSyslog,
  changed,
  linesMatching,
  type Mutated,
  type Recorded,
  textOf,
  withoutDebug,
} from './recorded.ts'

const mutants = 216
const seed = 1
/** The maximum number of runs that are drawn to find one to which a mutation applies. */
const maxAttempts = 60

/** The number of deletions that are tried for each of the following kinds of line. */
const deletionsPerKind = 8
const lineKinds = [
  'Storing new sequence id',
  'entering GATHER',
  'The token was lost',
  'TRANS',
  'position',
  'previous ringid',
  'Sync members',
  'Sync joined',
  'Sync left',
  'A new membership',
  'Failed to receive',
  'Received LEAVE',
  'This node is within',
  'Members',
  'Completed service synchronization',
]

/** The logs of one run of real corosync. */
export interface Run extends Recorded {
  readonly name: string
  readonly conf: CorosyncConf | undefined
}

/**
 * Tests the log checker. The logs of every real corosync run in the corpus must satisfy the log properties: unchanged, without debug
 * lines, in syslog format, from the middle on, and node by node. Each mutant with one injected fault must be rejected at a line that
 * reveals the fault.
 */
export async function logs({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const suite = 'logs'
  const folder = path.join(corpus, 'corosync', 'logs')
  const { program } = await loadSpecs()
  const monitor = program && (await logMonitorOf(program))
  if (!monitor) throw new TypeError('the shipped specs have no monitor LogLaws')
  const runs: Run[] = []
  for (const name of readdirSync(folder).sort()) runs.push(await readRun(path.join(folder, name)))
  const forms: Trial[] = []
  let judged = 0
  for (const run of runs)
    for (const [form, of] of formsOf(run)) {
      const judgement = await checkLogs(asNodeLogs(run.name, of), monitor, form === 'whole' ? run.conf : undefined)
      if (form === 'whole') judged += judgement.judged
      // A reduced log of a short run may have no relevant line.
      const good = judgement.judgement === 'accepted' || (judgement.judgement === 'undetermined' && form !== 'whole')
      forms.push({ kind: form, name: `${run.name}, ${form}`, line: good ? undefined : formatVerdict(judgement) })
    }
  const trials = await checkMutants(runs, monitor)
  const deletions = await deletionRates(runs, monitor)
  const all = [...forms, ...trials]
  const missed = all.filter(({ line }) => line !== undefined)
  return {
    suite,
    matched: all.length - missed.length,
    played: all.length,
    looks: judged,
    failures: missed.map(({ name, line }) => ({ name, lines: [line as string] })),
    leftOut: [],
    told: [
      ...counts(forms).map(line => `accepted, ${line}`),
      `${of(trials)} mutants caught (seed ${seed})`,
      ...counts(trials),
      ...deletions,
    ],
  }
}

interface Trial {
  readonly kind: string
  readonly name: string
  /** The failure message, or `undefined` if the verdict was the expected one. */
  readonly line: string | undefined
}

type Texts = ReadonlyMap<NodeId, readonly string[]>

function formsOf({ logs }: Run): (readonly [string, Texts])[] {
  return [
    ['whole', logs],
    ['without debug', withoutDebug(logs)],
    ['as syslog has it', asSyslog(logs)],
    ['from the middle on', new Map([...logs].map(([node, lines]) => [node, lines.slice(lines.length >> 1)]))],
    ...[...logs].map(([node, lines]) => ['one node alone', new Map([[node, lines]])] as const),
  ]
}

async function readRun(folder: string): Promise<Run> {
  const read = (file: string) => readFileSync(path.join(folder, file))
  const { conf } = readCorosyncConf(read('corosync.conf').toString('utf8'), 'corosync.conf')
  const logs = new Map<NodeId, readonly string[]>()
  for (const file of readdirSync(folder)
    .filter(name => name.endsWith('.log.gz'))
    .sort()) {
    const lines = gunzipSync(read(file)).toString('latin1').split('\n').slice(0, -1)
    const [{ node } = { node: undefined }] = await survey(textOf(file, lines))
    if (node !== undefined) logs.set(node, lines)
  }
  return { name: path.basename(folder), conf, logs, plain: conf !== undefined && isPlain(conf) }
}

function isPlain({ quorum }: CorosyncConf): boolean {
  const { twoNode, waitForAll, autoTieBreaker, lastManStanding, allowDownscale, expectedVotesTracking, device } = quorum
  const shifts = lastManStanding || allowDownscale || expectedVotesTracking || device !== undefined
  return !twoNode && !waitForAll && !autoTieBreaker && !shifts
}

/** Generates mutants deterministically, using each mutation in turn, and checks where they are rejected. */
export async function checkMutants(runs: readonly Run[], monitor: AnyMachine, count = mutants): Promise<Trial[]> {
  const kinds = Object.keys(mutations)
  const trials: Trial[] = []
  for (let i = 0; i < (runs.length === 0 ? 0 : count); i++) {
    const kind = kinds[i % kinds.length] as string
    trials.push(await tryOne(runs, monitor, kind, i))
  }
  return trials
}

async function tryOne(runs: readonly Run[], monitor: AnyMachine, kind: string, i: number): Promise<Trial> {
  const draw = random(seed).fork(i)
  const { make, coarse } = mutations[kind] as (typeof mutations)[string]
  for (let attempt = 0; attempt < maxAttempts; attempt++) {
    const run = draw.pick(runs)
    const thin = coarse && draw.chance(0.5)
    const mutated = make(thin ? { ...run, logs: withoutDebug(run.logs) } : run, draw)
    if (!mutated) continue
    const name = `mutant ${i}, ${kind}, of ${run.name}${thin ? ' without debug' : ''}`
    const judgement = await checkLogs(asNodeLogs(run.name, mutated.logs), monitor, run.conf)
    return { kind, name, line: mismatchOf(mutated, judgement) }
  }
  return { kind, name: `mutant ${i}, ${kind}`, line: `no run has a place for it, of ${maxAttempts} tried` }
}

/** Measures how often the deletion of one line of each kind is detected. No property requires a line that may be missing. */
async function deletionRates(runs: readonly Run[], monitor: AnyMachine): Promise<string[]> {
  const result: string[] = []
  for (const [i, begins] of lineKinds.entries()) {
    const draw = random(seed).fork(mutants + i)
    let [noticed, played] = [0, 0]
    for (let attempt = 0; attempt < maxAttempts && played < deletionsPerKind; attempt++) {
      const run = draw.pick(runs)
      const lines = linesMatching(run, new RegExp(`^${begins}`))
      if (lines.length === 0) continue
      const without = changed(run, [[draw.pick(lines), null]])
      const { judgement } = await checkLogs(asNodeLogs(run.name, without), monitor, run.conf)
      played++
      if (judgement === 'rejected') noticed++
    }
    result.push(`a line taken out, "${begins}…": noticed ${noticed} of ${played}`)
  }
  return result
}

function mismatchOf({ shown }: Mutated, judgement: LogJudgement): string | undefined {
  const where = `shown at ${shown.map(({ node, line }) => `n${node}:${line}`).join(' or ')}`
  if (judgement.judgement !== 'rejected') return `${where}: ${judgement.judgement}`
  const { node, line } = judgement.rejection
  const found = shown.some(one => one.node === node && one.line === line)
  return found ? undefined : `${where}: ${formatVerdict(judgement)}`
}

function of(all: readonly Trial[]): string {
  return `${all.filter(({ line }) => line === undefined).length} of ${all.length}`
}

function counts(trials: readonly Trial[]): string[] {
  return [...new Set(trials.map(({ kind }) => kind))].map(
    kind => `${kind}: ${of(trials.filter(one => one.kind === kind))}`,
  )
}

function formatVerdict(judgement: LogJudgement): string {
  if (judgement.judgement === 'undetermined') return judgement.reasons.join('; ')
  if (judgement.judgement === 'accepted') return 'accepted'
  const { file, line, law, said } = judgement.rejection
  return `rejected at ${file}:${line} by ${law}: ${said}`
}
