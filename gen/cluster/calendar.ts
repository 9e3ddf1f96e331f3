// Written by `npm run gen` from spec/cluster/calendar.mu. Do not edit.

import { alter, emptySet, last, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import type { Calendar, Cib, Constraint, NodeEntry, Operation, ResourceEntry } from '../policy/cib.ts'
import { type DateExpression, type LocalTime, holdsAt, nextChanges } from '../policy/dates.ts'
import type { NameValueSet, Rule } from '../policy/values.ts'

/**
 * The date rules of a running cluster's CIB. Each `Dated` rule stores its truth as of one time, which is the same on all members, so the
 * scheduler and the controller evaluate rules without a clock. `cluster/controller/time` agrees on that time.
 */

const file = 'spec/cluster/calendar.mu'
const { int, min, nested } = partialOps(file)

const LocalTime$ = maker<LocalTime>('utc', 'offset')
const RscLocation$ = maker<Constraint>('kind', '_1')
const DateRules$ = maker<Constraint>('kind', '_1')
const All$ = maker<Rule>('kind', 'parts')
const Any$ = maker<Rule>('kind', 'parts')
const Dated$ = maker<Rule>('kind', 'expression', 'holds')

/** The time as of which a CIB is compiled and stored. */
export const timeOfCompilation: LocalTime = LocalTime$({ utc: 0, offset: 0 })

/**
 * The cluster's time does not go back by this many seconds or fewer, but stands still until the clock has caught up. Otherwise a slower
 * clock would bring back a ban that has expired. A larger step is taken for the correction of a wrong clock.
 */
export const toleratedSkew: number = 300

export function timeAfter(known: LocalTime | null, reading: LocalTime): LocalTime {
  if (known !== null) {
    if (reading.utc < known.utc && int(known.utc - reading.utc, '16:47') <= toleratedSkew) {
      return known
    }
  }
  {
    return reading
  }
}

export function calendarOf(cib: Cib): Calendar | null {
  const it = last(cib.constraints)
  if (it !== null && it.kind === 'DateRules') {
    const { _1: calendar } = it
    return calendar
  }
  return null
}

export function datesIn(cib: Cib): SortedSet<DateExpression> {
  const calendar = calendarOf(cib)
  if (calendar !== null) return calendar.dates
  return emptySet<DateExpression>()
}

/** The resources whose parameters depend on the time. */
export function datedParameters(cib: Cib): SortedSet<string> {
  const calendar = calendarOf(cib)
  if (calendar !== null) return calendar.parameters
  return emptySet<string>()
}

/** Whether some date expression has another truth at `time` than the CIB stores. */
export function isOutdatedAt(cib: Cib, time: LocalTime): boolean {
  const calendar = calendarOf(cib)
  if (calendar !== null) return calendar.dates.items.some(date => holdsAt(date, time) !== holdsAt(date, calendar.time))
  return false
}

/** For each date expression that can still change, the next time at which it may. */
export function upcomingChanges(cib: Cib, time: LocalTime): SortedSet<number> {
  return setOf<number>(
    datesIn(cib).items.filter(date => size(nextChanges(date, time)) !== 0).map(
      date => min(nextChanges(date, time), '44:5')
    ),
  )
}

/** The CIB with its date rules evaluated at `time`. */
export function evaluatedAt(cib: Cib, time: LocalTime): Cib {
  return calendarOf(cib) === null
    ? cib
    : alter(cib, {
        settings: setsAt(cib.settings, time),
        resourceDefaults: setsAt(cib.resourceDefaults, time),
        operationDefaults: setsAt(cib.operationDefaults, time),
        nodes: new List<NodeEntry>(cib.nodes.items.map(n => alter(n, { permanent: setsAt(n.permanent, time) }))),
        resources: new List<ResourceEntry>(
          cib.resources.items.map(
            r => alter(r, {
              meta: setsAt(r.meta, time),
              operations: new List<Operation>(
                r.operations.items.map(o => alter(o, { blocks: setsAt(o.blocks, time) })),
              ),
            })
          ),
        ),
        constraints: new List<Constraint>(cib.constraints.items.map(c => constraintAt(c, time))),
      })
}

export function constraintAt(constraint: Constraint, time: LocalTime): Constraint {
  if (constraint.kind === 'Places') {
    const { _1: location } = constraint
    return RscLocation$({ kind: 'Places', _1: alter(location, { rule: ruleAt(location.rule, time) }) })
  }
  if (constraint.kind === 'DateRules') {
    const { _1: calendar } = constraint
    return DateRules$({ kind: 'DateRules', _1: alter(calendar, { time }) })
  }
  return constraint
}

export function setsAt(sets: List<NameValueSet>, time: LocalTime): List<NameValueSet> {
  return new List<NameValueSet>(sets.items.map(one => alter(one, { rule: ruleAt(one.rule, time) })))
}

export function ruleAt(rule: Rule, time: LocalTime): Rule {
  return nested(
    () => {
      if (rule.kind === 'All') {
        const { parts } = rule
        return All$({ kind: 'All', parts: new List<Rule>(parts.items.map(p => ruleAt(p, time))) })
      }
      if (rule.kind === 'Any') {
        const { parts: parts2 } = rule
        return Any$({ kind: 'Any', parts: new List<Rule>(parts2.items.map(p2 => ruleAt(p2, time))) })
      }
      if (rule.kind === 'Dated') {
        const { expression } = rule
        return Dated$({ kind: 'Dated', expression, holds: holdsAt(expression, time) })
      }
      return rule
    },
    '73:1',
  )
}
