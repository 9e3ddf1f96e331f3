// Written by `npm run gen` from spec/policy/cib.mu. Do not edit.

import { emptySet, first, has } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet } from '../../src/core/value.ts'
import { type DateExpression, DateExpressionShape, type LocalTime, LocalTimeShape } from '../policy/dates.ts'
import { type NameValueSet, NameValueSetShape, type Rule, RuleShape, type Value, ValueShape } from '../policy/values.ts'

/**
 * The scheduler's input: a parsed CIB. A node is referred to by its index in name order. A resource is referred to by its index
 * in configuration order, in which members follow their parent.
 */

const file = 'spec/policy/cib.mu'
const { valueAt } = partialOps(file)

/** The variant of a resource. */
export type ResourceVariant = 'Primitive' | 'Group' | 'Clone' | 'Bundle'

/**
 * A configured `op`. `role` is a role constant of state.mu, or 0 for none. `values` are its XML attributes, `blocks` its meta_attributes.
 */
export type Operation = Rec & {
  readonly name: string
  readonly interval: number
  readonly role: number
  readonly values: SortedMap<string, Value>
  readonly blocks: List<NameValueSet>
}

export type ResourceEntry = Rec & {
  readonly name: string
  /** variant */ readonly sort: ResourceVariant
  readonly parent: number | null
  readonly members: List<number>
  readonly class: string
  readonly provider: string
  readonly type: string
  readonly meta: List<NameValueSet>
  readonly operations: List<Operation>
}

/**
 * One entry of operation history (`lrm_rsc_op`). `code` is the agent's exit code and `expected` the expected one, or -1 if
 * unknown. `status` is the execution status, `call` the call ID and `changed` last-rc-change. `isLastFailure` marks the last_failure
 * entry. `source` and `target` are the nodes of a migration.
 */
export type OpHistoryEntry = Rec & {
  readonly task: string
  readonly interval: number
  readonly status: number
  readonly code: number
  readonly expected: number
  readonly call: number
  readonly changed: number | null
  /** isLastFailure */ readonly latest: boolean
  readonly source: string | null
  readonly target: string | null
  readonly parameters: ParameterChange
}

/**
 * How the current parameters compare with an operation's recorded digests: unchanged, different only in private parameters, no
 * digest recorded, changed so that a reload suffices, or changed so that a restart is needed.
 */
export type ParameterChange = 'Same' | 'Secret' | 'Unrecorded' | 'Reloadable' | 'Restarting'

/**
 * The operation history of a resource on a node, oldest first. `number` is the instance number of a clone instance.
 *
 * Only Muster's controller sets the last two fields (see `cluster/outcomes`). `changedSinceStart` compares the parameters that the resource
 * runs with to the configured ones: it is `None` if they are equal, and `Unrecorded` until they have been compared. `cleanedUp`: an
 * operator has asked for another probe.
 */
export type History = Rec & {
  readonly name: string
  readonly number: number | null
  readonly class: string
  readonly provider: string
  readonly type: string
  /** entries */ readonly outcomes: List<OpHistoryEntry>
  readonly changedSinceStart: ParameterChange | null
  readonly cleanedUp: boolean
}

/**
 * The fail count of one operation on a node, and the time of its last failure. The operation and the agent's exit `reason` are
 * only for display: the scheduler adds the counts up.
 */
export type FailCountEntry = Rec & {
  readonly name: string
  readonly number: number | null
  readonly count: number
  readonly last: number | null
  readonly task: string
  readonly interval: number
  readonly reason: string
}

/** A promotion score that an agent has set on a node. */
export type Promotion = Rec & { readonly name: string; readonly number: number | null; readonly score: number }

/**
 * A node's `node_state`. `member` and `online` are the times at which it joined the cluster and the controller group (0: it is
 * not in it; -1: it never was).
 */
export type NodeStateEntry = Rec & {
  readonly member: number
  readonly online: number
  readonly join: string
  readonly expected: string | null
  readonly histories: List<History>
}

/**
 * A node with its attributes and status. `failures`, `promotions` and `health` are parsed copies of some of those attributes.
 */
export type NodeEntry = Rec & {
  readonly name: string
  readonly permanent: List<NameValueSet>
  readonly transient: List<NameValueSet>
  readonly failures: List<FailCountEntry>
  readonly promotions: List<Promotion>
  readonly health: List<Value>
  /** nodeState */ readonly peer: NodeStateEntry | null
}

/** One side of a colocation. `role` is 0 if none is given. */
export type ColocationSide = Rec & { readonly resource: number; readonly role: number }

/**
 * A location constraint; the form with `node` is also expressed as a rule. `attribute` is the rule's score-attribute.
 */
export type Location = Rec & {
  readonly name: string
  readonly resource: number
  readonly role: number
  readonly rule: Rule
  readonly score: number
  readonly attribute: string | null
  readonly discovery: string
}

export type ColocationConstraint = Rec & {
  readonly name: string
  readonly dependent: ColocationSide
  readonly primary: ColocationSide
  readonly score: number
  readonly attribute: string
  readonly influence: boolean | null
}

/** The `kind` of an ordering constraint. */
export type OrderKind = 'Mandatory' | 'Optional' | 'Serialize'

/**
 * An ordering constraint; `next` is Pacemaker's "then". Without `requireAll`, one instance of a `first` clone suffices.
 */
export type Order = Rec & {
  readonly name: string
  readonly first: number
  readonly firstTask: string
  readonly next: number
  readonly nextTask: string
  /** kind */ readonly strength: OrderKind
  readonly symmetrical: boolean | null
  readonly requireAll: boolean
}

/**
 * An ordering between members of two resource sets. `firstSet` and `nextSet` are the IDs of sets with require-all=false, which matter
 * for a start or promote in the forward and the inverse ordering respectively. Otherwise only `neighbours` are ordered: a sequential
 * set takes part with its member nearest to the other set, and any other set with all its members.
 */
export type SetOrder = Rec & {
  readonly order: Order
  readonly firstSet: string | null
  readonly nextSet: string | null
  readonly neighbours: boolean
}

/** A ticket constraint (`rsc_ticket`); `loss` is its loss-policy. */
export type Ticket = Rec & {
  readonly ticket: string
  readonly resource: number
  readonly role: number
  readonly loss: string
}

/**
 * All date expressions of a CIB, the resources whose parameters depend on one, and the time at which they were evaluated.
 */
export type Calendar = Rec & {
  readonly dates: SortedSet<DateExpression>
  readonly parameters: SortedSet<string>
  readonly time: LocalTime
}

/** The stop or the demotion of all instances of a primitive. */
export type Lowering = Rec & { readonly name: string; readonly task: string }

/**
 * A change that has deleted resources which may still be active (see `cluster/deletions`).
 *
 * - `operations`: the deleted primitives, each with its former stop and demote operations.
 * - `awaits`: for each lowering, those that had to end before it.
 * - `created`: the primitives that the change has added. They may be the deleted ones under other names.
 * - `deferred`: the remaining primitives that may need what the deleted ones occupy.
 * - `tickets`: the tickets on which the deleted ones depended.
 */
export type Deletion = Rec & {
  readonly operations: SortedMap<string, List<Operation>>
  readonly awaits: SortedMap<Lowering, SortedSet<Lowering>>
  readonly created: SortedSet<string>
  readonly deferred: SortedSet<string>
  readonly tickets: SortedSet<string>
}

/**
 * A constraint, named after its XML element. `Unowned` is an extension of Muster (see constraints/unowned.mu). `DateRules` is only for
 * its controller (see `cluster/calendar`), and comes last. It is no field of `Cib`, so that a CIB which an earlier release has stored keeps its format.
 * `Deleted` occurs only in the controller's replica, and at most once.
 */
export type Constraint =
  | Rec & { readonly kind: 'Places'; readonly _1: Location }
  | Rec & { readonly kind: 'Together'; readonly _1: ColocationConstraint }
  | Rec & { readonly kind: 'Ordered'; readonly _1: Order }
  | Rec & { readonly kind: 'OrderedAmong'; readonly _1: SetOrder }
  | Rec & { readonly kind: 'Needs'; readonly _1: Ticket }
  | Rec & { readonly kind: 'Unowned'; readonly _1: Ticket }
  | Rec & { readonly kind: 'DateRules'; readonly _1: Calendar }
  | Rec & { readonly kind: 'Deleted'; readonly _1: SortedSet<Deletion> }

/** `panics` is no-quorum-panic, `coordinator` is the DC, and `settings` are the cluster options. */
export type Cib = Rec & {
  readonly now: number
  readonly quorate: boolean
  readonly panics: boolean
  readonly coordinator: number | null
  readonly settings: List<NameValueSet>
  readonly resourceDefaults: List<NameValueSet>
  readonly operationDefaults: List<NameValueSet>
  readonly nodes: List<NodeEntry>
  readonly resources: List<ResourceEntry>
  readonly constraints: List<Constraint>
  readonly tickets: SortedMap<string, boolean>
}

export const ResourceVariantShape: EnumShape = {
  kind: 'enum',
  name: 'Sort',
  source: 'ResourceVariant',
  cases: [
    { name: 'Primitive', fields: [] },
    { name: 'Group', fields: [] },
    { name: 'Clone', fields: [] },
    { name: 'Bundle', fields: [] },
  ],
}

export const OperationShape: RecordShape = {
  kind: 'record',
  name: 'Operation',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'interval', shape: { kind: 'int' } },
    { name: 'role', shape: { kind: 'int' } },
    { name: 'values', shape: { kind: 'map', key: { kind: 'text' }, of: ValueShape } },
    { name: 'blocks', shape: { kind: 'list', of: NameValueSetShape } },
  ],
}

export const ResourceEntryShape: RecordShape = {
  kind: 'record',
  name: 'ResourceEntry',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'sort', source: 'variant', shape: ResourceVariantShape },
    { name: 'parent', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'members', shape: { kind: 'list', of: { kind: 'int' } } },
    { name: 'class', shape: { kind: 'text' } },
    { name: 'provider', shape: { kind: 'text' } },
    { name: 'type', shape: { kind: 'text' } },
    { name: 'meta', shape: { kind: 'list', of: NameValueSetShape } },
    { name: 'operations', shape: { kind: 'list', of: OperationShape } },
  ],
}

export const ParameterChangeShape: EnumShape = {
  kind: 'enum',
  name: 'Change',
  source: 'ParameterChange',
  cases: [
    { name: 'Same', fields: [] },
    { name: 'Secret', fields: [] },
    { name: 'Unrecorded', fields: [] },
    { name: 'Reloadable', fields: [] },
    { name: 'Restarting', fields: [] },
  ],
}

export const OpHistoryEntryShape: RecordShape = {
  kind: 'record',
  name: 'Outcome',
  source: 'OpHistoryEntry',
  tag: false,
  fields: [
    { name: 'task', shape: { kind: 'text' } },
    { name: 'interval', shape: { kind: 'int' } },
    { name: 'status', shape: { kind: 'int' } },
    { name: 'code', shape: { kind: 'int' } },
    { name: 'expected', shape: { kind: 'int' } },
    { name: 'call', shape: { kind: 'int' } },
    { name: 'changed', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'latest', source: 'isLastFailure', shape: { kind: 'bool' } },
    { name: 'source', shape: { kind: 'option', of: { kind: 'text' } } },
    { name: 'target', shape: { kind: 'option', of: { kind: 'text' } } },
    { name: 'parameters', shape: ParameterChangeShape },
  ],
}

export const HistoryShape: RecordShape = {
  kind: 'record',
  name: 'History',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'number', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'class', shape: { kind: 'text' } },
    { name: 'provider', shape: { kind: 'text' } },
    { name: 'type', shape: { kind: 'text' } },
    { name: 'outcomes', source: 'entries', shape: { kind: 'list', of: OpHistoryEntryShape } },
    { name: 'changedSinceStart', shape: { kind: 'option', of: ParameterChangeShape } },
    { name: 'cleanedUp', shape: { kind: 'bool' } },
  ],
}

export const FailCountEntryShape: RecordShape = {
  kind: 'record',
  name: 'Failures',
  source: 'FailCountEntry',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'number', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'count', shape: { kind: 'int' } },
    { name: 'last', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'task', shape: { kind: 'text' } },
    { name: 'interval', shape: { kind: 'int' } },
    { name: 'reason', shape: { kind: 'text' } },
  ],
}

export const PromotionShape: RecordShape = {
  kind: 'record',
  name: 'Promotion',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'number', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'score', shape: { kind: 'int' } },
  ],
}

export const NodeStateEntryShape: RecordShape = {
  kind: 'record',
  name: 'Peer',
  source: 'NodeStateEntry',
  tag: false,
  fields: [
    { name: 'member', shape: { kind: 'int' } },
    { name: 'online', shape: { kind: 'int' } },
    { name: 'join', shape: { kind: 'text' } },
    { name: 'expected', shape: { kind: 'option', of: { kind: 'text' } } },
    { name: 'histories', shape: { kind: 'list', of: HistoryShape } },
  ],
}

export const NodeEntryShape: RecordShape = {
  kind: 'record',
  name: 'NodeEntry',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'permanent', shape: { kind: 'list', of: NameValueSetShape } },
    { name: 'transient', shape: { kind: 'list', of: NameValueSetShape } },
    { name: 'failures', shape: { kind: 'list', of: FailCountEntryShape } },
    { name: 'promotions', shape: { kind: 'list', of: PromotionShape } },
    { name: 'health', shape: { kind: 'list', of: ValueShape } },
    { name: 'peer', source: 'nodeState', shape: { kind: 'option', of: NodeStateEntryShape } },
  ],
}

export const ColocationSideShape: RecordShape = {
  kind: 'record',
  name: 'Party',
  source: 'ColocationSide',
  tag: false,
  fields: [{ name: 'resource', shape: { kind: 'int' } }, { name: 'role', shape: { kind: 'int' } }],
}

export const LocationShape: RecordShape = {
  kind: 'record',
  name: 'Location',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'resource', shape: { kind: 'int' } },
    { name: 'role', shape: { kind: 'int' } },
    { name: 'rule', shape: RuleShape },
    { name: 'score', shape: { kind: 'int' } },
    { name: 'attribute', shape: { kind: 'option', of: { kind: 'text' } } },
    { name: 'discovery', shape: { kind: 'text' } },
  ],
}

export const ColocationConstraintShape: RecordShape = {
  kind: 'record',
  name: 'Colocation',
  source: 'ColocationConstraint',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'dependent', shape: ColocationSideShape },
    { name: 'primary', shape: ColocationSideShape },
    { name: 'score', shape: { kind: 'int' } },
    { name: 'attribute', shape: { kind: 'text' } },
    { name: 'influence', shape: { kind: 'option', of: { kind: 'bool' } } },
  ],
}

export const OrderKindShape: EnumShape = {
  kind: 'enum',
  name: 'Strength',
  source: 'OrderKind',
  cases: [{ name: 'Mandatory', fields: [] }, { name: 'Optional', fields: [] }, { name: 'Serialize', fields: [] }],
}

export const OrderShape: RecordShape = {
  kind: 'record',
  name: 'Order',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'first', shape: { kind: 'int' } },
    { name: 'firstTask', shape: { kind: 'text' } },
    { name: 'next', shape: { kind: 'int' } },
    { name: 'nextTask', shape: { kind: 'text' } },
    { name: 'strength', source: 'kind', shape: OrderKindShape },
    { name: 'symmetrical', shape: { kind: 'option', of: { kind: 'bool' } } },
    { name: 'requireAll', shape: { kind: 'bool' } },
  ],
}

export const SetOrderShape: RecordShape = {
  kind: 'record',
  name: 'Among',
  source: 'SetOrder',
  tag: false,
  fields: [
    { name: 'order', shape: OrderShape },
    { name: 'firstSet', shape: { kind: 'option', of: { kind: 'text' } } },
    { name: 'nextSet', shape: { kind: 'option', of: { kind: 'text' } } },
    { name: 'neighbours', shape: { kind: 'bool' } },
  ],
}

export const TicketShape: RecordShape = {
  kind: 'record',
  name: 'Ticket',
  tag: false,
  fields: [
    { name: 'ticket', shape: { kind: 'text' } },
    { name: 'resource', shape: { kind: 'int' } },
    { name: 'role', shape: { kind: 'int' } },
    { name: 'loss', shape: { kind: 'text' } },
  ],
}

export const CalendarShape: RecordShape = {
  kind: 'record',
  name: 'Calendar',
  tag: false,
  fields: [
    { name: 'dates', shape: { kind: 'set', of: DateExpressionShape } },
    { name: 'parameters', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'time', shape: LocalTimeShape },
  ],
}

export const LoweringShape: RecordShape = {
  kind: 'record',
  name: 'Lowering',
  tag: false,
  fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'task', shape: { kind: 'text' } }],
}

export const DeletionShape: RecordShape = {
  kind: 'record',
  name: 'Deletion',
  tag: false,
  fields: [
    { name: 'operations', shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'list', of: OperationShape } } },
    { name: 'awaits', shape: { kind: 'map', key: LoweringShape, of: { kind: 'set', of: LoweringShape } } },
    { name: 'created', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'deferred', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'tickets', shape: { kind: 'set', of: { kind: 'text' } } },
  ],
}

export const ConstraintShape: EnumShape = {
  kind: 'enum',
  name: 'Constraint',
  cases: [
    { name: 'Places', source: 'RscLocation', fields: [{ name: '_1', shape: LocationShape }] },
    { name: 'Together', source: 'RscColocation', fields: [{ name: '_1', shape: ColocationConstraintShape }] },
    { name: 'Ordered', source: 'RscOrder', fields: [{ name: '_1', shape: OrderShape }] },
    { name: 'OrderedAmong', source: 'RscSetOrder', fields: [{ name: '_1', shape: SetOrderShape }] },
    { name: 'Needs', source: 'RscTicket', fields: [{ name: '_1', shape: TicketShape }] },
    { name: 'Unowned', fields: [{ name: '_1', shape: TicketShape }] },
    { name: 'DateRules', fields: [{ name: '_1', shape: CalendarShape }] },
    { name: 'Deleted', fields: [{ name: '_1', shape: { kind: 'set', of: DeletionShape } }] },
  ],
}

export const CibShape: RecordShape = {
  kind: 'record',
  name: 'Cib',
  tag: false,
  fields: [
    { name: 'now', shape: { kind: 'int' } },
    { name: 'quorate', shape: { kind: 'bool' } },
    { name: 'panics', shape: { kind: 'bool' } },
    { name: 'coordinator', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'settings', shape: { kind: 'list', of: NameValueSetShape } },
    { name: 'resourceDefaults', shape: { kind: 'list', of: NameValueSetShape } },
    { name: 'operationDefaults', shape: { kind: 'list', of: NameValueSetShape } },
    { name: 'nodes', shape: { kind: 'list', of: NodeEntryShape } },
    { name: 'resources', shape: { kind: 'list', of: ResourceEntryShape } },
    { name: 'constraints', shape: { kind: 'list', of: ConstraintShape } },
    { name: 'tickets', shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'bool' } } },
  ],
}

export function deletionsIn(cib: Cib): SortedSet<Deletion> {
  for (const constraint of cib.constraints.items) {
    if (constraint.kind === 'Deleted') {
      const { _1: deletions } = constraint
      return deletions
    } else {}
  }
  return emptySet<Deletion>()
}

/** The stop and demote operations that a deleted resource had. */
export function formerOperations(cib: Cib, name2: string): List<Operation> {
  return first(
    new List<List<Operation>>(
      deletionsIn(cib).items.filter(one => has(one.operations, name2)).map(
        one => valueAt(one.operations, name2, '181:10')
      ),
    ),
  ) ??
    List.of<Operation>()
}
