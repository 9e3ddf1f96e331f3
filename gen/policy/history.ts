// Written by `npm run gen` from spec/policy/history.mu. Do not edit.

import {
  alter,
  append,
  concat,
  first,
  given,
  has,
  indices,
  negate,
  size,
  sortBy,
  toSet,
  union,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, maker, setOf } from '../../src/core/value.ts'
import { act, plain, recurring } from '../policy/actions.ts'
import type { History, Operation, Outcome, ResourceEntry } from '../policy/cib.ts'
import { runsOn } from '../policy/migrations.ts'
import { type Reading_, read } from '../policy/outcomes.ts'
import { prefer } from '../policy/preferences.ts'
import { remedied, withLoss } from '../policy/remedies.ts'
import { heard, legible, reached, withConnections } from '../policy/remotes.ts'
import { withResource } from '../policy/resources.ts'
import { infinity } from '../policy/scores.ts'
import { WorkShape, type Work_, current, started, stopped, topOf, unknown_ } from '../policy/state.ts'
import { type Block, score } from '../policy/values.ts'

/** The state that resources are in, by what was recorded on each node. */

const file = 'spec/policy/history.mu'
const { int, itemAt, nested, replaceAt, round } = partialOps(file)

/** spec/policy/history.mu:68 */
export type Found = Rec & { readonly work: Work_; readonly resource: number | null }

export const FoundShape: RecordShape = {
  kind: 'record',
  name: 'Found',
  tag: false,
  fields: [{ name: 'work', shape: WorkShape }, { name: 'resource', shape: { kind: 'option', of: { kind: 'int' } } }],
}

const Found$ = maker<Found>('work', 'resource')
const ResourceEntry$ = maker<ResourceEntry>(
  'name',
  'sort',
  'parent',
  'members',
  'class',
  'provider',
  'type',
  'meta',
  'operations',
)
const Reading$ = maker<Reading_>('work', 'r', 'h', 'remedy', 'failure')

/**
 * All histories of nodes that may run something: without fencing, what runs on a lost node is as good as gone.
 * (spec/policy/history.mu:16)
 */
export function withHistory(given2: Work_): Work_ {
  let work: Work_ = given2
  let unread: List<number> = new List<number>(
    sortBy(indices(work.cib.nodes).items, h => [score(itemAt(work.hosts, h, '19:61').attributes, '#state', 0)]),
  )
  work = alter(work, {
    losses: new List<number>(unread.items.filter(h2 => itemAt(work.hosts, h2, '20:43').cause !== null)),
  })
  let more: boolean = true as boolean
  for (let turn = 0; more; turn++) {
    round(turn, 1000, '23:3')
    more = false as boolean
    for (const h3 of unread.items) {
      const now = itemAt(work.hosts, h3, '27:12').reach === 'Member'
        ? work.options.fencing || work.options.shutdownLock !== null || itemAt(work.hosts, h3, '28:77').online
        : legible(work, h3)
      if (now && itemAt(work.cib.nodes, h3, '30:18').peer !== null) {
        work = withNode(work, h3)
        unread = new List<number>(unread.items.filter(o => o !== h3))
        more = true as boolean
      }
    }
  }
  if (work.options.fencing) {
    for (const h4 of unread.items) {
      work = withNode(work, h4)
    }
    unread = new List<number>(unread.items.filter(h5 => itemAt(work.cib.nodes, h5, '39:40').peer === null))
  }
  for (const c of work.broken.items) {
    work = stoppedWhere(work, c)
  }
  return withConnections(work, unread)
}

/** spec/policy/history.mu:46 */
export function stoppedWhere(work: Work_, container: number): Work_ {
  const h = current(work, container)
  if (h !== null) return act(work, container, plain('Stop'), h, false).work
  return work
}

/** spec/policy/history.mu:51 */
export function withNode(given2: Work_, h: number): Work_ {
  const p = itemAt(given2.cib.nodes, h, '51:48').peer
  if (p === null) return given2
  return withHistories(
    itemAt(given2.hosts, h, '54:8').reach === 'Member' ? given2 : heard(reached(given2, h), h),
    h,
    p.histories,
  )
}

/** spec/policy/history.mu:60 */
export function withHistories(given2: Work_, h: number, histories: List<History>): Work_ {
  let work: Work_ = given2
  for (const one of histories.items) {
    if (size(one.outcomes) !== 0) {
      work = withOne(work, h, one)
    }
  }
  return work
}

/** spec/policy/history.mu:70 */
export function withOne(given2: Work_, h: number, history: History): Work_ {
  const found = find(given2, h, history)
  const known = given(found.resource, it => it !== null ? found : unconfigured(found.work, history))
  const r = known.resource
  if (r !== null) return withOutcomes(known.work, r, h, history)
  return known.work
}

/**
 * The resource that a history is of: instances of an anonymous clone are told apart by where they run.
 * (spec/policy/history.mu:83)
 */
export function find(work: Work_, h: number, history: History): Found {
  const named = new List<number>(
    indices(work.resources).items.filter(
      r => itemAt(work.resources, r, '87:11').name === history.name &&
        size(itemAt(work.resources, r, '87:54').members) === 0
    ),
  )
  const anonymous = first(new List<number>(named.items.filter(r2 => !itemAt(work.resources, r2, '89:53').unique)))
  if (anonymous !== null) return called(
    given(
      itemAt(work.resources, anonymous, '92:13').bundle,
      it =>
        it !== null
          ? Found$({
              work,
              resource: first(
                new List<number>(
                  itemAt(work.resources, it, '95:53').replicas.items.filter(p => p.host === h).map(
                    p => p.instance ?? anonymous
                  ),
                ),
              ),
            })
          : instanceOn(work, topOf(work, anonymous), h, history.name),
    ),
    history,
  )
  return Found$({
    work,
    resource: first(
      new List<number>(named.items.filter(r3 => itemAt(work.resources, r3, '101:71').number === history.number)),
    ),
  })
}

/** History may know an instance by another name. (spec/policy/history.mu:106) */
export function called(given2: Found, history: History): Found {
  let work: Work_ = given2.work
  const r = given2.resource
  matched: {
    if (r !== null) {
      if (itemAt(work.resources, r, '109:19').number !== history.number) {
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            r,
            alter(itemAt(work.resources, r, '110:7'), { renamed: true }),
            '110:7',
          ),
        })
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            r,
            alter(itemAt(work.resources, r, '111:7'), { alias: history.number }),
            '111:7',
          ),
        })
        break matched
      }
    }
    {
      // its name is its own
      break matched
    }
  }
  return Found$({ work, resource: given2.resource })
}

/**
 * The member of this name in the instance that runs on the node already, or in the first that runs nowhere.
 * (spec/policy/history.mu:119)
 */
export function instanceOn(given2: Work_, clone: number, h: number, name2: string): Found {
  let idle: number | null = null as number | null
  let here: number | null = null as number | null
  let skip: boolean = false as boolean
  for (const i of itemAt(given2.resources, clone, '123:12').members.items) {
    if (here === null) {
      const r = memberNamed(given2, i, name2)
      const at2 = seenOn(given2, i)
      if (size(at2) !== 0) {
        if (itemAt(at2, 0, '128:12') === h) {
          if (size(itemAt(given2.resources, r, '129:14').active) === 0) {
            here = r
          } else {
            skip = true as boolean
          }
        }
      } else if (!skip && idle === null && !itemAt(given2.resources, i, '131:51').blocked) {
        if ((itemAt(given2.resources, r, '132:12').pendingAt ?? h) === h) {
          idle = r
        }
      }
    }
  }
  const chosen = here === null && !skip ? idle : here
  const host = itemAt(given2.hosts, h, '137:14')
  const lost = chosen !== null
    ? itemAt(given2.resources, chosen, '140:7').needs !== 'Fencing' &&
        (!host.online || host.unclean) &&
        host.reach !== 'Guest' &&
        size(
          new List<number>(
            itemAt(given2.resources, clone, '143:30').members.items.filter(
              i2 => !itemAt(given2.resources, i2, '143:71').removed
            ),
          ),
        ) !==
          size(given2.hosts)
    : true
  if (!lost) {
    return Found$({ work: given2, resource: chosen })
  }
  const entry = itemAt(
    itemAt(given2.cib.resources, itemAt(given2.resources, clone, '148:35').entry, '148:15').members,
    0,
    '148:15',
  )
  const made = size(given2.resources)
  const work = withResource(given2, entry, clone, size(itemAt(given2.resources, clone, '150:64').members), true)
  return Found$({ work, resource: memberNamed(work, made, name2) })
}

/** spec/policy/history.mu:154 */
export function memberNamed(work: Work_, r: number, name2: string): number {
  return size(itemAt(work.resources, r, '159:6').members) === 0
    ? r
    : first(
        new List<number>(
          itemAt(work.resources, r, '160:26').members.items.filter(
            m => itemAt(work.resources, m, '160:58').name === name2
          ),
        ),
      ) ??
        r
}

/** spec/policy/history.mu:162 */
export function seenOn(work: Work_, r: number): List<number> {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '163:18')
      if (size(resource.members) === 0) {
        const h = resource.pendingAt
        if (h !== null) {
          if (!has(toSet(resource.active), h)) {
            return append(resource.active, h)
          }
        }
        {
          return resource.active
        }
      }
      let all: List<number> = List.of<number>()
      for (const m of resource.members.items) {
        all = concat(all, seenOn(work, m))
      }
      return all
    },
    '162:1',
  )
}

/** A resource that only history knows is stopped, or left alone. (spec/policy/history.mu:176) */
export function unconfigured(given2: Work_, history: History): Found {
  if (given2.resources.items.some(r => r.name === history.name && size(r.members) !== 0)) {
    return Found$({ work: given2, resource: null })
  }
  let work: Work_ = given2
  const entry = ResourceEntry$({
    name: history.name,
    sort: 'Primitive',
    parent: null,
    members: List.of<number>(),
    class: history.class,
    provider: history.provider,
    type: history.type,
    meta: List.of<Block>(),
    operations: List.of<Operation>(),
  })
  work = alter(work, { cib: alter(work.cib, { resources: append(work.cib.resources, entry) }) })
  const r2 = size(work.resources)
  work = withResource(work, size(work.cib.resources) - 1, null, history.number, true)
  const h = itemAt(work.resources, r2, '195:9').connects
  if (h !== null) {
    work = alter(work, {
      hosts: replaceAt(work.hosts, h, alter(itemAt(work.hosts, h, '196:16'), { shutdown: true }), '196:16'),
    })
  } else {
    // it makes no node
  }
  if (work.options.stopRemoved) {
    work = prefer(work, r2, null, negate(infinity), 'it is not configured any more')
  } else {
    work = alter(work, {
      resources: replaceAt(work.resources, r2, alter(itemAt(work.resources, r2, '202:5'), { managed: false }), '202:5'),
    })
  }
  return Found$({ work, resource: r2 })
}

/** spec/policy/history.mu:207 */
export function withOutcomes(given2: Work_, r: number, h: number, history: History): Work_ {
  let work: Work_ = given2
  const before2 = itemAt(work.resources, r, '209:16').role
  work = alter(work, {
    resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '210:3'), { role: unknown_ }), '210:3'),
  })
  let reading: Reading_ = Reading$({ work, r, h, remedy: 'ignore', failure: null })
  for (const o of history.outcomes.items) {
    reading = read(reading, o)
  }
  work = withMonitors(reading.work, r, h, history.outcomes)
  work = withState(work, r, h, reading.remedy)
  const target = itemAt(work.resources, r, '215:16').target
  const next = itemAt(work.resources, r, '216:14').next
  if (target !== unknown_ && (next === unknown_ || target < next)) {
    work = alter(work, {
      resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '217:65'), { next: target }), '217:65'),
    })
  }
  if (before2 > itemAt(work.resources, r, '218:15').role) {
    work = alter(work, {
      resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '218:40'), { role: before2 }), '218:40'),
    })
  }
  return work
}

/** Recurring monitors that run since the last start. (spec/policy/history.mu:223) */
export function withMonitors(given2: Work_, r: number, h: number, outcomes: List<Outcome>): Work_ {
  let work: Work_ = given2
  if (!itemAt(work.hosts, h, '225:10').online) {
    return work
  }
  const since = sinceStart(outcomes)
  for (const i of indices(outcomes).items) {
    const o = itemAt(outcomes, i, '228:13')
    if (i >= since && o.interval > 0 && o.status !== -1 && o.task === 'monitor') {
      work = act(work, r, recurring(o.interval), h, true).work
    }
  }
  return work
}

/**
 * Where the history of today's life begins; a start may be known only by what followed from it.
 * (spec/policy/history.mu:237)
 */
export function sinceStart(outcomes: List<Outcome>): number {
  let stop: number = -1
  let start: number = -1
  let monitor: number = -1
  let change: number = -1
  for (const i of indices(outcomes).items) {
    const o = itemAt(outcomes, i, '243:13')
    if (o.task === 'stop' && o.status === 0) {
      stop = i
    } else if (o.task === 'start' || o.task === 'migrate_from') {
      start = i
    } else if (monitor <= stop && o.task === 'monitor') {
      if (o.code === 0 || o.code === 8) {
        monitor = i
      }
    } else if (o.task === 'promote' || o.task === 'demote') {
      change = i
    }
  }
  const begin = start !== -1 ? start : change !== -1 ? change : monitor
  return begin < stop ? Math.max(begin, int(stop + 1, '255:42')) : begin
}

/** What is to be done about failures, and where it runs. (spec/policy/history.mu:259) */
export function withState(given2: Work_, r: number, h: number, asked: string): Work_ {
  let work: Work_ = given2
  const host = itemAt(work.hosts, h, '261:14')
  const known = itemAt(work.resources, r, '262:15').role > stopped
  if (itemAt(work.resources, r, '263:6').role !== unknown_) {
    work = withProbe(work, r, h)
  }
  if (known && !host.online && !host.maintenance && itemAt(work.resources, r, '264:61').managed) {
    work = withLoss(work, r, h)
  }
  const remedy = itemAt(work.hosts, h, '267:19').unclean ? 'ignore' : asked
  work = remedied(work, r, h, remedy, known)
  const n = itemAt(work.resources, r, '269:9').connects
  matched: {
    if (n !== null) {
      if (itemAt(work.resources, r, '270:19').failed && itemAt(work.hosts, n, '270:48').unclean) {
        work = alter(work, {
          hosts: replaceAt(work.hosts, n, alter(itemAt(work.hosts, n, '270:73'), { heard: true }), '270:73'),
        })
        break matched
      }
    }
    {
      // it makes no node, or nothing is wrong
      break matched
    }
  }
  if (known) {
    work = runsOn(work, r, h)
    if (remedy !== 'ignore') {
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '276:7'), { failed: true }), '276:7'),
      })
      if (remedy !== 'demote' && remedy !== 'block') {
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            r,
            alter(itemAt(work.resources, r, '277:53'), { stops: true }),
            '277:53',
          ),
        })
      }
    }
  } else {
    for (const a of itemAt(work.acts, r, '280:14').items) {
      if (itemAt(work.actions, a, '281:10').task === 'Stop' && itemAt(work.actions, a, '281:43').host === h) {
        work = alter(work, {
          actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '282:9'), { optional: true }), '282:9'),
        })
      }
    }
    if (itemAt(work.resources, r, '285:8').alias !== null && itemAt(work.resources, r, '285:44').number !== null) {
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '286:7'), { renamed: false }), '286:7'),
      })
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '287:7'), { alias: null }), '287:7'),
      })
    }
  }
  const m = itemAt(work.resources, r, '290:16').migration
  if (m !== null) {
    if (m.source === h &&
      itemAt(work.resources, r, '292:11').role === stopped &&
      size(itemAt(work.resources, r, '293:11').active) !== 0) {
      return withRole(work, r, started)
    }
  }
  {
    return work
  }
}

/** spec/policy/history.mu:298 */
export function withRole(given2: Work_, r: number, role: number): Work_ {
  let work: Work_ = given2
  work = alter(work, {
    resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '300:3'), { role }), '300:3'),
  })
  return work
}

/** What is known of an instance is known of its anonymous clone. (spec/policy/history.mu:305) */
export function withProbe(given2: Work_, r: number, h: number): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          r,
          alter(itemAt(work.resources, r, '307:3'), {
            probed: union(itemAt(work.resources, r, '307:31').probed, setOf<number>([h])),
          }),
          '307:3',
        ),
      })
      const p = itemAt(work.resources, r, '308:16').parent
      if (p !== null) {
        if (!itemAt(work.resources, r, '309:23').unique) {
          return withProbe(work, p, h)
        }
      }
      {
        return work
      }
    },
    '305:1',
  )
}
