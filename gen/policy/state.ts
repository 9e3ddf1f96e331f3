// Written by `npm run gen` from spec/policy/state.mu. Do not edit.

import { append, first, get, has, includes, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet } from '../../src/core/value.ts'
import { type Cause, CauseShape } from '../policy/actions/causes.ts'
import {
  type Cib,
  CibShape,
  type Operation,
  OperationShape,
  type ResourceVariant,
  ResourceVariantShape,
  type Ticket,
  TicketShape,
} from '../policy/cib.ts'
import { type Value, ValueShape } from '../policy/values.ts'

/**
 * The scheduler's state (`SchedulerState`) and the types in it. Nodes, resources, actions and colocations are referred to by their
 * index in its lists. By convention `h` is a node (a host), `r` and `s` are resources, `m` is a member, and `a` and `b` are
 * actions. Where Pacemaker says "then" for the second action of an ordering, fields and variables say `next`, because "then" is a
 * keyword.
 */

const file = 'spec/policy/state.mu'
const { itemAt, max, nested, round } = partialOps(file)

/** The values of no-quorum-policy: ignore, freeze, stop (`StopResources`), demote and fence. */
export type NoQuorumPolicy = 'Ignore' | 'Freeze' | 'Halt' | 'DemoteAll' | 'FenceAll'

/** The values of placement-strategy: default (`ByScore`), utilization (`ByUtilization`), balanced and minimal. */
export type PlacementStrategy = 'ByScore' | 'ByRoom' | 'Balanced' | 'Minimal'

/** The cluster options; unpack/options.mu maps each to its name in the CIB. */
export type Options = Rec & {
  readonly quorate: boolean
  /** noQuorumPolicy */ readonly policy: NoQuorumPolicy
  readonly fencing: boolean
  /** hasFenceDevice */ readonly devices: boolean
  readonly startupFencing: boolean
  readonly unfencing: boolean
  readonly priorityDelay: number
  readonly shutdownLock: number | null
  readonly fencesRemote: boolean
  readonly concurrentFencing: boolean
  readonly fenceAction: string
  readonly symmetric: boolean
  readonly probes: boolean
  readonly maintenance: boolean
  readonly stopAll: boolean
  readonly stopRemoved: boolean
  readonly cancelRemoved: boolean
  readonly placement: PlacementStrategy
  /** pendingTimeout */ readonly pending: number
}

/**
 * The kind of a node: a cluster node (`ClusterMember`), a remote node, or a guest node, which includes bundle nodes.
 */
export type NodeKind = 'Member' | 'Remote' | 'Guest'

/** A node and its state. */
export type SchedulerNode = Rec & {
  readonly name: string
  /** kind */ readonly reach: NodeKind
  readonly connection: number | null
  /** isBundleNode */ readonly closed: boolean
  /** priority */ readonly importance: number
  readonly score: number
  readonly attributes: SortedMap<string, Value>
  readonly online: boolean
  readonly unclean: boolean
  readonly cause: Cause | null
  readonly shutdown: boolean
  readonly standby: boolean
  readonly failStandby: boolean
  readonly maintenance: boolean
  readonly pending: boolean
  /** seen */ readonly heard: boolean
  readonly fenced: boolean
  /** needsReset */ readonly renewed: boolean
  /** recordedMaintenance */ readonly maintained: boolean
  /** probedStopped */ readonly absent: SortedSet<number>
  /** assignedCount */ readonly load: number
  /** capacity */ readonly free: SortedMap<string, number>
}

/** The values of resource-discovery. */
export type Discovery = 'Always' | 'Never' | 'Exclusive'

/**
 * A primitive, group, clone or bundle. Each instance of a clone is a resource of its own, with an instance `number`.
 */
export type Resource = Rec & {
  readonly name: string
  readonly number: number | null
  readonly renamed: boolean
  readonly alias: number | null
  readonly entry: number
  /** variant */ readonly sort: ResourceVariant
  readonly parent: number | null
  readonly members: List<number>
  readonly class: string
  readonly meta: SortedMap<string, Value>
  /** utilization */ readonly uses: SortedMap<string, number>
  readonly operations: List<Operation>
  readonly managed: boolean
  readonly blocked: boolean
  readonly maintenance: boolean
  readonly removed: boolean
  readonly failed: boolean
  /** stopIfFailed */ readonly stops: boolean
  /** startPending */ readonly starting: boolean
  readonly unique: boolean
  readonly notify: boolean
  readonly promotable: boolean
  readonly migratable: boolean
  readonly critical: boolean
  /** isFenceDevice */ readonly device: boolean
  /** remoteNode */ readonly connects: number | null
  /** reconnectInterval */ readonly pause: number
  readonly container: number | null
  readonly contents: List<number>
  readonly bundle: number | null
  readonly replicas: List<Replica>
  readonly inside: number | null
  /** promotionRanked */ readonly cast: boolean
  /** requires */ readonly needs: Requires
  readonly needsUnfencing: boolean
  readonly lock: number | null
  readonly ignoresFailures: boolean
  readonly priority: number
  /** promotionPriority */ readonly promotion: number
  readonly stickiness: number
  readonly threshold: number
  /** targetRole */ readonly target: number
  readonly role: number
  /** nextRole */ readonly next: number
  readonly active: List<number>
  readonly probed: SortedSet<number>
  readonly pendingAt: number | null
  readonly dangling: List<number>
  readonly migration: Migration | null
  readonly locations: List<LocationScores>
  readonly exclusive: boolean
  readonly discovery: SortedMap<number, Discovery>
  readonly scores: List<number | null>
  readonly counts: List<number>
  /** assignedNode */ readonly place: number | null
  readonly assigned: boolean
  /** assigning */ readonly busy: boolean
}

/**
 * One replica of a bundle: its container, IP address, connection resource, the instance inside it, and its bundle node.
 */
export type Replica = Rec & {
  readonly container: number
  readonly address: number | null
  readonly connection: number | null
  readonly instance: number | null
  /** node */ readonly host: number | null
}

export type Migration = Rec & { readonly source: number; readonly target: number }

/** The `requires` meta-attribute: the precondition for starting or promoting a resource. */
export type Requires = 'Nothing' | 'Quorum' | 'Fencing'

/**
 * The operation of an action. `Running`, `Stopped`, `Promoted`, `Demoted` and `Notified` are pseudo-actions that mark
 * completion.
 */
export type Task =
  | 'Monitor'
  | 'Start'
  | 'Running'
  | 'Stop'
  | 'Stopped'
  | 'Promote'
  | 'Promoted'
  | 'Demote'
  | 'Demoted'
  | 'Notify'
  | 'Notified'
  | 'MigrateTo'
  | 'MigrateFrom'
  | 'Reload'
  | 'Cancel'
  | 'Delete'
  | 'ClearHistory'
  | 'ClearFailures'
  | 'Fence'
  | 'Shutdown'
  | 'Enough'
  | 'OneOfSet'
  | 'Unloaded'
  | 'Maintained'

/**
 * An operation key, which identifies an action of a resource or node. For a notification, `notifiedTask` is the notified task and
 * `qualifier` is pre, post, confirmed-pre or confirmed-post. `qualifier` also holds the constraint or set ID for
 * `CloneMinRunnable` and `OneOfSet`, off or reboot for the fencing of a guest node, and `on` for unfencing.
 */
export type ActionKey = Rec & {
  readonly task: Task
  readonly interval: number
  /** notifiedTask */ readonly about: Task | null
  /** qualifier */ readonly moment: string
}

/** Identifies an action that belongs to no resource, such as fencing or a shutdown. */
export type NodeActionKey = Rec & { /** node */ readonly host: number | null; readonly key: ActionKey }

/**
 * An action that may become part of the graph. It is required unless `optional` is set. `task` is that of `key`, or else `Cancel`.
 */
export type Action = Rec & {
  readonly resource: number | null
  readonly key: ActionKey
  readonly task: Task
  /** node */ readonly host: number | null
  /** requires */ readonly needs: Requires
  readonly optional: boolean
  readonly runnable: boolean
  readonly pseudo: boolean
  readonly migratable: boolean
  /** alwaysInGraph */ readonly shown: boolean
  /** endsDanglingMigration */ readonly aborts: boolean
  /** reschedule */ readonly anew: boolean
  readonly priority: number
  /** minRunnable */ readonly least: number
  readonly delay: number
  /** triggerTask */ readonly occasion: Task | null
  readonly reason: Cause | null
}

/**
 * A flag of an ordering relation between the actions `first` and `next` (Pacemaker's "first" and "then"). graph/ordering-flags.mu
 * and graph/propagation.mu apply the flags, and graph/synapses.mu reads them to choose inputs.
 */
export type OrderingFlag =
  | 'After'
  | 'Implies'
  | 'ImpliesThere'
  | 'Implied'
  | 'ImpliedPromoted'
  | 'Blocks'
  | 'Restarts'
  | 'Migrates'
  | 'Else'
  | 'OneWay'
  | 'Counts'
  | 'ShowsNext'
  | 'ShowsFirst'
  | 'Cancels'
  | 'Unsettled'
  | 'OnlyOrder'
  | 'Serial'
  | 'Room'
  | 'SameNode'
  | 'SameNodeRequired'
  | 'Unmigrated'

/** An ordering relation between two actions, with its flags. A relation without flags is disabled. */
export type ActionRelation = Rec & {
  readonly first: number
  readonly next: number
  /** flags */ readonly bonds: SortedSet<OrderingFlag>
}

/**
 * One end of an ordering: a particular action (`OneAction`), or all actions of a resource that have a key (`ByKey`).
 */
export type OrderingEnd =
  | Rec & { readonly kind: 'Done'; readonly action: number }
  | Rec & { readonly kind: 'Any'; readonly resource: number; readonly key: ActionKey }

/** An ordering that graph/relations.mu expands into `ActionRelation`s once all actions exist. */
export type Ordering = Rec & {
  readonly first: OrderingEnd
  readonly next: OrderingEnd
  /** flags */ readonly bonds: SortedSet<OrderingFlag>
}

/** A location constraint, evaluated to a score for each node that it matches. */
export type LocationScores = Rec & {
  readonly name: string
  readonly resource: number
  readonly role: number
  readonly scores: List<number | null>
  readonly discovery: Discovery
}

/**
 * A colocation of `dependent` with `primary`, on nodes with the same value of `attribute`. `explicit` is false for the implicit
 * colocations between group members. With `influence`, the dependent's preferences count even if the primary is already active.
 */
export type ResolvedColocation = Rec & {
  readonly name: string
  readonly dependent: number
  readonly dependentRole: number
  readonly primary: number
  readonly primaryRole: number
  readonly score: number
  readonly attribute: string
  readonly explicit: boolean
  readonly influence: boolean
}

/**
 * The scores of a resource at the time of an assignment, as `crm_simulate --show-scores` prints them.
 * `variant` is that of the resource being assigned, which may be an ancestor of `resource`.
 */
export type ScoreSnapshot = Rec & {
  /** variant */ readonly sort: ResourceVariant
  readonly resource: number
  readonly scores: List<number | null>
}

/** The node and the final promotion score of a clone instance, for the same output. */
export type PromotionChoice = Rec & {
  readonly resource: number
  /** node */ readonly host: number | null
  readonly score: number
}

/** One contribution to a resource's score on a node, with its explanation. */
export type ScoreReason = Rec & {
  readonly resource: number
  /** node */ readonly host: number
  readonly score: number
  readonly because: string
}

/** A logged change of a resource's scores: on one node, or on all nodes at once. */
export type ScoreChange =
  | Rec & { readonly kind: 'OnOne'; readonly reason: ScoreReason }
  | Rec & {
    readonly kind: 'OnAll'
    readonly resource: number
    readonly old: List<number | null>
    readonly new: List<number | null>
    readonly because: string
  }

/**
 * The state that passes through all stages. Variables of this type are called `work`, after Pacemaker's term "working set".
 */
export type SchedulerState = Rec & {
  readonly cib: Cib
  readonly options: Options
  /** nodes */ readonly hosts: List<SchedulerNode>
  readonly resources: List<Resource>
  readonly entries: SortedMap<string, number>
  /** resourcesOfEntry */ readonly namesakes: List<List<number>>
  readonly top: List<number>
  readonly locations: List<LocationScores>
  readonly colocations: List<ResolvedColocation>
  /** thisWith */ readonly wishes: List<List<number>>
  /** withThis */ readonly followers: List<List<number>>
  readonly tickets: List<Ticket>
  readonly orderings: List<Ordering>
  readonly actions: List<Action>
  /** resourceActions */ readonly acts: List<List<number>>
  /** nodeActions */ readonly events: SortedMap<NodeActionKey, number>
  /** relations */ readonly ties: List<ActionRelation>
  readonly before: List<List<number>>
  readonly after: List<List<number>>
  /** nodesToFence */ readonly losses: List<number>
  /** containersToStop */ readonly broken: List<number>
  /** changedActions */ readonly moved: List<number>
  /** scoreSnapshots */ readonly shown: List<ScoreSnapshot>
  /** promotionChoices */ readonly chosen: List<PromotionChoice>
  /** scoreChanges */ readonly shifts: List<ScoreChange>
}

export const NoQuorumPolicyShape: EnumShape = {
  kind: 'enum',
  name: 'Policy',
  source: 'NoQuorumPolicy',
  cases: [
    { name: 'Ignore', fields: [] },
    { name: 'Freeze', fields: [] },
    { name: 'Halt', source: 'StopResources', fields: [] },
    { name: 'DemoteAll', fields: [] },
    { name: 'FenceAll', fields: [] },
  ],
}

export const PlacementStrategyShape: EnumShape = {
  kind: 'enum',
  name: 'Placement',
  source: 'PlacementStrategy',
  cases: [
    { name: 'ByScore', fields: [] },
    { name: 'ByRoom', source: 'ByUtilization', fields: [] },
    { name: 'Balanced', fields: [] },
    { name: 'Minimal', fields: [] },
  ],
}

export const OptionsShape: RecordShape = {
  kind: 'record',
  name: 'Options',
  tag: false,
  fields: [
    { name: 'quorate', shape: { kind: 'bool' } },
    { name: 'policy', source: 'noQuorumPolicy', shape: NoQuorumPolicyShape },
    { name: 'fencing', shape: { kind: 'bool' } },
    { name: 'devices', source: 'hasFenceDevice', shape: { kind: 'bool' } },
    { name: 'startupFencing', shape: { kind: 'bool' } },
    { name: 'unfencing', shape: { kind: 'bool' } },
    { name: 'priorityDelay', shape: { kind: 'int' } },
    { name: 'shutdownLock', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'fencesRemote', shape: { kind: 'bool' } },
    { name: 'concurrentFencing', shape: { kind: 'bool' } },
    { name: 'fenceAction', shape: { kind: 'text' } },
    { name: 'symmetric', shape: { kind: 'bool' } },
    { name: 'probes', shape: { kind: 'bool' } },
    { name: 'maintenance', shape: { kind: 'bool' } },
    { name: 'stopAll', shape: { kind: 'bool' } },
    { name: 'stopRemoved', shape: { kind: 'bool' } },
    { name: 'cancelRemoved', shape: { kind: 'bool' } },
    { name: 'placement', shape: PlacementStrategyShape },
    { name: 'pending', source: 'pendingTimeout', shape: { kind: 'int' } },
  ],
}

export const NodeKindShape: EnumShape = {
  kind: 'enum',
  name: 'Reach',
  source: 'NodeKind',
  cases: [
    { name: 'Member', source: 'ClusterMember', fields: [] },
    { name: 'Remote', fields: [] },
    { name: 'Guest', fields: [] },
  ],
}

export const SchedulerNodeShape: RecordShape = {
  kind: 'record',
  name: 'Host',
  source: 'SchedulerNode',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'reach', source: 'kind', shape: NodeKindShape },
    { name: 'connection', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'closed', source: 'isBundleNode', shape: { kind: 'bool' } },
    { name: 'importance', source: 'priority', shape: { kind: 'int' } },
    { name: 'score', shape: { kind: 'int' } },
    { name: 'attributes', shape: { kind: 'map', key: { kind: 'text' }, of: ValueShape } },
    { name: 'online', shape: { kind: 'bool' } },
    { name: 'unclean', shape: { kind: 'bool' } },
    { name: 'cause', shape: { kind: 'option', of: CauseShape } },
    { name: 'shutdown', shape: { kind: 'bool' } },
    { name: 'standby', shape: { kind: 'bool' } },
    { name: 'failStandby', shape: { kind: 'bool' } },
    { name: 'maintenance', shape: { kind: 'bool' } },
    { name: 'pending', shape: { kind: 'bool' } },
    { name: 'heard', source: 'seen', shape: { kind: 'bool' } },
    { name: 'fenced', shape: { kind: 'bool' } },
    { name: 'renewed', source: 'needsReset', shape: { kind: 'bool' } },
    { name: 'maintained', source: 'recordedMaintenance', shape: { kind: 'bool' } },
    { name: 'absent', source: 'probedStopped', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'load', source: 'assignedCount', shape: { kind: 'int' } },
    { name: 'free', source: 'capacity', shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'int' } } },
  ],
}

export const DiscoveryShape: EnumShape = {
  kind: 'enum',
  name: 'Discovery',
  cases: [{ name: 'Always', fields: [] }, { name: 'Never', fields: [] }, { name: 'Exclusive', fields: [] }],
}

export const ReplicaShape: RecordShape = {
  kind: 'record',
  name: 'Replica',
  tag: false,
  fields: [
    { name: 'container', shape: { kind: 'int' } },
    { name: 'address', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'connection', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'instance', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'host', source: 'node', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const RequiresShape: EnumShape = {
  kind: 'enum',
  name: 'Need',
  source: 'Requires',
  cases: [{ name: 'Nothing', fields: [] }, { name: 'Quorum', fields: [] }, { name: 'Fencing', fields: [] }],
}

export const MigrationShape: RecordShape = {
  kind: 'record',
  name: 'Migration',
  tag: false,
  fields: [{ name: 'source', shape: { kind: 'int' } }, { name: 'target', shape: { kind: 'int' } }],
}

export const LocationScoresShape: RecordShape = {
  kind: 'record',
  name: 'Spot',
  source: 'LocationScores',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'resource', shape: { kind: 'int' } },
    { name: 'role', shape: { kind: 'int' } },
    { name: 'scores', shape: { kind: 'list', of: { kind: 'option', of: { kind: 'int' } } } },
    { name: 'discovery', shape: DiscoveryShape },
  ],
}

export const ResourceShape: RecordShape = {
  kind: 'record',
  name: 'Resource',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'number', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'renamed', shape: { kind: 'bool' } },
    { name: 'alias', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'entry', shape: { kind: 'int' } },
    { name: 'sort', source: 'variant', shape: ResourceVariantShape },
    { name: 'parent', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'members', shape: { kind: 'list', of: { kind: 'int' } } },
    { name: 'class', shape: { kind: 'text' } },
    { name: 'meta', shape: { kind: 'map', key: { kind: 'text' }, of: ValueShape } },
    { name: 'uses', source: 'utilization', shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'int' } } },
    { name: 'operations', shape: { kind: 'list', of: OperationShape } },
    { name: 'managed', shape: { kind: 'bool' } },
    { name: 'blocked', shape: { kind: 'bool' } },
    { name: 'maintenance', shape: { kind: 'bool' } },
    { name: 'removed', shape: { kind: 'bool' } },
    { name: 'failed', shape: { kind: 'bool' } },
    { name: 'stops', source: 'stopIfFailed', shape: { kind: 'bool' } },
    { name: 'starting', source: 'startPending', shape: { kind: 'bool' } },
    { name: 'unique', shape: { kind: 'bool' } },
    { name: 'notify', shape: { kind: 'bool' } },
    { name: 'promotable', shape: { kind: 'bool' } },
    { name: 'migratable', shape: { kind: 'bool' } },
    { name: 'critical', shape: { kind: 'bool' } },
    { name: 'device', source: 'isFenceDevice', shape: { kind: 'bool' } },
    { name: 'connects', source: 'remoteNode', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'pause', source: 'reconnectInterval', shape: { kind: 'int' } },
    { name: 'container', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'contents', shape: { kind: 'list', of: { kind: 'int' } } },
    { name: 'bundle', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'replicas', shape: { kind: 'list', of: ReplicaShape } },
    { name: 'inside', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'cast', source: 'promotionRanked', shape: { kind: 'bool' } },
    { name: 'needs', source: 'requires', shape: RequiresShape },
    { name: 'needsUnfencing', shape: { kind: 'bool' } },
    { name: 'lock', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'ignoresFailures', shape: { kind: 'bool' } },
    { name: 'priority', shape: { kind: 'int' } },
    { name: 'promotion', source: 'promotionPriority', shape: { kind: 'int' } },
    { name: 'stickiness', shape: { kind: 'int' } },
    { name: 'threshold', shape: { kind: 'int' } },
    { name: 'target', source: 'targetRole', shape: { kind: 'int' } },
    { name: 'role', shape: { kind: 'int' } },
    { name: 'next', source: 'nextRole', shape: { kind: 'int' } },
    { name: 'active', shape: { kind: 'list', of: { kind: 'int' } } },
    { name: 'probed', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'pendingAt', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'dangling', shape: { kind: 'list', of: { kind: 'int' } } },
    { name: 'migration', shape: { kind: 'option', of: MigrationShape } },
    { name: 'locations', shape: { kind: 'list', of: LocationScoresShape } },
    { name: 'exclusive', shape: { kind: 'bool' } },
    { name: 'discovery', shape: { kind: 'map', key: { kind: 'int' }, of: DiscoveryShape } },
    { name: 'scores', shape: { kind: 'list', of: { kind: 'option', of: { kind: 'int' } } } },
    { name: 'counts', shape: { kind: 'list', of: { kind: 'int' } } },
    { name: 'place', source: 'assignedNode', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'assigned', shape: { kind: 'bool' } },
    { name: 'busy', source: 'assigning', shape: { kind: 'bool' } },
  ],
}

export const TaskShape: EnumShape = {
  kind: 'enum',
  name: 'Task',
  cases: [
    { name: 'Monitor', fields: [] },
    { name: 'Start', fields: [] },
    { name: 'Running', fields: [] },
    { name: 'Stop', fields: [] },
    { name: 'Stopped', fields: [] },
    { name: 'Promote', fields: [] },
    { name: 'Promoted', fields: [] },
    { name: 'Demote', fields: [] },
    { name: 'Demoted', fields: [] },
    { name: 'Notify', fields: [] },
    { name: 'Notified', fields: [] },
    { name: 'MigrateTo', fields: [] },
    { name: 'MigrateFrom', fields: [] },
    { name: 'Reload', fields: [] },
    { name: 'Cancel', fields: [] },
    { name: 'Delete', fields: [] },
    { name: 'ClearHistory', fields: [] },
    { name: 'ClearFailures', fields: [] },
    { name: 'Fence', fields: [] },
    { name: 'Shutdown', fields: [] },
    { name: 'Enough', source: 'CloneMinRunnable', fields: [] },
    { name: 'OneOfSet', fields: [] },
    { name: 'Unloaded', source: 'LoadStopped', fields: [] },
    { name: 'Maintained', source: 'MaintenanceUpdate', fields: [] },
  ],
}

export const ActionKeyShape: RecordShape = {
  kind: 'record',
  name: 'Key',
  source: 'ActionKey',
  tag: false,
  fields: [
    { name: 'task', shape: TaskShape },
    { name: 'interval', shape: { kind: 'int' } },
    { name: 'about', source: 'notifiedTask', shape: { kind: 'option', of: TaskShape } },
    { name: 'moment', source: 'qualifier', shape: { kind: 'text' } },
  ],
}

export const NodeActionKeyShape: RecordShape = {
  kind: 'record',
  name: 'Event',
  source: 'NodeActionKey',
  tag: false,
  fields: [
    { name: 'host', source: 'node', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'key', shape: ActionKeyShape },
  ],
}

export const ActionShape: RecordShape = {
  kind: 'record',
  name: 'Action',
  tag: false,
  fields: [
    { name: 'resource', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'key', shape: ActionKeyShape },
    { name: 'task', shape: TaskShape },
    { name: 'host', source: 'node', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'needs', source: 'requires', shape: RequiresShape },
    { name: 'optional', shape: { kind: 'bool' } },
    { name: 'runnable', shape: { kind: 'bool' } },
    { name: 'pseudo', shape: { kind: 'bool' } },
    { name: 'migratable', shape: { kind: 'bool' } },
    { name: 'shown', source: 'alwaysInGraph', shape: { kind: 'bool' } },
    { name: 'aborts', source: 'endsDanglingMigration', shape: { kind: 'bool' } },
    { name: 'anew', source: 'reschedule', shape: { kind: 'bool' } },
    { name: 'priority', shape: { kind: 'int' } },
    { name: 'least', source: 'minRunnable', shape: { kind: 'int' } },
    { name: 'delay', shape: { kind: 'int' } },
    { name: 'occasion', source: 'triggerTask', shape: { kind: 'option', of: TaskShape } },
    { name: 'reason', shape: { kind: 'option', of: CauseShape } },
  ],
}

export const OrderingFlagShape: EnumShape = {
  kind: 'enum',
  name: 'Bond',
  source: 'OrderingFlag',
  cases: [
    { name: 'After', fields: [] },
    { name: 'Implies', source: 'FirstImpliesThen', fields: [] },
    { name: 'ImpliesThere', source: 'FirstImpliesSameNodeThen', fields: [] },
    { name: 'Implied', source: 'ThenImpliesFirst', fields: [] },
    { name: 'ImpliedPromoted', source: 'PromotedThenImpliesFirst', fields: [] },
    { name: 'Blocks', source: 'UnrunnableFirstBlocks', fields: [] },
    { name: 'Restarts', source: 'IntermediateStop', fields: [] },
    { name: 'Migrates', source: 'UnmigratableThenBlocks', fields: [] },
    { name: 'Else', source: 'FirstElseThen', fields: [] },
    { name: 'OneWay', source: 'AsymmetricOrder', fields: [] },
    { name: 'Counts', source: 'MinRunnable', fields: [] },
    { name: 'ShowsNext', source: 'ThenGraphed', fields: [] },
    { name: 'ShowsFirst', source: 'FirstGraphed', fields: [] },
    { name: 'Cancels', source: 'ThenCancelsFirst', fields: [] },
    { name: 'Unsettled', source: 'NestedRemoteProbe', fields: [] },
    { name: 'OnlyOrder', source: 'GuestAllowed', fields: [] },
    { name: 'Serial', fields: [] },
    { name: 'Room', source: 'IfOnSameNodeOrTarget', fields: [] },
    { name: 'SameNode', source: 'IfOnSameNode', fields: [] },
    { name: 'SameNodeRequired', source: 'IfRequiredOnSameNode', fields: [] },
    { name: 'Unmigrated', source: 'IfFirstUnmigratable', fields: [] },
  ],
}

export const ActionRelationShape: RecordShape = {
  kind: 'record',
  name: 'Tie',
  source: 'ActionRelation',
  tag: false,
  fields: [
    { name: 'first', shape: { kind: 'int' } },
    { name: 'next', shape: { kind: 'int' } },
    { name: 'bonds', source: 'flags', shape: { kind: 'set', of: OrderingFlagShape } },
  ],
}

export const OrderingEndShape: EnumShape = {
  kind: 'enum',
  name: 'End',
  source: 'OrderingEnd',
  cases: [
    { name: 'Done', source: 'OneAction', fields: [{ name: 'action', shape: { kind: 'int' } }] },
    {
      name: 'Any',
      source: 'ByKey',
      fields: [{ name: 'resource', shape: { kind: 'int' } }, { name: 'key', shape: ActionKeyShape }],
    },
  ],
}

export const OrderingShape: RecordShape = {
  kind: 'record',
  name: 'Ordering',
  tag: false,
  fields: [
    { name: 'first', shape: OrderingEndShape },
    { name: 'next', shape: OrderingEndShape },
    { name: 'bonds', source: 'flags', shape: { kind: 'set', of: OrderingFlagShape } },
  ],
}

export const ResolvedColocationShape: RecordShape = {
  kind: 'record',
  name: 'Pull',
  source: 'ResolvedColocation',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'dependent', shape: { kind: 'int' } },
    { name: 'dependentRole', shape: { kind: 'int' } },
    { name: 'primary', shape: { kind: 'int' } },
    { name: 'primaryRole', shape: { kind: 'int' } },
    { name: 'score', shape: { kind: 'int' } },
    { name: 'attribute', shape: { kind: 'text' } },
    { name: 'explicit', shape: { kind: 'bool' } },
    { name: 'influence', shape: { kind: 'bool' } },
  ],
}

export const ScoreSnapshotShape: RecordShape = {
  kind: 'record',
  name: 'Shown',
  source: 'ScoreSnapshot',
  tag: false,
  fields: [
    { name: 'sort', source: 'variant', shape: ResourceVariantShape },
    { name: 'resource', shape: { kind: 'int' } },
    { name: 'scores', shape: { kind: 'list', of: { kind: 'option', of: { kind: 'int' } } } },
  ],
}

export const PromotionChoiceShape: RecordShape = {
  kind: 'record',
  name: 'Chosen',
  source: 'PromotionChoice',
  tag: false,
  fields: [
    { name: 'resource', shape: { kind: 'int' } },
    { name: 'host', source: 'node', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'score', shape: { kind: 'int' } },
  ],
}

export const ScoreReasonShape: RecordShape = {
  kind: 'record',
  name: 'Reason',
  source: 'ScoreReason',
  tag: false,
  fields: [
    { name: 'resource', shape: { kind: 'int' } },
    { name: 'host', source: 'node', shape: { kind: 'int' } },
    { name: 'score', shape: { kind: 'int' } },
    { name: 'because', shape: { kind: 'text' } },
  ],
}

export const ScoreChangeShape: EnumShape = {
  kind: 'enum',
  name: 'Shift',
  source: 'ScoreChange',
  cases: [
    { name: 'OnOne', fields: [{ name: 'reason', shape: ScoreReasonShape }] },
    {
      name: 'OnAll',
      fields: [
        { name: 'resource', shape: { kind: 'int' } },
        { name: 'old', shape: { kind: 'list', of: { kind: 'option', of: { kind: 'int' } } } },
        { name: 'new', shape: { kind: 'list', of: { kind: 'option', of: { kind: 'int' } } } },
        { name: 'because', shape: { kind: 'text' } },
      ],
    },
  ],
}

export const SchedulerStateShape: RecordShape = {
  kind: 'record',
  name: 'Work',
  source: 'SchedulerState',
  tag: false,
  fields: [
    { name: 'cib', shape: CibShape },
    { name: 'options', shape: OptionsShape },
    { name: 'hosts', source: 'nodes', shape: { kind: 'list', of: SchedulerNodeShape } },
    { name: 'resources', shape: { kind: 'list', of: ResourceShape } },
    { name: 'entries', shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'int' } } },
    {
      name: 'namesakes',
      source: 'resourcesOfEntry',
      shape: { kind: 'list', of: { kind: 'list', of: { kind: 'int' } } },
    },
    { name: 'top', shape: { kind: 'list', of: { kind: 'int' } } },
    { name: 'locations', shape: { kind: 'list', of: LocationScoresShape } },
    { name: 'colocations', shape: { kind: 'list', of: ResolvedColocationShape } },
    { name: 'wishes', source: 'thisWith', shape: { kind: 'list', of: { kind: 'list', of: { kind: 'int' } } } },
    { name: 'followers', source: 'withThis', shape: { kind: 'list', of: { kind: 'list', of: { kind: 'int' } } } },
    { name: 'tickets', shape: { kind: 'list', of: TicketShape } },
    { name: 'orderings', shape: { kind: 'list', of: OrderingShape } },
    { name: 'actions', shape: { kind: 'list', of: ActionShape } },
    { name: 'acts', source: 'resourceActions', shape: { kind: 'list', of: { kind: 'list', of: { kind: 'int' } } } },
    { name: 'events', source: 'nodeActions', shape: { kind: 'map', key: NodeActionKeyShape, of: { kind: 'int' } } },
    { name: 'ties', source: 'relations', shape: { kind: 'list', of: ActionRelationShape } },
    { name: 'before', shape: { kind: 'list', of: { kind: 'list', of: { kind: 'int' } } } },
    { name: 'after', shape: { kind: 'list', of: { kind: 'list', of: { kind: 'int' } } } },
    { name: 'losses', source: 'nodesToFence', shape: { kind: 'list', of: { kind: 'int' } } },
    { name: 'broken', source: 'containersToStop', shape: { kind: 'list', of: { kind: 'int' } } },
    { name: 'moved', source: 'changedActions', shape: { kind: 'list', of: { kind: 'int' } } },
    { name: 'shown', source: 'scoreSnapshots', shape: { kind: 'list', of: ScoreSnapshotShape } },
    { name: 'chosen', source: 'promotionChoices', shape: { kind: 'list', of: PromotionChoiceShape } },
    { name: 'shifts', source: 'scoreChanges', shape: { kind: 'list', of: ScoreChangeShape } },
  ],
}

/** Roles are integers, so that they can be compared: a higher role is more active. */
export const unknown_: number = 0

export const stopped: number = 1

export const started: number = 2

export const unpromoted: number = 3

export const promoted: number = 4

export const promotableRoles: List<number> = List.of<number>(unpromoted, promoted)

export const noIndices: List<number> = List.of<number>()

/**
 * Whether a node is a full cluster node, in the corosync membership. A satellite, which is Muster's remote node without a
 * connection resource (see unpack/nodes.mu), is a `ClusterMember` that is not in it.
 */
export function isClusterNode(node: SchedulerNode): boolean {
  return node.reach === 'Member' && !has(node.attributes, '#satellite')
}

/** All resources with this ID: several if it is cloned. */
export function allNamed(work: SchedulerState, name2: string): List<number> {
  const e = get(work.entries, name2)
  if (e !== null) return itemAt(work.namesakes, e, '394:14')
  return List.of<number>()
}

/** The outermost ancestor of a resource, or the resource itself. The search stops below a bundle. */
export function topOf(work: SchedulerState, r: number): number {
  let at2: number = r
  for (let turn = 0; itemAt(work.resources, at2, '401:9').parent !==
    itemAt(work.resources, at2, '401:38').bundle; turn++) {
    round(turn, 10, '401:3')
    at2 = itemAt(work.resources, at2, '402:11').parent ?? at2
  }
  return at2
}

/** Whether a node can run resources. */
export function available(h: SchedulerNode): boolean {
  return h.online && !h.shutdown && !h.unclean && !h.standby && !h.maintenance
}

/**
 * The node on which a resource counts as active: the source of a partial migration, or else its first active node. Unless the
 * resource requires fencing, a clean online node is preferred.
 */
export function activeNodeOf(work: SchedulerState, r: number): number | null {
  const resource = itemAt(work.resources, r, '414:18')
  const m = resource.migration
  if (m !== null) {
    if (includes(resource.active, m.source)) {
      return m.source
    }
  }
  {
    if (resource.needs === 'Fencing') {
      return first(resource.active)
    }
    const h = first(
      new List<number>(
        resource.active.items.filter(
          h2 => itemAt(work.hosts, h2, '419:58').online && !itemAt(work.hosts, h2, '419:87').unclean
        ),
      ),
    )
    if (h !== null) return h
    return first(resource.active)
  }
}

/** The current role of a primitive, or the highest role among the members of a group or clone. */
export function roleOf(work: SchedulerState, r: number): number {
  return nested(
    () => {
      return itemAt(work.resources, r, '428:6').sort === 'Bundle'
        ? unknown_
        : size(itemAt(work.resources, r, '429:11').members) === 0
            ? itemAt(work.resources, r, '429:48').role
            : max(
                new List<number>(itemAt(work.resources, r, '430:38').members.items.map(m => roleOf(work, m))),
                '430:8',
              )
    },
    '427:1',
  )
}

/** Like `roleOf`, for the role after the transition. */
export function nextRoleOf(work: SchedulerState, r: number): number {
  return nested(
    () => {
      return itemAt(work.resources, r, '434:6').sort === 'Bundle'
        ? unknown_
        : size(itemAt(work.resources, r, '435:11').members) === 0
            ? itemAt(work.resources, r, '435:48').next
            : max(
                new List<number>(itemAt(work.resources, r, '436:42').members.items.map(m => nextRoleOf(work, m))),
                '436:8',
              )
    },
    '433:1',
  )
}

/** The nodes to which the primitives of a resource are assigned. */
export function assignedNodesOf(work: SchedulerState, r: number): List<number> {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '440:18')
      if (size(resource.members) === 0) {
        const h = resource.place
        if (h !== null) return List.of<number>(h)
        return List.of<number>()
      }
      let all: List<number> = List.of<number>()
      for (const m of resource.members.items) {
        for (const h2 of assignedNodesOf(work, m).items) {
          if (!includes(all, h2)) {
            all = append(all, h2)
          }
        }
      }
      return all
    },
    '439:1',
  )
}

/** The assigned node of a resource, or None unless there is exactly one. */
export function assignedNodeOf(work: SchedulerState, r: number): number | null {
  if (size(itemAt(work.resources, r, '458:6').members) === 0) {
    return itemAt(work.resources, r, '458:47').place
  }
  const all = assignedNodesOf(work, r)
  return size(all) === 1 ? itemAt(all, 0, '460:38') : null
}
