// Written by `npm run gen` from spec/policy/constraints/sets.mu. Do not edit.

import { append, concat, drop, indices, size, take } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, maker } from '../../../src/core/value.ts'

/**
 * Expands the resource sets of a colocation or ordering constraint into pairs of resources. This implements "Resource Sets" in
 * Pacemaker Explained, with the option `sequential`. It is used while the CIB is read, before `schedule`.
 */

const file = 'spec/policy/constraints/sets.mu'
const { int, itemAt } = partialOps(file)

/**
 * The members of one set, in configuration order. Those of a sequential set are also constrained among themselves. With `apart`
 * (anti-colocation or serialisation), each is paired with all earlier members, not only the previous one.
 */
export type Members = Rec & { readonly names: List<string>; readonly sequential: boolean; readonly apart: boolean }

/**
 * Two resources, each with the index of its set. `one` is the dependent of a colocation, or the first of an ordering.
 */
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
 * The pairs of a colocation: each member of a sequential set depends on the previous member, and each set on the next set.
 */
export function colocatedPairs(sets: List<Members>): List<Pair> {
  let all: List<Pair> = List.of<Pair>()
  for (const s of indices(sets).items) {
    const names = itemAt(sets, s, '15:17').names
    if (itemAt(sets, s, '16:8').sequential) {
      for (const i of indices(names).items) {
        const others = itemAt(sets, s, '18:25').apart || i === 0
          ? take(names, i)
          : List.of<string>(itemAt(names, int(i - 1, '18:81'), '18:75'))
        all = concat(
          all,
          new List<Pair>(
            others.items.map(o => Pair$({ one: itemAt(names, i, '19:33'), oneSet: s, other: o, otherSet: s })),
          ),
        )
      }
    }
    if (s > 0) {
      const before2 = itemAt(sets, int(s - 1, '23:25'), '23:20')
      const dependents = before2.sequential ? take(before2.names, 1) : before2.names
      const primaries = itemAt(sets, s, '25:26').sequential ? drop(names, size(names) - 1) : names
      for (const d of dependents.items) {
        all = concat(
          all,
          new List<Pair>(
            primaries.items.map(p => Pair$({ one: d, oneSet: int(s - 1, '27:44'), other: p, otherSet: s })),
          ),
        )
      }
    }
  }
  return all
}

/** The ordered pairs within one set. */
export function orderedWithin(members: Members): List<Pair> {
  let all: List<Pair> = List.of<Pair>()
  for (const i of drop(indices(members.names), 1).items) {
    const firsts = members.apart
      ? take(members.names, i)
      : members.sequential ? List.of<string>(itemAt(members.names, int(i - 1, '39:99'), '39:85')) : List.of<string>()
    for (const f of firsts.items) {
      all = append(all, Pair$({ one: f, oneSet: 0, other: itemAt(members.names, i, '41:57'), otherSet: 0 }))
    }
  }
  return all
}

/** The ordered pairs between two sets. A sequential set takes part only with its last or first member. */
export function orderedBetween(before2: Members, after: Members): List<Pair> {
  let all: List<Pair> = List.of<Pair>()
  for (const f of (before2.sequential ? drop(before2.names, size(before2.names) - 1) : before2.names).items) {
    for (const n of (after.sequential ? take(after.names, 1) : after.names).items) {
      all = append(all, Pair$({ one: f, oneSet: 0, other: n, otherSet: 1 }))
    }
  }
  return all
}
