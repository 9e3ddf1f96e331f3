import type { AnyMachine } from '../../core/machine.ts'
import { close, environment } from '../../explore/model/close.ts'
import type { ClosedModel } from '../../explore/model/closed.ts'
import { type ConcreteTrace, conditionValuesOn } from '../../explore/orbits/counterexample.ts'
import { NotSymmetric } from '../../explore/orbits/payloads.ts'
import { exploringOrbits, traceOf } from '../../explore/orbits/search.ts'
import { symmetryOf } from '../../explore/orbits/symmetry.ts'
import { noLimits, type Report } from '../../explore/results/report.ts'
import type { Parts } from '../../explore/state/parts.ts'
import { viewOf } from '../../explore/state/property-evaluator.ts'
import { Space } from '../../explore/world/space.ts'
import { drive, interruptible, stopCondition } from '../../explore-runner/drive.ts'
import type { QuorumConf } from '../../formats/corosync-conf.ts'
import { type Environment, evaluate } from '../../lang/interpret/evaluate.ts'
import { isForModels } from '../../lang/library.ts'
import type { TExpr, TFn, TModel, TProgram } from '../../lang/typed.ts'
import type { CauseLine, ConfigurationCounterexamples, QuorumCounterexample } from '../../report/causes.ts'
import type { ExploreLimits } from './explore.ts'
import { faultsIn, faultsText, type ScheduleStep, statusText } from './finding.ts'
import { linkedConf } from './linked.ts'
import { type Dimension, devices, dimensions, plain } from './matrix.ts'
import { scheduleOf } from './schedule.ts'

/** The properties whose counterexamples are worth replaying on real nodes, the more severe first. */
const replayedProperties = ['oneQuorate', 'agreed']

const options: readonly Dimension[] = [
  ...dimensions,
  { name: 'allow_downscale', on: { allowDownscale: true } },
  { name: 'expected_votes_tracking', on: { expectedVotesTracking: true } },
]

/** Late senders are explored only up to this many nodes. This search retains per-peer data, so they multiply its states. */
const maxNodesWithLateSenders = 5

/** All combinations of options for one cluster size and one quorum device (or none). They share a baseline. */
export interface CauseJob {
  readonly nodes: number
  /** The name of one of `devices`. */
  readonly device?: string
}

export function causeJobs(sizes: readonly number[]): CauseJob[] {
  return sizes.flatMap(nodes => [{ nodes }, ...devices.map(({ name }) => ({ nodes, device: name }))])
}

/**
 * For every combination of options, with one vote per node, finds shortest counterexamples to `replayedProperties`. Each comes with
 * the spec lines that distinguish it from the baseline: no options, or only the quorum device. Combinations that corosync refuses or
 * that `asked` rejects have no row.
 */
export async function causesOfJob(
  { nodes, device: named }: CauseJob,
  limits: ExploreLimits,
  asked: (options: readonly string[]) => boolean = () => true,
): Promise<ConfigurationCounterexamples[]> {
  const device = devices.find(one => one.name === named)
  const baseline = await exploreOptions(nodes, device ? deviceBaseline(nodes, device) : plain, limits)
  const rows: ConfigurationCounterexamples[] = []
  for (const chosen of choices(device)) {
    if (!asked(chosen.map(one => one.name))) continue
    const quorum = Object.assign({}, plain, ...chosen.map(one => one.on)) as QuorumConf
    const exploration = chosen.length === 0 ? baseline : await exploreOptions(nodes, quorum, limits)
    if (!exploration) continue
    const row = { nodes, options: chosen.map(one => one.name), surprises: counterexamplesOf(exploration, baseline) }
    rows.push(exploration.stopped === undefined ? row : { ...row, stopped: exploration.stopped })
  }
  return rows
}

/** Every subset of the options, each with this quorum device. */
function choices(device: Dimension | undefined): Dimension[][] {
  const all = Array.from({ length: 2 ** options.length }, (_, set) => options.filter((_, i) => (set >> i) & 1))
  return device ? all.map(chosen => [...chosen, device]) : all
}

/** The baseline for a quorum device: expected_votes includes the device's votes from the start. */
function deviceBaseline(nodes: number, { on }: Dimension): QuorumConf {
  const { votes = nodes - 1, ...device } = on.device as NonNullable<QuorumConf['device']>
  return { ...plain, expectedVotes: nodes + votes, device: { ...device, votes } }
}

interface Exploration {
  readonly ids: readonly number[]
  readonly program: TProgram
  readonly closed: ClosedModel
  readonly reports: readonly Report[]
  readonly stopped?: string
  /** Why the symmetry reduction does not apply. */
  readonly asymmetry?: string
}

function withAsymmetry(exploration: Exploration, why: string): Exploration {
  return { ...exploration, asymmetry: why, stopped: why }
}

/** Runs the orbit search. If leave announcements break the symmetry, it runs again with a clean shutdown treated as a crash. */
async function exploreOptions(
  nodes: number,
  quorum: QuorumConf,
  limits: ExploreLimits,
): Promise<Exploration | undefined> {
  const all = await exploreOrbits(nodes, quorum, limits)
  if (all?.asymmetry === undefined || !quorum.allowDownscale) return all
  const less = await exploreOrbits(nodes, quorum, { ...limits, leaving: false })
  const why = `nodes that announce a clean shutdown: ${all.asymmetry}`
  return less && { ...less, stopped: less.stopped === undefined ? why : `${why}; ${less.stopped}` }
}

async function exploreOrbits(
  nodes: number,
  quorum: QuorumConf,
  limits: ExploreLimits,
): Promise<Exploration | undefined> {
  const voters = { quorum, nodes: Array.from({ length: nodes }, (_, i) => ({ id: i + 1, votes: 1 })) }
  const { program, machineOf, models, ids } = await linkedConf(voters, {
    ...limits,
    late: nodes <= maxNodesWithLateSenders,
  })
  const model = models.at(-1) as TModel
  const closed = close(model, program, machineOf)
  if (closed.refused.length > 0) return undefined
  const { symmetry } = symmetryOf(model, closed)
  const exploration = { program, closed, ids, reports: [] as Report[] }
  if (!symmetry) return withAsymmetry(exploration, 'its nodes are not symmetric')
  const interrupt = interruptible()
  const within = {
    ...noLimits,
    states: limits.maxStates ?? noLimits.states,
    enough: stopCondition(interrupt, limits.maxSeconds),
  }
  try {
    // A violation of `agreed`, even a transient one, ends a path. A second search looks past it for `oneQuorate`.
    for (let wanted = replayedProperties; wanted.length > 0; wanted = stillWanted(wanted, exploration.reports.at(-1)))
      exploration.reports.push(await drive(exploringOrbits(closed, within, wanted, symmetry, 'patterns'), () => {}))
    const limit = exploration.reports.find(one => one.limit !== undefined)?.limit
    return limit === undefined ? exploration : { ...exploration, stopped: `stopped at ${limit}` }
  } catch (error) {
    if (!(error instanceof NotSymmetric)) throw error
    return withAsymmetry(exploration, error.message)
  } finally {
    interrupt.release()
  }
}

/** If the least severe of the wanted properties was violated, the more severe ones need another search. */
function stillWanted(wanted: readonly string[], report: Report | undefined): string[] {
  const moreSevere = wanted.slice(0, -1)
  return report?.findings.some(one => one.property === wanted.at(-1)) ? moreSevere : []
}

function counterexamplesOf(
  { reports, closed, program, ids }: Exploration,
  baseline: Exploration | undefined,
): QuorumCounterexample[] {
  const findings = reports.flatMap(one => one.findings).filter(one => replayedProperties.includes(one.property))
  return findings.flatMap(finding => {
    const trace = traceOf(finding)
    if (!trace) return []
    const schedule = scheduleOf(trace, ids, program)
    return [
      {
        property: finding.property,
        needs: faultsText(faultsIn(schedule)),
        lines: [
          ...unusualConditions(trace, baseline?.reports[0]),
          ...newlyTruePredicates(trace, program, baseline?.closed ?? closed),
        ],
        schedule: schedule.map(({ text, views, nodes }: ScheduleStep) => ({
          text,
          views,
          nodes: nodes.map(node => `node ${node.id}: ${statusText(node)}`),
        })),
      },
    ]
  })
}

/** The conditions that take a value on this trace that they never take in the baseline. Machines of models are ignored. */
function unusualConditions(trace: ConcreteTrace, baseline: Report | undefined): CauseLine[] {
  const machines = new Map<string, AnyMachine>()
  for (const { stack } of trace.parts.model.nodes)
    for (const one of stack.machines) if (!isForModels(one.module)) machines.set(one.name, one)
  const found = new Map<string, CauseLine>()
  for (const of of conditionValuesOn(trace))
    for (const [name, values] of of) {
      const [machine = '', at = '0'] = name.split(' ')
      const site = machines.get(machine)?.sites[Number(at)]
      if (!site) continue
      const counts = baseline?.coverage[machine]
      for (const held of values)
        if (!counts || (held ? counts.held : counts.failed)[Number(at)] === 0)
          found.set(`${name} ${held}`, {
            file: site.file,
            line: site.line,
            text: held ? site.text : `not (${site.text})`,
          })
    }
  return [...found.values()].sort((a, b) => a.line - b.line)
}

/**
 * The parameterless boolean functions that hold for a running node at the end of the trace, but not for it in the baseline's initial
 * state.
 */
function newlyTruePredicates(
  { parts, first, steps }: ConcreteTrace,
  program: TProgram,
  baseline: ClosedModel,
): CauseLine[] {
  const last = steps.at(-1)?.next ?? first
  const space = new Space(baseline, () => {})
  space.begin()
  const seen = (of: Parts, state: Int32Array) => environment(program, new Map(), viewOf(of, state))
  const [initialEnv, finalEnv] = [seen(space.parts, space.next), seen(parts, last)]
  const { nodes } = parts.model
  // The arbiter of a quorum device has other machines.
  const alive = (machine: string) =>
    parts.locals.flatMap((locals, i) =>
      locals.states.at(last[i] as number).up && nodes[i]?.stack.machines.some(({ name }) => name === machine)
        ? [i + 1]
        : [],
    )
  const names = new Set(baseline.nodes.flatMap(({ stack }) => stack.machines.map(one => one.name)))
  return [...program.modules.values()]
    .flatMap(one => one.machines.filter(({ name }) => names.has(name)))
    .flatMap(machine =>
      machine.fns.flatMap(fn => {
        if (fn.params.length > 0 || fn.result.kind !== 'bool') return []
        const holds = (node: number, env: Environment) => evaluate(callOnNode(node, machine.name, fn), env) === true
        if (!alive(machine.name).some(node => holds(node, finalEnv) && !holds(node, initialEnv))) return []
        return [{ file: fn.span.file ?? machine.file, line: fn.span.line, text: `${fn.name}()` }]
      }),
    )
}

function callOnNode(node: number, machine: string, fn: TFn): TExpr {
  const { span } = fn
  const id: TExpr = { kind: 'literal', value: node, type: { kind: 'node' }, span }
  const base: TExpr = { kind: 'viewOf', id, type: { kind: 'view', machines: [machine] }, span }
  return { kind: 'viewCall', base, machine, fn, type: fn.result, span }
}
