// Written by `npm run gen` from spec/groups/view-filter-state.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { emptyMap, emptySet } from '../../src/core/ops.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, same } from '../../src/core/value.ts'
import { type Exchange, ExchangeShape, idOf } from '../groups/view-filter-decision.ts'
import { type Cause, CauseShape, type Reason, ReasonShape } from '../groups/view-filter-messages.ts'
import {
  type Report,
  type Ring,
  type Stamp,
  StampShape,
  type Standing,
  StandingShape,
  type View,
  type ViewId,
  ViewIdShape,
  ViewShape,
} from '../totem/types.ts'

/** The state that `ViewFilter` has for each group. */

/** `cause` is reported if this node's process is evicted. */
export type FilterStage =
  | Rec & { readonly kind: 'Ringless' }
  | Rec & { readonly kind: 'Reporting' }
  | Rec & { readonly kind: 'Halted'; readonly reason: Reason }
  | Rec & {
    readonly kind: 'Storing'
    readonly coming: View
    readonly ready: SortedSet<NodeId>
    readonly cause: Cause
    readonly superseded: SortedSet<NodeId>
  }
  | Rec & {
    readonly kind: 'Running'
    readonly id: ViewId
    readonly nodes: SortedSet<NodeId>
    readonly superseded: SortedSet<NodeId>
  }

/** What a decided view waits for before this node stores it (see `groups/view-filter-authority`). */
export type Postponement = 'ForAuthority' | 'ForFencing'

export type WithheldMessage = Rec & { readonly from: NodeId; readonly body: string }

/** A node's state in one group. */
export type Filter = Rec & {
  readonly stage: FilterStage
  readonly exchange: Exchange
  readonly standing: Standing
  readonly incarnation: number
  readonly view: View | null
  readonly company: SortedSet<NodeId>
  readonly steady: boolean
  readonly pending: List<string>
  readonly withheld: List<WithheldMessage>
  readonly postponed: Postponement | null
  readonly resigned: SortedSet<NodeId>
  readonly position: number
}

export type UnsavedView = Rec & { readonly group: string; readonly at: Stamp }

export const FilterStageShape: EnumShape = {
  kind: 'enum',
  name: 'FilterStage',
  cases: [
    { name: 'Ringless', fields: [] },
    { name: 'Reporting', fields: [] },
    { name: 'Halted', fields: [{ name: 'reason', shape: ReasonShape }] },
    {
      name: 'Storing',
      fields: [
        { name: 'coming', shape: ViewShape },
        { name: 'ready', shape: { kind: 'set', of: { kind: 'node' } } },
        { name: 'cause', shape: CauseShape },
        { name: 'superseded', shape: { kind: 'set', of: { kind: 'node' } } },
      ],
    },
    {
      name: 'Running',
      fields: [
        { name: 'id', shape: ViewIdShape },
        { name: 'nodes', shape: { kind: 'set', of: { kind: 'node' } } },
        { name: 'superseded', shape: { kind: 'set', of: { kind: 'node' } } },
      ],
    },
  ],
}

export const PostponementShape: EnumShape = {
  kind: 'enum',
  name: 'Postponement',
  cases: [{ name: 'ForAuthority', fields: [] }, { name: 'ForFencing', fields: [] }],
}

export const WithheldMessageShape: RecordShape = {
  kind: 'record',
  name: 'WithheldMessage',
  tag: false,
  fields: [{ name: 'from', shape: { kind: 'node' } }, { name: 'body', shape: { kind: 'text' } }],
}

export const FilterShape: RecordShape = {
  kind: 'record',
  name: 'Filter',
  tag: false,
  fields: [
    { name: 'stage', shape: FilterStageShape },
    { name: 'exchange', shape: ExchangeShape },
    { name: 'standing', shape: StandingShape },
    { name: 'incarnation', shape: { kind: 'int' } },
    { name: 'view', shape: { kind: 'option', of: ViewShape } },
    { name: 'company', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'steady', shape: { kind: 'bool' } },
    { name: 'pending', shape: { kind: 'list', of: { kind: 'text' } } },
    { name: 'withheld', shape: { kind: 'list', of: WithheldMessageShape } },
    { name: 'postponed', shape: { kind: 'option', of: PostponementShape } },
    { name: 'resigned', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'position', shape: { kind: 'int' } },
  ],
}

export const UnsavedViewShape: RecordShape = {
  kind: 'record',
  name: 'UnsavedView',
  tag: false,
  fields: [{ name: 'group', shape: { kind: 'text' } }, { name: 'at', shape: StampShape }],
}

const Ringless$ = maker<FilterStage>('kind')
const Stamp$ = maker<Stamp>('ring', 'round')
const Exchange$ = maker<Exchange>('at', 'reports', 'named', 'down', 'witnessed')
const Filter$ = maker<Filter>(
  'stage',
  'exchange',
  'standing',
  'incarnation',
  'view',
  'company',
  'steady',
  'pending',
  'withheld',
  'postponed',
  'resigned',
  'position',
)

export function newFilter(ring: Ring, standing: Standing): Filter {
  return Filter$({
    stage: Ringless$({ kind: 'Ringless' }),
    exchange: Exchange$({
      at: Stamp$({ ring, round: 0 }),
      reports: emptyMap<NodeId, Report>(),
      named: null,
      down: emptySet<NodeId>(),
      witnessed: emptySet<NodeId>(),
    }),
    standing,
    incarnation: 0,
    view: null,
    company: emptySet<NodeId>(),
    steady: false,
    pending: List.of<string>(),
    withheld: List.of<WithheldMessage>(),
    postponed: null,
    resigned: emptySet<NodeId>(),
    position: 0,
  })
}

/** Whether the process is a member of the view that is installed. */
export function isInView(f: Filter): boolean {
  const it = f.stage
  if (it.kind === 'Running') {
    const { id } = it
    return f.standing === 'Active' && same(idOf(f.view), id)
  }
  return false
}
