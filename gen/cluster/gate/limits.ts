// Written by `npm run gen` from spec/cluster/gate/limits.mu. Do not edit.

import {
  alter,
  among,
  append,
  emptyMap,
  emptySet,
  first,
  get,
  has,
  indices,
  merge,
  negate,
  size,
  union,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import { lineage } from '../../cluster/recovery.ts'
import { dependencies } from '../../cluster/ticket-loss.ts'
import {
  type Cib,
  type Location,
  LocationShape,
  type NodeEntry,
  type ResourceEntry,
  type Ticket,
  TicketShape,
} from '../../policy/cib.ts'
import { type Opposites, OppositesShape, oppositesIn, unownedIn } from '../../policy/constraints/unowned.ts'
import { taskMonitor, taskStop } from '../../policy/ocf.ts'
import { infinity } from '../../policy/scores.ts'
import { promoted, started, stopped } from '../../policy/state.ts'
import { attributesOf } from '../../policy/unpack/nodes.ts'
import { isGloballyUnique } from '../../policy/unpack/resources.ts'
import {
  type RuleContext,
  type Value,
  boolValue,
  emptyContext,
  holdsOn,
  merged,
  scoreValue,
  textValue,
} from '../../policy/values.ts'

/**
 * What the configuration allows a resource, as `cluster/gate` needs it. It is read from the CIB, without the scheduler's state.
 */

const file = 'spec/cluster/gate/limits.mu'
const { int, itemAt, max, min, range, valueAt } = partialOps(file)

/**
 * - `numbers`: the instances of a globally unique clone, or else only `None`.
 * - `most`: by role, how many nodes may have one of these started, and how many instances in all may be promoted.
 * - `isCounted`: `most` applies. It does not to a fence device, to a resource that may start before a fencing (`requires`), or to one
 * that is found and stopped through its `container`.
 * - `isCountedOnline`: `most` applies at least to the nodes that are online. `requires` does not lift that.
 * - `recoverable`: the highest role that `no-quorum-policy` lets a partition without quorum recover.
 * - `locations`, `tickets`, `unowned`, `opposites`: the constraints on the resource and on its parents.
 */
export type Limits = Rec & {
  readonly numbers: SortedSet<number | null>
  readonly most: SortedMap<number, number>
  readonly isCounted: boolean
  readonly isCountedOnline: boolean
  readonly fencing: boolean
  readonly needsQuorum: boolean
  readonly recoverable: number
  readonly probes: boolean
  readonly locations: List<Location>
  readonly tickets: List<Ticket>
  readonly unowned: List<Ticket>
  readonly opposites: List<Opposites>
}

export const LimitsShape: RecordShape = {
  kind: 'record',
  name: 'Limits',
  tag: false,
  fields: [
    { name: 'numbers', shape: { kind: 'set', of: { kind: 'option', of: { kind: 'int' } } } },
    { name: 'most', shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'int' } } },
    { name: 'isCounted', shape: { kind: 'bool' } },
    { name: 'isCountedOnline', shape: { kind: 'bool' } },
    { name: 'fencing', shape: { kind: 'bool' } },
    { name: 'needsQuorum', shape: { kind: 'bool' } },
    { name: 'recoverable', shape: { kind: 'int' } },
    { name: 'probes', shape: { kind: 'bool' } },
    { name: 'locations', shape: { kind: 'list', of: LocationShape } },
    { name: 'tickets', shape: { kind: 'list', of: TicketShape } },
    { name: 'unowned', shape: { kind: 'list', of: TicketShape } },
    { name: 'opposites', shape: { kind: 'list', of: OppositesShape } },
  ],
}

const Limits$ = maker<Limits>(
  'numbers',
  'most',
  'isCounted',
  'isCountedOnline',
  'fencing',
  'needsQuorum',
  'recoverable',
  'probes',
  'locations',
  'tickets',
  'unowned',
  'opposites',
)

/** The limits of a configured primitive. */
export function limitsOf(cib: Cib, name2: string): Limits {
  const family = lineage(
    cib,
    min(
      new List<number>(indices(cib.resources).items.filter(e => itemAt(cib.resources, e, '38:74').name === name2)),
      '38:29',
    ),
  )
  const entry = itemAt(cib.resources, max(family, '39:29'), '39:15')
  const top = itemAt(cib.resources, min(family, '40:27'), '40:13')
  const clone = metaAttributes(cib, setOf<number>([min(family, '41:37')]))
  const instances: number = top.sort === 'Clone' ? Math.max(0, scoreValue(clone, 'clone-max', size(cib.nodes))) : 1
  const isUnique = top.sort === 'Clone' && isGloballyUnique(cib, top, clone)
  const isPromotable = top.sort === 'Clone' && boolValue(clone, 'promotable', false)
  const meta = merge(clone, metaAttributes(cib, family))
  const requires = textValue(meta, 'requires', '')
  const fencing = isFencingEnabled(cib)
  const isCountedOnline = entry.class !== 'stonith' && !has(meta, '#container')
  return Limits$({
    numbers: isUnique
      ? setOf<number | null>(range(0, int(instances - 1, '50:56'), '50:50').items.map(i => i))
      : setOf<number | null>([null]),
    most: mapOf<number, number>(
      [
        [started, isUnique ? 1 : instances],
        [
          promoted,
          isPromotable ? Math.max(0, scoreValue(clone, 'promoted-max', scoreValue(clone, 'master-max', 1))) : 0,
        ],
      ],
    ),
    isCounted: isCountedOnline && !(fencing && among<string>(requires, 'quorum', 'nothing')),
    isCountedOnline,
    fencing,
    needsQuorum: requires !== 'nothing' && quorumPolicyOf(cib) !== 'ignore',
    recoverable: recoverableRole(cib),
    probes: boolValue(merged(cib.settings, emptyContext), 'enable-startup-probes', true),
    locations: locationsOn(cib, family),
    tickets: new List<Ticket>(dependencies(cib).items.filter(t => has(family, t.resource))),
    unowned: new List<Ticket>(unownedIn(cib).items.filter(t2 => has(family, t2.resource))),
    opposites: new List<Opposites>(oppositesIn(cib).items.filter(o => has(family, o.waiter.resource))),
  })
}

export function isFencingEnabled(cib: Cib): boolean {
  const options = merged(cib.settings, emptyContext)
  return boolValue(options, 'fencing-enabled', boolValue(options, 'stonith-enabled', true))
}

export function quorumPolicyOf(cib: Cib): string {
  return textValue(merged(cib.settings, emptyContext), 'no-quorum-policy', 'stop')
}

export function recoverableRole(cib: Cib): number {
  return get(mapOf<string, number>([['freeze', promoted], ['demote', started]]), quorumPolicyOf(cib)) ?? stopped
}

export function contextOf(entry: ResourceEntry): RuleContext {
  return alter(emptyContext, { class: entry.class, provider: entry.provider, type: entry.type })
}

/** The meta-attributes of the innermost of these nested resources. */
export function metaAttributes(cib: Cib, family: SortedSet<number>): SortedMap<string, Value> {
  const context = contextOf(itemAt(cib.resources, max(family, '82:41'), '82:27'))
  let all: SortedMap<string, Value> = merged(cib.resourceDefaults, context)
  for (const e of family.items) {
    all = merge(all, merged(itemAt(cib.resources, e, '84:41').meta, context))
  }
  return all
}

/** The values of `on-fail` among the operations of one name. An empty text stands for the default. */
export function onFailValues(cib: Cib, entry: ResourceEntry, task: string): SortedSet<string> {
  const context = alter(contextOf(entry), { operation: task })
  const usual = textValue(merged(cib.operationDefaults, context), 'on-fail', '')
  const own = setOf<string>(
    entry.operations.items.filter(o => o.name === task).map(
      o => textValue(merge(merged(o.blocks, context), o.values), 'on-fail', usual)
    ),
  )
  return size(own) === 0 || task === taskMonitor ? union(own, setOf<string>([usual])) : own
}

/**
 * Whether an action, as opposed to a recurring monitor, has `on-fail=ignore`, or is a stop that the resource's container completes.
 */
export function isFailureWaived(cib: Cib, name2: string, task: string): boolean {
  const named = new List<number>(
    indices(cib.resources).items.filter(e => itemAt(cib.resources, e, '102:56').name === name2),
  )
  if (size(named) === 0) {
    return false
  }
  const entry = itemAt(cib.resources, itemAt(named, 0, '104:29'), '104:15')
  const context = alter(contextOf(entry), { operation: task, interval: 0 })
  const own = first(
    new List<SortedMap<string, Value>>(
      entry.operations.items.filter(o => o.name === task && o.interval === 0).map(
        o => merge(merged(o.blocks, context), o.values)
      ),
    ),
  ) ??
    emptyMap<string, Value>()
  return among<string>(
    textValue(merge(merged(cib.operationDefaults, context), own), 'on-fail', ''),
    'ignore',
    'nothing',
  ) ||
    task === taskStop && has(metaAttributes(cib, lineage(cib, itemAt(named, 0, '111:80'))), '#container')
}

export function locationsOn(cib: Cib, family: SortedSet<number>): List<Location> {
  let all: List<Location> = List.of<Location>()
  for (const constraint of cib.constraints.items) {
    matched: {
      if (constraint.kind === 'Places') {
        const { _1: l } = constraint
        if (has(family, l.resource)) {
          all = append(all, l)
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return all
}

/** The score that a location gives a node in every role, if it applies there. */
export function scoreOn(l: Location, node: NodeEntry): number | null {
  const attributes = attributesOf(node)
  if (among<number>(l.role, stopped, promoted) || !holdsOn(l.rule, attributes)) {
    return null
  }
  const name2 = l.attribute
  if (name2 === null) return l.score
  return has(attributes, name2) ? valueAt(attributes, name2, '128:46').score : null
}

/** Whether `resource-discovery=exclusive` confines the resource to other nodes. */
export function isConfinedElsewhere(limits: Limits, node: NodeEntry): boolean {
  const exclusive = new List<Location>(limits.locations.items.filter(l => l.discovery === 'exclusive'))
  return size(exclusive) !== 0 && exclusive.items.every(l2 => scoreOn(l2, node) === null)
}

export function isBannedFrom(limits: Limits, node: NodeEntry): boolean {
  return isConfinedElsewhere(limits, node) ||
    limits.locations.items.some(l => (scoreOn(l, node) ?? 0) <= negate(infinity))
}

export function isProbedOn(limits: Limits, node: NodeEntry): boolean {
  return limits.probes &&
    !isConfinedElsewhere(limits, node) &&
    !limits.locations.items.some(l => l.discovery === 'never' && scoreOn(l, node) !== null)
}
