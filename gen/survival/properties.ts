// Written by `npm run gen` from spec/survival/properties.mu. Do not edit.

import { append, concat, emptySet, has, keysOf, pairs, size, toList, union, without } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
import { type StepCommand, StepCommandShape } from '../cluster/steps.ts'
import { taskStart } from '../policy/ocf.ts'
import { lacksFenceDevice, optionsOf } from '../policy/unpack/options.ts'
import { type Event, isRepair } from '../survival/faults.ts'
import { type Fencer, kills, races } from '../survival/fencer.ts'
import { type Cause, type Goal, type NodeObstacle, type Outage, OutageShape } from '../survival/lacks.ts'
import { type FencingRequest, FencingRequestShape, type ResourceOnNode, interrupted } from '../survival/reaction.ts'
import {
  type ClusterState,
  ClusterStateShape,
  type Defect,
  DefectShape,
  members,
  ringNodes,
} from '../survival/situation.ts'
import { type Service, type Survey, SurveyShape } from '../survival/survey.ts'

/**
 * The properties that a cluster should satisfy under any fault. Each kind of `Violation` is one way to break them.
 */

const file = 'spec/survival/properties.mu'
const { itemAt, valueAt } = partialOps(file)

/**
 * How the reaction to an event ends. The cluster becomes quiescent, waits for fencing that no device can perform, or loops. In a loop,
 * it repeats the actions `again`, and meets the defects `failed` each time.
 */
export type ReactionEnd =
  | Rec & { readonly kind: 'Rests' }
  | Rec & { readonly kind: 'Waits'; readonly unanswered: SortedSet<FencingRequest> }
  | Rec & { readonly kind: 'Loops'; readonly again: List<StepCommand>; readonly failed: SortedSet<Defect> }

/** A cluster after it has reacted to an event, with the actions that it executed. */
export type ReactionResult = Rec & {
  /** cluster */ readonly at: ClusterState
  readonly survey: Survey
  readonly finish: ReactionEnd
  readonly done: List<StepCommand>
}

export type Violation =
  | Rec & { readonly kind: 'Stranded'; readonly lack: Outage }
  | Rec & {
    readonly kind: 'Unfenceable'
    readonly host: number
    readonly on: boolean
    readonly silent: SortedSet<string>
  }
  | Rec & { readonly kind: 'Restless'; readonly name: string }
  | Rec & { readonly kind: 'Retried'; readonly name: string }
  | Rec & { readonly kind: 'Flaps'; readonly name: string }
  | Rec & { readonly kind: 'Moved'; readonly name: string }
  | Rec & { readonly kind: 'Restarted'; readonly name: string }
  | Rec & { readonly kind: 'Doubled'; readonly name: string }
  | Rec & { readonly kind: 'SplitBrain'; readonly name: string }
  | Rec & { readonly kind: 'Overlaps'; readonly name: string }
  | Rec & { readonly kind: 'FenceRace' }

export const ReactionEndShape: EnumShape = {
  kind: 'enum',
  name: 'Finish',
  source: 'ReactionEnd',
  cases: [
    { name: 'Rests', source: 'BecomesQuiescent', fields: [] },
    {
      name: 'Waits',
      source: 'AwaitsFencing',
      fields: [{ name: 'unanswered', shape: { kind: 'set', of: FencingRequestShape } }],
    },
    {
      name: 'Loops',
      fields: [
        { name: 'again', shape: { kind: 'list', of: StepCommandShape } },
        { name: 'failed', shape: { kind: 'set', of: DefectShape } },
      ],
    },
  ],
}

export const ReactionResultShape: RecordShape = {
  kind: 'record',
  name: 'Scene',
  source: 'ReactionResult',
  tag: false,
  fields: [
    { name: 'at', source: 'cluster', shape: ClusterStateShape },
    { name: 'survey', shape: SurveyShape },
    { name: 'finish', shape: ReactionEndShape },
    { name: 'done', shape: { kind: 'list', of: StepCommandShape } },
  ],
}

export const ViolationShape: EnumShape = {
  kind: 'enum',
  name: 'Violation',
  cases: [
    { name: 'Stranded', fields: [{ name: 'lack', shape: OutageShape }] },
    {
      name: 'Unfenceable',
      fields: [
        { name: 'host', shape: { kind: 'int' } },
        { name: 'on', shape: { kind: 'bool' } },
        { name: 'silent', shape: { kind: 'set', of: { kind: 'text' } } },
      ],
    },
    { name: 'Restless', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    { name: 'Retried', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    { name: 'Flaps', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    { name: 'Moved', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    { name: 'Restarted', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    { name: 'Doubled', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    { name: 'SplitBrain', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    { name: 'Overlaps', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    { name: 'FenceRace', fields: [] },
  ],
}

const Unfenceable$ = maker<Violation>('kind', 'host', 'on', 'silent')
const Retried$ = maker<Violation>('kind', 'name')
const Restless$ = maker<Violation>('kind', 'name')
const Stranded$ = maker<Violation>('kind', 'lack')
const Doubled$ = maker<Violation>('kind', 'name')
const Disabled$ = maker<Cause>('kind')
const BecomesQuiescent$ = maker<ReactionEnd>('kind')
const FailuresExpire$ = maker<Event>('kind')
const Flaps$ = maker<Violation>('kind', 'name')
const Restarted$ = maker<Violation>('kind', 'name')
const Moved$ = maker<Violation>('kind', 'name')
const FenceRace$ = maker<Violation>('kind')
const SplitBrain$ = maker<Violation>('kind', 'name')
const Overlaps$ = maker<Violation>('kind', 'name')

/**
 * The violations in a single result. `start` is the survey before the first fault, if a fault has occurred. An outage that existed then
 * is not reported again.
 */
export function violationsIn(result: ReactionResult, start: Survey | null): List<Violation> {
  const it = result.finish
  if (it.kind === 'Waits') {
    const { unanswered } = it
    return new List<Violation>(
      unanswered.items.map(
        r => Unfenceable$({ kind: 'Unfenceable', host: r.host, on: r.on, silent: result.at.silent })
      ),
    )
  }
  if (it.kind === 'Loops') {
    const { again, failed } = it
    return size(failed) !== 0
      ? new List<Violation>(
          failed.items.filter(
            d => !result.at.away.items.some(h => itemAt(result.at.cib.nodes, h, '59:49').name === d.name)
          ).map(d => Retried$({ kind: 'Retried', name: d.name })),
        )
      : new List<Violation>(
          setOf<string>(interrupted(again).items.map(c => c.name)).items.map(
            name2 => Restless$({ kind: 'Restless', name: name2 })
          ),
        )
  }
  return concat(
    multipleActive(result.survey),
    new List<Violation>(
      result.survey.lacks.items.filter(
        l => start === null ? isUnintended(l) : isMet(start, l.goal) && isAvoidable(result, l)
      ).map(l => Stranded$({ kind: 'Stranded', lack: l })),
    ),
  )
}

export function multipleActive(survey: Survey): List<Violation> {
  return new List<Violation>(
    pairs(survey.services).filter(([name2, s]) => !s.cloned && size(s.hosts) > 1).map(
      ([name2, s]) => Doubled$({ kind: 'Doubled', name: name2 })
    ),
  )
}

/** Whether the primitive runs, or is promoted, as the goal requires. */
export function isMet(survey: Survey, goal: Goal): boolean {
  return !survey.lacks.items.some(l => l.goal.name === goal.name && (goal.leads || !l.goal.leads)) &&
    size(
      goal.leads
        ? valueAt(survey.services, goal.name, '80:38').leaders
        : valueAt(survey.services, goal.name, '80:84').hosts,
    ) !==
      0
}

/** Whether an outage is unintended: the resource is not disabled, or other resources are down because of it. */
export function isUnintended(outage: Outage): boolean {
  return !same(outage.cause, Disabled$({ kind: 'Disabled' })) || size(outage.followers) !== 0
}

/**
 * Whether the cluster could have avoided the outage. It is correct to stop a resource without quorum or a ticket, and to leave resources
 * alone during maintenance. `auxiliary` resources are fence devices and connections; a `Blocked` one is active but cannot be recovered.
 */
export function isAvoidable(result: ReactionResult, outage: Outage): boolean {
  const service = valueAt(result.survey.services, outage.goal.name, '89:17')
  if (service.auxiliary || !service.critical || size(result.at.maintenance) !== 0) {
    return false
  }
  const it = outage.cause
  if (it.kind === 'Blocked') return size(result.at.revoked) === 0
  if (it.kind === 'Barred') {
    const { bars: obstacles } = it
    return obstacles.items.some(b => !isDefective(result, b)) &&
      !obstacles.items.some(b2 => obstacleExpires(result, b2))
  }
  return false
}

/** Whether the resource, or one that it must be colocated with, really cannot run on the node. */
export function isDefective(result: ReactionResult, blocked: NodeObstacle): boolean {
  const it = blocked.obstacle
  if (it.kind === 'Threshold') {
    const { name: name2 } = it
    return result.at.defects.items.some(d => d.host === blocked.host && d.name === name2)
  }
  if (it.kind === 'Banned') return false
  if (it.kind === 'Unlisted') return false
  return result.at.defects.items.some(d2 => d2.host === blocked.host)
}

/** Whether the obstacle disappears when the failure-timeout expires. */
export function obstacleExpires(result: ReactionResult, blocked: NodeObstacle): boolean {
  const it = blocked.obstacle
  if (it.kind === 'Threshold') {
    const { name: name2 } = it
    return valueAt(result.survey.services, name2, '109:22').expires && !isDefective(result, blocked)
  }
  return false
}

/**
 * The resources that were interrupted although the event did not affect them. `Moved` and `Restarted` are reported only if
 * `muster check` finds a change of the configuration that avoids them.
 */
export function disturbances(was: ReactionResult, event: Event, now: ReactionResult): List<Violation> {
  if (!same(now.finish, BecomesQuiescent$({ kind: 'Rests' })) ||
    !was.at.cib.quorate ||
    !now.at.cib.quorate ||
    !same(unmetGoals(was.survey), unmetGoals(now.survey))) {
    return List.of<Violation>()
  }
  let all: SortedSet<Violation> = emptySet<Violation>()
  for (const c of interrupted(now.done).items) {
    if (has(keysOf(was.survey.services), c.name) && has(now.survey.available, c.host)) {
      const old = valueAt(was.survey.services, c.name, '127:17')
      const new2 = valueAt(now.survey.services, c.name, '128:17')
      if (has(old.hosts, c.host) && !old.auxiliary && size(new2.hosts) !== 0) {
        const stays = has(new2.hosts, c.host) && has(old.leaders, c.host) === has(new2.leaders, c.host)
        if (stays &&
          same(event, FailuresExpire$({ kind: 'FailuresExpire' })) &&
          now.at.defects.items.some(d => d.task === taskStart)) {
          all = union(all, setOf<Violation>([Flaps$({ kind: 'Flaps', name: c.name })]))
        } else if (isBystander(was.survey, event, c, stays)) {
          all = union(
            all,
            setOf<Violation>(
              [stays ? Restarted$({ kind: 'Restarted', name: c.name }) : Moved$({ kind: 'Moved', name: c.name })],
            ),
          )
        }
      }
    }
  }
  return toList(all)
}

export function unmetGoals(survey: Survey): SortedSet<Goal> {
  return setOf<Goal>(
    survey.lacks.items.filter(l => !valueAt(survey.services, l.goal.name, '143:46').auxiliary).map(l => l.goal),
  )
}

/** Whether the event did not affect this instance directly. `stays`: it ends on the same node, in the same role. */
export function isBystander(survey: Survey, event: Event, c: ResourceOnNode, stays: boolean): boolean {
  if (event.kind === 'NodeLost') {
    const { host: h } = event
    return c.host !== h
  }
  if (event.kind === 'Standby') {
    const { host: h2 } = event
    return c.host !== h2
  }
  if (event.kind === 'Fails') {
    const { name: name2, host: h3 } = event
    return c.host !== h3 ||
      stays && valueAt(survey.services, name2, '149:46').top !== valueAt(survey.services, c.name, '149:75').top
  }
  return isRepair(event)
}

/**
 * Whether the reaction of the isolated node `h` matters: the others do not kill it, or it may kill them first. `others` is their state
 * before they react.
 */
export function mayKeepRunning(fencer: Fencer, others: ClusterState, h: number): boolean {
  return has(ringNodes(others.cib), h) &&
    !lacksFenceDevice(optionsOf(others.cib)) &&
    (!isKilled(fencer, others, h) || size(members(others.cib)) === 1)
}

/** Whether the partition `side` is allowed to fence the node, and its devices really stop it. */
export function isKilled(fencer: Fencer, side: ClusterState, h: number): boolean {
  const options = optionsOf(side.cib)
  return options.fencing && (options.quorate || options.policy === 'Ignore') && kills(fencer, side, h)
}

/**
 * The violations after both sides of a split have reacted: `others` without the node `h`, and that node `alone`.
 */
export function splitViolations(
  fencer: Fencer,
  was: ReactionResult,
  h: number,
  others: ReactionResult,
  alone: ReactionResult,
): List<Violation> {
  const isFenced = isKilled(fencer, others.at, h)
  const fencesOthers = members(others.at.cib).items.every(n => isKilled(fencer, alone.at, n))
  if (isFenced || fencesOthers) {
    return isFenced && fencesOthers && races(fencer, others.at, alone.at)
      ? List.of<Violation>(FenceRace$({ kind: 'FenceRace' }))
      : List.of<Violation>()
  }
  let all: List<Violation> = List.of<Violation>()
  for (const [name2, old] of pairs(was.survey.services)) {
    const withOthers = exclusiveHosts(valueAt(others.survey.services, name2, '183:37'))
    const both = union(withOthers, exclusiveHosts(valueAt(alone.survey.services, name2, '184:44')))
    if (!old.auxiliary && size(both) > Math.max(size(withOthers), size(exclusiveHosts(old)), 1)) {
      all = append(all, SplitBrain$({ kind: 'SplitBrain', name: name2 }))
    } else if (!old.auxiliary && has(exclusiveHosts(old), h) && size(without(withOthers, exclusiveHosts(old))) !== 0) {
      all = append(all, Overlaps$({ kind: 'Overlaps', name: name2 }))
    }
  }
  return all
}

/** The nodes on which the resource has its exclusive role: Promoted for a clone, and otherwise Started. */
export function exclusiveHosts(service: Service): SortedSet<number> {
  return service.cloned ? service.leaders : service.hosts
}

/**
 * The fault budget below which a violation is not reported. Some single events amount to two faults: a split in which both nodes are
 * fenced, and a failure followed by a failed recovery.
 */
export function minimumFaults(violation: Violation, events: List<Event>): number {
  return same(violation, FenceRace$({ kind: 'FenceRace' })) ||
    violation.kind === 'Stranded' && events.items.some(e => e.kind === 'CannotStart' || e.kind === 'CannotStop')
    ? 2
    : 0
}
