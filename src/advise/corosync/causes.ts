import type { AnyMachine } from '../../core/machine.ts'
import { close, environment } from '../../explore/model/close.ts'
import type { ClosedModel } from '../../explore/model/closed.ts'
import { type ConcreteTrace, conditionValuesOn } from '../../explore/orbits/counterexample.ts'
import { NotSymmetric } from '../../explore/orbits/payloads.ts'
import { exploringOrbits, traceOf } from '../../explore/orbits/search.ts'
import { symmetryOf } from '../../explore/orbits/symmetry.ts'
import { noLimits, type Report } from '../../explore/results/report.ts'
import { viewOf } from '../../explore/state/judge.ts'
import type { Parts } from '../../explore/state/parts.ts'
import { Space } from '../../explore/world/space.ts'
import type { QuorumConf } from '../../formats/corosync-conf.ts'
import { type Environment, evaluate } from '../../lang/interpret/evaluate.ts'
import type { TExpr, TFn, TModel, TProgram } from '../../lang/typed.ts'
import type { CauseLine, Surprise, Surprises } from '../../report/candidates.ts'
import { drive, enough, interruptible } from '../../search/drive.ts'
import type { ExploreLimits } from './explore.ts'
import { faultsIn, faultsText, type Scene, statusText } from './finding.ts'
import { linkedConf } from './linked.ts'
import { type Dimension, devices, dimensions, plain } from './matrix.ts'
import { scenes } from './words.ts'

/** The properties whose counterexamples are worth replaying on real nodes, the more severe first. */
const surprising = ['oneQuorate', 'agreed']

const options: readonly Dimension[] = [
  ...dimensions,
  { name: 'allow_downscale', on: { allowDownscale: true } },
  { name: 'expected_votes_tracking', on: { expectedVotesTracking: true } },
]

/** Late senders are explored only up to this many nodes. This search retains per-peer data, so they multiply its states. */
const mostLateHere = 5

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
): Promise<Surprises[]> {
  const device = devices.find(one => one.name === named)
  const usual = await explored(nodes, device ? asItShouldBe(nodes, device) : plain, limits)
  const rows: Surprises[] = []
  for (const chosen of choices(device)) {
    if (!asked(chosen.map(one => one.name))) continue
    const quorum = Object.assign({}, plain, ...chosen.map(one => one.on)) as QuorumConf
    const made = chosen.length === 0 ? usual : await explored(nodes, quorum, limits)
    if (!made) continue
    const row = { nodes, options: chosen.map(one => one.name), surprises: surprisesOf(made, usual) }
    rows.push(made.stopped === undefined ? row : { ...row, stopped: made.stopped })
  }
  return rows
}

/** Every subset of the options, each with this quorum device. */
function choices(device: Dimension | undefined): Dimension[][] {
  const all = Array.from({ length: 2 ** options.length }, (_, set) => options.filter((_, i) => (set >> i) & 1))
  return device ? all.map(chosen => [...chosen, device]) : all
}

/** The baseline for a quorum device: expected_votes includes the device's votes from the start. */
function asItShouldBe(nodes: number, { on }: Dimension): QuorumConf {
  const { votes = nodes - 1, ...device } = on.device as NonNullable<QuorumConf['device']>
  return { ...plain, expectedVotes: nodes + votes, device: { ...device, votes } }
}

interface Made {
  readonly ids: readonly number[]
  readonly program: TProgram
  readonly closed: ClosedModel
  readonly reports: readonly Report[]
  readonly stopped?: string
  /** Why the symmetry reduction does not apply. */
  readonly unlike?: string
}

function unlike(made: Made, why: string): Made {
  return { ...made, unlike: why, stopped: why }
}

/** Runs the orbit search. If leave announcements break the symmetry, it runs again with a clean shutdown treated as a crash. */
async function explored(nodes: number, quorum: QuorumConf, limits: ExploreLimits): Promise<Made | undefined> {
  const all = await exploredWith(nodes, quorum, limits)
  if (all?.unlike === undefined || !quorum.allowDownscale) return all
  const less = await exploredWith(nodes, quorum, { ...limits, leaving: false })
  const why = `nodes that announce a clean shutdown: ${all.unlike}`
  return less && { ...less, stopped: less.stopped === undefined ? why : `${why}; ${less.stopped}` }
}

async function exploredWith(nodes: number, quorum: QuorumConf, limits: ExploreLimits): Promise<Made | undefined> {
  const voters = { quorum, nodes: Array.from({ length: nodes }, (_, i) => ({ id: i + 1, votes: 1 })) }
  const { program, machineOf, models, ids } = await linkedConf(voters, { ...limits, late: nodes <= mostLateHere })
  const model = models.at(-1) as TModel
  const closed = close(model, program, machineOf)
  if (closed.refused.length > 0) return undefined
  const { symmetry } = symmetryOf(model, closed)
  const made = { program, closed, ids, reports: [] as Report[] }
  if (!symmetry) return unlike(made, 'its nodes are not symmetric')
  const interrupt = interruptible()
  const within = {
    ...noLimits,
    states: limits.maxStates ?? noLimits.states,
    enough: enough(interrupt, limits.maxSeconds),
  }
  try {
    // A violation of `agreed`, even a transient one, ends a path. A second search looks past it for `oneQuorate`.
    for (let wanted = surprising; wanted.length > 0; wanted = beyond(wanted, made.reports.at(-1)))
      made.reports.push(await drive(exploringOrbits(closed, within, wanted, symmetry, 'patterns'), () => {}))
    const limit = made.reports.find(one => one.limit !== undefined)?.limit
    return limit === undefined ? made : { ...made, stopped: `stopped at ${limit}` }
  } catch (error) {
    if (!(error instanceof NotSymmetric)) throw error
    return unlike(made, error.message)
  } finally {
    interrupt.release()
  }
}

/** If the least severe of the wanted properties was violated, the more severe ones need another search. */
function beyond(wanted: readonly string[], report: Report | undefined): string[] {
  const graver = wanted.slice(0, -1)
  return report?.findings.some(one => one.property === wanted.at(-1)) ? graver : []
}

function surprisesOf({ reports, closed, program, ids }: Made, usual: Made | undefined): Surprise[] {
  const findings = reports.flatMap(one => one.findings).filter(one => surprising.includes(one.property))
  return findings.flatMap(finding => {
    const way = traceOf(finding)
    if (!way) return []
    const schedule = scenes(way, ids, program)
    return [
      {
        property: finding.property,
        needs: faultsText(faultsIn(schedule)),
        lines: [...unusual(way, usual?.reports[0]), ...holding(way, program, usual?.closed ?? closed)],
        schedule: schedule.map(({ text, views, nodes }: Scene) => ({
          ...{ text, views },
          nodes: nodes.map(node => `node ${node.id}: ${statusText(node)}`),
        })),
      },
    ]
  })
}

/** The conditions that take a value on this trace that they never take in the baseline. Machines under `models/` are ignored. */
function unusual(way: ConcreteTrace, usual: Report | undefined): CauseLine[] {
  const machines = new Map<string, AnyMachine>()
  for (const { stack } of way.parts.model.nodes)
    for (const one of stack.machines) if (!one.module.startsWith('models/')) machines.set(one.name, one)
  const found = new Map<string, CauseLine>()
  for (const of of conditionValuesOn(way))
    for (const [name, answers] of of) {
      const [machine = '', at = '0'] = name.split(' ')
      const site = machines.get(machine)?.sites[Number(at)]
      if (!site) continue
      const counts = usual?.coverage[machine]
      for (const held of answers)
        if (!counts || (held ? counts.held : counts.failed)[Number(at)] === 0)
          found.set(`${name} ${held}`, {
            ...{ file: site.file, line: site.line },
            text: held ? site.text : `not (${site.text})`,
          })
    }
  return [...found.values()].sort((a, b) => a.line - b.line)
}

/**
 * The parameterless boolean functions that hold for a running node at the end of the trace, but not for it in the baseline's initial
 * state.
 */
function holding({ parts, first, steps }: ConcreteTrace, program: TProgram, usual: ClosedModel): CauseLine[] {
  const last = steps.at(-1)?.next ?? first
  const space = new Space(usual, () => {})
  space.begin()
  const seen = (of: Parts, state: Int32Array) => environment(program, new Map(), viewOf(of, state))
  const [begun, done] = [seen(space.parts, space.next), seen(parts, last)]
  const { nodes } = parts.model
  // The arbiter of a quorum device has other machines.
  const alive = (machine: string) =>
    parts.locals.flatMap((locals, i) =>
      locals.states.at(last[i] as number).up && nodes[i]?.stack.machines.some(({ name }) => name === machine)
        ? [i + 1]
        : [],
    )
  const names = new Set(usual.nodes.flatMap(({ stack }) => stack.machines.map(one => one.name)))
  return [...program.modules.values()]
    .flatMap(one => one.machines.filter(({ name }) => names.has(name)))
    .flatMap(machine =>
      machine.fns.flatMap(fn => {
        if (fn.params.length > 0 || fn.result.kind !== 'bool') return []
        const holds = (node: number, env: Environment) => evaluate(askedOf(node, machine.name, fn), env) === true
        if (!alive(machine.name).some(node => holds(node, done) && !holds(node, begun))) return []
        return [{ file: machine.file, line: fn.span.line, text: `${fn.name}()` }]
      }),
    )
}

function askedOf(node: number, machine: string, fn: TFn): TExpr {
  const { span } = fn
  const id: TExpr = { kind: 'literal', value: node, type: { kind: 'node' }, span }
  const base: TExpr = { kind: 'viewOf', id, type: { kind: 'view', machines: [machine] }, span }
  return { kind: 'viewCall', base, machine, fn, type: fn.result, span }
}
