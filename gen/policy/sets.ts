// Written by `npm run gen` from spec/policy/sets.mu. Do not edit.

import { append, concat, drop, indices, size, take } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, maker } from '../../src/core/value.ts'

/** Resource sets: whom of them a constraint ties together, pair by pair. */

const file = 'spec/policy/sets.mu'
const { int, itemAt } = partialOps(file)

/**
 * The members of one set, as they are written. Those of a sequential one are tied to each other, too; with `apart` they keep away from
 * each other, each from all before it. (spec/policy/sets.mu:5)
 */
export type Members = Rec & { readonly names: List<string>; readonly sequential: boolean; readonly apart: boolean }

/** Two members, each with the place of its set. (spec/policy/sets.mu:8) */
export type Pair = Rec & {
  readonly one: string
  readonly oneSet: number
  readonly other: string
  readonly otherSet: number
}

export const MembersShape: RecordShape = {
  kind: 'record',
  name: 'Members',
  tag: false,
  fields: [
    { name: 'names', shape: { kind: 'list', of: { kind: 'text' } } },
    { name: 'sequential', shape: { kind: 'bool' } },
    { name: 'apart', shape: { kind: 'bool' } },
  ],
}

export const PairShape: RecordShape = {
  kind: 'record',
  name: 'Pair',
  tag: false,
  fields: [
    { name: 'one', shape: { kind: 'text' } },
    { name: 'oneSet', shape: { kind: 'int' } },
    { name: 'other', shape: { kind: 'text' } },
    { name: 'otherSet', shape: { kind: 'int' } },
  ],
}

const Pair$ = maker<Pair>('one', 'oneSet', 'other', 'otherSet')

/**
 * Who runs where the other is: members with the one before them, and each set with the next.
 * (spec/policy/sets.mu:11)
 */
export function together(sets: List<Members>): List<Pair> {
  let all: List<Pair> = List.of<Pair>()
  for (const s of indices(sets).items) {
    const names = itemAt(sets, s, '14:17').names
    if (itemAt(sets, s, '15:8').sequential) {
      for (const i of indices(names).items) {
        const others = itemAt(sets, s, '17:25').apart || i === 0
          ? take(names, i)
          : List.of<string>(itemAt(names, int(i - 1, '17:81'), '17:75'))
        all = concat(
          all,
          new List<Pair>(
            others.items.map(o => Pair$({ one: itemAt(names, i, '18:33'), oneSet: s, other: o, otherSet: s })),
          ),
        )
      }
    }
    if (s > 0) {
      const before2 = itemAt(sets, int(s - 1, '22:25'), '22:20')
      const dependents = before2.sequential ? take(before2.names, 1) : before2.names
      const primaries = itemAt(sets, s, '24:26').sequential ? drop(names, size(names) - 1) : names
      for (const d of dependents.items) {
        all = concat(
          all,
          new List<Pair>(
            primaries.items.map(p => Pair$({ one: d, oneSet: int(s - 1, '26:44'), other: p, otherSet: s })),
          ),
        )
      }
    }
  }
  return all
}

/**
 * Who comes first within a set, and what follows. Members that are kept apart wait for all before them.
 * (spec/policy/sets.mu:34)
 */
export function orderedWithin(members: Members): List<Pair> {
  let all: List<Pair> = List.of<Pair>()
  for (const i of drop(indices(members.names), 1).items) {
    const firsts = members.apart
      ? take(members.names, i)
      : members.sequential ? List.of<string>(itemAt(members.names, int(i - 1, '38:99'), '38:85')) : List.of<string>()
    for (const f of firsts.items) {
      all = append(all, Pair$({ one: f, oneSet: 0, other: itemAt(members.names, i, '40:57'), otherSet: 0 }))
    }
  }
  return all
}

/** Where two sets meet: at the ends of those that are sequential. (spec/policy/sets.mu:47) */
export function orderedBetween(before2: Members, after: Members): List<Pair> {
  let all: List<Pair> = List.of<Pair>()
  for (const f of (before2.sequential ? drop(before2.names, size(before2.names) - 1) : before2.names).items) {
    for (const n of (after.sequential ? take(after.names, 1) : after.names).items) {
      all = append(all, Pair$({ one: f, oneSet: 0, other: n, otherSet: 1 }))
    }
  }
  return all
}
