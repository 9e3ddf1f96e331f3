/// What one action means for another that comes after it, bond by bond.

use policy/actions: latest, plain, those, tie
use policy/effects: impossible, pin, prevent, require
use policy/flags: Flags, flagsOf, ownTask
use policy/placing: compatible, put
use policy/replicas: instancesIn
use policy/resources: interleaved
use policy/state: Bond, Task, Work, promoted, roleOf, started, stopped, unknown

/// In the order in which they count.
const binding: list<Bond> = [Implies, Restarts, Implied, ImpliedPromoted, Blocks, Migrates, Else, OneWay]

/// All bonds of a tie.
fn byBonds(given: Work, first: int, next: int, bonds: set<Bond>, flags: Flags, nextFlags: Flags): Work {
  var work = given
  let host = work.actions[next].host
  if ImpliesThere in bonds {
    work := through(work, first, next, work.actions[first].host, flags, Implies)
  }
  for bond in binding {
    if bond in bonds { work := through(work, first, next, host, flags, bond) }
  }
  if After in bonds and interleaves(work, first, next) {
    work := pairwise(work, first, next, host, After)
  }
  if Unsettled in bonds { work := through(work, first, next, host, flags, Blocks) }
  let a = work.actions[first]
  if ShowsNext in bonds and a.runnable and not flags.optional { work := show(work, next) }
  if ShowsFirst in bonds and not nextFlags.optional { work := show(work, first) }
  let unstoppable =
    a.task == Stop
      and not a.runnable
      and match a.resource {
        Some(r) => work.resources[r].blocked and not work.resources[r].managed
        None => false
      }
  return
    if unstoppable and bonds meets { Implies, Implied, Restarts } then impossible(work, next, work.actions[next].reason)
    else work
}

fn show(given: Work, a: int): Work {
  if given.actions[a].shown { return given }
  var work = given
  work.actions[a].shown := true
  return work
}

/// Through the members of a group or a clone, too.
fn through(given: Work, first: int, next: int, host: int?, flags: Flags, bond: Bond): Work {
  let concerned = if bond == Implied then given.actions[first].resource else given.actions[next].resource
  return match concerned {
    None => plainly(given, first, next, flags, bond)
    Some(r) => match given.resources[r].sort {
      Primitive => apply(given, first, next, flags, bond)
      Group => toMembers(apply(given, first, next, flags, bond), first, next, host, flags, bond)
      _ => toInstances(given, first, next, host, flags, bond)
    }
  }
}

/// Where no resource is concerned.
fn plainly(given: Work, first: int, next: int, flags: Flags, bond: Bond): Work {
  if bond == Implies and not flags.optional { return require(given, next, next) }
  if bond == Blocks and not flags.runnable { return prevent(given, next, first) }
  return if bond == Implied and not flags.optional then prevent(given, first, next) else given
}

fn membersAfter(work: Work, next: int): list<int> = match work.actions[next].resource {
  Some(r) => instancesIn(work, r)
  None => []
}

fn toMembers(given: Work, first: int, next: int, host: int?, flags: Flags, bond: Bond): Work {
  var work = given
  for m in membersAfter(work, next) {
    match latest(work, m, work.actions[next].task, host) {
      Some(a) => work := through(work, first, a, host, flags, bond)
      None => ignore "it does not do that"
    }
  }
  return work
}

fn toInstances(given: Work, first: int, next: int, host: int?, flags: Flags, bond: Bond): Work {
  if given.actions[next].resource == None { return given }
  if interleaves(given, first, next) { return pairwise(given, first, next, host, bond) }
  var work = apply(given, first, next, flags, bond)
  for i in membersAfter(work, next) {
    match latest(work, i, work.actions[next].task, host) {
      Some(a) => {
        let seen = flagsOf(work, a, host)
        work := if seen.flags.runnable then through(seen.work, first, a, host, flags, bond) else seen.work
      }
      None => ignore "it does not do that"
    }
  }
  return work
}

fn interleaves(work: Work, first: int, next: int): bool {
  let r = work.actions[first].resource ?? -1
  let s = work.actions[next].resource ?? -1
  if r < 0 or s < 0 or r == s or not several(work, r) or not several(work, s) { return false }
  let task = work.actions[next].task
  return interleaved(work, if task == Stop or task == Demote then r else s)
}

fn several(work: Work, r: int): bool = work.resources[r].sort == Clone or work.resources[r].sort == Bundle

/// Each instance waits for the one beside it alone.
fn pairwise(given: Work, first: int, next: int, host: int?, bond: Bond): Work {
  var work = given
  let r = work.actions[first].resource ?? 0
  let action = work.actions[first]
  let now = action.task == Stopped or action.task == Demoted
  let task = ownTask(work, work.resources[r].members[0], action.key.about ?? action.task)
  for i in membersAfter(work, next) {
    match compatible(work, i, r, unknown, now) {
      Some(other) => work := pair(
        work,
        ownAct(work, other, task, host, task != Stop),
        ownAct(work, i, work.actions[next].task, host, isOfRole(work.actions[next].task)),
        host,
        bond
      )
      None => {
        if not now and (bond == Blocks or bond == Implies) { work := unplaced(work, i, next) }
      }
    }
  }
  return work
}

/// Whoever follows a bundle waits for what runs inside of its containers, which is also what is promoted.
fn ownAct(work: Work, r: int, task: Task, host: int?, inside: bool): int? = match work.resources[r].inside {
  Some(i) where inside => latest(work, i, task, None)
  _ => latest(work, r, task, host)
}

fn isOfRole(task: Task): bool = task == Promote or task == Promoted or task == Demote or task == Demoted

fn pair(given: Work, first: int?, next: int?, host: int?, bond: Bond): Work = match first {
  Some(a) => match next {
    Some(b) => paired(given, a, b, host, bond)
    None => given
  }
  None => given
}

fn paired(given: Work, a: int, b: int, host: int?, bond: Bond): Work {
  let count = size(given.ties)
  var work = tie(given, a, b, { bond })
  if size(work.ties) > count { work.moved := append(work.moved, b) }
  let seen = flagsOf(work, a, host)
  return through(seen.work, a, b, host, seen.flags, bond)
}

/// Beside it there will be nobody.
fn unplaced(given: Work, i: int, next: int): Work {
  let before = given.resources[i].place
  var work = put(given, i, None, true, true)
  if before != None { work.moved := work.moved + those(work, i, plain(Stop), None) + [next] }
  return work
}

/// Between two actions themselves.
fn apply(given: Work, first: int, next: int, flags: Flags, bond: Bond): Work {
  let a = given.actions[first]
  let b = given.actions[next]
  return match bond {
    Implies => if b.optional and not flags.optional and not a.migratable then require(given, next, first) else given
    Restarts => restart(given, first, next)
    Implied => implied(given, first, next, flags)
    ImpliedPromoted =>
      if not b.optional and roleAt(given, next) == promoted then follows(require(given, first, next), first, next)
      else given
    Blocks => if b.runnable and not flags.runnable then pin(prevent(given, next, first), next, first) else given
    Migrates => migrates(given, first, next)
    Else => if a.runnable then given else real(pin(given, next, first), next)
    OneWay => oneWay(given, first, next)
    _ => given
  }
}

fn roleAt(work: Work, a: int): int = match work.actions[a].resource {
  Some(r) => work.resources[r].role
  None => unknown
}

fn follows(
  work: Work,
  first: int,
  next: int
): Work = if work.actions[next].migratable then work else pin(work, first, next)

fn implied(given: Work, first: int, next: int, flags: Flags): Work {
  let b = given.actions[next]
  if b.optional { return given }
  let work = if not flags.optional then require(given, first, next) else given
  return if flags.migratable then follows(work, first, next) else work
}

fn migrates(given: Work, first: int, next: int): Work {
  let b = given.actions[next]
  let work = if b.migratable and b.runnable then given else prevent(given, first, next)
  return if b.optional then work else require(work, first, next)
}

fn real(given: Work, a: int): Work {
  if not given.actions[a].pseudo { return given }
  var work = given
  work.actions[a].pseudo := false
  work.moved := append(work.moved, a)
  return work
}

/// A start that is needed, or that cannot be, needs the stop before it.
fn restart(given: Work, first: int, next: int): Work {
  let b = given.actions[next]
  let same = given.actions[first].resource == b.resource
  let managed = match b.resource {
    Some(r) => given.resources[r].managed
    None => false
  }
  if b.optional and (b.runnable or not managed or not same) { return given }
  var work = given
  if work.actions[first].runnable or not b.optional { work := require(work, first, next) }
  work := follows(work, first, next)
  let a = work.actions[first]
  return if not a.optional and not a.runnable then prevent(work, next, first) else work
}

/// Who is there already needs nobody to come first.
fn oneWay(given: Work, first: int, next: int): Work {
  let b = given.actions[next]
  if given.actions[first].runnable { return given }
  let done =
    b.optional
      and match b.resource {
        None => true
        Some(r) =>
          b.task == Stop and roleOf(given, r) == stopped
            or b.task == Start and roleOf(given, r) >= started and Some(given.resources[r].active) == oneOf(b.host)
      }
  return if done then given else prevent(require(given, next, first), next, first)
}

fn oneOf(host: int?): list<int>? = match host {
  Some(h) => Some([h])
  None => None
}
