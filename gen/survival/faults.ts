// Written by `npm run gen` from spec/survival/faults.mu. Do not edit.

import {
  alter,
  append,
  concat,
  dropKeys,
  emptySet,
  first,
  given,
  has,
  indices,
  intersect,
  keepKeys,
  keysOf,
  last,
  merge,
  only,
  pairs,
  size,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import { type Ending, type Job, ended, forgiven, ownOf, runs, sorted, untouched } from '../cluster/outcomes.ts'
import { absent, down, present } from '../cluster/peers.ts'
import type { Cib, Failures, History, NodeEntry, Outcome, Promotion } from '../policy/cib.ts'
import { infinity } from '../policy/scores.ts'
import { isSatellite } from '../policy/unpack/nodes.ts'
import { optionsOf } from '../policy/unpack/options.ts'
import { type Block, BlockShape, type Rule, type Value } from '../policy/values.ts'
import { type Fencer, FencerShape } from '../survival/fencer.ts'
import { knowing, ownAt, withCount } from '../survival/reaction.ts'
import {
  type Defect,
  type Situation,
  flagged,
  isUp,
  kindOf,
  lacking,
  members,
  onRing,
  recounted,
  situationOf,
  yes,
} from '../survival/situation.ts'
import type { Service, Survey } from '../survival/survey.ts'

/** What may happen to a cluster at rest, and what that does to it before it reacts. */

const file = 'spec/survival/faults.mu'
const { itemAt, replaceAt } = partialOps(file)

/** spec/survival/faults.mu:15 */
export type Event =
  | Rec & { readonly kind: 'NodeLost'; readonly host: number }
  | Rec & { readonly kind: 'Standby'; readonly host: number }
  | Rec & { readonly kind: 'Maintenance'; readonly host: number }
  | Rec & { readonly kind: 'Fails'; readonly name: string; readonly host: number }
  | Rec & { readonly kind: 'KeepsFailing'; readonly name: string; readonly host: number; readonly times: number }
  | Rec & { readonly kind: 'CannotStart'; readonly name: string; readonly host: number }
  | Rec & { readonly kind: 'CannotStop'; readonly name: string; readonly host: number }
  | Rec & { readonly kind: 'QuorumLost' }
  | Rec & { readonly kind: 'TicketLost'; readonly ticket: string }
  | Rec & { readonly kind: 'DeviceSilent'; readonly device: string }
  | Rec & { readonly kind: 'NodeBack'; readonly host: number }
  | Rec & { readonly kind: 'StandbyOver'; readonly host: number }
  | Rec & { readonly kind: 'MaintenanceOver'; readonly host: number }
  | Rec & { readonly kind: 'QuorumBack' }
  | Rec & { readonly kind: 'TicketBack'; readonly ticket: string }
  | Rec & { readonly kind: 'FailuresExpire' }

/**
 * What does not change. `attributes` are the transient ones that agents set on each node once it is up.
 * (spec/survival/faults.mu:36)
 */
export type Site_ = Rec & { readonly fencer: Fencer; readonly attributes: List<List<Block>> }

export const EventShape: EnumShape = {
  kind: 'enum',
  name: 'Event',
  cases: [
    { name: 'NodeLost', fields: [{ name: 'host', shape: { kind: 'int' } }] },
    { name: 'Standby', fields: [{ name: 'host', shape: { kind: 'int' } }] },
    { name: 'Maintenance', fields: [{ name: 'host', shape: { kind: 'int' } }] },
    { name: 'Fails', fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'host', shape: { kind: 'int' } }] },
    {
      name: 'KeepsFailing',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'host', shape: { kind: 'int' } },
        { name: 'times', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'CannotStart',
      fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'host', shape: { kind: 'int' } }],
    },
    {
      name: 'CannotStop',
      fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'host', shape: { kind: 'int' } }],
    },
    { name: 'QuorumLost', fields: [] },
    { name: 'TicketLost', fields: [{ name: 'ticket', shape: { kind: 'text' } }] },
    { name: 'DeviceSilent', fields: [{ name: 'device', shape: { kind: 'text' } }] },
    { name: 'NodeBack', fields: [{ name: 'host', shape: { kind: 'int' } }] },
    { name: 'StandbyOver', fields: [{ name: 'host', shape: { kind: 'int' } }] },
    { name: 'MaintenanceOver', fields: [{ name: 'host', shape: { kind: 'int' } }] },
    { name: 'QuorumBack', fields: [] },
    { name: 'TicketBack', fields: [{ name: 'ticket', shape: { kind: 'text' } }] },
    { name: 'FailuresExpire', fields: [] },
  ],
}

export const SiteShape: RecordShape = {
  kind: 'record',
  name: 'Site',
  tag: false,
  fields: [
    { name: 'fencer', shape: FencerShape },
    { name: 'attributes', shape: { kind: 'list', of: { kind: 'list', of: BlockShape } } },
  ],
}

const NodeLost$ = maker<Event>('kind', 'host')
const Standby$ = maker<Event>('kind', 'host')
const Maintenance$ = maker<Event>('kind', 'host')
const TicketLost$ = maker<Event>('kind', 'ticket')
const DeviceSilent$ = maker<Event>('kind', 'device')
const QuorumLost$ = maker<Event>('kind')
const Fails$ = maker<Event>('kind', 'name', 'host')
const KeepsFailing$ = maker<Event>('kind', 'name', 'host', 'times')
const CannotStart$ = maker<Event>('kind', 'name', 'host')
const CannotStop$ = maker<Event>('kind', 'name', 'host')
const NodeBack$ = maker<Event>('kind', 'host')
const StandbyOver$ = maker<Event>('kind', 'host')
const MaintenanceOver$ = maker<Event>('kind', 'host')
const TicketBack$ = maker<Event>('kind', 'ticket')
const QuorumBack$ = maker<Event>('kind')
const FailuresExpire$ = maker<Event>('kind')
const Known$ = maker<Rule>('kind', 'holds')
const Block$ = maker<Block>('rule', 'values')
const Defect$ = maker<Defect>('name', 'host', 'task')
const Job$ = maker<Job>(
  'name',
  'number',
  'class',
  'provider',
  'type',
  'task',
  'interval',
  'timeout',
  'expected',
  'notifies',
)
const Ending$ = maker<Ending>('status', 'code', 'at', 'reason')

/** Of these nodes, resources and fence devices. (spec/survival/faults.mu:39) */
export function faultsAt(
  at2: Situation,
  survey: Survey,
  hosts: SortedSet<number>,
  names: SortedSet<string>,
  devices: SortedSet<string>,
): List<Event> {
  const up = members(at2.cib)
  const losable = without(union(survey.available, up), size(up) > 1 ? emptySet<number>() : up)
  let all: List<Event> = new List<Event>(
    intersect(hosts, losable).items.map(h => NodeLost$({ kind: 'NodeLost', host: h })),
  )
  all = concat(
    all,
    new List<Event>(intersect(hosts, survey.available).items.map(h2 => Standby$({ kind: 'Standby', host: h2 }))),
  )
  for (const [name2, service] of pairs(keepKeys(survey.services, names))) {
    for (const h3 of intersect(service.hosts, hosts).items) {
      if (monitorOf(at2, name2, h3) !== null) {
        all = concat(all, failuresOf(name2, h3, service))
      }
    }
  }
  all = concat(
    all,
    new List<Event>(
      intersect(hosts, survey.available).items.map(h4 => Maintenance$({ kind: 'Maintenance', host: h4 })),
    ),
  )
  all = concat(
    all,
    new List<Event>(
      intersect(ticketsOf(at2.cib), keysOf(at2.cib.tickets)).items.map(
        t => TicketLost$({ kind: 'TicketLost', ticket: t })
      ),
    ),
  )
  all = concat(
    all,
    new List<Event>(without(devices, at2.silent).items.map(d => DeviceSilent$({ kind: 'DeviceSilent', device: d }))),
  )
  return at2.cib.quorate && size(up) > 1 ? append(all, QuorumLost$({ kind: 'QuorumLost' })) : all
}

/** Devices, connections and what ends with its container always stop. (spec/survival/faults.mu:56) */
export function failuresOf(name2: string, h: number, service: Service): List<Event> {
  const threshold = service.threshold
  let all: List<Event> = List.of<Event>(Fails$({ kind: 'Fails', name: name2, host: h }))
  if (threshold > 1) {
    all = append(all, KeepsFailing$({ kind: 'KeepsFailing', name: name2, host: h, times: threshold }))
  }
  all = append(all, CannotStart$({ kind: 'CannotStart', name: name2, host: h }))
  return service.auxiliary || service.contained
    ? all
    : append(all, CannotStop$({ kind: 'CannotStop', name: name2, host: h }))
}

/** spec/survival/faults.mu:64 */
export function repairsAt(at2: Situation, survey: Survey): List<Event> {
  let all: List<Event> = new List<Event>(at2.away.items.map(h => NodeBack$({ kind: 'NodeBack', host: h })))
  all = concat(
    concat(all, new List<Event>(at2.standby.items.map(h2 => StandbyOver$({ kind: 'StandbyOver', host: h2 })))),
    new List<Event>(at2.maintenance.items.map(h3 => MaintenanceOver$({ kind: 'MaintenanceOver', host: h3 }))),
  )
  all = concat(all, new List<Event>(at2.revoked.items.map(t => TicketBack$({ kind: 'TicketBack', ticket: t }))))
  if (at2.outvoted) {
    all = append(all, QuorumBack$({ kind: 'QuorumBack' }))
  }
  return size(expiring(at2, survey)) === 0 ? all : append(all, FailuresExpire$({ kind: 'FailuresExpire' }))
}

/** spec/survival/faults.mu:72 */
export function isRepair(event: Event): boolean {
  return event.kind === 'NodeBack' ||
    event.kind === 'StandbyOver' ||
    event.kind === 'MaintenanceOver' ||
    event.kind === 'TicketBack' ||
    same(event, QuorumBack$({ kind: 'QuorumBack' })) ||
    same(event, FailuresExpire$({ kind: 'FailuresExpire' }))
}

/** spec/survival/faults.mu:80 */
export function befallen(at2: Situation, survey: Survey, site: Site_, event: Event): Situation {
  if (event.kind === 'NodeLost') {
    const { host: h } = event
    return has(onRing(at2.cib), h)
      ? parted(at2, without(members(at2.cib), setOf<number>([h])))
      : disconnected(at2, survey, h)
  }
  if (event.kind === 'NodeBack') {
    const { host: h2 } = event
    return returned(at2, site, h2)
  }
  if (event.kind === 'Standby') {
    const { host: h3 } = event
    return marked(alter(at2, { standby: union(at2.standby, setOf<number>([h3])) }), h3, 'standby', true)
  }
  if (event.kind === 'StandbyOver') {
    const { host: h4 } = event
    return marked(alter(at2, { standby: without(at2.standby, setOf<number>([h4])) }), h4, 'standby', false)
  }
  if (event.kind === 'Maintenance') {
    const { host: h5 } = event
    return marked(alter(at2, { maintenance: union(at2.maintenance, setOf<number>([h5])) }), h5, 'maintenance', true)
  }
  if (event.kind === 'MaintenanceOver') {
    const { host: h6 } = event
    return marked(alter(at2, { maintenance: without(at2.maintenance, setOf<number>([h6])) }), h6, 'maintenance', false)
  }
  if (event.kind === 'Fails') {
    const { name: name2, host: h7 } = event
    return crashed(at2, name2, h7)
  }
  if (event.kind === 'KeepsFailing') {
    const { name: name3, host: h8, times } = event
    return knowing(at2, h8, withCount(ownAt(crashed(at2, name3, h8), h8), name3, times))
  }
  if (event.kind === 'CannotStart') {
    const { name: name4, host: h9 } = event
    return crashed(broken(at2, name4, setOf<number>([h9]), 'start'), name4, h9)
  }
  if (event.kind === 'CannotStop') {
    const { name: name5, host: h10 } = event
    return crashed(broken(at2, name5, setOf<number>([h10]), 'stop'), name5, h10)
  }
  if (event.kind === 'FailuresExpire') return cleaned(at2, expiring(at2, survey))
  if (event.kind === 'QuorumLost') return recounted(alter(at2, { outvoted: true }))
  if (event.kind === 'QuorumBack') return recounted(alter(at2, { outvoted: false }))
  if (event.kind === 'TicketLost') {
    const { ticket: t } = event
    return alter(at2, {
      revoked: union(at2.revoked, setOf<string>([t])),
      cib: alter(at2.cib, { tickets: dropKeys(at2.cib.tickets, setOf<string>([t])) }),
    })
  }
  if (event.kind === 'TicketBack') {
    const { ticket: t2 } = event
    return alter(at2, {
      revoked: without(at2.revoked, setOf<string>([t2])),
      cib: alter(at2.cib, { tickets: merge(at2.cib.tickets, mapOf<string, boolean>([[t2, false]])) }),
    })
  }
  const { device: d } = event
  return alter(at2, { silent: union(at2.silent, setOf<string>([d])) })
}

/** The cluster as its CIB records it, once what was under way is over. (spec/survival/faults.mu:102) */
export function asRecorded(cib: Cib): Situation {
  return alter(situationOf(alter(cib, { nodes: new List<NodeEntry>(cib.nodes.items.map(n => rested(n))) })), {
    silent: setOf<string>(
      cib.resources.items.filter(r => r.class === 'stonith' && failedEverywhere(cib, r.name)).map(r => r.name),
    ),
  })
}

/** A device that no node could start will not answer either. (spec/survival/faults.mu:108) */
export function failedEverywhere(cib: Cib, name2: string): boolean {
  return size(members(cib)) !== 0 &&
    members(cib).items.every(
      h => itemAt(cib.nodes, h, '110:47').failures.items.some(f => f.name === name2 && f.count >= infinity)
    )
}

/**
 * With all nodes up and all tickets granted. Failures, standby and maintenance stay.
 * (spec/survival/faults.mu:113)
 */
export function gathered(at2: Situation, site: Site_): Situation {
  let at3: Situation = at2
  const satellites = setOf<number>(
    indices(at3.cib.nodes).items.filter(h => isSatellite(itemAt(at3.cib.nodes, h, '114:73'))),
  )
  for (const h2 of union(onRing(at3.cib), satellites).items) {
    if (!isUp(itemAt(at3.cib.nodes, h2, '116:17'))) {
      at3 = returned(at3, site, h2)
    }
  }
  for (const h3 of union(onRing(at3.cib), satellites).items) {
    at3 = alter(at3, {
      cib: alter(at3.cib, {
        nodes: replaceAt(
          at3.cib.nodes,
          h3,
          present(
            itemAt(at3.cib.nodes, h3, '121:7'),
            alter(ownAt(at3, h3), {
              transient: lacking(
                concat(itemAt(at3.cib.nodes, h3, '125:35').transient, itemAt(site.attributes, h3, '125:63')),
                setOf<string>(['shutdown', 'terminate']),
              ),
            }),
          ),
          '120:5',
        ),
      }),
    })
  }
  at3 = alter(at3, {
    cib: alter(at3.cib, { tickets: mapOf<string, boolean>(ticketsOf(at3.cib).items.map(t => [t, false] as const)) }),
  })
  at3 = alter(at3, { cib: alter(at3.cib, { panics: true }) })
  at3 = recounted(at3)
  return at3
}

/**
 * The same state under another configuration, which may have fewer resources. If it has lost its fence devices, the engine is told
 * of a watchdog instead: whether a fencing succeeds is the fencer's to say. (spec/survival/faults.mu:135)
 */
export function confined(at2: Situation, other: Cib): Situation {
  const gone = without(
    setOf<string>(at2.cib.resources.items.map(r => r.name)),
    setOf<string>(other.resources.items.map(r2 => r2.name)),
  )
  const armed = optionsOf(at2.cib).devices && !optionsOf(other).devices
  const watchdog = Block$({
    rule: Known$({ kind: 'Known', holds: true }),
    values: mapOf<string, Value>([['have-watchdog', yes]]),
  })
  return alter(at2, {
    cib: alter(at2.cib, {
      settings: armed ? concat(List.of<Block>(watchdog), other.settings) : other.settings,
      resourceDefaults: other.resourceDefaults,
      resources: other.resources,
      constraints: other.constraints,
      nodes: new List<NodeEntry>(at2.cib.nodes.items.map(n => unaware(n, gone))),
    }),
  })
}

/** spec/survival/faults.mu:150 */
export function unaware(node: NodeEntry, names: SortedSet<string>): NodeEntry {
  return alter(node, {
    failures: new List<Failures>(node.failures.items.filter(f => !has(names, f.name))),
    promotions: new List<Promotion>(node.promotions.items.filter(p => !has(names, p.name))),
    peer: given(
      node.peer,
      it =>
        it !== null
          ? alter(it, { histories: new List<History>(it.histories.items.filter(h => !has(names, h.name))) })
          : null,
    ),
  })
}

/** spec/survival/faults.mu:160 */
export function ticketsOf(cib: Cib): SortedSet<string> {
  let all: SortedSet<string> = emptySet<string>()
  for (const c of cib.constraints.items) {
    if (c.kind === 'Unowned') {
      const { _1: t } = c
      all = union(all, setOf<string>([t.ticket]))
    } else if (c.kind === 'Needs') {
      const { _1: t2 } = c
      all = union(all, setOf<string>([t2.ticket]))
    } else {
      // it names none
    }
  }
  return all
}

/**
 * The numbers of past calls mean nothing beside what comes now; the order says enough.
 * (spec/survival/faults.mu:173)
 */
export function rested(node: NodeEntry): NodeEntry {
  const p = node.peer
  if (p !== null) return alter(node, {
    peer: alter(p, {
      histories: new List<History>(
        p.histories.items.map(h => alter(h, { outcomes: new List<Outcome>(h.outcomes.items.map(o => over(o))) })),
      ),
    }),
  })
  return node
}

/** spec/survival/faults.mu:180 */
export function over(o: Outcome): Outcome {
  return o.status === -1 ? alter(o, { status: 0, code: Math.max(o.expected, 0), call: 0 }) : alter(o, { call: 0 })
}

/** The part of a cluster that has these nodes, once it hears none of the others. (spec/survival/faults.mu:186) */
export function parted(given2: Situation, side: SortedSet<number>): Situation {
  const others = without(members(given2.cib), side)
  let at2: Situation = alter(given2, { away: union(given2.away, others) })
  for (const h of others.items) {
    at2 = alter(at2, {
      cib: alter(at2.cib, { nodes: replaceAt(at2.cib.nodes, h, absent(itemAt(at2.cib.nodes, h, '189:47')), '189:21') }),
    })
  }
  return recounted(at2)
}

/**
 * The connection to a node beyond the ring fails. A guest comes back with its container; a remote node stays away.
 * (spec/survival/faults.mu:194)
 */
export function disconnected(at2: Situation, survey: Survey, h: number): Situation {
  let at3: Situation = at2
  const node = itemAt(at3.cib.nodes, h, '195:14')
  if (isSatellite(node)) {
    at3 = alter(at3, { cib: alter(at3.cib, { nodes: replaceAt(at3.cib.nodes, h, absent(node), '198:5') }) })
    at3 = alter(at3, { away: union(at3.away, setOf<number>([h])) })
    return at3
  }
  for (const [name2, service] of pairs(keepKeys(survey.services, setOf<string>([node.name])))) {
    for (const n of service.hosts.items) {
      at3 = crashed(at3, name2, n)
    }
  }
  if (!optionsOf(at3.cib).fencing) {
    at3 = alter(at3, { cib: alter(at3.cib, { nodes: replaceAt(at3.cib.nodes, h, down(node), '205:38') }) })
  }
  at3 = kindOf(node) === 'remote'
    ? broken(alter(at3, { away: union(at3.away, setOf<number>([h])) }), node.name, onRing(at3.cib), 'start')
    : at3
  return at3
}

/**
 * It remembers nothing. Whoever brings a remote node back cleans up its connection.
 * (spec/survival/faults.mu:212)
 */
export function returned(given2: Situation, site: Site_, h: number): Situation {
  const node = itemAt(given2.cib.nodes, h, '213:14')
  let at2: Situation = alter(given2, {
    away: without(given2.away, setOf<number>([h])),
    defects: only(given2.defects, d => d.host !== h && d.name !== node.name),
  })
  at2 = alter(at2, {
    cib: alter(at2.cib, {
      nodes: replaceAt(
        at2.cib.nodes,
        h,
        present(
          alter(node, { promotions: List.of<Promotion>() }),
          alter(untouched, {
            transient: lacking(
              itemAt(site.attributes, h, '220:41'),
              setOf<string>(['shutdown', 'terminate', 'standby', '#node-unfenced']),
            ),
          }),
        ),
        '218:3',
      ),
    }),
  })
  return kindOf(node) === 'cluster' ? recounted(at2) : cleaned(at2, setOf<string>([node.name]))
}

/** spec/survival/faults.mu:225 */
export function marked(at2: Situation, h: number, name2: string, raised: boolean): Situation {
  let at3: Situation = at2
  at3 = alter(at3, {
    cib: alter(at3.cib, {
      nodes: replaceAt(at3.cib.nodes, h, flagged(itemAt(at3.cib.nodes, h, '226:30'), name2, raised), '226:3'),
    }),
  })
  return at3
}

/** spec/survival/faults.mu:231 */
export function broken(at2: Situation, name2: string, hosts: SortedSet<number>, task: string): Situation {
  return alter(at2, {
    defects: union(at2.defects, setOf<Defect>(hosts.items.map(h => Defect$({ name: name2, host: h, task })))),
  })
}

/**
 * The monitor that would notice a failure. A connection that breaks is noticed without one.
 * (spec/survival/faults.mu:235)
 */
export function monitorOf(at2: Situation, name2: string, h: number): Job | null {
  const history = first(
    new List<History>(ownAt(at2, h).histories.items.filter(one => one.name === name2 && runs(one.outcomes))),
  )
  if (history !== null) {
    const o = last(
      new List<Outcome>(history.outcomes.items.filter(o2 => o2.interval > 0 && !o2.latest && o2.expected !== 7)),
    )
    if (o !== null) return monitoring(history, o.interval, Math.max(0, o.expected))
    return history.type === 'remote' ? monitoring(history, 30000, 0) : null
  }
  return null
}

/** spec/survival/faults.mu:247 */
export function monitoring(of2: History, interval: number, expected: number): Job {
  return Job$({
    name: of2.name,
    number: of2.number,
    class: of2.class,
    provider: of2.provider,
    type: of2.type,
    task: 'monitor',
    interval,
    timeout: 0,
    expected,
    notifies: null,
  })
}

/** With the exit code for a generic error, or for that of a promoted instance. (spec/survival/faults.mu:262) */
export function crashed(at2: Situation, name2: string, h: number): Situation {
  const job = monitorOf(at2, name2, h)
  if (job !== null) return knowing(
    at2,
    h,
    ended(
      sorted(ownAt(at2, h)),
      job,
      Ending$({ status: 0, code: job.expected === 8 ? 9 : 1, at: at2.cib.now, reason: '' }),
      false,
    ),
  )
  return at2
}

/** A failed stop does not expire. (spec/survival/faults.mu:278) */
export function expiring(at2: Situation, survey: Survey): SortedSet<string> {
  return setOf<string>(
    pairs(survey.services).filter(
      ([name2, s]) => s.expires &&
        !at2.defects.items.some(d => d.name === name2 && d.task === 'stop') &&
        at2.cib.nodes.items.some(n => isUp(n) && n.failures.items.some(f => f.name === name2))
    ).map(([name2, s]) => name2),
  )
}

/** As after `crm_resource --cleanup`. (spec/survival/faults.mu:288) */
export function cleaned(at2: Situation, names: SortedSet<string>): Situation {
  let at3: Situation = at2
  for (const h of indices(at3.cib.nodes).items) {
    for (const name2 of intersect(
      names,
      setOf<string>(ownOf(itemAt(at3.cib.nodes, h, '291:33')).failures.items.map(f => f.name)),
    ).items) {
      at3 = knowing(at3, h, forgiven(ownAt(at3, h), name2))
    }
  }
  return at3
}
