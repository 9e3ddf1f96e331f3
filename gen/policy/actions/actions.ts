// Written by `npm run gen` from spec/policy/actions/actions.mu. Do not edit.

import { alter, append, emptySet, first, get, meets, put, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type { Cause } from '../../policy/actions/causes.ts'
import {
  type Action,
  type Bond,
  type End,
  type Event,
  type Key,
  type Ordering,
  type Resource,
  type Task,
  TaskShape,
  type Tie,
  WorkShape,
  type Work_,
  nothing,
  unpromoted,
} from '../../policy/state.ts'
import { lost, mayFence, reachable } from '../../policy/unpack/remotes.ts'

/**
 * Creates and finds actions, and records the orderings between them. Whether a new action is runnable depends on the state of
 * its node, the resource's `requires` meta-attribute and no-quorum-policy.
 */

const file = 'spec/policy/actions/actions.mu'
const { int, itemAt, nested, replaceAt, round, valueAt } = partialOps(file)

/** The updated scheduler state, and the action that was found or created. (spec/policy/actions/actions.mu:16) */
export type Made = Rec & { readonly work: Work_; readonly action: number }

/** The resource and task at one end of an ordering. (spec/policy/actions/actions.mu:236) */
export type Subject = Rec & { readonly resource: number | null; readonly task: Task }

export const MadeShape: RecordShape = {
  kind: 'record',
  name: 'Made',
  tag: false,
  fields: [{ name: 'work', shape: WorkShape }, { name: 'action', shape: { kind: 'int' } }],
}

export const SubjectShape: RecordShape = {
  kind: 'record',
  name: 'Subject',
  tag: false,
  fields: [{ name: 'resource', shape: { kind: 'option', of: { kind: 'int' } } }, { name: 'task', shape: TaskShape }],
}

const Key$ = maker<Key>('task', 'interval', 'about', 'moment')
const Made$ = maker<Made>('work', 'action')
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
const Event$ = maker<Event>('host', 'key')
const Unstoppable$ = maker<Cause>('kind')
const QuorumFrozen$ = maker<Cause>('kind')
const NoQuorum$ = maker<Cause>('kind')
const GuestUnclean$ = maker<Cause>('kind')
const Unclean$ = maker<Cause>('kind')
const Tie$ = maker<Tie>('first', 'next', 'bonds')
const Ordering$ = maker<Ordering>('first', 'next', 'bonds')
const Any$ = maker<End>('kind', 'resource', 'key')
const Subject$ = maker<Subject>('resource', 'task')

const Bond$After$Unmigrated = setOf<Bond>(['After', 'Unmigrated'])
const Bond$After = setOf<Bond>(['After'])

/** The tasks whose keys are precomputed, because they are looked up often. */
export const frequent: SortedSet<Task> = setOf<Task>(
  ['Monitor', 'Start', 'Running', 'Stop', 'Stopped', 'Promote', 'Promoted', 'Demote', 'Demoted', 'Reload'],
)

export const plainKeys: SortedMap<Task, Key> = mapOf<Task, Key>(
  frequent.items.map(task => [task, Key$({ task, interval: 0, about: null, moment: '' })] as const),
)

/** spec/policy/actions/actions.mu:12 */
export function fits(action: Action, key: Key, node: number | null): boolean {
  return action.key.task === key.task && (node === null || action.host === node) && same(action.key, key)
}

/** The key of a task that does not recur. (spec/policy/actions/actions.mu:19) */
export function plain(task: Task): Key {
  return get(plainKeys, task) ?? alter(valueAt(plainKeys, 'Monitor', '19:53'), { task })
}

/** spec/policy/actions/actions.mu:20 */
export function recurring(interval: number): Key {
  return Key$({ task: 'Monitor', interval, about: null, moment: '' })
}

/**
 * The actions of a resource with this key, oldest first. A `node` of None matches any node.
 * (spec/policy/actions/actions.mu:23)
 */
export function those(work: Work_, r: number, key: Key, node: number | null): List<number> {
  return new List<number>(
    itemAt(work.acts, r, '24:15').items.filter(a => fits(itemAt(work.actions, a, '24:39'), key, node)),
  )
}

/**
 * The newest action of a resource with this task. A `node` of None matches any node.
 * (spec/policy/actions/actions.mu:27)
 */
export function latest(work: Work_, r: number, task: Task, node: number | null): number | null {
  const all = itemAt(work.acts, r, '28:13')
  let at2: number = size(all) - 1
  const limit = size(all)
  for (let turn = 0; at2 >= 0 && !does(itemAt(work.actions, itemAt(all, at2, '30:43'), '30:30'), task, node); turn++) {
    round(turn, limit, '30:3')
    at2 = int(at2 - 1, '30:89')
  }
  return at2 < 0 ? null : itemAt(all, at2, '31:40')
}

/** spec/policy/actions/actions.mu:34 */
export function does(action: Action, task: Task, node: number | null): boolean {
  return action.task === task && (node === null || action.host === node)
}

/**
 * Finds or creates the action of a resource with this key on a node. It becomes required as soon as one caller does not pass
 * `optional`, except that non-recurring actions of an unmanaged resource are optional.
 * (spec/policy/actions/actions.mu:38)
 */
export function act(given2: Work_, r: number, key: Key, node: number | null, optional: boolean): Made {
  const same2 = new List<number>(
    itemAt(given2.acts, r, '41:14').items.filter(
      a => fits(itemAt(given2.actions, a, '42:16'), key, itemAt(given2.actions, a, '42:42').host === null ? null : node)
    ),
  )
  let work: Work_ = given2
  let a2: number = first(same2) ?? size(given2.actions)
  if (a2 === size(given2.actions)) {
    work = withAction(work, r, key, node, optional)
  } else if (node !== null) {
    work = alter(work, {
      actions: replaceAt(work.actions, a2, alter(itemAt(work.actions, a2, '49:5'), { host: node }), '49:5'),
    })
  }
  const resource = itemAt(work.resources, r, '51:18')
  const action = itemAt(work.actions, a2, '52:16')
  if (action.host !== null && !action.pseudo && !resource.managed && key.interval === 0) {
    work = alter(work, {
      actions: replaceAt(work.actions, a2, alter(itemAt(work.actions, a2, '54:5'), { optional: true }), '54:5'),
    })
  } else if (action.optional && !optional) {
    work = alter(work, {
      actions: replaceAt(work.actions, a2, alter(itemAt(work.actions, a2, '56:5'), { optional: false }), '56:5'),
    })
  }
  return Made$({ work: possible(work, a2), action: a2 })
}

/** Appends a new action, without looking for an existing one. (spec/policy/actions/actions.mu:62) */
export function withAction(given2: Work_, r: number | null, key: Key, node: number | null, optional: boolean): Work_ {
  const a = size(given2.actions)
  const action = Action$({
    resource: r,
    key,
    task: key.task,
    host: node,
    needs: r !== null && (key.task === 'Start' || key.task === 'Promote')
      ? itemAt(given2.resources, r, '70:69').needs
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
  let work: Work_ = alter(given2, {
    actions: append(given2.actions, action),
    before: append(given2.before, nothing),
    after: append(given2.after, nothing),
  })
  if (r !== null) {
    work = alter(work, { acts: replaceAt(work.acts, r, append(itemAt(work.acts, r, '92:47'), a), '92:20') })
  } else {
    const key2 = Event$({ host: node, key })
    work = alter(work, { events: put(work.events, key2, a) })
  }
  return work
}

/**
 * Updates whether an action is runnable, from its node's state and from quorum. A node on which a managed resource must be
 * stopped but which is unreachable is marked for fencing. (spec/policy/actions/actions.mu:100)
 */
export function possible(work: Work_, a: number): Work_ {
  let work2: Work_ = work
  const action = itemAt(work2.actions, a, '101:16')
  const r = action.resource ?? 0
  if (action.pseudo || action.task === 'ClearHistory') {
    return work2
  }
  const h = action.host
  if (h === null) {
    work2 = alter(work2, {
      actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '105:13'), { runnable: false }), '105:13'),
    })
  } else {
    const node = itemAt(work2.hosts, h, '107:18')
    if (!reachable(node)) {
      work2 = alter(work2, {
        actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '109:9'), { runnable: false }), '109:9'),
      })
      if (action.task === 'Stop' && itemAt(work2.resources, r, '110:36').managed && !node.unclean) {
        work2 = lost(work2, h, Unstoppable$({ kind: 'Unstoppable' }))
      }
    } else if (node.pending) {
      work2 = alter(work2, {
        actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '114:9'), { runnable: false }), '114:9'),
      })
    } else if (action.needs === 'Nothing') {
      if (action.reason !== null) {
        work2 = alter(work2, {
          actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '117:36'), { reason: null }), '117:36'),
        })
      }
      const runnable = node.reach !== 'Guest' || mayFence(work2, h)
      if (runnable !== action.runnable) {
        work2 = alter(work2, {
          actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '119:42'), { runnable }), '119:42'),
        })
      }
    } else {
      work2 = byQuorum(work2, a, r)
    }
  }
  return work2
}

/** Applies no-quorum-policy to an action that requires quorum or fencing. (spec/policy/actions/actions.mu:128) */
export function byQuorum(work: Work_, a: number, r: number): Work_ {
  let work2: Work_ = work
  const resource = itemAt(work2.resources, r, '129:18')
  const options = work2.options
  const hasPromotableRole = resource.role >= unpromoted
  if (options.quorate || options.policy === 'Ignore' || options.policy === 'FenceAll') {
    work2 = alter(work2, {
      actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '133:5'), { runnable: true }), '133:5'),
    })
  } else if (options.policy === 'DemoteAll' && hasPromotableRole) {
    if (resource.next > unpromoted) {
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '135:37'), { next: unpromoted }),
          '135:37',
        ),
      })
    }
    work2 = alter(work2, {
      actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '136:5'), { runnable: true }), '136:5'),
    })
  } else if (options.policy === 'Freeze') {
    if (!active(work2, resource) || resource.next > resource.role) {
      work2 = alter(work2, {
        actions: replaceAt(
          work2.actions,
          a,
          alter(itemAt(work2.actions, a, '139:26'), {
            runnable: false,
            reason: QuorumFrozen$({ kind: 'QuorumFrozen' }),
          }),
          '139:7',
        ),
      })
    }
  } else {
    work2 = alter(work2, {
      actions: replaceAt(
        work2.actions,
        a,
        alter(itemAt(work2.actions, a, '142:24'), { runnable: false, reason: NoQuorum$({ kind: 'NoQuorum' }) }),
        '142:5',
      ),
    })
  }
  return work2
}

/**
 * Whether a resource is active on a node that is online or unclean. An unmanaged resource counts on any node.
 * (spec/policy/actions/actions.mu:147)
 */
export function active(work: Work_, resource: Resource): boolean {
  return resource.active.items.some(
    h => itemAt(work.hosts, h, '148:32').unclean || itemAt(work.hosts, h, '148:57').online || !resource.managed
  )
}

/** Finds or creates a pseudo-action of a group, clone or bundle. (spec/policy/actions/actions.mu:151) */
export function event(given2: Work_, r: number, task: Task, optional: boolean, runnable: boolean): Made {
  const made = act(given2, r, plain(task), null, optional)
  let work: Work_ = made.work
  const key = made.action
  work = alter(work, {
    actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '154:3'), { pseudo: true }), '154:3'),
  })
  if (runnable) {
    const key2 = made.action
    work = alter(work, {
      actions: replaceAt(work.actions, key2, alter(itemAt(work.actions, key2, '155:17'), { runnable: true }), '155:17'),
    })
  }
  return Made$({ work, action: made.action })
}

/** spec/policy/actions/actions.mu:159 */
export function eventOn(work: Work_, key: Key, node: number | null): number | null {
  return get(work.events, Event$({ host: node, key }))
}

/**
 * Finds or creates a node's load_stopped pseudo-action, which is always required.
 * (spec/policy/actions/actions.mu:162)
 */
export function unloaded(given2: Work_, h: number): Made {
  const known = eventOn(given2, plain('Unloaded'), h)
  const a = known ?? size(given2.actions)
  if (known !== null) {
    return Made$({ work: given2, action: a })
  }
  let work: Work_ = withAction(given2, null, plain('Unloaded'), h, false)
  work = alter(work, {
    actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '167:3'), { pseudo: true }), '167:3'),
  })
  return Made$({ work, action: a })
}

/**
 * Finds or creates the fencing action of a node. It is required if the node can be fenced.
 * (spec/policy/actions/actions.mu:172)
 */
export function fence(given2: Work_, h: number): Made {
  let work: Work_ = given2
  const known = eventOn(work, plain('Fence'), h)
  const a = known ?? size(work.actions)
  if (known === null) {
    work = withAction(work, null, plain('Fence'), h, true)
  }
  const node = itemAt(work.hosts, h, '177:14')
  const usual = node.reach === 'Guest' ? GuestUnclean$({ kind: 'GuestUnclean' }) : Unclean$({ kind: 'Unclean' })
  work = alter(work, {
    actions: replaceAt(
      work.actions,
      a,
      alter(itemAt(work.actions, a, '179:3'), { reason: node.cause ?? usual }),
      '179:3',
    ),
  })
  if (mayFence(work, h)) {
    work = alter(work, {
      actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '180:26'), { optional: false }), '180:26'),
    })
  }
  return Made$({ work, action: a })
}

/** Sets the reason of an action, replacing any earlier one. (spec/policy/actions/actions.mu:185) */
export function because(made: Made, cause: Cause): Work_ {
  let work: Work_ = made.work
  const key = made.action
  work = alter(work, {
    actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '187:3'), { reason: cause }), '187:3'),
  })
  return work
}

/**
 * Adds an ordering relation between two actions, unless they already have one with any of these flags.
 * (spec/policy/actions/actions.mu:194)
 */
export function tie(given2: Work_, first2: number, next: number, orderFlags: SortedSet<Bond>): Work_ {
  const fewer = size(itemAt(given2.after, first2, '196:23')) < size(itemAt(given2.before, next, '196:50'))
    ? itemAt(given2.after, first2, '196:75')
    : itemAt(given2.before, next, '196:99')
  if (size(orderFlags) === 0 ||
    fewer.items.some(
      t => itemAt(given2.ties, t, '199:7').next === next &&
        itemAt(given2.ties, t, '199:38').first === first2 &&
        meets(itemAt(given2.ties, t, '199:71').bonds, orderFlags)
    )) {
    return given2
  }
  const t2 = size(given2.ties)
  let after: List<List<number>> = given2.after
  let before2: List<List<number>> = given2.before
  after = replaceAt(after, first2, append(itemAt(after, first2, '205:26'), t2), '205:3')
  before2 = replaceAt(before2, next, append(itemAt(before2, next, '206:26'), t2), '206:3')
  return alter(given2, {
    ties: append(given2.ties, Tie$({ first: first2, next, bonds: orderFlags })),
    after,
    before: before2,
  })
}

/**
 * Records an ordering for later expansion. If the second resource can migrate, matching orderings for its migration are added.
 * (spec/policy/actions/actions.mu:215)
 */
export function order(given2: Work_, first2: End, next: End, orderFlags: SortedSet<Bond>): Work_ {
  return nested(
    () => {
      if (size(orderFlags) === 0) {
        return given2
      }
      const work = alter(given2, {
        orderings: append(given2.orderings, Ordering$({ first: first2, next, bonds: orderFlags })),
      })
      const b = subject(work, next)
      if (b.resource === null || !itemAt(work.resources, b.resource ?? 0, '219:32').migratable) {
        return work
      }
      const a = subject(work, first2)
      const r = a.resource
      if (r !== null) {
        const s = b.resource
        if (s !== null) {
          if (r !== s && !above(work, r, s) && !above(work, s, r)) {
            return withMigrations(work, r, a.task, s, b.task)
          }
        }
        {
          return work
        }
      }
      return work
    },
    '215:1',
  )
}

/** Orders `task` of resource `r` before task `next` of resource `s`. (spec/policy/actions/actions.mu:232) */
export function orderTasks(
  work: Work_,
  r: number,
  task: Task,
  s: number,
  next: Task,
  orderFlags: SortedSet<Bond>,
): Work_ {
  return nested(
    () => {
      return order(
        work,
        Any$({ kind: 'Any', resource: r, key: plain(task) }),
        Any$({ kind: 'Any', resource: s, key: plain(next) }),
        orderFlags,
      )
    },
    '232:1',
  )
}

/** spec/policy/actions/actions.mu:238 */
export function subject(work: Work_, end: End): Subject {
  if (end.kind === 'Done') {
    const { action: a } = end
    return Subject$({
      resource: itemAt(work.actions, a, '239:32').resource,
      task: itemAt(work.actions, a, '239:64').task,
    })
  }
  const { resource: r, key } = end
  return Subject$({ resource: r, task: key.task })
}

/** Whether `s` is an ancestor of `r`. (spec/policy/actions/actions.mu:244) */
export function above(work: Work_, r: number, s: number): boolean {
  return nested(
    () => {
      const p = itemAt(work.resources, r, '244:52').parent
      if (p === null) return false
      return p === s || above(work, p, s)
    },
    '244:1',
  )
}

/**
 * Extends an ordering of starts or stops to the migrate_to and migrate_from actions that may replace them.
 * (spec/policy/actions/actions.mu:250)
 */
export function withMigrations(work: Work_, r: number, task: Task, s: number, next: Task): Work_ {
  return nested(
    () => {
      const firstMigrates = itemAt(work.resources, r, '251:23').migratable
      const startStopFlags = firstMigrates ? Bond$After$Unmigrated : Bond$After
      if (task === 'Start' && next === 'Start') {
        const both = firstMigrates ? orderTasks(work, r, 'MigrateFrom', s, 'MigrateTo', Bond$After) : work
        return orderTasks(both, r, 'Start', s, 'MigrateTo', startStopFlags)
      }
      if (task === 'Promote' && next === 'Start') {
        return orderTasks(work, r, 'Promote', s, 'MigrateTo', Bond$After)
      }
      const partial = itemAt(work.resources, s, '261:17').migration !== null
      if (next === 'Stop' && (task === 'Stop' || task === 'Demote')) {
        const orderFlags = task === 'Stop' ? startStopFlags : Bond$After
        const ahead = orderTasks(work, r, task, s, 'MigrateTo', orderFlags)
        return partial ? orderTasks(ahead, r, task, s, 'MigrateFrom', orderFlags) : ahead
      }
      return work
    },
    '250:1',
  )
}
