// Written by `npm run gen` from spec/policy/cib.mu. Do not edit.

import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import type { List, Rec, SortedMap } from '../../src/core/value.ts'
import { type Block, BlockShape, type Rule, RuleShape, type Value, ValueShape } from '../policy/values.ts'

/**
 * What the policy engine decides about: a CIB as it was read. Nodes are named by their place in the order of their names,
 * resources by theirs in the configuration, with members behind their parent.
 */

/** spec/policy/cib.mu:6 */
export type Sort = 'Primitive' | 'Group' | 'Clone' | 'Bundle'

/**
 * An operation as configured; `role` is a role's number (see `state`), 0 without one. `values` are its own attributes.
 * (spec/policy/cib.mu:9)
 */
export type Operation = Rec & {
  readonly name: string
  readonly interval: number
  readonly role: number
  readonly values: SortedMap<string, Value>
  readonly blocks: List<Block>
}

/** spec/policy/cib.mu:11 */
export type ResourceEntry = Rec & {
  readonly name: string
  readonly sort: Sort
  readonly parent: number | null
  readonly members: List<number>
  readonly class: string
  readonly provider: string
  readonly type: string
  readonly meta: List<Block>
  readonly operations: List<Operation>
}

/**
 * What was recorded of one action. `code` is its exit code, `expected` the one that it was to have, -1 if that is not known.
 * `latest` is set for the failure that is kept beside newer successes. (spec/policy/cib.mu:25)
 */
export type Outcome = Rec & {
  readonly task: string
  readonly interval: number
  readonly status: number
  readonly code: number
  readonly expected: number
  readonly call: number
  readonly changed: number | null
  readonly latest: boolean
  readonly source: string | null
  readonly target: string | null
  readonly parameters: Change
}

/**
 * Whether an action ran with the parameters that it has today: all but secret ones, for example. What changed may need a restart;
 * of some actions nothing was kept to compare with. (spec/policy/cib.mu:41)
 */
export type Change = 'Same' | 'Secret' | 'Unrecorded' | 'Reloadable' | 'Restarting'

/**
 * The history of a resource on a node, oldest first. Instances of a clone have a number.
 * (spec/policy/cib.mu:44)
 */
export type History = Rec & {
  readonly name: string
  readonly number: number | null
  readonly class: string
  readonly provider: string
  readonly type: string
  readonly outcomes: List<Outcome>
}

/**
 * How often an operation of a resource failed on a node, and when it last did. The operation and the agent's `reason` are for
 * operators: the scheduler adds the counts up. (spec/policy/cib.mu:48)
 */
export type Failures = Rec & {
  readonly name: string
  readonly number: number | null
  readonly count: number
  readonly last: number | null
  readonly task: string
  readonly interval: number
  readonly reason: string
}

/** How much an agent would like to be promoted on a node. (spec/policy/cib.mu:59) */
export type Promotion = Rec & { readonly name: string; readonly number: number | null; readonly score: number }

/**
 * What the membership knows of a node. `member` and `online` are when it began (0: it is not; -1: it never was).
 * (spec/policy/cib.mu:62)
 */
export type Peer = Rec & {
  readonly member: number
  readonly online: number
  readonly join: string
  readonly expected: string | null
  readonly histories: List<History>
}

/** spec/policy/cib.mu:64 */
export type NodeEntry = Rec & {
  readonly name: string
  readonly permanent: List<Block>
  readonly transient: List<Block>
  readonly failures: List<Failures>
  readonly promotions: List<Promotion>
  readonly health: List<Value>
  readonly peer: Peer | null
}

/** One end of a constraint; a role's number, 0 without one. (spec/policy/cib.mu:76) */
export type Party = Rec & { readonly resource: number; readonly role: number }

/**
 * `node` and `score`, or a rule with its score, which may be the value of an attribute.
 * (spec/policy/cib.mu:79)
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

/** spec/policy/cib.mu:80 */
export type Colocation = Rec & {
  readonly name: string
  readonly dependent: Party
  readonly primary: Party
  readonly score: number
  readonly attribute: string
  readonly influence: boolean | null
}

/** spec/policy/cib.mu:81 */
export type Strength = 'Mandatory' | 'Optional' | 'Serialize'

/** Of `least` instances of a clone that comes first; 0: of all. (spec/policy/cib.mu:83) */
export type Order = Rec & {
  readonly name: string
  readonly first: number
  readonly firstTask: string
  readonly next: number
  readonly nextTask: string
  readonly strength: Strength
  readonly symmetrical: boolean | null
  readonly requireAll: boolean
}

/**
 * An order between members of two sets, where one member is enough of the set that is named: of `firstSet` on the way up, of
 * `nextSet` on the way down. Otherwise it counts only for `neighbours`, the members at which the sets meet.
 * (spec/policy/cib.mu:95)
 */
export type Among = Rec & {
  readonly order: Order
  readonly firstSet: string | null
  readonly nextSet: string | null
  readonly neighbours: boolean
}

/** spec/policy/cib.mu:96 */
export type Ticket = Rec & {
  readonly ticket: string
  readonly resource: number
  readonly role: number
  readonly loss: string
}

/** spec/policy/cib.mu:97 */
export type Constraint =
  | Rec & { readonly kind: 'Places'; readonly _1: Location }
  | Rec & { readonly kind: 'Together'; readonly _1: Colocation }
  | Rec & { readonly kind: 'Ordered'; readonly _1: Order }
  | Rec & { readonly kind: 'OrderedAmong'; readonly _1: Among }
  | Rec & { readonly kind: 'Needs'; readonly _1: Ticket }
  | Rec & { readonly kind: 'Unowned'; readonly _1: Ticket }

/** spec/policy/cib.mu:105 */
export type Cib = Rec & {
  readonly now: number
  readonly quorate: boolean
  readonly panics: boolean
  readonly coordinator: number | null
  readonly settings: List<Block>
  readonly resourceDefaults: List<Block>
  readonly operationDefaults: List<Block>
  readonly nodes: List<NodeEntry>
  readonly resources: List<ResourceEntry>
  readonly constraints: List<Constraint>
  readonly tickets: SortedMap<string, boolean>
}

export const SortShape: EnumShape = {
  kind: 'enum',
  name: 'Sort',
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
    { name: 'blocks', shape: { kind: 'list', of: BlockShape } },
  ],
}

export const ResourceEntryShape: RecordShape = {
  kind: 'record',
  name: 'ResourceEntry',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'sort', shape: SortShape },
    { name: 'parent', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'members', shape: { kind: 'list', of: { kind: 'int' } } },
    { name: 'class', shape: { kind: 'text' } },
    { name: 'provider', shape: { kind: 'text' } },
    { name: 'type', shape: { kind: 'text' } },
    { name: 'meta', shape: { kind: 'list', of: BlockShape } },
    { name: 'operations', shape: { kind: 'list', of: OperationShape } },
  ],
}

export const ChangeShape: EnumShape = {
  kind: 'enum',
  name: 'Change',
  cases: [
    { name: 'Same', fields: [] },
    { name: 'Secret', fields: [] },
    { name: 'Unrecorded', fields: [] },
    { name: 'Reloadable', fields: [] },
    { name: 'Restarting', fields: [] },
  ],
}

export const OutcomeShape: RecordShape = {
  kind: 'record',
  name: 'Outcome',
  tag: false,
  fields: [
    { name: 'task', shape: { kind: 'text' } },
    { name: 'interval', shape: { kind: 'int' } },
    { name: 'status', shape: { kind: 'int' } },
    { name: 'code', shape: { kind: 'int' } },
    { name: 'expected', shape: { kind: 'int' } },
    { name: 'call', shape: { kind: 'int' } },
    { name: 'changed', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'latest', shape: { kind: 'bool' } },
    { name: 'source', shape: { kind: 'option', of: { kind: 'text' } } },
    { name: 'target', shape: { kind: 'option', of: { kind: 'text' } } },
    { name: 'parameters', shape: ChangeShape },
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
    { name: 'outcomes', shape: { kind: 'list', of: OutcomeShape } },
  ],
}

export const FailuresShape: RecordShape = {
  kind: 'record',
  name: 'Failures',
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

export const PeerShape: RecordShape = {
  kind: 'record',
  name: 'Peer',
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
    { name: 'permanent', shape: { kind: 'list', of: BlockShape } },
    { name: 'transient', shape: { kind: 'list', of: BlockShape } },
    { name: 'failures', shape: { kind: 'list', of: FailuresShape } },
    { name: 'promotions', shape: { kind: 'list', of: PromotionShape } },
    { name: 'health', shape: { kind: 'list', of: ValueShape } },
    { name: 'peer', shape: { kind: 'option', of: PeerShape } },
  ],
}

export const PartyShape: RecordShape = {
  kind: 'record',
  name: 'Party',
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

export const ColocationShape: RecordShape = {
  kind: 'record',
  name: 'Colocation',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'dependent', shape: PartyShape },
    { name: 'primary', shape: PartyShape },
    { name: 'score', shape: { kind: 'int' } },
    { name: 'attribute', shape: { kind: 'text' } },
    { name: 'influence', shape: { kind: 'option', of: { kind: 'bool' } } },
  ],
}

export const StrengthShape: EnumShape = {
  kind: 'enum',
  name: 'Strength',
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
    { name: 'strength', shape: StrengthShape },
    { name: 'symmetrical', shape: { kind: 'option', of: { kind: 'bool' } } },
    { name: 'requireAll', shape: { kind: 'bool' } },
  ],
}

export const AmongShape: RecordShape = {
  kind: 'record',
  name: 'Among',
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

export const ConstraintShape: EnumShape = {
  kind: 'enum',
  name: 'Constraint',
  cases: [
    { name: 'Places', fields: [{ name: '_1', shape: LocationShape }] },
    { name: 'Together', fields: [{ name: '_1', shape: ColocationShape }] },
    { name: 'Ordered', fields: [{ name: '_1', shape: OrderShape }] },
    { name: 'OrderedAmong', fields: [{ name: '_1', shape: AmongShape }] },
    { name: 'Needs', fields: [{ name: '_1', shape: TicketShape }] },
    { name: 'Unowned', fields: [{ name: '_1', shape: TicketShape }] },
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
    { name: 'settings', shape: { kind: 'list', of: BlockShape } },
    { name: 'resourceDefaults', shape: { kind: 'list', of: BlockShape } },
    { name: 'operationDefaults', shape: { kind: 'list', of: BlockShape } },
    { name: 'nodes', shape: { kind: 'list', of: NodeEntryShape } },
    { name: 'resources', shape: { kind: 'list', of: ResourceEntryShape } },
    { name: 'constraints', shape: { kind: 'list', of: ConstraintShape } },
    { name: 'tickets', shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'bool' } } },
  ],
}
