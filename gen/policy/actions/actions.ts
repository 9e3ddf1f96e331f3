// Written by `npm run gen` from spec/policy/actions/actions.mu. Do not edit.

import { alter, append, emptySet, first, get, meets, put, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type { Cause } from '../../policy/actions/causes.ts'
import {
  type Action,
  type ActionKey,
  type ActionRelation,
  type NodeActionKey,
  type Ordering,
  type OrderingEnd,
  type OrderingFlag,
  type Resource,
  type SchedulerState,
  SchedulerStateShape,
  type Task,
  TaskShape,
  noIndices,
  unpromoted,
} from '../../policy/state.ts'
import { markUnclean, mayFence, reachable } from '../../policy/unpack/remotes.ts'

/**
 * Creates and finds actions, and records the orderings between them. Whether a new action is runnable depends on the state of
 * its node, the resource's `requires` meta-attribute and no-quorum-policy. `r`, `h` and `a` index resources, nodes and actions.
 */

const file = 'spec/policy/actions/actions.mu'
const { int, itemAt, nested, replaceAt, round, valueAt } = partialOps(file)

/** The updated scheduler state, and the action that was found or created. */
export type ActionResult = Rec & { readonly work: SchedulerState; readonly action: number }

/** The resource and task at one end of an ordering. */
export type Subject = Rec & { readonly resource: number | null; readonly task: Task }

export const ActionResultShape: RecordShape = {
  kind: 'record',
  name: 'Made',
  source: 'ActionResult',
  tag: false,
  fields: [{ name: 'work', shape: SchedulerStateShape }, { name: 'action', shape: { kind: 'int' } }],
}

export const SubjectShape: RecordShape = {
  kind: 'record',
  name: 'Subject',
  tag: false,
  fields: [{ name: 'resource', shape: { kind: 'option', of: { kind: 'int' } } }, { name: 'task', shape: TaskShape }],
}

const ActionKey$ = maker<ActionKey>('task', 'interval', 'about', 'moment')
const ActionResult$ = maker<ActionResult>('work', 'action')
const Action$ = maker<Action>(
  'resource',
  'key',
  'task',
  'host',
  'needs',
  'optional',
  'runnable',
  'pseudo',
  'migratable',
  'shown',
  'aborts',
  'anew',
  'priority',
  'least',
  'delay',
  'occasion',
  'reason',
)
const NodeActionKey$ = maker<NodeActionKey>('host', 'key')
const Unstoppable$ = maker<Cause>('kind')
const QuorumFrozen$ = maker<Cause>('kind')
const NoQuorum$ = maker<Cause>('kind')
const GuestUnclean$ = maker<Cause>('kind')
const Unclean$ = maker<Cause>('kind')
const ActionRelation$ = maker<ActionRelation>('first', 'next', 'bonds')
const Ordering$ = maker<Ordering>('first', 'next', 'bonds')
const ByKey$ = maker<OrderingEnd>('kind', 'resource', 'key')
const Subject$ = maker<Subject>('resource', 'task')

const Bond$After$Unmigrated = setOf<OrderingFlag>(['After', 'Unmigrated'])
const Bond$After = setOf<OrderingFlag>(['After'])

/** The tasks whose keys are precomputed, because they are looked up often. */
export const frequent: SortedSet<Task> = setOf<Task>(
  ['Monitor', 'Start', 'Running', 'Stop', 'Stopped', 'Promote', 'Promoted', 'Demote', 'Demoted', 'Reload'],
)

export const plainKeys: SortedMap<Task, ActionKey> = mapOf<Task, ActionKey>(
  frequent.items.map(task => [task, ActionKey$({ task, interval: 0, about: null, moment: '' })] as const),
)

export function matchesKey(action: Action, key: ActionKey, node: number | null): boolean {
  return action.key.task === key.task && (node === null || action.host === node) && same(action.key, key)
}

/** The key of a task that does not recur. */
export function taskKey(task: Task): ActionKey {
  return get(plainKeys, task) ?? alter(valueAt(plainKeys, 'Monitor', '23:61'), { task })
}

export function monitorKey(interval: number): ActionKey {
  return ActionKey$({ task: 'Monitor', interval, about: null, moment: '' })
}

/** The actions of a resource with this key, oldest first. A `node` of None matches any node. */
export function findActions(work: SchedulerState, r: number, key: ActionKey, node: number | null): List<number> {
  return new List<number>(
    itemAt(work.acts, r, '29:15').items.filter(a => matchesKey(itemAt(work.actions, a, '29:56'), key, node)),
  )
}

/** The newest action of a resource with this task. A `node` of None matches any node. */
export function latestAction(work: SchedulerState, r: number, task: Task, node: number | null): number | null {
  const all = itemAt(work.acts, r, '33:13')
  let at2: number = size(all) - 1
  const limit = size(all)
  for (let turn = 0; at2 >= 0 &&
    !matchesTask(itemAt(work.actions, itemAt(all, at2, '35:50'), '35:37'), task, node); turn++) {
    round(turn, limit, '35:3')
    at2 = int(at2 - 1, '36:11')
  }
  return at2 < 0 ? null : itemAt(all, at2, '38:40')
}

export function matchesTask(action: Action, task: Task, node: number | null): boolean {
  return action.task === task && (node === null || action.host === node)
}

/**
 * Finds or creates the action of a resource with this key on a node. It becomes required as soon as one caller does not pass
 * `optional`, except that non-recurring actions of an unmanaged resource are optional.
 */
export function ensureAction(
  given2: SchedulerState,
  r: number,
  key: ActionKey,
  node: number | null,
  optional: boolean,
): ActionResult {
  const same2 = new List<number>(
    itemAt(given2.acts, r, '49:14').items.filter(
      a => matchesKey(
        itemAt(given2.actions, a, '50:22'),
        key,
        itemAt(given2.actions, a, '50:48').host === null ? null : node,
      )
    ),
  )
  let work: SchedulerState = given2
  let a2: number = first(same2) ?? size(given2.actions)
  if (a2 === size(given2.actions)) {
    work = appendAction(work, r, key, node, optional)
  } else if (node !== null) {
    work = alter(work, {
      actions: replaceAt(work.actions, a2, alter(itemAt(work.actions, a2, '57:5'), { host: node }), '57:5'),
    })
  }
  const resource = itemAt(work.resources, r, '59:18')
  const action = itemAt(work.actions, a2, '60:16')
  if (action.host !== null && !action.pseudo && !resource.managed && key.interval === 0) {
    work = alter(work, {
      actions: replaceAt(work.actions, a2, alter(itemAt(work.actions, a2, '62:5'), { optional: true }), '62:5'),
    })
  } else if (action.optional && !optional) {
    work = alter(work, {
      actions: replaceAt(work.actions, a2, alter(itemAt(work.actions, a2, '64:5'), { optional: false }), '64:5'),
    })
  }
  return ActionResult$({ work: updateRunnable(work, a2), action: a2 })
}

/** Appends a new action, without looking for an existing one. */
export function appendAction(
  given2: SchedulerState,
  r: number | null,
  key: ActionKey,
  node: number | null,
  optional: boolean,
): SchedulerState {
  const a = size(given2.actions)
  const action = Action$({
    resource: r,
    key,
    task: key.task,
    host: node,
    needs: r !== null && (key.task === 'Start' || key.task === 'Promote')
      ? itemAt(given2.resources, r, '78:69').needs
      : 'Nothing',
    optional,
    runnable: true,
    pseudo: false,
    migratable: false,
    shown: false,
    aborts: false,
    anew: false,
    priority: 0,
    least: 0,
    delay: 0,
    occasion: null,
    reason: null,
  })
  let work: SchedulerState = alter(given2, {
    actions: append(given2.actions, action),
    before: append(given2.before, noIndices),
    after: append(given2.after, noIndices),
  })
  if (r !== null) {
    work = alter(work, { acts: replaceAt(work.acts, r, append(itemAt(work.acts, r, '100:58'), a), '100:20') })
  } else {
    const key2 = NodeActionKey$({ host: node, key })
    work = alter(work, { events: put(work.events, key2, a) })
  }
  return work
}

/**
 * Updates whether an action is runnable, from its node's state and from quorum. A node on which a managed resource must be
 * stopped but which is unreachable is marked for fencing.
 */
export function updateRunnable(work: SchedulerState, a: number): SchedulerState {
  let work2: SchedulerState = work
  const action = itemAt(work2.actions, a, '109:16')
  const r = action.resource ?? 0
  if (action.pseudo || action.task === 'ClearHistory') {
    return work2
  }
  const h = action.host
  if (h === null) {
    work2 = alter(work2, {
      actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '113:13'), { runnable: false }), '113:13'),
    })
  } else {
    const node = itemAt(work2.hosts, h, '115:18')
    if (!reachable(node)) {
      work2 = alter(work2, {
        actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '117:9'), { runnable: false }), '117:9'),
      })
      if (action.task === 'Stop' && itemAt(work2.resources, r, '118:36').managed && !node.unclean) {
        work2 = markUnclean(work2, h, Unstoppable$({ kind: 'Unstoppable' }))
      }
    } else if (node.pending) {
      work2 = alter(work2, {
        actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '122:9'), { runnable: false }), '122:9'),
      })
    } else if (action.needs === 'Nothing') {
      if (action.reason !== null) {
        work2 = alter(work2, {
          actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '125:36'), { reason: null }), '125:36'),
        })
      }
      const runnable = node.reach !== 'Guest' || mayFence(work2, h)
      if (runnable !== action.runnable) {
        work2 = alter(work2, {
          actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '127:42'), { runnable }), '127:42'),
        })
      }
    } else {
      work2 = applyQuorumPolicy(work2, a, r)
    }
  }
  return work2
}

/** Applies no-quorum-policy to an action that requires quorum or fencing. */
export function applyQuorumPolicy(work: SchedulerState, a: number, r: number): SchedulerState {
  let work2: SchedulerState = work
  const resource = itemAt(work2.resources, r, '137:18')
  const options = work2.options
  const hasPromotableRole = resource.role >= unpromoted
  if (options.quorate || options.policy === 'Ignore' || options.policy === 'FenceAll') {
    work2 = alter(work2, {
      actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '141:5'), { runnable: true }), '141:5'),
    })
  } else if (options.policy === 'DemoteAll' && hasPromotableRole) {
    if (resource.next > unpromoted && resource.managed) {
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '145:7'), { next: unpromoted }),
          '145:7',
        ),
      })
    }
    work2 = alter(work2, {
      actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '147:5'), { runnable: true }), '147:5'),
    })
  } else if (options.policy === 'Freeze') {
    if (!active(work2, resource) || resource.next > resource.role) {
      work2 = alter(work2, {
        actions: replaceAt(
          work2.actions,
          a,
          alter(itemAt(work2.actions, a, '150:26'), {
            runnable: false,
            reason: QuorumFrozen$({ kind: 'QuorumFrozen' }),
          }),
          '150:7',
        ),
      })
    }
  } else {
    work2 = alter(work2, {
      actions: replaceAt(
        work2.actions,
        a,
        alter(itemAt(work2.actions, a, '153:24'), { runnable: false, reason: NoQuorum$({ kind: 'NoQuorum' }) }),
        '153:5',
      ),
    })
  }
  return work2
}

/** Whether a resource is active on a node that is online or unclean. An unmanaged resource counts on any node. */
export function active(work: SchedulerState, resource: Resource): boolean {
  return resource.active.items.some(
    h => itemAt(work.hosts, h, '159:32').unclean || itemAt(work.hosts, h, '159:57').online || !resource.managed
  )
}

/** Finds or creates a pseudo-action of a group, clone or bundle. */
export function ensurePseudoAction(
  given2: SchedulerState,
  r: number,
  task: Task,
  optional: boolean,
  runnable: boolean,
): ActionResult {
  const made = ensureAction(given2, r, taskKey(task), null, optional)
  let work: SchedulerState = made.work
  const key = made.action
  work = alter(work, {
    actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '165:3'), { pseudo: true }), '165:3'),
  })
  if (runnable) {
    const key2 = made.action
    work = alter(work, {
      actions: replaceAt(work.actions, key2, alter(itemAt(work.actions, key2, '166:17'), { runnable: true }), '166:17'),
    })
  }
  return ActionResult$({ work, action: made.action })
}

export function findNodeAction(work: SchedulerState, key: ActionKey, node: number | null): number | null {
  return get(work.events, NodeActionKey$({ host: node, key }))
}

/** Finds or creates a node's load_stopped pseudo-action, which is always required. */
export function ensureLoadStopped(given2: SchedulerState, h: number): ActionResult {
  const known = findNodeAction(given2, taskKey('Unloaded'), h)
  const a = known ?? size(given2.actions)
  if (known !== null) {
    return ActionResult$({ work: given2, action: a })
  }
  let work: SchedulerState = appendAction(given2, null, taskKey('Unloaded'), h, false)
  work = alter(work, {
    actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '179:3'), { pseudo: true }), '179:3'),
  })
  return ActionResult$({ work, action: a })
}

/** Finds or creates the fencing action of a node. It is required if the node can be fenced. */
export function ensureFencing(given2: SchedulerState, h: number): ActionResult {
  let work: SchedulerState = given2
  const known = findNodeAction(work, taskKey('Fence'), h)
  const a = known ?? size(work.actions)
  if (known === null) {
    work = appendAction(work, null, taskKey('Fence'), h, true)
  }
  const node = itemAt(work.hosts, h, '189:14')
  const usual = node.reach === 'Guest' ? GuestUnclean$({ kind: 'GuestUnclean' }) : Unclean$({ kind: 'Unclean' })
  work = alter(work, {
    actions: replaceAt(
      work.actions,
      a,
      alter(itemAt(work.actions, a, '191:3'), { reason: node.cause ?? usual }),
      '191:3',
    ),
  })
  if (mayFence(work, h)) {
    work = alter(work, {
      actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '192:26'), { optional: false }), '192:26'),
    })
  }
  return ActionResult$({ work, action: a })
}

/** Sets the reason of an action, replacing any earlier one. */
export function setReason(made: ActionResult, cause: Cause): SchedulerState {
  let work: SchedulerState = made.work
  const key = made.action
  work = alter(work, {
    actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '199:3'), { reason: cause }), '199:3'),
  })
  return work
}

/** Adds an ordering relation between two actions, unless they already have one with any of these flags. */
export function relate(
  given2: SchedulerState,
  first2: number,
  next: number,
  orderFlags: SortedSet<OrderingFlag>,
): SchedulerState {
  const fewer = size(itemAt(given2.after, first2, '208:23')) < size(itemAt(given2.before, next, '208:50'))
    ? itemAt(given2.after, first2, '208:75')
    : itemAt(given2.before, next, '208:99')
  if (size(orderFlags) === 0 ||
    fewer.items.some(
      t => itemAt(given2.ties, t, '211:7').next === next &&
        itemAt(given2.ties, t, '212:13').first === first2 &&
        meets(itemAt(given2.ties, t, '213:13').bonds, orderFlags)
    )) {
    return given2
  }
  const t2 = size(given2.ties)
  let after: List<List<number>> = given2.after
  let before2: List<List<number>> = given2.before
  after = replaceAt(after, first2, append(itemAt(after, first2, '219:26'), t2), '219:3')
  before2 = replaceAt(before2, next, append(itemAt(before2, next, '220:26'), t2), '220:3')
  return alter(given2, {
    ties: append(given2.ties, ActionRelation$({ first: first2, next, bonds: orderFlags })),
    after,
    before: before2,
  })
}

/**
 * Records an ordering for later expansion. If the second resource can migrate, matching orderings for its migration are added.
 */
export function addOrdering(
  given2: SchedulerState,
  first2: OrderingEnd,
  next: OrderingEnd,
  orderFlags: SortedSet<OrderingFlag>,
): SchedulerState {
  return nested(
    () => {
      if (size(orderFlags) === 0) {
        return given2
      }
      const work = alter(given2, {
        orderings: append(given2.orderings, Ordering$({ first: first2, next, bonds: orderFlags })),
      })
      const b = subject(work, next)
      if (b.resource === null || !itemAt(work.resources, b.resource ?? 0, '238:32').migratable) {
        return work
      }
      const a = subject(work, first2)
      const r = a.resource
      if (r !== null) {
        const s = b.resource
        if (s !== null) {
          if (r !== s && !hasAncestor(work, r, s) && !hasAncestor(work, s, r)) {
            return orderMigrations(work, r, a.task, s, b.task)
          }
        }
        {
          return work
        }
      }
      return work
    },
    '229:1',
  )
}

/** Orders `task` of resource `r` before task `next` of resource `s`. */
export function orderTasks(
  work: SchedulerState,
  r: number,
  task: Task,
  s: number,
  next: Task,
  orderFlags: SortedSet<OrderingFlag>,
): SchedulerState {
  return nested(
    () => {
      return addOrdering(
        work,
        ByKey$({ kind: 'Any', resource: r, key: taskKey(task) }),
        ByKey$({ kind: 'Any', resource: s, key: taskKey(next) }),
        orderFlags,
      )
    },
    '251:1',
  )
}

export function subject(work: SchedulerState, end: OrderingEnd): Subject {
  if (end.kind === 'Done') {
    const { action: a } = end
    return Subject$({
      resource: itemAt(work.actions, a, '264:37').resource,
      task: itemAt(work.actions, a, '264:69').task,
    })
  }
  const { resource: r, key } = end
  return Subject$({ resource: r, task: key.task })
}

/** Whether `s` is an ancestor of `r`. */
export function hasAncestor(work: SchedulerState, r: number, s: number): boolean {
  return nested(
    () => {
      const p = itemAt(work.resources, r, '269:68').parent
      if (p === null) return false
      return p === s || hasAncestor(work, p, s)
    },
    '269:1',
  )
}

/** Extends an ordering of starts or stops to the migrate_to and migrate_from actions that may replace them. */
export function orderMigrations(work: SchedulerState, r: number, task: Task, s: number, next: Task): SchedulerState {
  return nested(
    () => {
      const firstMigrates = itemAt(work.resources, r, '276:23').migratable
      const startStopFlags = firstMigrates ? Bond$After$Unmigrated : Bond$After
      if (task === 'Start' && next === 'Start') {
        const both = firstMigrates ? orderTasks(work, r, 'MigrateFrom', s, 'MigrateTo', Bond$After) : work
        return orderTasks(both, r, 'Start', s, 'MigrateTo', startStopFlags)
      }
      if (task === 'Promote' && next === 'Start') {
        return orderTasks(work, r, 'Promote', s, 'MigrateTo', Bond$After)
      }
      const partial = itemAt(work.resources, s, '286:17').migration !== null
      if (next === 'Stop' && (task === 'Stop' || task === 'Demote')) {
        const orderFlags = task === 'Stop' ? startStopFlags : Bond$After
        const ahead = orderTasks(work, r, task, s, 'MigrateTo', orderFlags)
        return partial ? orderTasks(ahead, r, task, s, 'MigrateFrom', orderFlags) : ahead
      }
      return work
    },
    '275:1',
  )
}
