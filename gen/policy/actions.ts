// Written by `npm run gen` from spec/policy/actions.mu. Do not edit.

import { alter, append, emptySet, first, get, last, meets, put, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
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
  unpromoted,
} from '../policy/state.ts'

/** Actions, and what ties them to each other. */

const file = 'spec/policy/actions.mu'
const { itemAt, nested, replaceAt } = partialOps(file)

/** spec/policy/actions.mu:7 */
export type Made = Rec & { readonly work: Work_; readonly action: number }

/** spec/policy/actions.mu:236 */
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

/** spec/policy/actions.mu:9 */
export function plain(task: Task): Key {
  return Key$({ task, interval: 0, about: null, moment: '' })
}

/** spec/policy/actions.mu:10 */
export function recurring(interval: number): Key {
  return Key$({ task: 'Monitor', interval, about: null, moment: '' })
}

/** Actions of a resource with this key, the oldest first; on this node, or on any. (spec/policy/actions.mu:13) */
export function those(work: Work_, r: number, key: Key, host: number | null): List<number> {
  return new List<number>(
    itemAt(work.acts, r, '20:12').items.filter(
      a => same(itemAt(work.actions, a, '21:9').key, key) &&
        (host === null || itemAt(work.actions, a, '21:57').host === host)
    ),
  )
}

/** The newest that does this. (spec/policy/actions.mu:25) */
export function latest(work: Work_, r: number, task: Task, host: number | null): number | null {
  return last(
    new List<number>(
      itemAt(work.acts, r, '31:15').items.filter(
        a => itemAt(work.actions, a, '31:34').task === task &&
          (host === null || itemAt(work.actions, a, '31:84').host === host)
      ),
    ),
  )
}

/**
 * The action of a resource with this key on a node, made if there is none. Who does not mind that it is not needed says
 * `optional`; who does makes it required for all. (spec/policy/actions.mu:36)
 */
export function act(given2: Work_, r: number, key: Key, host: number | null, optional: boolean): Made {
  const same2 = new List<number>(
    itemAt(given2.acts, r, '39:14').items.filter(
      a => same(itemAt(given2.actions, a, '40:11').key, key) &&
        (host === null ||
          itemAt(given2.actions, a, '41:28').host === null ||
          itemAt(given2.actions, a, '41:61').host === host)
    ),
  )
  let work: Work_ = given2
  let a2: number = first(same2) ?? size(given2.actions)
  if (a2 === size(given2.actions)) {
    work = withAction(work, r, key, host, optional)
  } else if (host !== null) {
    work = alter(work, {
      actions: replaceAt(work.actions, a2, alter(itemAt(work.actions, a2, '48:5'), { host }), '48:5'),
    })
  }
  const resource = itemAt(work.resources, r, '50:18')
  const action = itemAt(work.actions, a2, '51:16')
  if (action.host !== null && !action.pseudo && !resource.managed && key.interval === 0) {
    work = alter(work, {
      actions: replaceAt(work.actions, a2, alter(itemAt(work.actions, a2, '53:5'), { optional: true }), '53:5'),
    })
  } else if (!optional) {
    work = alter(work, {
      actions: replaceAt(work.actions, a2, alter(itemAt(work.actions, a2, '55:5'), { optional: false }), '55:5'),
    })
  }
  return Made$({ work: possible(work, a2), action: a2 })
}

/** spec/policy/actions.mu:60 */
export function withAction(given2: Work_, r: number | null, key: Key, host: number | null, optional: boolean): Work_ {
  let work: Work_ = given2
  const a = size(work.actions)
  work = alter(work, {
    actions: append(
      work.actions,
      Action$({
        resource: r,
        key,
        task: key.task,
        host,
        needs: r !== null && (key.task === 'Start' || key.task === 'Promote')
          ? itemAt(work.resources, r, '71:71').needs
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
      }),
    ),
  })
  work = alter(work, { before: append(work.before, List.of<number>()) })
  work = alter(work, { after: append(work.after, List.of<number>()) })
  if (r !== null) {
    work = alter(work, { acts: replaceAt(work.acts, r, append(itemAt(work.acts, r, '91:47'), a), '91:20') })
  } else {
    const key2 = Event$({ host, key })
    work = alter(work, { events: put(work.events, key2, a) })
  }
  return work
}

/** Whether an action is possible where it is to happen, and by what it needs. (spec/policy/actions.mu:98) */
export function possible(given2: Work_, a: number): Work_ {
  let work: Work_ = given2
  const action = itemAt(work.actions, a, '100:16')
  const r = action.resource ?? 0
  if (action.pseudo || action.task === 'ClearHistory') {
    return work
  }
  const h = action.host
  if (h === null) {
    work = alter(work, {
      actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '104:13'), { runnable: false }), '104:13'),
    })
  } else {
    const host = itemAt(work.hosts, h, '106:18')
    if (!reachable(host)) {
      work = alter(work, {
        actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '108:9'), { runnable: false }), '108:9'),
      })
      if (action.task === 'Stop' && itemAt(work.resources, r, '109:36').managed && !host.unclean) {
        work = lost(work, h, Unstoppable$({ kind: 'Unstoppable' }))
      }
    } else if (host.pending) {
      work = alter(work, {
        actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '113:9'), { runnable: false }), '113:9'),
      })
    } else if (action.needs === 'Nothing') {
      work = alter(work, {
        actions: replaceAt(
          work.actions,
          a,
          alter(itemAt(work.actions, a, '116:9'), { runnable: host.reach !== 'Guest' || mayFence(work, h) }),
          '116:9',
        ),
      })
    } else {
      work = byQuorum(work, a, r)
    }
  }
  return work
}

/** spec/policy/actions.mu:125 */
export function byQuorum(given2: Work_, a: number, r: number): Work_ {
  let work: Work_ = given2
  const resource = itemAt(work.resources, r, '127:18')
  const options = work.options
  const promotable = resource.role >= unpromoted
  if (options.quorate || options.policy === 'Ignore' || options.policy === 'FenceAll') {
    work = alter(work, {
      actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '131:5'), { runnable: true }), '131:5'),
    })
  } else if (options.policy === 'DemoteAll' && promotable) {
    if (resource.next > unpromoted) {
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          r,
          alter(itemAt(work.resources, r, '133:37'), { next: unpromoted }),
          '133:37',
        ),
      })
    }
    work = alter(work, {
      actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '134:5'), { runnable: true }), '134:5'),
    })
  } else if (options.policy === 'Freeze') {
    if (!active(work, resource) || resource.next > resource.role) {
      work = alter(work, {
        actions: replaceAt(
          work.actions,
          a,
          alter(itemAt(work.actions, a, '137:26'), {
            runnable: false,
            reason: QuorumFrozen$({ kind: 'QuorumFrozen' }),
          }),
          '137:7',
        ),
      })
    }
  } else {
    work = alter(work, {
      actions: replaceAt(
        work.actions,
        a,
        alter(itemAt(work.actions, a, '140:24'), { runnable: false, reason: NoQuorum$({ kind: 'NoQuorum' }) }),
        '140:5',
      ),
    })
  }
  return work
}

/** Also where nobody knows better. (spec/policy/actions.mu:146) */
export function active(work: Work_, resource: Resource): boolean {
  return resource.active.items.some(
    h => itemAt(work.hosts, h, '149:40').unclean || itemAt(work.hosts, h, '149:65').online || !resource.managed
  )
}

/** An event of a group or a clone. (spec/policy/actions.mu:152) */
export function event(given2: Work_, r: number, task: Task, optional: boolean, runnable: boolean): Made {
  const made = act(given2, r, plain(task), null, optional)
  let work: Work_ = made.work
  const key = made.action
  work = alter(work, {
    actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '155:3'), { pseudo: true }), '155:3'),
  })
  if (runnable) {
    const key2 = made.action
    work = alter(work, {
      actions: replaceAt(work.actions, key2, alter(itemAt(work.actions, key2, '156:17'), { runnable: true }), '156:17'),
    })
  }
  return Made$({ work, action: made.action })
}

/** spec/policy/actions.mu:160 */
export function eventOn(work: Work_, key: Key, host: number | null): number | null {
  return get(work.events, Event$({ host, key }))
}

/** An event of a node, which always happens: what is to leave it has left. (spec/policy/actions.mu:163) */
export function unloaded(given2: Work_, h: number): Made {
  const known = eventOn(given2, plain('Unloaded'), h)
  const a = known ?? size(given2.actions)
  if (known !== null) {
    return Made$({ work: given2, action: a })
  }
  let work: Work_ = withAction(given2, null, plain('Unloaded'), h, false)
  work = alter(work, {
    actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '168:3'), { pseudo: true }), '168:3'),
  })
  return Made$({ work, action: a })
}

/** Fencing of a node; required if anything can do it. (spec/policy/actions.mu:173) */
export function fence(given2: Work_, h: number): Made {
  let work: Work_ = given2
  const known = eventOn(work, plain('Fence'), h)
  const a = known ?? size(work.actions)
  if (known === null) {
    work = withAction(work, null, plain('Fence'), h, true)
  }
  const host = itemAt(work.hosts, h, '178:14')
  const usual = host.reach === 'Guest' ? GuestUnclean$({ kind: 'GuestUnclean' }) : Unclean$({ kind: 'Unclean' })
  work = alter(work, {
    actions: replaceAt(
      work.actions,
      a,
      alter(itemAt(work.actions, a, '180:3'), { reason: host.cause ?? usual }),
      '180:3',
    ),
  })
  if (mayFence(work, h)) {
    work = alter(work, {
      actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '181:26'), { optional: false }), '181:26'),
    })
  }
  return Made$({ work, action: a })
}

/** With this reason, whatever it had before. (spec/policy/actions.mu:186) */
export function because(made: Made, cause: Cause): Work_ {
  let work: Work_ = made.work
  const key = made.action
  work = alter(work, {
    actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '188:3'), { reason: cause }), '188:3'),
  })
  return work
}

/** Ties two actions, unless they are tied in one of these ways already. (spec/policy/actions.mu:195) */
export function tie(given2: Work_, first2: number, next: number, bonds: SortedSet<Bond>): Work_ {
  const fewer = size(itemAt(given2.after, first2, '197:23')) < size(itemAt(given2.before, next, '197:50'))
    ? itemAt(given2.after, first2, '197:75')
    : itemAt(given2.before, next, '197:99')
  if (size(bonds) === 0 ||
    fewer.items.some(
      t => itemAt(given2.ties, t, '200:7').next === next &&
        itemAt(given2.ties, t, '200:38').first === first2 &&
        meets(itemAt(given2.ties, t, '200:71').bonds, bonds)
    )) {
    return given2
  }
  let work: Work_ = given2
  const t2 = size(work.ties)
  work = alter(work, { ties: append(work.ties, Tie$({ first: first2, next, bonds })) })
  work = alter(work, {
    after: replaceAt(work.after, first2, append(itemAt(work.after, first2, '206:31'), t2), '206:3'),
  })
  work = alter(work, { before: replaceAt(work.before, next, append(itemAt(work.before, next, '207:31'), t2), '207:3') })
  return work
}

/** spec/policy/actions.mu:211 */
export function order(given2: Work_, first2: End, next: End, bonds: SortedSet<Bond>): Work_ {
  return nested(
    () => {
      if (size(bonds) === 0) {
        return given2
      }
      const work = alter(given2, { orderings: append(given2.orderings, Ordering$({ first: first2, next, bonds })) })
      const a = subject(work, first2)
      const b = subject(work, next)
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
    '211:1',
  )
}

/** spec/policy/actions.mu:227 */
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
    '227:1',
  )
}

/** spec/policy/actions.mu:238 */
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

/** Whether `s` is a parent of `r`. (spec/policy/actions.mu:244) */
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
 * What is ordered for starts and stops is so for migrations that take their place.
 * (spec/policy/actions.mu:250)
 */
export function withMigrations(work: Work_, r: number, task: Task, s: number, next: Task): Work_ {
  return nested(
    () => {
      const one = itemAt(work.resources, r, '251:13').migratable
      const other = itemAt(work.resources, s, '252:15').migratable
      if (!other) {
        return work
      }
      const either = one ? setOf<Bond>(['After', 'Unmigrated']) : setOf<Bond>(['After'])
      if (task === 'Start' && next === 'Start') {
        const both = one ? orderTasks(work, r, 'MigrateFrom', s, 'MigrateTo', setOf<Bond>(['After'])) : work
        return orderTasks(both, r, 'Start', s, 'MigrateTo', either)
      }
      if (task === 'Promote' && next === 'Start') {
        return orderTasks(work, r, 'Promote', s, 'MigrateTo', setOf<Bond>(['After']))
      }
      const partial = itemAt(work.resources, s, '262:17').migration !== null
      if (next === 'Stop' && (task === 'Stop' || task === 'Demote')) {
        const bonds = task === 'Stop' ? either : setOf<Bond>(['After'])
        const ahead = orderTasks(work, r, task, s, 'MigrateTo', bonds)
        return partial ? orderTasks(ahead, r, task, s, 'MigrateFrom', bonds) : ahead
      }
      return work
    },
    '250:1',
  )
}
