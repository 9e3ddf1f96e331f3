/// The date rules of a running cluster's CIB. Each `Dated` rule stores its truth as of one time, which is the same on all members, so the
/// scheduler and the controller evaluate rules without a clock. `cluster/controller/time` agrees on that time.

use policy/cib: Calendar, Cib, Constraint
use policy/dates: DateExpression, LocalTime, holdsAt, nextChanges
use policy/values: NameValueSet, Rule

/// The time as of which a CIB is compiled and stored.
const timeOfCompilation: LocalTime = LocalTime(utc: 0, offset: 0)

/// The cluster's time does not go back by this many seconds or fewer, but stands still until the clock has caught up. Otherwise a slower
/// clock would bring back a ban that has expired. A larger step is taken for the correction of a wrong clock.
const toleratedSkew: int = 300

fn timeAfter(known: LocalTime?, reading: LocalTime): LocalTime = match known {
  Some(time) where reading.utc < time.utc and time.utc - reading.utc <= toleratedSkew => time
  _ => reading
}

fn calendarOf(cib: Cib): Calendar? = match last(cib.constraints) {
  Some(DateRules(calendar)) => Some(calendar)
  _ => None
}

fn datesIn(cib: Cib): set<DateExpression> = match calendarOf(cib) {
  Some(calendar) => calendar.dates
  None => {}
}

/// The resources whose parameters depend on the time.
fn datedParameters(cib: Cib): set<text> = match calendarOf(cib) {
  Some(calendar) => calendar.parameters
  None => {}
}

/// Whether some date expression has another truth at `time` than the CIB stores.
fn isOutdatedAt(cib: Cib, time: LocalTime): bool = match calendarOf(cib) {
  Some(calendar) => exists date in calendar.dates: holdsAt(date, time) != holdsAt(date, calendar.time)
  None => false
}

/// For each date expression that can still change, the next time at which it may.
fn upcomingChanges(cib: Cib, time: LocalTime): set<int> =
  { min(nextChanges(date, time)) for date in datesIn(cib) where nextChanges(date, time) != {} }

/// The CIB with its date rules evaluated at `time`.
fn evaluatedAt(cib: Cib, time: LocalTime): Cib =
  if calendarOf(cib) == None then cib
  else cib with {
    settings: setsAt(cib.settings, time),
    resourceDefaults: setsAt(cib.resourceDefaults, time),
    operationDefaults: setsAt(cib.operationDefaults, time),
    nodes: [n with { permanent: setsAt(n.permanent, time) } for n in cib.nodes],
    resources: [
      r with {
        meta: setsAt(r.meta, time),
        operations: [o with { blocks: setsAt(o.blocks, time) } for o in r.operations]
      }
      for r in cib.resources
    ],
    constraints: [constraintAt(c, time) for c in cib.constraints]
  }

fn constraintAt(constraint: Constraint, time: LocalTime): Constraint = match constraint {
  RscLocation(location) => RscLocation(location with { rule: ruleAt(location.rule, time) })
  DateRules(calendar) => DateRules(calendar with { time: time })
  _ => constraint
}

fn setsAt(sets: list<NameValueSet>, time: LocalTime): list<NameValueSet> =
  [one with { rule: ruleAt(one.rule, time) } for one in sets]

fn ruleAt(rule: Rule, time: LocalTime): Rule = match rule {
  All(parts) => All(parts: [ruleAt(p, time) for p in parts])
  Any(parts) => Any(parts: [ruleAt(p, time) for p in parts])
  Dated(expression, _) => Dated(expression, holds: holdsAt(expression, time))
  _ => rule
}
