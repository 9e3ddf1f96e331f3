// Written by `npm run gen` from spec/groups/view-filter-decision.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import {
  emptyMap,
  emptySet,
  first,
  get,
  given,
  has,
  keysOf,
  only,
  pairs,
  size,
  subset,
  union,
  valuesOf,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import { type Cause, type Departure, type Outcome, later } from '../groups/view-filter-messages.ts'
import {
  type Memory,
  type Report,
  ReportShape,
  type Stamp,
  StampShape,
  type View,
  type ViewId,
} from '../totem/types.ts'

/**
 * The outcome of an exchange of `ViewFilter`. It depends only on messages delivered in the ring's total order, so all members reach
 * the same one. A *dirty* process has state, and its *company* is the nodes that were with it in every ring since its view.
 */

const file = 'spec/groups/view-filter-decision.mu'
const { int, min, valueAt } = partialOps(file)

/** What has been delivered in one exchange. */
export type Exchange = Rec & {
  readonly at: Stamp
  readonly reports: SortedMap<NodeId, Report>
  readonly named: NodeId | null
  readonly down: SortedSet<NodeId>
  readonly witnessed: SortedSet<NodeId>
}

export const ExchangeShape: RecordShape = {
  kind: 'record',
  name: 'Exchange',
  tag: false,
  fields: [
    { name: 'at', shape: StampShape },
    { name: 'reports', shape: { kind: 'map', key: { kind: 'node' }, of: ReportShape } },
    { name: 'named', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'down', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'witnessed', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

const Waits$ = maker<Outcome>('kind', 'reason')
const Goes$ = maker<Outcome>('kind', 'view')
const ViewId$ = maker<ViewId>('lineage', 'generation')
const View$ = maker<View>('id', 'members', 'joined', 'left')

export function active(x2: Exchange): SortedSet<NodeId> {
  return setOf<NodeId>(pairs(x2.reports).filter(([n, r]) => r.standing === 'Active').map(([n, r]) => n))
}

export function clean(x2: Exchange): SortedSet<NodeId> {
  return setOf<NodeId>(pairs(x2.reports).filter(([n, r]) => r.standing === 'Clean').map(([n, r]) => n))
}

/** The part of a node: the dirty nodes with the same view and the same company. */
export function partOf(x2: Exchange, one: NodeId): SortedSet<NodeId> {
  const reports = x2.reports
  return only(
    active(x2),
    n => same(valueAt(reports, n, '29:11').view, valueAt(reports, one, '29:30').view) &&
      same(valueAt(reports, n, '29:52').company, valueAt(reports, one, '29:74').company),
  )
}

/** The parts, each represented by its lowest node. */
export function parts(x2: Exchange): SortedSet<NodeId> {
  return only(active(x2), n => n === min(partOf(x2, n), '34:70'))
}

/** The dirty nodes outside the part of `node`. The set is empty unless that node is dirty. */
export function foreignTo(x2: Exchange, node: NodeId): SortedSet<NodeId> {
  return has(active(x2), node) ? only(active(x2), n => !has(partOf(x2, node), n)) : emptySet<NodeId>()
}

/** The latest view that this part installed or was about to install. */
export function latest(x2: Exchange, part: NodeId): ViewId | null {
  let found: ViewId | null = idOf(valueAt(x2.reports, part, '42:20').view)
  for (const n of partOf(x2, part).items) {
    const m = valueAt(x2.reports, n, '44:8').memory
    matched: {
      if (m !== null) {
        if (m.included && isLaterThan(m.view, found)) {
          found = m.view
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

export function idOf(view: View | null): ViewId | null {
  if (view === null) return null
  return view.id
}

export function isLaterThan(id: ViewId, known: ViewId | null): boolean {
  if (known === null) return true
  return later(id, known)
}

/**
 * Whether a member remembers a later view than this part's latest, so that the group continued without the part.
 */
export function isBehind(x2: Exchange, part: NodeId): boolean {
  return valuesOf(x2.reports).items.some(
    r => given(r.memory, it => it === null ? false : isLaterThan(it.view, latest(x2, part)))
  )
}

/** The parts that are not behind, and have a member whose every ring since its view was quorate. */
export function steadyParts(x2: Exchange): SortedSet<NodeId> {
  return only(parts(x2), n => !isBehind(x2, n) && partOf(x2, n).items.some(m => valueAt(x2.reports, m, '71:80').steady))
}

/** The part that continues, if any. The size of a part never decides. */
export function winnerOf(x2: Exchange): NodeId | null {
  const n = x2.named
  if (n !== null) return has(active(x2), n) ? min(partOf(x2, n), '75:42') : null
  return size(parts(x2)) === 1
    ? first(only(parts(x2), n2 => !isBehind(x2, n2)))
    : size(steadyParts(x2)) === 1 ? first(steadyParts(x2)) : null
}

/**
 * The absent members of the latest view that any member remembers. Unless quorum is unique, they may still be running it.
 */
export function missing(x2: Exchange): SortedSet<NodeId> {
  let last2: Memory | null = null as Memory | null
  for (const r of valuesOf(x2.reports).items) {
    const m = r.memory
    matched: {
      if (m !== null) {
        if (last2 === null ? true : later(m.view, last2.view)) {
          last2 = m
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  if (last2 === null) return emptySet<NodeId>()
  const m2 = last2
  return without(m2.members, keysOf(x2.reports))
}

/** The next generation of a lineage: one above all that any member has installed or stored. */
export function generation(x2: Exchange, lineage: Stamp): number {
  let most: number = 0
  for (const r of valuesOf(x2.reports).items) {
    const m = r.memory
    matched: {
      if (m !== null) {
        if (same(m.view.lineage, lineage)) {
          most = Math.max(most, m.view.generation)
          break matched
        }
      }
      {
        break matched
      }
    }
    const v = r.view
    matched2: {
      if (v !== null) {
        if (same(v.id.lineage, lineage)) {
          most = Math.max(most, v.id.generation)
          break matched2
        }
      }
      {
        break matched2
      }
    }
  }
  return int(most + 1, '107:10')
}

export function outcomeOf(x2: Exchange, uniqueQuorum: boolean): Outcome {
  if (valuesOf(x2.reports).items.some(r => !r.quorate)) {
    return Waits$({ kind: 'Waits', reason: 'NoQuorum' })
  }
  if (size(union(active(x2), clean(x2))) === 0) {
    return Waits$({ kind: 'Waits', reason: 'Nobody' })
  }
  const rivals = !uniqueQuorum && x2.named === null ? missing(x2) : emptySet<NodeId>()
  if (!subset(rivals, x2.down)) {
    return Waits$({ kind: 'Waits', reason: 'Unfenced' })
  }
  if (size(active(x2)) === 0) {
    return Goes$({ kind: 'Goes', view: viewOf(x2, x2.at, emptySet<NodeId>(), emptyMap<NodeId, number>()) })
  }
  if (!subset(rivals, x2.witnessed)) {
    return Waits$({ kind: 'Waits', reason: 'Behind' })
  }
  const part = winnerOf(x2)
  if (part === null) return Waits$({ kind: 'Waits', reason: size(parts(x2)) === 1 ? 'Behind' : 'SeveralDirty' })
  return continueWith(x2, part)
}

/**
 * The next view of the winning part. A named part that is behind starts a new lineage, since its next generation may be taken.
 */
export function continueWith(x2: Exchange, part: NodeId): Outcome {
  const old = valueAt(x2.reports, part, '125:59').view
  if (old === null) return Waits$({ kind: 'Waits', reason: 'Nobody' })
  return Goes$({
    kind: 'Goes',
    view: viewOf(x2, isBehind(x2, part) ? x2.at : old.id.lineage, partOf(x2, part), old.members),
  })
}

export function viewOf(
  x2: Exchange,
  lineage: Stamp,
  continuing: SortedSet<NodeId>,
  old: SortedMap<NodeId, number>,
): View {
  const together = mapOf<NodeId, number>(
    pairs(x2.reports).filter(([n, r]) => has(union(continuing, clean(x2)), n)).map(
      ([n, r]) => [n, r.incarnation] as const
    ),
  )
  return View$({
    id: ViewId$({ lineage, generation: generation(x2, lineage) }),
    members: together,
    joined: clean(x2),
    left: setOf<NodeId>(pairs(old).filter(([n2, i]) => get(together, n2) !== i).map(([n2, i]) => n2)),
  })
}

/**
 * Why the processes in `left` are not in the view `coming`. `resigned` holds the nodes whose process has asked to leave.
 */
export function departuresFrom(x2: Exchange, coming: View, resigned: SortedSet<NodeId>): SortedMap<NodeId, Departure> {
  return mapOf<NodeId, Departure>(
    coming.left.items.map(
      n => [
        n,
        has(resigned, n)
          ? 'AskedToLeave'
          : !has(x2.reports, n)
              ? 'NodeLost'
              : has(active(x2), n) || valueAt(x2.reports, n, '145:31').standing === 'Evicted'
                  ? 'WasEvicted'
                  : 'ProcessEnded',
      ] as const
    ),
  )
}

/** Why the process of `node` is evicted, if it is. */
export function whyNot(x2: Exchange, node: NodeId): Cause {
  return !has(active(x2), node)
    ? 'WasNotSteady'
    : x2.named !== null ? 'WasNotNamed' : isBehind(x2, min(partOf(x2, node), '154:23')) ? 'WasBehind' : 'WasNotSteady'
}

/**
 * Whether a process that the view `coming` excludes must discard the state of its view `own`. A state gives way only to a later state
 * of its own lineage, or to an administrator's choice. Another lineage may have begun empty, only because its process came first.
 */
export function mustDiscard(own: View | null, coming: View, cause: Cause): boolean {
  if (own === null) return true
  return cause === 'WasNotNamed' || same(own.id.lineage, coming.id.lineage)
}

/** The dirty processes that the view `coming` excludes, and that keep their state. */
export function supersededBy(x2: Exchange, coming: View): SortedSet<NodeId> {
  return only(
    without(active(x2), keysOf(coming.members)),
    n => !mustDiscard(valueAt(x2.reports, n, '166:71').view, coming, whyNot(x2, n)),
  )
}

/** Whether an administrator may choose the process of `node`. */
export function isEligible(x2: Exchange, node: NodeId): boolean {
  return has(active(x2), node) || has(clean(x2), node) && size(active(x2)) === 0
}
