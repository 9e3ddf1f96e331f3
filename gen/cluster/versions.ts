// Written by `npm run gen` from spec/cluster/versions.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { emptyMap, emptySet, has, keysOf, put, subset, union } from '../../src/core/ops.ts'
import { quickStep } from '../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  onlyFor,
  takeStep,
} from '../../src/core/reduce.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import {
  type Cluster,
  type ProtocolAgreed,
  ProtocolAgreedShape,
  type Reconfigured,
  ReconfiguredShape,
  type Synchronized,
  SynchronizedShape,
  ringNodesOf,
} from '../cluster/messages.ts'
import {
  type Deliver,
  DeliverShape,
  type Multicast,
  MulticastShape,
  type Payload,
  type Regular,
  RegularShape,
  type SyncDone,
  SyncDoneShape,
} from '../totem/types.ts'

/**
 * Detects members whose controller cannot work with this one.
 *
 * Versions 1 to 3 of the controllers' protocol each have their own process group, and a controller does nothing until every member of
 * its ring has reported in its group. A ring that mixes them with another version thus stalls on both sides. This machine only
 * identifies the cause: each member multicasts its `generation` on each new ring, and a mismatch is reported as `Incompatible`.
 *
 * Version 4 and all later ones share a group. Each member states its newest version in `RevisionOffer`, the first round of a ring, and
 * the ring uses the lowest of these (`Replicator.protocol`). A later version must keep that round as it is, and may send a new message or
 * decide differently only on a ring that uses it. It may store what an earlier version cannot read only after a ring with every node of
 * the cluster has used it. Nodes can then be upgraded one at a time, and go back until the last one has been upgraded.
 */

const file = 'spec/cluster/versions.mu'

/** A member uses another version. `None` means version 1 or 2. (spec/cluster/versions.mu:29) */
export type Incompatible = Rec & {
  readonly kind: 'Incompatible'
  readonly node: NodeId
  readonly version: number | null
}

/** spec/cluster/versions.mu:31 */
export type Foreign = Rec & { readonly version: number | null }

export const IncompatibleShape: RecordShape = {
  kind: 'record',
  name: 'Incompatible',
  tag: true,
  fields: [
    { name: 'node', shape: { kind: 'node' } },
    { name: 'version', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const ForeignShape: RecordShape = {
  kind: 'record',
  name: 'Foreign',
  tag: false,
  fields: [{ name: 'version', shape: { kind: 'option', of: { kind: 'int' } } }],
}

const GroupMcast$ = maker<Payload>('kind', 'group', 'pid', 'body', 'size')
const Multicast$ = maker<Multicast>('kind', 'payload')
const Foreign$ = maker<Foreign>('version')
const Incompatible$ = maker<Incompatible>('kind', 'node', 'version')

/**
 * Increment this whenever the messages or the decisions derived from them change. Version 5 adds `cluster/controller/time`.
 */
export const protocolVersion: number = 5

/** The oldest version that this one can work with. The group's name in `cluster/stacks` ends in this number. */
export const generation: number = 4

/**
 * These group names never change. An announcement carries the sender's generation in the process id field. Versions 1 and 2 announce
 * nothing, and share `unversionedGroup`.
 */
export const versionGroup: string = 'muster-version'

export const unversionedGroup: string = 'muster-resources'

/** The body of the announcement. Earlier releases of version 3 send an empty body, and ignore this one. */
export const ability: string = 'satellites'

export interface VersionsConfig {}

export interface VersionsState {
  /** The members of this ring that use another version. */
  readonly foreign: SortedMap<NodeId, Foreign>
  /** The members of this version whose release cannot run resources on satellites. */
  readonly unable: SortedSet<NodeId>
  /** The members of this ring, and the version that it uses. */
  readonly present: SortedSet<NodeId>
  readonly used: number
  /** The version that every node of the cluster has, as far as this daemon has seen. */
  readonly established: number
  readonly armed: SortedSet<Named>
}

type VersionsGiven = Given<VersionsConfig>
type VersionsReading = Reading<VersionsConfig, VersionsState>
type VersionsWork = Work<VersionsConfig, VersionsState>

/** The state before `start`. */
function fresh(): VersionsState {
  return {
    foreign: emptyMap<NodeId, Foreign>(),
    unable: emptySet<NodeId>(),
    present: emptySet<NodeId>(),
    used: generation,
    established: generation,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: VersionsState): Open<VersionsState> {
  return {
    foreign: state.foreign,
    unable: state.unable,
    present: state.present,
    used: state.used,
    established: state.established,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<VersionsWork> {
  return match<string, Reaction<VersionsWork>>(name)
    .with('start', () => () => {})
    .with('ProtocolAgreed', () => (x, { body }) => onProtocolAgreed(x, body as ProtocolAgreed))
    .with('Synchronized', () => (x, { body }) => onSynchronized(x, body as Synchronized))
    .with('Reconfigured', () => (x, { body }) => onReconfigured(x, body as Reconfigured))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('SyncDone', () => x => onSyncDone(x))
    .with('Deliver', () => onlyFor(
      'payload',
      ['GroupMcast'],
      'the message shows no other version',
      (x, { body }) => onDeliver(x, body as Deliver),
    ))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/versions.mu:45 */
function onProtocolAgreed(x: VersionsWork, { protocol }: ProtocolAgreed): void {
  const { state } = x
  state.used = x.wrote(3, protocol)
}

/** spec/cluster/versions.mu:46 */
function onSynchronized(x: VersionsWork, { cluster }: Synchronized): void {
  establish(x, cluster)
}

/** spec/cluster/versions.mu:47 */
function onReconfigured(x: VersionsWork, { cluster }: Reconfigured): void {
  establish(x, cluster)
}

/** spec/cluster/versions.mu:52 */
function onRegular(x: VersionsWork, { members }: Regular): void {
  const { state } = x
  state.present = x.wrote(4, members)
  state.foreign = x.wrote(5, emptyMap<NodeId, Foreign>())
  state.unable = x.wrote(6, emptySet<NodeId>())
}

/** spec/cluster/versions.mu:57 */
function onSyncDone(x: VersionsWork): void {
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: GroupMcast$({ kind: 'GroupMcast', group: versionGroup, pid: generation, body: ability, size: 10 }),
  }))
}

/** spec/cluster/versions.mu:61 */
function onDeliver(x: VersionsWork, { payload, from: peer }: Deliver): void {
  const { state } = x
  matched: {
    if (payload.kind === 'GroupMcast') {
      const { group, pid: version } = payload
      if (x.asked(7, group === versionGroup && version !== generation)) {
        note(x, peer, version)
        break matched
      }
    }
    if (payload.kind === 'GroupMcast') {
      const { group: group2, body: body2 } = payload
      if (x.asked(8, group2 === versionGroup && body2 === '')) {
        state.unable = x.wrote(9, union(state.unable, setOf<NodeId>([peer])))
        break matched
      }
    }
    if (payload.kind === 'GroupMcast') {
      const { group: group3 } = payload
      if (x.asked(10, group3 === unversionedGroup)) {
        note(x, peer, null)
        break matched
      }
    }
    {
      x.ignore('the message shows no other version')
      break matched
    }
  }
}

/** spec/cluster/versions.mu:48 */
function establish(x: VersionsWork, cluster: Cluster): void {
  const { state } = x
  state.established = x.wrote(
    0,
    subset(ringNodesOf(cluster), state.present) ? state.used : Math.min(state.established, state.used),
  )
}

/** spec/cluster/versions.mu:72 */
function note(x: VersionsWork, node: NodeId, version: number | null): void {
  const { state } = x
  if (!x.asked(1, !has(keysOf(state.foreign), node))) return // once on each ring
  state.foreign = x.wrote(2, put(state.foreign, node, Foreign$({ version })))
  x.emit(Incompatible$({ kind: 'Incompatible', node, version }))
}

const settings: Settings<VersionsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 49, column: 5, text: 'established := if ringNodesOf(cluster) subset present then used else min(established, used)', field: 'established' },
  /* 1 */ { kind: 'when', file, line: 73, column: 10, text: 'node not in keys(foreign)', reason: 'once on each ring' },
  /* 2 */ { kind: 'assign', file, line: 74, column: 5, text: 'foreign[node] := Foreign(version: version)', field: 'foreign' },
  /* 3 */ { kind: 'assign', file, line: 45, column: 33, text: 'used := protocol', field: 'used' },
  /* 4 */ { kind: 'assign', file, line: 53, column: 5, text: 'present := members', field: 'present' },
  /* 5 */ { kind: 'assign', file, line: 54, column: 5, text: 'foreign := {}', field: 'foreign' },
  /* 6 */ { kind: 'assign', file, line: 55, column: 5, text: 'unable := {}', field: 'unable' },
  /* 7 */ { kind: 'where', file, line: 63, column: 46, text: 'group == versionGroup and version != generation' },
  /* 8 */ { kind: 'where', file, line: 67, column: 43, text: 'group == versionGroup and body == ""' },
  /* 9 */ { kind: 'assign', file, line: 67, column: 83, text: 'unable := unable + { peer }', field: 'unable' },
  /* 10 */ { kind: 'where', file, line: 68, column: 40, text: 'group == unversionedGroup' },
]

const rules: Rules<VersionsConfig, VersionsState> = {
  state: [
    { name: 'foreign', shape: { kind: 'map', key: { kind: 'node' }, of: ForeignShape }, durable: false },
    { name: 'unable', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'present', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'used', shape: { kind: 'int' }, durable: false },
    { name: 'established', shape: { kind: 'int' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<VersionsState, Open<VersionsState>>(before, write),
}

/** spec/cluster/versions.mu:33 */
export const Versions: Machine<VersionsConfig, VersionsState, {
  hears: ProtocolAgreed | Synchronized | Reconfigured | Regular | SyncDone | Deliver,
  emits: Incompatible | Multicast,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Versions',
  module: 'cluster/versions',
  hash: '80920520d046545e7d736a9c67495d4e0d57c6350edb77a4d33abe0971e80d5c',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [ProtocolAgreedShape, SynchronizedShape, ReconfiguredShape, RegularShape, SyncDoneShape, DeliverShape],
  sends: [],
  emits: [IncompatibleShape, MulticastShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
