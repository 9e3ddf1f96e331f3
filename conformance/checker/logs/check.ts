import {
  Breach,
  type Context,
  type MachineState,
  type Named,
  type NodeId,
  type Site,
} from '../../../src/core/machine.ts'
import { rec } from '../../../src/core/value.ts'
import type { CorosyncConf } from '../../../src/formats/corosync-conf.ts'
import { timeIn } from '../../../src/formats/log-times.ts'
import type { TProgram } from '../../../src/lang/typed.ts'
import { machineConfigs } from '../../../src/runtime/control/configure.ts'
import { linkMachines, machinesOf } from '../../../src/spec-loader/load.ts'
import { type Monitor, noteBroken, sayBroken, stepper, withInterpreter } from '../broken-properties.ts'
import { expectedBy } from './expected.ts'
import type { LogTally } from './listen.ts'
import { gap, type MergedItem, merged } from './merge.ts'
import type { NodeLogs } from './source.ts'

/** The result of checking the logs of one cluster. The exit codes are 0, 1 and 2, in this order. */
export type LogJudgement =
  /** No line violates a property. Logs cannot show that the nodes did all that they should. */
  | ({ readonly judgement: 'accepted' } & LogCoverage)
  | ({ readonly judgement: 'rejected'; readonly rejection: LogRejection } & LogCoverage)
  /** A log is damaged or incomplete, it has no corosync messages, or a property had a runtime error, which is a bug in Muster. */
  | ({ readonly judgement: 'undetermined'; readonly reasons: readonly string[] } & LogCoverage)

interface LogCoverage {
  /** The number of lines that passed the check. `lines` counts all lines that were read. */
  readonly judged: number
  readonly lines: number
  readonly nodes: readonly NodeId[]
  /** The name of the monitor. This field and `law` have the names under which the JSON was released. */
  readonly laws: string
  /** The parts of the input that were not checked, and why. */
  readonly notes: readonly string[]
}

export interface LogPlace {
  readonly file: string
  /** Lines and columns count from 1. The column is the byte at which corosync's message begins, after time, host and subsystem. */
  readonly line: number
  readonly column: number
  readonly node: NodeId
  readonly said: string
}

/** A line that cannot follow the preceding lines in any run of the protocol. */
interface LogRejection extends LogPlace {
  readonly law: string
  readonly site?: Site
  /** A description of what the property requires. */
  readonly expected: string
  /** The lines of other nodes about the same ring, then the preceding lines of this node. */
  readonly led: readonly LogPlace[]
}

/** Returns the monitor for logs, or `undefined` if the specs have none. */
export async function logMonitorOf(program: TProgram): Promise<Monitor | undefined> {
  if (!machinesOf(program).has('LogLaws')) return undefined
  return withInterpreter((await linkMachines(program))('LogLaws'), program)
}

const started = rec({ kind: 'LogStart' }) as Named
/** No run logs one of these twice with one timestamp. */
const oncePerRing = ['LogFormed', 'LogStart']
/** These signals end a node's messages about a ring. */
const lastOfRing = ['LogMembers', 'LogSynced', 'LogFormed']

/** The lines retained per node as context for a rejection. `mostTold` limits how many are reported. */
const mostKept = 48
const mostTold = 4
/** The signals of other nodes that are reported as context for the same ring. */
const telling = ['LogFormed', 'LogSyncMembers', 'LogMembers', 'LogPrimary']

/**
 * Checks the logs of one cluster against the properties, up to the first violation. With `conf`, the logged quorum
 * state is also checked against the votes. It makes one pass, so memory does not grow with the logs.
 */
export async function checkLogs(
  all: readonly NodeLogs[],
  monitor: Monitor,
  conf?: CorosyncConf,
): Promise<LogJudgement> {
  const context = contextOf(monitor)
  const { step, broken } = stepper(monitor)
  const tallies: LogTally[] = []
  const kept = new Map<NodeId, MergedItem[]>()
  let state: MachineState = monitor.initial(context)
  let judged = 0
  let repeated = 0
  /** Reports of restarts that were not logged, but without which a line would violate a property. */
  const hidden: string[] = []
  const silent = new Set(all.filter(one => one.tellsStarts === false).map(({ node }) => node))

  const coverage = (notes = broken().map(noteBroken)): LogCoverage => ({
    judged,
    lines: tallies.reduce((sum, one) => sum + one.lines, 0),
    nodes: all.map(({ node }) => node).sort((a, b) => a - b),
    laws: monitor.name,
    notes: [...notes, ...(repeated > 0 ? [`lines next to repeated ones: ${repeated}`] : []), ...notesOf(tallies, conf)],
  })

  if (conf) hear(optionsOf(conf), 0)
  for await (const items of merged(all, tally => tallies.push(tally)))
    for (const item of items) {
      if ('error' in item) {
        const reasons = [`${item.file}:${item.line}:${item.column}: ${item.error}`]
        return { judgement: 'undetermined', reasons, ...coverage() }
      }
      const before = state
      const breaks = hear(item.signal, item.node, () => `${item.file}:${item.line}:${item.column}`)
      if (breaks && (repetitionExplains(before, item) || startExplains(before, item))) continue
      if (breaks) return { judgement: 'rejected', rejection: rejectionOf(item, breaks, kept), ...coverage() }
      keep(item)
      if (item.signal.kind !== gap.kind) judged++
    }
  if (broken().length > 0) return { judgement: 'undetermined', reasons: broken().map(sayBroken), ...coverage([]) }
  if (hidden.length > 0) return { judgement: 'undetermined', reasons: hidden, ...coverage() }
  if (judged > 0) return { judgement: 'accepted', ...coverage() }
  return { judgement: 'undetermined', reasons: ['it contains no membership or quorum messages'], ...coverage() }

  function hear(signal: Named, at: NodeId, sayAt?: () => string): Broken | undefined {
    const next = step(context, state, { kind: 'signal', signal, at }, sayAt)
    // A signal that causes a runtime error in the monitor is treated as a gap in the log.
    if (next instanceof Breach) return signal.kind === gap.kind ? undefined : hear(gap, at, sayAt)
    state = next.state
    for (const effect of next.effects)
      if (effect.kind === 'failed') {
        const site = monitor.sites[effect.site]
        return { law: effect.property, ...(site && { site }) }
      }
    return undefined
  }
  /** A line that was copied twice can contradict itself or a later line. It is then taken for a gap, after which checking resumes. */
  function repetitionExplains(before: MachineState, item: MergedItem & { readonly signal: Named }): boolean {
    // Other messages may recur within a millisecond, so their repetition excuses no later line.
    const earlier = (kept.get(item.node) ?? []).slice(-mostKept)
    const compared = earlier.filter(
      one => 'signal' in one && (oncePerRing.includes(one.signal.kind) || one.signal.kind === item.signal.kind),
    )
    const recent = [...compared, item].map(one => ('text' in one ? one.text : undefined))
    // Without a timestamp, equal lines need not be copies.
    const isCopy = (text: string | undefined, i: number) =>
      text !== undefined && recent.indexOf(text) < i && timeIn(text) !== undefined
    const counts = (i: number) =>
      i === compared.length || oncePerRing.includes((compared[i] as typeof item).signal.kind)
    if (!recent.some((text, i) => counts(i) && isCopy(text, i))) return false
    state = before
    hear(gap, item.node)
    keep(item)
    repeated++
    return true
  }
  /** Tests whether a restart since the node's last ring explains the line. A log without `MAIN` messages would not show one. */
  function startExplains(before: MachineState, item: MergedItem & { readonly signal: Named }): boolean {
    if (!silent.has(item.node)) return false
    const own = (kept.get(item.node) ?? []).flatMap(one => ('signal' in one ? [one.signal] : []))
    const since = own.slice(own.findLastIndex(({ kind }) => lastOfRing.includes(kind)) + 1)
    const after = state
    state = before
    if ([started, ...since, item.signal].every(signal => hear(signal, item.node) === undefined)) {
      hidden.push(
        `${item.file}:${item.line}:${item.column}: only a restart that is missing from the log explains this line`,
      )
      keep(item)
      judged++
      return true
    }
    state = after
    return false
  }
  function keep(item: MergedItem): void {
    const lines = kept.get(item.node) ?? []
    kept.set(item.node, lines)
    lines.push(item)
    if (lines.length >= 2 * mostKept) lines.splice(0, mostKept)
  }
}

interface Broken {
  readonly law: string
  readonly site?: Site
}

function contextOf(monitor: Monitor): Context<unknown> {
  const made = monitor.configure(0, {})
  if ('refused' in made) throw new TypeError(`the monitor ${monitor.name} has a configuration`)
  return { self: 0, config: made.config }
}

function optionsOf(conf: CorosyncConf): Named {
  const { votes, expectedVotes, twoNode, device, ...more } = machineConfigs(conf).Votequorum
  const { waitForAll, tieBreaker, lastManStanding, allowDownscale, expectedVotesTracking } = more
  const options = { waitForAll, tieBreaker, lastManStanding, allowDownscale, expectedVotesTracking }
  return rec({ kind: 'LogOptions', votes, expectedVotes, twoNode, device, ...options }) as Named
}

function notesOf(tallies: readonly LogTally[], conf: CorosyncConf | undefined): string[] {
  const sum = (of: (one: LogTally) => number) => tallies.reduce((all, one) => all + of(one), 0)
  const [open, gaps] = [sum(one => (one.open ? 1 : 0)), sum(one => one.gaps)]
  const others = sum(one => one.lines - one.ofCorosync) - open
  return [
    ...(others > 0 ? [`lines not from corosync: ${others}`] : []),
    ...(gaps > 0 ? [`gaps in the log: ${gaps}`] : []),
    ...(open > 0 ? [`unterminated last lines: ${open}`] : []),
    ...(conf ? [] : ['whether quorum matches the votes: pass --config']),
  ]
}

function placeOf(item: MergedItem & { readonly said: string }): LogPlace {
  const { file, line, column, node, said } = item
  return { file, line, column, node, said }
}

function rejectionOf(
  item: MergedItem & { readonly said: string },
  broken: Broken,
  kept: ReadonlyMap<NodeId, readonly MergedItem[]>,
): LogRejection {
  const heard = (node: NodeId) => (kept.get(node) ?? []).filter((one): one is typeof item & MergedItem => 'said' in one)
  const own = heard(item.node).slice(-mostTold)
  const others = [...kept.keys()]
    .filter(node => node !== item.node)
    .sort((a, b) => a - b)
    .flatMap(node =>
      heard(node)
        .filter(one => one.seq === item.seq && 'signal' in one && telling.includes(one.signal.kind))
        .slice(-2),
    )
  return {
    ...placeOf(item),
    ...broken,
    expected: expectedBy(broken.law),
    led: [...others.slice(0, 2 * mostTold), ...own].map(placeOf),
  }
}
