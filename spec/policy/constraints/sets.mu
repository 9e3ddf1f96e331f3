/// Expands the resource sets of a colocation or ordering constraint into pairs of resources. This implements "Resource Sets" in
/// Pacemaker Explained, with the option `sequential`. It is used while the CIB is read, before `schedule`.

/// The members of one set, in configuration order. Those of a sequential set are also constrained among themselves. With `apart`
/// (anti-colocation or serialisation), each is paired with all earlier members, not only the previous one.
type Members = { names: list<text>, sequential: bool, apart: bool }

/// Two resources, each with the index of its set. `one` is the dependent of a colocation, or the first of an ordering.
type Pair = { one: text, oneSet: int, other: text, otherSet: int }

/// The pairs of a colocation: each member of a sequential set depends on the previous member, and each set on the next set.
fn colocatedPairs(sets: list<Members>): list<Pair> {
  var all: list<Pair> = []
  for s in indices(sets) {
    let names = sets[s].names
    if sets[s].sequential {
      for i in indices(names) {
        let others = if sets[s].apart or i == 0 then take(names, i) else [names[i - 1]]
        all := all + [Pair(one: names[i], oneSet: s, other: o, otherSet: s) for o in others]
      }
    }
    if s > 0 {
      let before = sets[s - 1]
      let dependents = if before.sequential then take(before.names, 1) else before.names
      let primaries = if sets[s].sequential then drop(names, size(names) - 1) else names
      for d in dependents {
        all := all + [Pair(one: d, oneSet: s - 1, other: p, otherSet: s) for p in primaries]
      }
    }
  }
  return all
}

/// The ordered pairs within one set.
fn orderedWithin(members: Members): list<Pair> {
  var all: list<Pair> = []
  for i in drop(indices(members.names), 1) {
    let firsts: list<text> =
      if members.apart then take(members.names, i) else if members.sequential then [members.names[i - 1]] else []
    for f in firsts {
      all := append(all, Pair(one: f, oneSet: 0, other: members.names[i], otherSet: 0))
    }
  }
  return all
}

/// The ordered pairs between two sets. A sequential set takes part only with its last or first member.
fn orderedBetween(before: Members, after: Members): list<Pair> {
  var all: list<Pair> = []
  for f in if before.sequential then drop(before.names, size(before.names) - 1) else before.names {
    for n in if after.sequential then take(after.names, 1)
    else after.names { all := append(all, Pair(one: f, oneSet: 0, other: n, otherSet: 1)) }
  }
  return all
}
