// Written by `npm run gen` from spec/policy/actions.mu. Do not edit.

import { alter, append, emptySet, first, get, meets, put, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Cause } from '../policy/causes.ts'
import { lost, mayFence, reachable } from '../policy/remotes.ts'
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
} from '../policy/state.ts'

/**
 * Creates and finds actions, and records the orderings between them. Whether a new action is runnable depends on the state of
 * its node, the resource's `requires` meta-attribute and no-quorum-policy.
 */

const file = 'spec/policy/actions.mu'
const { int, itemAt, nested, replaceAt, round, valueAt } = partialOps(file)

/** The updated working set, and the action that was found or created. (spec/policy/actions.mu:16) */
export type Made = Rec & { readonly work: Work_; readonly action: number }

/** The resource and task at one end of an ordering. (spec/policy/actions.mu:240) */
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

/** spec/policy/actions.mu:12 */
export function fits(action: Action, key: Key, host: number | null): boolean {
  return action.key.task === key.task && (host === null || action.host === host) && same(action.key, key)
}

/** The key of a task that does not recur. (spec/policy/actions.mu:19) */
export function plain(task: Task): Key {
  return get(plainKeys, task) ?? alter(valueAt(plainKeys, 'Monitor', '19:53'), { task })
}

/** spec/policy/actions.mu:20 */
export function recurring(interval: number): Key {
  return Key$({ task: 'Monitor', interval, about: null, moment: '' })
}

/**
 * The actions of a resource with this key, oldest first. A `host` of None matches any node.
 * (spec/policy/actions.mu:23)
 */
export function those(work: Work_, r: number, key: Key, host: number | null): List<number> {
  return new List<number>(
    itemAt(work.acts, r, '24:15').items.filter(a => fits(itemAt(work.actions, a, '24:39'), key, host)),
  )
}

/**
 * The newest action of a resource with this task. A `host` of None matches any node.
 * (spec/policy/actions.mu:27)
 */
export function latest(work: Work_, r: number, task: Task, host: number | null): number | null {
  const all = itemAt(work.acts, r, '28:13')
  let at2: number = size(all) - 1
  const limit = size(all)
  for (let turn = 0; at2 >= 0 && !does(itemAt(work.actions, itemAt(all, at2, '30:43'), '30:30'), task, host); turn++) {
    round(turn, limit, '30:3')
    at2 = int(at2 - 1, '30:89')
  }
  return at2 < 0 ? null : itemAt(all, at2, '31:40')
}

/** spec/policy/actions.mu:34 */
export function does(action: Action, task: Task, host: number | null): boolean {
  return action.task === task && (host === null || action.host === host)
}

/**
 * Finds or creates the action of a resource with this key on a node. It becomes required as soon as one caller does not pass
 * `optional`, except that non-recurring actions of an unmanaged resource are optional.
 * (spec/policy/actions.mu:38)
 */
export function act(given2: Work_, r: number, key: Key, host: number | null, optional: boolean): Made {
  const same2 = new List<number>(
    itemAt(given2.acts, r, '41:14').items.filter(
      a => fits(itemAt(given2.actions, a, '42:16'), key, itemAt(given2.actions, a, '42:42').host === null ? null : host)
    ),
  )
  let work: Work_ = given2
  let a2: number = first(same2) ?? size(given2.actions)
  if (a2 === size(given2.actions)) {
    work = withAction(work, r, key, host, optional)
  } else if (host !== null) {
    work = alter(work, {
      actions: replaceAt(work.actions, a2, alter(itemAt(work.actions, a2, '49:5'), { host }), '49:5'),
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

/** Appends a new action, without looking for an existing one. (spec/policy/actions.mu:62) */
export function withAction(given2: Work_, r: number | null, key: Key, host: number | null, optional: boolean): Work_ {
  const a = size(given2.actions)
  const action = Action$({
    resource: r,
    key,
    task: key.task,
    host,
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
    const key2 = Event$({ host, key })
    work = alter(work, { events: put(work.events, key2, a) })
  }
  return work
}

/**
 * Updates whether an action is runnable, from its node's state and from quorum. A node on which a managed resource must be
 * stopped but which is unreachable is marked for fencing. (spec/policy/actions.mu:100)
 */
export function possible(given2: Work_, a: number): Work_ {
  let work: Work_ = given2
  const action = itemAt(work.actions, a, '102:16')
  const r = action.resource ?? 0
  if (action.pseudo || action.task === 'ClearHistory') {
    return work
  }
  const h = action.host
  if (h === null) {
    work = alter(work, {
      actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '106:13'), { runnable: false }), '106:13'),
    })
  } else {
    const host = itemAt(work.hosts, h, '108:18')
    if (!reachable(host)) {
      work = alter(work, {
        actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '110:9'), { runnable: false }), '110:9'),
      })
      if (action.task === 'Stop' && itemAt(work.resources, r, '111:36').managed && !host.unclean) {
        work = lost(work, h, Unstoppable$({ kind: 'Unstoppable' }))
      }
    } else if (host.pending) {
      work = alter(work, {
        actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '115:9'), { runnable: false }), '115:9'),
      })
    } else if (action.needs === 'Nothing') {
      if (action.reason !== null) {
        work = alter(work, {
          actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '118:36'), { reason: null }), '118:36'),
        })
      }
      const runnable = host.reach !== 'Guest' || mayFence(work, h)
      if (runnable !== action.runnable) {
        work = alter(work, {
          actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '120:42'), { runnable }), '120:42'),
        })
      }
    } else {
      work = byQuorum(work, a, r)
    }
  }
  return work
}

/** Applies no-quorum-policy to an action that requires quorum or fencing. (spec/policy/actions.mu:130) */
export function byQuorum(given2: Work_, a: number, r: number): Work_ {
  let work: Work_ = given2
  const resource = itemAt(work.resources, r, '132:18')
  const options = work.options
  const hasPromotableRole = resource.role >= unpromoted
  if (options.quorate || options.policy === 'Ignore' || options.policy === 'FenceAll') {
    work = alter(work, {
      actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '136:5'), { runnable: true }), '136:5'),
    })
  } else if (options.policy === 'DemoteAll' && hasPromotableRole) {
    if (resource.next > unpromoted) {
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          r,
          alter(itemAt(work.resources, r, '138:37'), { next: unpromoted }),
          '138:37',
        ),
      })
    }
    work = alter(work, {
      actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '139:5'), { runnable: true }), '139:5'),
    })
  } else if (options.policy === 'Freeze') {
    if (!active(work, resource) || resource.next > resource.role) {
      work = alter(work, {
        actions: replaceAt(
          work.actions,
          a,
          alter(itemAt(work.actions, a, '142:26'), {
            runnable: false,
            reason: QuorumFrozen$({ kind: 'QuorumFrozen' }),
          }),
          '142:7',
        ),
      })
    }
  } else {
    work = alter(work, {
      actions: replaceAt(
        work.actions,
        a,
        alter(itemAt(work.actions, a, '145:24'), { runnable: false, reason: NoQuorum$({ kind: 'NoQuorum' }) }),
        '145:5',
      ),
    })
  }
  return work
}

/**
 * Whether a resource is active on a node that is online or unclean. An unmanaged resource counts on any node.
 * (spec/policy/actions.mu:151)
 */
export function active(work: Work_, resource: Resource): boolean {
  return resource.active.items.some(
    h => itemAt(work.hosts, h, '152:32').unclean || itemAt(work.hosts, h, '152:57').online || !resource.managed
  )
}

/** Finds or creates a pseudo-action of a group, clone or bundle. (spec/policy/actions.mu:155) */
export function event(given2: Work_, r: number, task: Task, optional: boolean, runnable: boolean): Made {
  const made = act(given2, r, plain(task), null, optional)
  let work: Work_ = made.work
  const key = made.action
  work = alter(work, {
    actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '158:3'), { pseudo: true }), '158:3'),
  })
  if (runnable) {
    const key2 = made.action
    work = alter(work, {
      actions: replaceAt(work.actions, key2, alter(itemAt(work.actions, key2, '159:17'), { runnable: true }), '159:17'),
    })
  }
  return Made$({ work, action: made.action })
}

/** spec/policy/actions.mu:163 */
export function eventOn(work: Work_, key: Key, host: number | null): number | null {
  return get(work.events, Event$({ host, key }))
}

/**
 * Finds or creates a node's load_stopped pseudo-action, which is always required.
 * (spec/policy/actions.mu:166)
 */
export function unloaded(given2: Work_, h: number): Made {
  const known = eventOn(given2, plain('Unloaded'), h)
  const a = known ?? size(given2.actions)
  if (known !== null) {
    return Made$({ work: given2, action: a })
  }
  let work: Work_ = withAction(given2, null, plain('Unloaded'), h, false)
  work = alter(work, {
    actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '171:3'), { pseudo: true }), '171:3'),
  })
  return Made$({ work, action: a })
}

/**
 * Finds or creates the fencing action of a node. It is required if the node can be fenced.
 * (spec/policy/actions.mu:176)
 */
export function fence(given2: Work_, h: number): Made {
  let work: Work_ = given2
  const known = eventOn(work, plain('Fence'), h)
  const a = known ?? size(work.actions)
  if (known === null) {
    work = withAction(work, null, plain('Fence'), h, true)
  }
  const host = itemAt(work.hosts, h, '181:14')
  const usual = host.reach === 'Guest' ? GuestUnclean$({ kind: 'GuestUnclean' }) : Unclean$({ kind: 'Unclean' })
  work = alter(work, {
    actions: replaceAt(
      work.actions,
      a,
      alter(itemAt(work.actions, a, '183:3'), { reason: host.cause ?? usual }),
      '183:3',
    ),
  })
  if (mayFence(work, h)) {
    work = alter(work, {
      actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '184:26'), { optional: false }), '184:26'),
    })
  }
  return Made$({ work, action: a })
}

/** Sets the reason of an action, replacing any earlier one. (spec/policy/actions.mu:189) */
export function because(made: Made, cause: Cause): Work_ {
  let work: Work_ = made.work
  const key = made.action
  work = alter(work, {
    actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '191:3'), { reason: cause }), '191:3'),
  })
  return work
}

/**
 * Adds an ordering relation between two actions, unless they already have one with any of these flags.
 * (spec/policy/actions.mu:198)
 */
export function tie(given2: Work_, first2: number, next: number, bonds: SortedSet<Bond>): Work_ {
  const fewer = size(itemAt(given2.after, first2, '200:23')) < size(itemAt(given2.before, next, '200:50'))
    ? itemAt(given2.after, first2, '200:75')
    : itemAt(given2.before, next, '200:99')
  if (size(bonds) === 0 ||
    fewer.items.some(
      t => itemAt(given2.ties, t, '203:7').next === next &&
        itemAt(given2.ties, t, '203:38').first === first2 &&
        meets(itemAt(given2.ties, t, '203:71').bonds, bonds)
    )) {
    return given2
  }
  const t2 = size(given2.ties)
  let after: List<List<number>> = given2.after
  let before2: List<List<number>> = given2.before
  after = replaceAt(after, first2, append(itemAt(after, first2, '209:26'), t2), '209:3')
  before2 = replaceAt(before2, next, append(itemAt(before2, next, '210:26'), t2), '210:3')
  return alter(given2, { ties: append(given2.ties, Tie$({ first: first2, next, bonds })), after, before: before2 })
}

/**
 * Records an ordering for later expansion. If the second resource can migrate, matching orderings for its migration are added.
 * (spec/policy/actions.mu:219)
 */
export function order(given2: Work_, first2: End, next: End, bonds: SortedSet<Bond>): Work_ {
  return nested(
    () => {
      if (size(bonds) === 0) {
        return given2
      }
      const work = alter(given2, { orderings: append(given2.orderings, Ordering$({ first: first2, next, bonds })) })
      const b = subject(work, next)
      if (b.resource === null || !itemAt(work.resources, b.resource ?? 0, '223:32').migratable) {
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
    '219:1',
  )
}

/** Orders `task` of resource `r` before task `next` of resource `s`. (spec/policy/actions.mu:236) */
export function orderTasks(work: Work_, r: number, task: Task, s: number, next: Task, bonds: SortedSet<Bond>): Work_ {
  return nested(
    () => {
      return order(
        work,
        Any$({ kind: 'Any', resource: r, key: plain(task) }),
        Any$({ kind: 'Any', resource: s, key: plain(next) }),
        bonds,
      )
    },
    '236:1',
  )
}

/** spec/policy/actions.mu:242 */
export function subject(work: Work_, end: End): Subject {
  if (end.kind === 'Done') {
    const { action: a } = end
    return Subject$({
      resource: itemAt(work.actions, a, '243:32').resource,
      task: itemAt(work.actions, a, '243:64').task,
    })
  }
  const { resource: r, key } = end
  return Subject$({ resource: r, task: key.task })
}

/** Whether `s` is an ancestor of `r`. (spec/policy/actions.mu:248) */
export function above(work: Work_, r: number, s: number): boolean {
  return nested(
    () => {
      const p = itemAt(work.resources, r, '248:52').parent
      if (p === null) return false
      return p === s || above(work, p, s)
    },
    '248:1',
  )
}

/**
 * Extends an ordering of starts or stops to the migrate_to and migrate_from actions that may replace them.
 * (spec/policy/actions.mu:254)
 */
export function withMigrations(work: Work_, r: number, task: Task, s: number, next: Task): Work_ {
  return nested(
    () => {
      const firstMigrates = itemAt(work.resources, r, '255:23').migratable
      const startStopBonds = firstMigrates ? Bond$After$Unmigrated : Bond$After
      if (task === 'Start' && next === 'Start') {
        const both = firstMigrates ? orderTasks(work, r, 'MigrateFrom', s, 'MigrateTo', Bond$After) : work
        return orderTasks(both, r, 'Start', s, 'MigrateTo', startStopBonds)
      }
      if (task === 'Promote' && next === 'Start') {
        return orderTasks(work, r, 'Promote', s, 'MigrateTo', Bond$After)
      }
      const partial = itemAt(work.resources, s, '265:17').migration !== null
      if (next === 'Stop' && (task === 'Stop' || task === 'Demote')) {
        const bonds = task === 'Stop' ? startStopBonds : Bond$After
        const ahead = orderTasks(work, r, task, s, 'MigrateTo', bonds)
        return partial ? orderTasks(ahead, r, task, s, 'MigrateFrom', bonds) : ahead
      }
      return work
    },
    '254:1',
  )
}
