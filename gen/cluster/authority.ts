// Written by `npm run gen` from spec/cluster/authority.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import {
  alter,
  concat,
  emptySet,
  has,
  intersect,
  keepKeys,
  keysOf,
  meets,
  only,
  pairs,
  size,
  subset,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../src/core/value.ts'
import { quorumPolicyOf } from '../cluster/gate/limits.ts'
import { textual } from '../cluster/identity.ts'
import type { Cib } from '../policy/cib.ts'
import type { NameValueSet, Rule, Value } from '../policy/values.ts'
import { type Tally, TallyShape } from '../votequorum/messages.ts'

/**
 * The rule of authority: whether a partition may act, and if not, why. Acknowledging a change, starting, promoting, serving satellites
 * and installing a view need all three conditions. Fencing needs the first two, and stopping needs none.
 *
 * 1. The partition has quorum, or its CIB ignores quorum.
 * 2. It has the newest CIB: no change can have been acknowledged without one of its members that still has its state.
 * 3. It has no *rival*: if the absent nodes could be quorate too, each that has ever joined has been fenced or has shut down.
 *
 * The third condition makes the second decidable where quorums do not intersect. A *witness* is a daemon that has had authority and has
 * stayed up, so any rival would have had to fence it before acknowledging a change. A node's *heirs* are the nodes that may continue from
 * its last authority: the members then, and those that it has met since. If they could be quorate, no other node can gain authority
 * without one of them.
 *
 * `cluster/replication/claims` collects the facts on each ring. cluster/models/authority checks that no acknowledged change is missed.
 */

const file = 'spec/cluster/authority.mu'
const { int, sum, valueAt } = partialOps(file)

/**
 * A member's account of itself. It `hasState` unless its folder was empty and it has not had the newest CIB since. `heirs` is empty if
 * it does not know them. A witness makes no claim if, by its own `tally`, the absent nodes cannot act.
 * `overriddenOn` is the ring on which an operator has ended a wait, until all nodes have met again.
 */
export type Claim = Rec & {
  readonly hasState: boolean
  readonly isWitness: boolean
  readonly heirs: SortedSet<NodeId>
  readonly tally: Tally
  readonly overriddenOn: number | null
}

/**
 * `nodes` are the ring nodes of the CIB that the members have chosen. `isFounding`: none of them has had a CIB before.
 */
export type Partition = Rec & {
  readonly members: SortedSet<NodeId>
  readonly nodes: SortedSet<NodeId>
  readonly ignoresQuorum: boolean
  readonly isFounding: boolean
  readonly claims: SortedMap<NodeId, Claim>
}

/**
 * The verdict on the second and third conditions, which lasts for the ring. `absentHeirs` are the absent nodes that may have authority
 * until they are known to be down. They are rivals if the partition `isContested`.
 */
export type RingVerdict = Rec & {
  readonly hasNewest: boolean
  readonly isContested: boolean
  readonly absentHeirs: SortedSet<NodeId>
}

export type Authority =
  | Rec & { readonly kind: 'MayAct' }
  | Rec & { readonly kind: 'LacksQuorum' }
  | Rec & { readonly kind: 'MayLackChanges' }
  | Rec & { readonly kind: 'HasRivals'; readonly nodes: SortedSet<NodeId> }

export const ClaimShape: RecordShape = {
  kind: 'record',
  name: 'Claim',
  tag: false,
  fields: [
    { name: 'hasState', shape: { kind: 'bool' } },
    { name: 'isWitness', shape: { kind: 'bool' } },
    { name: 'heirs', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'tally', shape: TallyShape },
    { name: 'overriddenOn', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const PartitionShape: RecordShape = {
  kind: 'record',
  name: 'Partition',
  tag: false,
  fields: [
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'nodes', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'ignoresQuorum', shape: { kind: 'bool' } },
    { name: 'isFounding', shape: { kind: 'bool' } },
    { name: 'claims', shape: { kind: 'map', key: { kind: 'node' }, of: ClaimShape } },
  ],
}

export const RingVerdictShape: RecordShape = {
  kind: 'record',
  name: 'RingVerdict',
  tag: false,
  fields: [
    { name: 'hasNewest', shape: { kind: 'bool' } },
    { name: 'isContested', shape: { kind: 'bool' } },
    { name: 'absentHeirs', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

export const AuthorityShape: EnumShape = {
  kind: 'enum',
  name: 'Authority',
  cases: [
    { name: 'MayAct', fields: [] },
    { name: 'LacksQuorum', fields: [] },
    { name: 'MayLackChanges', fields: [] },
    { name: 'HasRivals', fields: [{ name: 'nodes', shape: { kind: 'set', of: { kind: 'node' } } }] },
  ],
}

const RingVerdict$ = maker<RingVerdict>('hasNewest', 'isContested', 'absentHeirs')
const LacksQuorum$ = maker<Authority>('kind')
const MayLackChanges$ = maker<Authority>('kind')
const HasRivals$ = maker<Authority>('kind', 'nodes')
const MayAct$ = maker<Authority>('kind')
const Known$ = maker<Rule>('kind', 'holds')
const NameValueSet$ = maker<NameValueSet>('rule', 'values')

export const unchallenged: RingVerdict = RingVerdict$({
  hasNewest: true,
  isContested: false,
  absentHeirs: emptySet<NodeId>(),
})

/**
 * `awake` holds the nodes that are not known to be fenced or shut down. With fencing switched off, it has no absent node.
 */
export function authorityOf(
  quorate: boolean,
  ignoresQuorum2: boolean,
  verdict: RingVerdict,
  awake: SortedSet<NodeId>,
): Authority {
  return !quorate && !ignoresQuorum2
    ? LacksQuorum$({ kind: 'LacksQuorum' })
    : !verdict.hasNewest
        ? MayLackChanges$({ kind: 'MayLackChanges' })
        : verdict.isContested && meets(verdict.absentHeirs, awake)
            ? HasRivals$({ kind: 'HasRivals', nodes: intersect(verdict.absentHeirs, awake) })
            : MayAct$({ kind: 'MayAct' })
}

/**
 * The rivals that the cluster does not try to fence, as in maintenance mode. Only an operator can end the wait for them, so a request
 * that is held up by them fails early.
 */
export function unattendedRivals(authority: Authority, beingFenced: SortedSet<NodeId>): SortedSet<NodeId> {
  if (authority.kind === 'HasRivals') {
    const { nodes } = authority
    return without(nodes, beingFenced)
  }
  return emptySet<NodeId>()
}

export function ignoresQuorum(cib: Cib): boolean {
  return quorumPolicyOf(cib) === 'ignore'
}

/** A partition that may lack changes is treated as one without quorum, and this CIB keeps it from ignoring that. */
export function heedingQuorum(cib: Cib): Cib {
  return !ignoresQuorum(cib)
    ? cib
    : alter(cib, {
        settings: concat(
          List.of<NameValueSet>(
            NameValueSet$({
              rule: Known$({ kind: 'Known', holds: true }),
              values: mapOf<string, Value>([['no-quorum-policy', textual('stop')]]),
            }),
          ),
          cib.settings,
        ),
      })
}

export function votesIn(tally: Tally, some: SortedSet<NodeId>): number {
  return sum(keepKeys(tally.votes, some).values, '63:50')
}

/**
 * Whether the other `nodes` could be quorate without `some` members. Nodes that only the CIB still has may be so by an earlier nodelist.
 */
export function couldActWithout(
  some: SortedSet<NodeId>,
  nodes: SortedSet<NodeId>,
  tally: Tally,
  ignoresQuorum2: boolean,
): boolean {
  return !subset(nodes, some) &&
    (ignoresQuorum2 ||
      int(tally.listed - votesIn(tally, some), '70:12') >= tally.fewest ||
      size(nodes) > tally.listed && 2 * size(without(nodes, some)) > size(nodes))
}

export function isDispensable(some: SortedSet<NodeId>, p: Partition): boolean {
  return p.claims.values.some(claim => couldActWithout(some, p.nodes, claim.tally, p.ignoresQuorum))
}

/** Whether all heirs of a member are here, and know of no other. */
export function areGathered(heirs: SortedSet<NodeId>, claims: SortedMap<NodeId, Claim>): boolean {
  return size(heirs) !== 0 &&
    heirs.items.every(
      n => has(claims, n) &&
        size(valueAt(claims, n, '78:54').heirs) !== 0 &&
        subset(valueAt(claims, n, '78:80').heirs, heirs)
    )
}

/**
 * The members that have changed the CIB since an override. The operator has accepted the loss of the changes of the others, whose rings may well
 * have had higher numbers. `madeOn` has the ring of each member's last change.
 */
export function prevailing(claims: SortedMap<NodeId, Claim>, madeOn: SortedMap<NodeId, number>): SortedSet<NodeId> {
  let found: SortedSet<NodeId> = emptySet<NodeId>()
  for (const [n, claim] of pairs(keepKeys(claims, keysOf(madeOn)))) {
    const seq = claim.overriddenOn
    matched: {
      if (seq !== null) {
        if (valueAt(madeOn, n, '85:44') > seq && areGathered(claim.heirs, claims)) {
          found = union(found, claim.heirs)
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return found
}

/**
 * Whether `some` members could be quorate by themselves. If not, the other nodes act without regard to their standing.
 */
export function couldActAlone(some: SortedSet<NodeId>, p: Partition): boolean {
  return p.ignoresQuorum || p.claims.values.every(claim => votesIn(claim.tally, some) >= claim.tally.fewest)
}

/** Whether no other node can have gained authority since this member's heirs had it. */
export function isInherited(claim: Claim, p: Partition): boolean {
  return areGathered(claim.heirs, p.claims) && (couldActAlone(claim.heirs, p) || claim.overriddenOn !== null)
}

export function hasNewest(p: Partition): boolean {
  const holders = without(
    p.members,
    setOf<NodeId>(pairs(p.claims).filter(([n, claim]) => !claim.hasState).map(([n, claim]) => n)),
  )
  if (!isDispensable(holders, p)) {
    return true
  }
  const isComplete = subset(p.nodes, p.members) &&
    p.claims.values.every(claim2 => votesIn(claim2.tally, p.members) >= claim2.tally.listed)
  const witnesses = without(
    holders,
    setOf<NodeId>(pairs(p.claims).filter(([n2, claim3]) => !claim3.isWitness).map(([n2, claim3]) => n2)),
  )
  return isComplete || couldActAlone(holders, p) && size(witnesses) !== 0
}

export function verdictOn(p: Partition): RingVerdict {
  if (p.isFounding || p.claims.values.some(claim => isInherited(claim, p))) {
    return unchallenged
  }
  let heirs: SortedSet<NodeId> = p.nodes
  const isContested = isDispensable(p.members, p)
  if (isContested && subset(p.members, keysOf(p.claims)) && p.claims.values.every(claim2 => size(claim2.heirs) !== 0)) {
    heirs = only(p.nodes, n => p.claims.values.some(claim3 => has(claim3.heirs, n)))
  }
  return RingVerdict$({ hasNewest: hasNewest(p), isContested, absentHeirs: without(heirs, p.members) })
}
