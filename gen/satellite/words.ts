// Written by `npm run gen` from spec/satellite/words.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { alter, drop, emptySet, has, keysOf, pairs, size, take, toList, toSet } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, same } from '../../src/core/value.ts'
import {
  type Debt,
  DebtShape,
  type Place,
  PlaceShape,
  type Saying,
  SayingShape,
  type Steering,
  SteeringShape,
  earlier,
} from '../satellite/satellite.ts'
import { type GroupPid, GroupPidShape, type Ring, RingShape } from '../types.ts'

/** What parents know of satellites, and what they say to each other in the ring's order. */

const file = 'spec/satellite/words.mu'
const { div, int, min, range, valueAt } = partialOps(file)

/**
 * Whose a satellite is. It is due to a parent, then claimed by it, then held, under the bond that the claim's place names.
 * (spec/satellite/words.mu:7)
 */
export type Whose =
  | Rec & { readonly kind: 'Nobodys' }
  | Rec & { readonly kind: 'Claimed'; readonly parent: NodeId; readonly bond: Place }
  | Rec & { readonly kind: 'Held'; readonly parent: NodeId; readonly bond: Place }
  | Rec & { readonly kind: 'Due'; readonly parent: NodeId }

/**
 * What all parents know of a satellite: whose it is, who tried to reach it in vain since it had a parent, in which life it is,
 * how much of what it said in this life was told, and which processes it has. `gone`: those were told as gone, as nobody
 * reached it. `born`: see `Debt`. (spec/satellite/words.mu:12)
 */
export type Known = Rec & {
  readonly whose: Whose
  readonly tried: SortedSet<NodeId>
  readonly life: number
  readonly told: number
  readonly own: SortedSet<GroupPid>
  readonly gone: boolean
  readonly born: Place | null
}

/** All that parents agree on, or a part of it. (spec/satellite/words.mu:18) */
export type Knowledge = Rec & {
  readonly known: SortedMap<NodeId, Known>
  readonly prefers: SortedMap<NodeId, List<NodeId>>
  readonly drained: SortedSet<NodeId>
}

/**
 * What a member brings to a new ring. `at` is the latest place at which it knew all, and it is `intact` if it has changed
 * nothing since. `heard` is its latest news, `keeps` are its satellites, and `parents` those whom its configuration lists.
 * Its places are ahead of their rings by `lead`. (spec/satellite/words.mu:23)
 */
export type Stance = Rec & {
  readonly quorate: boolean
  readonly at: Place
  readonly intact: boolean
  readonly heard: Place
  readonly keeps: SortedSet<NodeId>
  readonly capacity: number
  readonly parents: SortedSet<NodeId>
  readonly lead: number
}

/** What a parent of the earlier protocol brings. (spec/satellite/words.mu:44) */
export type Report = Rec & {
  readonly quorate: boolean
  readonly at: Place
  readonly heard: Place
  readonly keeps: SortedSet<NodeId>
  readonly known: SortedMap<NodeId, Reported>
}

/** spec/satellite/words.mu:45 */
export type Reported = Rec & {
  readonly whose: Whose
  readonly tried: SortedSet<NodeId>
  readonly life: number
  readonly told: number
  readonly own: SortedSet<GroupPid>
  readonly gone: boolean
}

/**
 * What a satellite said of itself. It `resumes` if it has had a roster in this life.
 * (spec/satellite/words.mu:48)
 */
export type Arrival = Rec & {
  readonly life: number
  readonly own: SortedSet<GroupPid>
  readonly resumes: boolean
  readonly debt: Debt | null
}

/**
 * A parent of the earlier protocol reads `Standing`, and never acts on a ring on which one of those denies quorum.
 * (spec/satellite/words.mu:51)
 */
export type Word =
  | Rec & { readonly kind: 'Standing'; readonly ring: Ring; readonly report: Report }
  | Rec & { readonly kind: 'Claim'; readonly satellites: SortedSet<NodeId> }
  | Rec & { readonly kind: 'Unbind'; readonly satellite: NodeId; readonly bond: Place }
  | Rec & { readonly kind: 'Says'; readonly satellite: NodeId; readonly life: number; readonly saying: Saying }
  | Rec & { readonly kind: 'Brings'; readonly ring: Ring; readonly round: number; readonly stance: Stance }
  | Rec & {
    readonly kind: 'Knows'
    readonly ring: Ring
    readonly round: number
    readonly part: Knowledge
    readonly complete: boolean
  }
  | Rec & { readonly kind: 'HasQuorum'; readonly quorate: boolean }
  | Rec & { readonly kind: 'Regroup' }
  | Rec & { readonly kind: 'Binds'; readonly satellite: NodeId; readonly bond: Place; readonly arrival: Arrival }
  | Rec & { readonly kind: 'Parts'; readonly satellite: NodeId; readonly bond: Place }
  | Rec & { readonly kind: 'Retry'; readonly satellites: SortedSet<NodeId>; readonly thorough: boolean }
  | Rec & { readonly kind: 'Lists'; readonly prefers: SortedMap<NodeId, List<NodeId>> }
  | Rec & { readonly kind: 'Unlists'; readonly satellites: SortedSet<NodeId> }
  | Rec & { readonly kind: 'Steers'; readonly request: number; readonly steering: Steering }
  | Rec & { readonly kind: 'Overtakes'; readonly satellite: NodeId; readonly bond: Place; readonly reached: Place }

/** Down: say this to all nodes of the ring, ourselves included. Up: one said it. (spec/satellite/words.mu:69) */
export type Tell = Rec & { readonly kind: 'Tell'; readonly word: Word }

/** spec/satellite/words.mu:70 */
export type Told = Rec & { readonly kind: 'Told'; readonly word: Word; readonly from: NodeId }

export const WhoseShape: EnumShape = {
  kind: 'enum',
  name: 'Whose',
  cases: [
    { name: 'Nobodys', fields: [] },
    { name: 'Claimed', fields: [{ name: 'parent', shape: { kind: 'node' } }, { name: 'bond', shape: PlaceShape }] },
    { name: 'Held', fields: [{ name: 'parent', shape: { kind: 'node' } }, { name: 'bond', shape: PlaceShape }] },
    { name: 'Due', fields: [{ name: 'parent', shape: { kind: 'node' } }] },
  ],
}

export const KnownShape: RecordShape = {
  kind: 'record',
  name: 'Known',
  tag: false,
  fields: [
    { name: 'whose', shape: WhoseShape },
    { name: 'tried', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'life', shape: { kind: 'int' } },
    { name: 'told', shape: { kind: 'int' } },
    { name: 'own', shape: { kind: 'set', of: GroupPidShape } },
    { name: 'gone', shape: { kind: 'bool' } },
    { name: 'born', shape: { kind: 'option', of: PlaceShape } },
  ],
}

export const KnowledgeShape: RecordShape = {
  kind: 'record',
  name: 'Knowledge',
  tag: false,
  fields: [
    { name: 'known', shape: { kind: 'map', key: { kind: 'node' }, of: KnownShape } },
    { name: 'prefers', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'node' } } } },
    { name: 'drained', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

export const StanceShape: RecordShape = {
  kind: 'record',
  name: 'Stance',
  tag: false,
  fields: [
    { name: 'quorate', shape: { kind: 'bool' } },
    { name: 'at', shape: PlaceShape },
    { name: 'intact', shape: { kind: 'bool' } },
    { name: 'heard', shape: PlaceShape },
    { name: 'keeps', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'capacity', shape: { kind: 'int' } },
    { name: 'parents', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'lead', shape: { kind: 'int' } },
  ],
}

export const ReportedShape: RecordShape = {
  kind: 'record',
  name: 'Reported',
  tag: false,
  fields: [
    { name: 'whose', shape: WhoseShape },
    { name: 'tried', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'life', shape: { kind: 'int' } },
    { name: 'told', shape: { kind: 'int' } },
    { name: 'own', shape: { kind: 'set', of: GroupPidShape } },
    { name: 'gone', shape: { kind: 'bool' } },
  ],
}

export const ReportShape: RecordShape = {
  kind: 'record',
  name: 'Report',
  tag: false,
  fields: [
    { name: 'quorate', shape: { kind: 'bool' } },
    { name: 'at', shape: PlaceShape },
    { name: 'heard', shape: PlaceShape },
    { name: 'keeps', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'known', shape: { kind: 'map', key: { kind: 'node' }, of: ReportedShape } },
  ],
}

export const ArrivalShape: RecordShape = {
  kind: 'record',
  name: 'Arrival',
  tag: false,
  fields: [
    { name: 'life', shape: { kind: 'int' } },
    { name: 'own', shape: { kind: 'set', of: GroupPidShape } },
    { name: 'resumes', shape: { kind: 'bool' } },
    { name: 'debt', shape: { kind: 'option', of: DebtShape } },
  ],
}

export const WordShape: EnumShape = {
  kind: 'enum',
  name: 'Word',
  cases: [
    { name: 'Standing', fields: [{ name: 'ring', shape: RingShape }, { name: 'report', shape: ReportShape }] },
    { name: 'Claim', fields: [{ name: 'satellites', shape: { kind: 'set', of: { kind: 'node' } } }] },
    { name: 'Unbind', fields: [{ name: 'satellite', shape: { kind: 'node' } }, { name: 'bond', shape: PlaceShape }] },
    {
      name: 'Says',
      fields: [
        { name: 'satellite', shape: { kind: 'node' } },
        { name: 'life', shape: { kind: 'int' } },
        { name: 'saying', shape: SayingShape },
      ],
    },
    {
      name: 'Brings',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'round', shape: { kind: 'int' } },
        { name: 'stance', shape: StanceShape },
      ],
    },
    {
      name: 'Knows',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'round', shape: { kind: 'int' } },
        { name: 'part', shape: KnowledgeShape },
        { name: 'complete', shape: { kind: 'bool' } },
      ],
    },
    { name: 'HasQuorum', fields: [{ name: 'quorate', shape: { kind: 'bool' } }] },
    { name: 'Regroup', fields: [] },
    {
      name: 'Binds',
      fields: [
        { name: 'satellite', shape: { kind: 'node' } },
        { name: 'bond', shape: PlaceShape },
        { name: 'arrival', shape: ArrivalShape },
      ],
    },
    { name: 'Parts', fields: [{ name: 'satellite', shape: { kind: 'node' } }, { name: 'bond', shape: PlaceShape }] },
    {
      name: 'Retry',
      fields: [
        { name: 'satellites', shape: { kind: 'set', of: { kind: 'node' } } },
        { name: 'thorough', shape: { kind: 'bool' } },
      ],
    },
    {
      name: 'Lists',
      fields: [
        { name: 'prefers', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'node' } } } },
      ],
    },
    { name: 'Unlists', fields: [{ name: 'satellites', shape: { kind: 'set', of: { kind: 'node' } } }] },
    {
      name: 'Steers',
      fields: [{ name: 'request', shape: { kind: 'int' } }, { name: 'steering', shape: SteeringShape }],
    },
    {
      name: 'Overtakes',
      fields: [
        { name: 'satellite', shape: { kind: 'node' } },
        { name: 'bond', shape: PlaceShape },
        { name: 'reached', shape: PlaceShape },
      ],
    },
  ],
}

export const TellShape: RecordShape = {
  kind: 'record',
  name: 'Tell',
  tag: true,
  fields: [{ name: 'word', shape: WordShape }],
}

export const ToldShape: RecordShape = {
  kind: 'record',
  name: 'Told',
  tag: true,
  fields: [{ name: 'word', shape: WordShape }, { name: 'from', shape: { kind: 'node' } }],
}

const Nobodys$ = maker<Whose>('kind')
const Known$ = maker<Known>('whose', 'tried', 'life', 'told', 'own', 'gone', 'born')

/** For `Known.told`, of a satellite that sends no `Owes` and that the parents have forgotten. */
export const uncounted: number = -1

/** So many satellites go into one word, which has to fit into a message of the ring. */
export const perWord: number = 250

/**
 * A parent lists its own id in `keeps` to show that it lets drained parents adopt as a last resort. Earlier releases do not, ignore
 * that id, and could not read a report with a further field. (spec/satellite/words.mu:36)
 */
export function knowsLastResort(parent: NodeId, stance: Stance): boolean {
  return has(stance.keeps, parent)
}

/** Without the lead, which one side of a partition may have raised alone. (spec/satellite/words.mu:39) */
export function onRing(stance: Stance): Place {
  return alter(stance.at, { ring: alter(stance.at.ring, { seq: int(stance.at.ring.seq - stance.lead, '41:62') }) })
}

/** spec/satellite/words.mu:72 */
export function unknown_(): Known {
  return Known$({
    whose: Nobodys$({ kind: 'Nobodys' }),
    tried: emptySet<NodeId>(),
    life: 0,
    told: 0,
    own: emptySet<GroupPid>(),
    gone: false,
    born: null,
  })
}

/** spec/satellite/words.mu:74 */
export function parentOf(whose: Whose): NodeId | null {
  if (whose.kind === 'Nobodys') return null
  if (whose.kind === 'Due') {
    const { parent } = whose
    return parent
  }
  if (whose.kind === 'Claimed') {
    const { parent: parent2 } = whose
    return parent2
  }
  const { parent: parent3 } = whose
  return parent3
}

/**
 * Who knows the latest place; of several the first, since they may have parted there.
 * (spec/satellite/words.mu:82)
 */
export function furthestOf(reports: SortedMap<NodeId, Stance>): NodeId {
  let best: NodeId = min(keysOf(reports), '83:14')
  for (const [n, theirs] of pairs(reports)) {
    const ours = valueAt(reports, best, '85:16')
    if (earlier(onRing(ours), onRing(theirs)) || same(ours.at, theirs.at) && earlier(ours.heard, theirs.heard)) {
      best = n
    }
  }
  return best
}

/** At least one part, perhaps empty. (spec/satellite/words.mu:97) */
export function inParts(satellites: SortedSet<NodeId>): List<SortedSet<NodeId>> {
  const all = toList(satellites)
  return new List<SortedSet<NodeId>>(
    range(0, div(Math.max(0, size(all) - 1), perWord, '99:71'), '99:65').items.map(
      i => toSet(take(drop(all, int(i * perWord, '99:32')), perWord))
    ),
  )
}
