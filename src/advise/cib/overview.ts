import type { StepCommand } from '../../../gen/cluster/steps.ts'
import { reasonsOf } from '../../../gen/policy/assign/node-scores.ts'
import type { ColocationConstraint } from '../../../gen/policy/cib.ts'
import { promoted, type SchedulerState, type ScoreReason, unpromoted } from '../../../gen/policy/state.ts'
import { confirms, type Fencer, kills } from '../../../gen/survival/fencer.ts'
import type { ReactionResult } from '../../../gen/survival/properties.ts'
import { isUp, kindOf } from '../../../gen/survival/situation.ts'
import type { Survey } from '../../../gen/survival/survey.ts'
import { tags } from '../../../gen/tags.ts'
import type { Assumption } from './assumptions.ts'
import { some } from './finding.ts'
import { edgesOf } from './graph.ts'
import type { EarlyResults } from './search/cluster-search.ts'
import { isBan, isMandatory, type Subject } from './subject.ts'

/** The nodes on which a resource runs, and those on which it is promoted. */
export interface Where {
  readonly on: readonly string[]
  readonly promoted: readonly string[]
}

export type Placements = Readonly<Record<string, Where>>

export interface Loss {
  readonly node: string
  readonly fenced: readonly string[]
  /** The device reports success, but does not stop the node. */
  readonly feigned?: true
  /** Whether recovery waits for a fencing action that fails. */
  readonly blocked: boolean
  readonly quorate: boolean
  readonly resources: Placements
}

/** The predicted behaviour of a cluster, independent of any findings. */
export interface Overview {
  readonly nodes: readonly string[]
  /** The actions that follow from the status recorded in the CIB, in order. */
  readonly next: readonly string[]
  /** The nodes that are offline in that status. */
  readonly offline: readonly string[]
  /** The placement with all nodes up. */
  readonly resources: Placements
  /** For each resource, the reasons for its placement. */
  readonly reasons: Readonly<Record<string, readonly string[]>>
  readonly devices: readonly string[]
  readonly losses: readonly Loss[]
  readonly fenceRace: boolean
  readonly assumptions: readonly Assumption[]
  /** Set if the input was only a status output, which shows neither constraints nor options. */
  readonly assumed?: true
}

export function overviewOf(
  subject: Subject,
  { whole, start, recorded, losses, sightings }: EarlyResults,
  work: SchedulerState,
  assumptions: readonly Assumption[],
): Overview {
  return {
    assumptions,
    nodes: subject.input.nodes.map(one => one.name),
    next: recorded?.scene.finish.kind === tags.BecomesQuiescent ? actionsText(recorded.scene.done.items, subject) : [],
    offline: recorded
      ? subject.input.cib.nodes.items.flatMap(one => (kindOf(one) === 'cluster' && !isUp(one) ? one.name : []))
      : [],
    resources: placementsByResource(start.survey, subject),
    reasons: placementReasons(start.survey, work, subject),
    devices: whole.devices.items,
    losses: [...losses].map(([host, scene]) => lossOf(host, scene, whole.site.fencer, subject)),
    fenceRace: sightings.some(one => one.violation.kind === 'FenceRace' && one.events.length === 1),
  }
}

/** The placement of each resource, in configuration order. */
export function placementsByResource({ services }: Survey, subject: Subject): Placements {
  const named = (hosts: Iterable<number>) => [...hosts].map(host => subject.node(host))
  const all = [...services].sort(([, a], [, b]) => a.instance - b.instance)
  return Object.fromEntries(all.map(([name, one]) => [name, { on: named(one.hosts), promoted: named(one.leaders) }]))
}

function lossOf(host: number, { at, survey, finish, done }: ReactionResult, fencer: Fencer, subject: Subject): Loss {
  return {
    node: subject.node(host),
    fenced: done.items.flatMap(one =>
      one.kind === tags.FenceNode && one.action !== 'on' ? subject.node(one.host) : [],
    ),
    ...(confirms(fencer, at, host) && !kills(fencer, at, host) && { feigned: true }),
    blocked: finish.kind === tags.AwaitsFencing,
    quorate: at.cib.quorate,
    resources: placementsByResource(survey, subject),
  }
}

/** The reasons for each placement: its own colocations, or else the scores that favour its node. A group's members share them. */
function placementReasons(
  { services, available }: Survey,
  work: SchedulerState,
  subject: Subject,
): Overview['reasons'] {
  const everywhere = new Set(
    services.values.flatMap(one => (one.cloned && available.items.every(h => one.hosts.has(h)) ? one.top : [])),
  )
  // A primary that runs on every node does not influence the placement.
  const chooses = ({ primary }: ColocationConstraint) =>
    primary.role === promoted || primary.role === unpromoted || !everywhere.has(subject.top(primary.resource))
  const hostsOf = edgesOf(services.values.flatMap(({ top, hosts }) => hosts.items.map(host => [top, host] as const)))
  const isMet = (one: ColocationConstraint): boolean => {
    const [primary = [], dependent = []] = subject.ends(one).map(top => hostsOf.get(top))
    return isMandatory(one) || isBan(one) || one.score > 0 === dependent.some(host => primary.includes(host))
  }
  const binding = subject.colocations.filter(
    one => one.score !== 0 && one.dependent.role !== promoted && chooses(one) && isMet(one),
  )
  const partners = edgesOf(
    binding.map(
      one => [subject.ends(one)[1], `${one.score < 0 ? 'away from' : 'with'} ${subject.ends(one)[0]}`] as const,
    ),
  )
  const constraints = new Set([...subject.locations, ...subject.colocations].map(one => one.name))
  const favouring = edgesOf(
    services.values.flatMap(({ instance, hosts, top }) =>
      hosts.items.slice(0, 1).flatMap(host => {
        const rivals = available.items.filter(one => one !== host)
        return decisive(reasonsOf(work, instance).items, host, rivals, constraints).map(one => [top, one] as const)
      }),
    ),
  )
  const reasonsFor = (top: string) => partners.get(top) ?? [...new Set(favouring.get(top))]
  return Object.fromEntries([...services].map(([name, { top, cloned }]) => [name, cloned ? [] : reasonsFor(top)]))
}

/** The constraints that score `host` above one of its rivals, and stickiness if the other scores alone would not keep it there. */
function decisive(
  scores: readonly ScoreReason[],
  host: number,
  rivals: readonly number[],
  constraints: ReadonlySet<string>,
): readonly string[] {
  const lead = (over: number, counts: (because: string) => boolean): number =>
    scores.reduce(
      (sum, one) =>
        sum + (counts(one.because) ? one.score * (Number(one.host === host) - Number(one.host === over)) : 0),
      0,
    )
  const favours = (reason: string): boolean => rivals.some(rival => lead(rival, one => one === reason) > 0)
  const placing = [...new Set(scores.map(one => one.because))].filter(one => constraints.has(one) && favours(one))
  const sticks = favours('stickiness') && rivals.some(rival => lead(rival, one => one !== 'stickiness') <= 0)
  return sticks ? [...placing, 'stickiness'] : placing
}

/** Describes the actions. Consecutive actions of one kind are grouped by node. */
function actionsText(deeds: readonly StepCommand[], subject: Subject): readonly string[] {
  const runs: { verb: string; names: string[]; where: string }[] = []
  const add = (verb: string, name: string, where: string) => {
    const last = runs.slice(runs.findLastIndex(one => one.verb !== verb) + 1).find(one => one.where === where)
    if (last) last.names.push(name)
    else runs.push({ verb, names: [name], where })
  }
  const migrated = new Set<string>()
  for (const deed of deeds) {
    if (deed.kind === tags.FenceNode) add(deed.action === 'on' ? 'unfence' : 'fence', subject.node(deed.host), '')
    if (deed.kind !== tags.RunOperation) continue
    const { task, name } = deed.job
    if (task === 'migrate_from') {
      migrated.add(name)
      add('migrate', name, ` to ${subject.node(deed.host)}`)
    } else if (/^(start|stop|promote|demote)$/.test(task) && !migrated.delete(name))
      add(task, name, ` on ${subject.node(deed.host)}`)
  }
  return runs.map(({ verb, names, where }) => `${verb} ${some(names)}${where}`)
}
