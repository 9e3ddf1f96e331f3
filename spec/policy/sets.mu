/// Resource sets: whom of them a constraint ties together, pair by pair.

/// The members of one set, as they are written. Those of a sequential one are tied to each other, too; with `apart` they keep away from
/// each other, each from all before it.
type Members = { names: list<text>, sequential: bool, apart: bool }

/// Two members, each with the place of its set.
type Pair = { one: text, oneSet: int, other: text, otherSet: int }

/// Who runs where the other is: members with the one before them, and each set with the next.
fn together(sets: list<Members>): list<Pair> {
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

/// Who comes first within a set, and what follows. Members that are kept apart wait for all before them.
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

/// Where two sets meet: at the ends of those that are sequential.
fn orderedBetween(before: Members, after: Members): list<Pair> {
  var all: list<Pair> = []
  for f in if before.sequential then drop(before.names, size(before.names) - 1) else before.names {
    for n in if after.sequential then take(after.names, 1)
    else after.names { all := append(all, Pair(one: f, oneSet: 0, other: n, otherSet: 1)) }
  }
  return all
}
