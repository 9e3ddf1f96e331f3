// Written by `npm run gen` from spec/cluster/models/pairwise/features.mu. Do not edit.

import { alter, among, append, concat, emptyMap, get, indices, size } from '../../../../src/core/ops.ts'
import { partialOps } from '../../../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../../../src/core/shape.ts'
import { List, type Rec, maker, mapOf, setOf } from '../../../../src/core/value.ts'
import { type Cluster, booleanValue } from '../../../cluster/messages.ts'
import {
  preferring,
  redefined,
  requiringUnfencing,
  set,
  sized,
  value,
  withQuorumPolicy,
} from '../../../cluster/models/cibs.ts'
import type { Constraint, Operation, Promotion, ResourceEntry, Ticket } from '../../../policy/cib.ts'
import { taskMonitor } from '../../../policy/ocf.ts'
import { promoted, unknown_, unpromoted } from '../../../policy/state.ts'
import type { NameValueSet, Value } from '../../../policy/values.ts'

/** Builds a CIB for two nodes from a choice of features, and the commands that exercise them. */

const file = 'spec/cluster/models/pairwise/features.mu'
const { int, itemAt, replaceAt } = partialOps(file)

/**
 * - `promotion`: none, or by `score` or by `location`. With it or with `notification`, the resource `web` is cloned.
 * - `group`: `web` is followed by `address`.
 * - `ticket`: none, a loss policy, or `opposite`, which adds the resource `replica` for a site without the ticket.
 * With `opposite role`, only the promoted role needs the ticket, and `Relocate` moves `replica` before the grant.
 * - `change`: none, or a parameter that needs a `restart` or a `reload`.
 * - `failing`: the operation of `web` that fails its first two times, on node 1 or `everywhere`, with `onFail`.
 * - `slowNode`: the node whose agents end last.
 */
export type Features = Rec & {
  readonly promotion: string
  readonly migration: boolean
  readonly notification: boolean
  readonly group: boolean
  readonly ticket: string
  readonly unfencing: boolean
  readonly quorumPolicy: string
  readonly onFail: string
  readonly failureTimeout: boolean
  readonly change: string
  readonly failing: string
  readonly everywhere: boolean
  readonly slowNode: number
}

/**
 * `Relocate` is one edit that prefers node 2, and changes the parameter. `Perish`: `web` dies. `PassTime`: all failures so far expire.
 */
export type Errand = 'Refresh' | 'GrantTicket' | 'Perish' | 'PassTime' | 'Relocate' | 'RevokeTicket'

export const FeaturesShape: RecordShape = {
  kind: 'record',
  name: 'Features',
  tag: false,
  fields: [
    { name: 'promotion', shape: { kind: 'text' } },
    { name: 'migration', shape: { kind: 'bool' } },
    { name: 'notification', shape: { kind: 'bool' } },
    { name: 'group', shape: { kind: 'bool' } },
    { name: 'ticket', shape: { kind: 'text' } },
    { name: 'unfencing', shape: { kind: 'bool' } },
    { name: 'quorumPolicy', shape: { kind: 'text' } },
    { name: 'onFail', shape: { kind: 'text' } },
    { name: 'failureTimeout', shape: { kind: 'bool' } },
    { name: 'change', shape: { kind: 'text' } },
    { name: 'failing', shape: { kind: 'text' } },
    { name: 'everywhere', shape: { kind: 'bool' } },
    { name: 'slowNode', shape: { kind: 'int' } },
  ],
}

export const ErrandShape: EnumShape = {
  kind: 'enum',
  name: 'Errand',
  cases: [
    { name: 'Refresh', fields: [] },
    { name: 'GrantTicket', fields: [] },
    { name: 'Perish', fields: [] },
    { name: 'PassTime', fields: [] },
    { name: 'Relocate', fields: [] },
    { name: 'RevokeTicket', fields: [] },
  ],
}

const Operation$ = maker<Operation>('name', 'interval', 'role', 'values', 'blocks')
const RscLocation$ = maker<Constraint>('kind', '_1')
const Promotion$ = maker<Promotion>('name', 'number', 'score')
const Ticket$ = maker<Ticket>('ticket', 'resource', 'role', 'loss')
const RscTicket$ = maker<Constraint>('kind', '_1')
const Unowned$ = maker<Constraint>('kind', '_1')

export function errandsFor(f: Features): List<Errand> {
  if (f.ticket === 'opposite role') {
    return List.of<Errand>('Relocate', 'GrantTicket', 'RevokeTicket')
  }
  const all = List.of<Errand>('Refresh', 'GrantTicket', 'Perish', 'Relocate', 'PassTime', 'RevokeTicket')
  return new List<Errand>(
    all.items.filter(
      e => e === 'Refresh'
        ? f.failing === 'probe'
        : e === 'Perish'
            ? f.failing === taskMonitor
            : e === 'PassTime' ? f.failureTimeout : e === 'Relocate' ? true : f.ticket !== 'none'
    ),
  )
}

export function isCloned(f: Features): boolean {
  return f.promotion !== 'none' || f.notification
}

export function hasReplica(f: Features): boolean {
  return among<string>(f.ticket, 'opposite', 'opposite role')
}

/** The role that depends on the ticket. */
export function ticketRole(f: Features): number {
  return f.promotion !== 'none' && among<string>(f.ticket, 'demote', 'fence', 'opposite role') ? promoted : unknown_
}

/** An instance can migrate only if its clone leaves a node free. */
export function instancesOf(f: Features): number {
  return isCloned(f) && !f.migration ? 2 : 1
}

export function numeric(n: number): Value {
  return alter(value('', null, n), { score: n, number: n })
}

export function operationsOf(f: Features): List<Operation> {
  const values = f.onFail === 'default'
    ? emptyMap<string, Value>()
    : mapOf<string, Value>([['on-fail', value(f.onFail, null, null)]])
  const one = Operation$({
    name: f.failing === 'probe' ? taskMonitor : f.failing,
    interval: 0,
    role: unknown_,
    values,
    blocks: List.of<NameValueSet>(),
  })
  if (f.failing !== taskMonitor) {
    return size(values) === 0 ? List.of<Operation>() : List.of<Operation>(one)
  }
  return new List<Operation>(
    (f.promotion === 'none' ? List.of<number>(unknown_) : List.of<number>(unpromoted, promoted)).items.map(
      role => alter(one, { interval: int(1000 * int(1 + role, '73:35'), '73:26'), role })
    ),
  )
}

/** Puts resources into a new group or clone, which comes first. */
export function wrapped(inner: List<ResourceEntry>, parent: ResourceEntry): List<ResourceEntry> {
  return concat(
    List.of<ResourceEntry>(
      alter(parent, {
        members: new List<number>(
          indices(inner).items.filter(e => itemAt(inner, e, '80:64').parent === null).map(e => int(e + 1, '80:28')),
        ),
      }),
    ),
    new List<ResourceEntry>(
      inner.items.map(
        r => alter(r, {
          parent: int((r.parent ?? -1) + 1, '81:30'),
          members: new List<number>(r.members.items.map(m => int(m + 1, '81:63'))),
        })
      ),
    ),
  )
}

export function resourcesWith(f: Features, plain: ResourceEntry): List<ResourceEntry> {
  const meta = concat(
    set(mapOf<string, Value>([['allow-migrate', booleanValue(f.migration)]])),
    f.failureTimeout ? set(mapOf<string, Value>([['failure-timeout', numeric(5000)]])) : List.of<NameValueSet>(),
  )
  let all: List<ResourceEntry> = List.of<ResourceEntry>(alter(plain, { meta, operations: operationsOf(f) }))
  if (f.group) {
    all = wrapped(append(all, alter(plain, { name: 'address', meta })), alter(plain, { name: 'site', sort: 'Group' }))
  }
  const options = mapOf<string, Value>(
    [
      ['promotable', booleanValue(f.promotion !== 'none')],
      ['notify', booleanValue(f.notification)],
      ['clone-max', numeric(instancesOf(f))],
    ],
  )
  if (isCloned(f)) {
    all = wrapped(all, alter(plain, { name: 'webs', sort: 'Clone', meta: set(options) }))
  }
  return hasReplica(f)
    ? append(all, alter(plain, { name: 'replica', meta: f.ticket === 'opposite' ? plain.meta : meta }))
    : all
}

/** The cluster before and after `Relocate`. */
export function clusterWith(f: Features, relocated: boolean): Cluster {
  const best: number = relocated ? 1 : 0
  let cluster: Cluster = withQuorumPolicy(sized(2), f.quorumPolicy)
  cluster = alter(cluster, {
    cib: alter(cluster.cib, { resources: resourcesWith(f, itemAt(cluster.cib.resources, 0, '109:45')) }),
  })
  cluster = preferring(cluster, 0, itemAt(cluster.cib.nodes, best, '110:26').name)
  const it = itemAt(cluster.cib.constraints, 0, '111:6')
  matched: {
    if (it.kind === 'Places') {
      const { _1: l } = it
      if (f.promotion === 'location') {
        const forPromotion = alter(l, { role: promoted })
        cluster = alter(cluster, {
          cib: alter(cluster.cib, {
            constraints: List.of<Constraint>(
              RscLocation$({ kind: 'Places', _1: l }),
              RscLocation$({ kind: 'Places', _1: forPromotion }),
            ),
          }),
        })
        break matched
      }
    }
    {
      break matched
    }
  }
  for (const h of (f.promotion === 'score' ? List.of<number>(0, 1) : List.of<number>()).items) {
    cluster = alter(cluster, {
      cib: alter(cluster.cib, {
        nodes: replaceAt(
          cluster.cib.nodes,
          h,
          alter(itemAt(cluster.cib.nodes, h, '117:5'), {
            promotions: new List<Promotion>(
              List.of<string>('web', 'address').items.map(
                name2 => Promotion$({ name: name2, number: null, score: h === best ? 500 : 5 })
              ),
            ),
          }),
          '117:5',
        ),
      }),
    })
  }
  const ticket = Ticket$({
    ticket: 'shop',
    resource: 0,
    role: ticketRole(f),
    loss: get(mapOf<string, string>([['opposite', 'stop'], ['opposite role', 'demote']]), f.ticket) ?? f.ticket,
  })
  if (f.ticket !== 'none') {
    cluster = alter(cluster, {
      cib: alter(cluster.cib, {
        constraints: append(cluster.cib.constraints, RscTicket$({ kind: 'Needs', _1: ticket })),
      }),
    })
  }
  if (hasReplica(f)) {
    cluster = alter(cluster, {
      cib: alter(cluster.cib, {
        constraints: append(
          cluster.cib.constraints,
          Unowned$({
            kind: 'Unowned',
            _1: alter(ticket, { resource: size(cluster.cib.resources) - 1, role: unknown_ }),
          }),
        ),
      }),
    })
  }
  if (f.ticket === 'opposite role') {
    cluster = preferring(cluster, size(cluster.cib.resources) - 1, itemAt(cluster.cib.nodes, best, '138:58').name)
  }
  if (f.unfencing) {
    cluster = requiringUnfencing(cluster)
  }
  return relocated && f.change !== 'none' ? redefined(cluster, 'changed') : cluster
}
