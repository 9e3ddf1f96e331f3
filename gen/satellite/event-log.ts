// Written by `npm run gen` from spec/satellite/event-log.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { alter, dropKeys, emptyMap, emptySet, get, has, only, put, size, union, without } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { type List, type Rec, type SortedMap, type SortedSet, mapOf, same, setOf } from '../../src/core/value.ts'
import { type SequenceNumber, SequenceNumberShape, precedes } from '../satellite/satellite.ts'
import { type GroupPid, GroupPidShape, type Payload, PayloadShape, type Ring, RingShape } from '../totem/types.ts'

/**
 * The entries of a parent's event log (its replay buffer), and the index of process groups that determines their recipients. A satellite
 * receives only the traffic of groups in which it has a process, so its cost depends on the size of those groups, not of the cluster.
 */

const file = 'spec/satellite/event-log.mu'
const { div, int, itemAt, round, valueAt } = partialOps(file)

/**
 * The group membership of ring members and satellites: the processes of each node, and the nodes with a process in each group.
 */
export type Directory = Rec & {
  readonly byNode: SortedMap<NodeId, SortedSet<GroupPid>>
  readonly byGroup: SortedMap<string, SortedSet<NodeId>>
}

/** An event for satellites. */
export type LogEvent =
  | Rec & {
    readonly kind: 'Said'
    readonly payload: Payload
    readonly from: NodeId
    readonly number: number
    /** firstEpoch */ readonly born: SequenceNumber | null
    readonly audience: SortedSet<NodeId>
  }
  | Rec & {
    readonly kind: 'Installed'
    readonly ring: Ring
    readonly members: SortedSet<NodeId>
    readonly directory: Directory
  }
  | Rec & {
    readonly kind: 'Introduced'
    readonly satellite: NodeId
    readonly ring: Ring
    readonly members: SortedSet<NodeId>
    readonly processes: SortedMap<NodeId, SortedSet<GroupPid>>
  }

/** An event with its sequence number. */
export type Entry = Rec & { /** sequence */ readonly place: SequenceNumber; /** event */ readonly news: LogEvent }

export const DirectoryShape: RecordShape = {
  kind: 'record',
  name: 'Directory',
  tag: false,
  fields: [
    { name: 'byNode', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: GroupPidShape } } },
    { name: 'byGroup', shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'set', of: { kind: 'node' } } } },
  ],
}

export const LogEventShape: EnumShape = {
  kind: 'enum',
  name: 'News',
  source: 'LogEvent',
  cases: [
    {
      name: 'Said',
      source: 'GroupDelivery',
      fields: [
        { name: 'payload', shape: PayloadShape },
        { name: 'from', shape: { kind: 'node' } },
        { name: 'number', shape: { kind: 'int' } },
        { name: 'born', source: 'firstEpoch', shape: { kind: 'option', of: SequenceNumberShape } },
        { name: 'audience', shape: { kind: 'set', of: { kind: 'node' } } },
      ],
    },
    {
      name: 'Installed',
      fields: [
        { name: 'ring', shape: RingShape },
        { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
        { name: 'directory', shape: DirectoryShape },
      ],
    },
    {
      name: 'Introduced',
      source: 'JoinSnapshot',
      fields: [
        { name: 'satellite', shape: { kind: 'node' } },
        { name: 'ring', shape: RingShape },
        { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
        { name: 'processes', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: GroupPidShape } } },
      ],
    },
  ],
}

export const EntryShape: RecordShape = {
  kind: 'record',
  name: 'Entry',
  tag: false,
  fields: [
    { name: 'place', source: 'sequence', shape: SequenceNumberShape },
    { name: 'news', source: 'event', shape: LogEventShape },
  ],
}

export function groupsOf(processes: SortedSet<GroupPid>): SortedSet<string> {
  return setOf<string>(processes.items.map(p => p.group))
}

export function processesOf(directory: Directory, node: NodeId): SortedSet<GroupPid> {
  return get(directory.byNode, node) ?? emptySet<GroupPid>()
}

export function nodesIn(directory: Directory, group: string): SortedSet<NodeId> {
  return get(directory.byGroup, group) ?? emptySet<NodeId>()
}

/** Replaces a node's processes. */
export function withProcesses(directory: Directory, node: NodeId, processes: SortedSet<GroupPid>): Directory {
  if (same(processes, processesOf(directory, node))) {
    return directory
  }
  let result: Directory = directory
  for (const group of without(groupsOf(processesOf(directory, node)), groupsOf(processes)).items) {
    const rest = without(nodesIn(directory, group), setOf<NodeId>([node]))
    if (size(rest) === 0) {
      result = alter(result, { byGroup: dropKeys(result.byGroup, setOf<string>([group])) })
    } else {
      result = alter(result, { byGroup: put(result.byGroup, group, rest) })
    }
  }
  for (const group2 of groupsOf(processes).items) {
    result = alter(result, {
      byGroup: put(result.byGroup, group2, union(nodesIn(directory, group2), setOf<NodeId>([node]))),
    })
  }
  if (size(processes) === 0) {
    result = alter(result, { byNode: dropKeys(result.byNode, setOf<NodeId>([node])) })
  } else {
    result = alter(result, { byNode: put(result.byNode, node, processes) })
  }
  return result
}

/** The membership of these groups. */
export function processesIn(directory: Directory, groups: SortedSet<string>): SortedMap<NodeId, SortedSet<GroupPid>> {
  let nodes: SortedSet<NodeId> = emptySet<NodeId>()
  for (const group of groups.items) {
    nodes = union(nodes, nodesIn(directory, group))
  }
  return mapOf<NodeId, SortedSet<GroupPid>>(
    nodes.items.map(n => [n, within_(valueAt(directory.byNode, n, '56:22'), groups)] as const),
  )
}

/**
 * The processes that are in these groups. Usually that is all of them, and returning `processes` itself lets logged snapshots share the
 * set.
 */
export function within_(processes: SortedSet<GroupPid>, groups: SortedSet<string>): SortedSet<GroupPid> {
  return processes.items.every(p => has(groups, p.group)) ? processes : only(processes, p2 => has(groups, p2.group))
}

/**
 * Partitions satellites by their sets of groups, so that each distinct `GroupSnapshot` is built and encoded once.
 */
export function byGroups(
  directory: Directory,
  satellites: SortedSet<NodeId>,
): SortedMap<SortedSet<string>, SortedSet<NodeId>> {
  let partition: SortedMap<SortedSet<string>, SortedSet<NodeId>> = emptyMap<SortedSet<string>, SortedSet<NodeId>>()
  for (const s of satellites.items) {
    const groups = groupsOf(processesOf(directory, s))
    partition = put(partition, groups, union(get(partition, groups) ?? emptySet<NodeId>(), setOf<NodeId>([s])))
  }
  return partition
}

export function groupOf(payload: Payload): string | null {
  if (payload.kind === 'ProcJoin') {
    const { group } = payload
    return group
  }
  if (payload.kind === 'ProcLeave') {
    const { group: group2 } = payload
    return group2
  }
  if (payload.kind === 'GroupMcast') {
    const { group: group3 } = payload
    return group3
  }
  if (payload.kind === 'GroupFragment') {
    const { group: group4 } = payload
    return group4
  }
  return null
}

/** Whether a payload is relayed to and from satellites. Only CPG messages are, and the `Note`s that models use. */
export function isRelayed(payload: Payload): boolean {
  return groupOf(payload) !== null || payload.kind === 'Note'
}

/** The payload size of an event, in bytes. All events but group messages and their fragments count as 0. */
export function weightOf(event: LogEvent): number {
  if (event.kind === 'Said' && event.payload.kind === 'GroupMcast') {
    const bytes = event.payload.size
    return bytes
  }
  if (event.kind === 'Said' && event.payload.kind === 'GroupFragment') {
    const bytes2 = event.payload.size
    return bytes2
  }
  return 0
}

/** The number of entries up to and including `sequence`, by binary search. */
export function countUpTo(entries: List<Entry>, sequence: SequenceNumber): number {
  let low: number = 0
  let high: number = size(entries)
  for (let turn = 0; low < high; turn++) {
    round(turn, 64, '96:3')
    const middle = div(int(low + high, '97:19'), 2, '97:18')
    if (precedes(sequence, itemAt(entries, middle, '98:27').place)) {
      high = middle
    } else {
      low = int(middle + 1, '98:86')
    }
  }
  return low
}

/** Whether the satellite is a recipient of the event. */
export function isFor(event: LogEvent, satellite: NodeId): boolean {
  if (event.kind === 'Said') {
    const { audience } = event
    return has(audience, satellite)
  }
  if (event.kind === 'Installed') return true
  const { satellite: joiner } = event
  return joiner === satellite
}

/** Whether the event is a message that the satellite has sent. */
export function isSentBy(event: LogEvent, satellite: NodeId): boolean {
  if (event.kind === 'Said') {
    const { from: from2, number: number2 } = event
    return from2 === satellite && number2 > 0
  }
  return false
}
