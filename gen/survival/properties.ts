// Written by `npm run gen` from spec/survival/properties.mu. Do not edit.

import { append, concat, emptySet, has, keysOf, pairs, size, toList, union, without } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
import { type Deed, DeedShape } from '../cluster/steps.ts'
import { optionsOf, unarmed } from '../policy/unpack/options.ts'
import { type Event, isRepair } from '../survival/faults.ts'
import { type Fencer, kills, races } from '../survival/fencer.ts'
import { type Bar, type Cause, type Goal, type Lack, LackShape } from '../survival/lacks.ts'
import { type Copy, type Request, RequestShape, interrupted } from '../survival/reaction.ts'
import { type Defect, DefectShape, type Situation, SituationShape, members, onRing } from '../survival/situation.ts'
import { type Service, type Survey, SurveyShape } from '../survival/survey.ts'

/** What a cluster should keep to whatever happens: each way to break that is a violation. */

const file = 'spec/survival/properties.mu'
const { itemAt, valueAt } = partialOps(file)

/**
 * How a reaction ends: at rest; waiting for nodes to be fenced; or never, with what is done, and fails, again and again.
 * (spec/survival/properties.mu:13)
 */
export type Finish =
  | Rec & { readonly kind: 'Rests' }
  | Rec & { readonly kind: 'Waits'; readonly unanswered: SortedSet<Request> }
  | Rec & { readonly kind: 'Loops'; readonly again: List<Deed>; readonly failed: SortedSet<Defect> }

/** A cluster after it has reacted, and all that it did. (spec/survival/properties.mu:16) */
export type Scene = Rec & {
  readonly at: Situation
  readonly survey: Survey
  readonly finish: Finish
  readonly done: List<Deed>
}

/** spec/survival/properties.mu:18 */
export type Violation =
  | Rec & { readonly kind: 'Stranded'; readonly lack: Lack }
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

export const FinishShape: EnumShape = {
  kind: 'enum',
  name: 'Finish',
  cases: [
    { name: 'Rests', fields: [] },
    { name: 'Waits', fields: [{ name: 'unanswered', shape: { kind: 'set', of: RequestShape } }] },
    {
      name: 'Loops',
      fields: [
        { name: 'again', shape: { kind: 'list', of: DeedShape } },
        { name: 'failed', shape: { kind: 'set', of: DefectShape } },
      ],
    },
  ],
}

export const SceneShape: RecordShape = {
  kind: 'record',
  name: 'Scene',
  tag: false,
  fields: [
    { name: 'at', shape: SituationShape },
    { name: 'survey', shape: SurveyShape },
    { name: 'finish', shape: FinishShape },
    { name: 'done', shape: { kind: 'list', of: DeedShape } },
  ],
}

export const ViolationShape: EnumShape = {
  kind: 'enum',
  name: 'Violation',
  cases: [
    { name: 'Stranded', fields: [{ name: 'lack', shape: LackShape }] },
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
const Rests$ = maker<Finish>('kind')
const FailuresExpire$ = maker<Event>('kind')
const Flaps$ = maker<Violation>('kind', 'name')
const Restarted$ = maker<Violation>('kind', 'name')
const Moved$ = maker<Violation>('kind', 'name')
const FenceRace$ = maker<Violation>('kind')
const SplitBrain$ = maker<Violation>('kind', 'name')
const Overlaps$ = maker<Violation>('kind', 'name')

/**
 * Of a scene by itself. `start` is the survey before any fault, if there was one: what was missing then is not news.
 * (spec/survival/properties.mu:35)
 */
export function violationsIn(scene: Scene, start: Survey | null): List<Violation> {
  const it = scene.finish
  if (it.kind === 'Waits') {
    const { unanswered } = it
    return new List<Violation>(
      unanswered.items.map(r => Unfenceable$({ kind: 'Unfenceable', host: r.host, on: r.on, silent: scene.at.silent })),
    )
  }
  if (it.kind === 'Loops') {
    const { again, failed } = it
    return size(failed) !== 0
      ? new List<Violation>(
          failed.items.filter(
            d => !scene.at.away.items.some(h => itemAt(scene.at.cib.nodes, h, '39:80').name === d.name)
          ).map(d => Retried$({ kind: 'Retried', name: d.name })),
        )
      : new List<Violation>(
          setOf<string>(interrupted(again).items.map(c => c.name)).items.map(
            name2 => Restless$({ kind: 'Restless', name: name2 })
          ),
        )
  }
  return concat(
    doubled(scene.survey),
    new List<Violation>(
      scene.survey.lacks.items.filter(
        l => start === null ? isUnmeant(l) : isMet(start, l.goal) && isAvoidable(scene, l)
      ).map(l => Stranded$({ kind: 'Stranded', lack: l })),
    ),
  )
}

/** spec/survival/properties.mu:53 */
export function doubled(survey: Survey): List<Violation> {
  return new List<Violation>(
    pairs(survey.services).filter(([name2, s]) => !s.cloned && size(s.hosts) > 1).map(
      ([name2, s]) => Doubled$({ kind: 'Doubled', name: name2 })
    ),
  )
}

/** spec/survival/properties.mu:56 */
export function isMet(survey: Survey, goal: Goal): boolean {
  return !survey.lacks.items.some(l => l.goal.name === goal.name && (goal.leads || !l.goal.leads)) &&
    size(
      goal.leads
        ? valueAt(survey.services, goal.name, '58:29').leaders
        : valueAt(survey.services, goal.name, '58:69').hosts,
    ) !==
      0
}

/** spec/survival/properties.mu:60 */
export function isUnmeant(lack: Lack): boolean {
  return !same(lack.cause, Disabled$({ kind: 'Disabled' })) || size(lack.followers) !== 0
}

/**
 * Whether a node could run it. To stop without quorum or ticket is right, and so is to leave alone what is in maintenance.
 * (spec/survival/properties.mu:63)
 */
export function isAvoidable(scene: Scene, lack: Lack): boolean {
  const service = valueAt(scene.survey.services, lack.goal.name, '64:17')
  if (service.auxiliary || !service.critical || size(scene.at.maintenance) !== 0) {
    return false
  }
  const it = lack.cause
  if (it.kind === 'Blocked') return size(scene.at.revoked) === 0
  if (it.kind === 'Barred') {
    const { bars } = it
    return bars.items.some(b => !isDefective(scene, b)) && !bars.items.some(b2 => passes(scene, b2))
  }
  return false
}

/** The resource, or one that it has to be with, really cannot run there. (spec/survival/properties.mu:74) */
export function isDefective(scene: Scene, bar: Bar): boolean {
  const it = bar.obstacle
  if (it.kind === 'Threshold') {
    const { name: name2 } = it
    return scene.at.defects.items.some(d => d.host === bar.host && d.name === name2)
  }
  if (it.kind === 'Banned') return false
  if (it.kind === 'Unlisted') return false
  return scene.at.defects.items.some(d2 => d2.host === bar.host)
}

/** It goes away by itself. (spec/survival/properties.mu:82) */
export function passes(scene: Scene, bar: Bar): boolean {
  const it = bar.obstacle
  if (it.kind === 'Threshold') {
    const { name: name2 } = it
    return valueAt(scene.survey.services, name2, '83:22').expires && !isDefective(scene, bar)
  }
  return false
}

/**
 * Resources that an event did not strike, and that were interrupted all the same. Each is reported only if a small change of the
 * CIB avoids it. (spec/survival/properties.mu:91)
 */
export function disturbances(was: Scene, event: Event, now: Scene): List<Violation> {
  if (!same(now.finish, Rests$({ kind: 'Rests' })) ||
    !was.at.cib.quorate ||
    !now.at.cib.quorate ||
    !same(outages(was.survey), outages(now.survey))) {
    return List.of<Violation>()
  }
  let all: SortedSet<Violation> = emptySet<Violation>()
  for (const c of interrupted(now.done).items) {
    if (has(keysOf(was.survey.services), c.name) && has(now.survey.available, c.host)) {
      const old = valueAt(was.survey.services, c.name, '101:17')
      const new2 = valueAt(now.survey.services, c.name, '102:17')
      if (has(old.hosts, c.host) && !old.auxiliary && size(new2.hosts) !== 0) {
        const stays = has(new2.hosts, c.host) && has(old.leaders, c.host) === has(new2.leaders, c.host)
        if (stays &&
          same(event, FailuresExpire$({ kind: 'FailuresExpire' })) &&
          now.at.defects.items.some(d => d.task === 'start')) {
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

/** spec/survival/properties.mu:116 */
export function outages(survey: Survey): SortedSet<Goal> {
  return setOf<Goal>(
    survey.lacks.items.filter(l => !valueAt(survey.services, l.goal.name, '117:44').auxiliary).map(l => l.goal),
  )
}

/** spec/survival/properties.mu:119 */
export function isBystander(survey: Survey, event: Event, c: Copy, stays: boolean): boolean {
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
      stays && valueAt(survey.services, name2, '122:46').top !== valueAt(survey.services, c.name, '122:75').top
  }
  return isRepair(event)
}

/**
 * Whether what it does then matters: the others do not kill it, or it may kill them first. `others` have not reacted yet.
 * (spec/survival/properties.mu:129)
 */
export function mayGoOn(fencer: Fencer, others: Situation, h: number): boolean {
  return has(onRing(others.cib), h) &&
    !unarmed(optionsOf(others.cib)) &&
    (!isKilled(fencer, others, h) || size(members(others.cib)) === 1)
}

/** spec/survival/properties.mu:134 */
export function isKilled(fencer: Fencer, side: Situation, h: number): boolean {
  const options = optionsOf(side.cib)
  return options.fencing && (options.quorate || options.policy === 'Ignore') && kills(fencer, side, h)
}

/**
 * Both sides have reacted: `others` without the node `h`, and that node `alone`.
 * (spec/survival/properties.mu:140)
 */
export function violationsApart(fencer: Fencer, was: Scene, h: number, others: Scene, alone: Scene): List<Violation> {
  const shot = isKilled(fencer, others.at, h)
  const shoots = members(others.at.cib).items.every(n => isKilled(fencer, alone.at, n))
  if (shot || shoots) {
    return shot && shoots && races(fencer, others.at, alone.at)
      ? List.of<Violation>(FenceRace$({ kind: 'FenceRace' }))
      : List.of<Violation>()
  }
  let all: List<Violation> = List.of<Violation>()
  for (const [name2, old] of pairs(was.survey.services)) {
    const there = sole(valueAt(others.survey.services, name2, '148:22'))
    const both = union(there, sole(valueAt(alone.survey.services, name2, '149:29')))
    if (!old.auxiliary && size(both) > Math.max(size(there), size(sole(old)), 1)) {
      all = append(all, SplitBrain$({ kind: 'SplitBrain', name: name2 }))
    } else if (!old.auxiliary && has(sole(old), h) && size(without(there, sole(old))) !== 0) {
      all = append(all, Overlaps$({ kind: 'Overlaps', name: name2 }))
    }
  }
  return all
}

/** Where it is in the role that not all nodes may have at once. (spec/survival/properties.mu:160) */
export function sole(service: Service): SortedSet<number> {
  return service.cloned ? service.leaders : service.hosts
}

/**
 * Some single events are two mishaps: a split in which both shots land, a failure and then a failed recovery. That these cost
 * a service is told only to whoever asks about two faults. (spec/survival/properties.mu:164)
 */
export function leastFaults(violation: Violation, events: List<Event>): number {
  return same(violation, FenceRace$({ kind: 'FenceRace' })) ||
    violation.kind === 'Stranded' && events.items.some(e => e.kind === 'CannotStart' || e.kind === 'CannotStop')
    ? 2
    : 0
}
