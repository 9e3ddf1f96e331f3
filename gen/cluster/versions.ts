// Written by `npm run gen` from spec/cluster/versions.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { emptyMap, emptySet, has, keysOf, put, union } from '../../src/core/ops.ts'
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
import { type Announced, AnnouncedShape } from '../cluster/messages.ts'
import { $hashes } from '../hashes.ts'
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

/** A member uses another version. `None` means version 1 or 2. */
export type Incompatible = Rec & {
  readonly kind: 'Incompatible'
  readonly node: NodeId
  readonly version: number | null
}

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

/** Increment this whenever the messages or the decisions derived from them change. */
export const protocolVersion: number = 11

/**
 * The version of the oldest release from which a rolling upgrade works. A ring with an older member does nothing.
 */
export const oldestProtocol: number = 8

/**
 * From this version on, activations pass the gate, members compare their plans, and a node pauses after failed promotions.
 */
export const gateProtocol: number = 9

/** From this version on, members keep transient attributes for offline nodes. */
export const offlineAttributesProtocol: number = 9

/**
 * From this version on, any member may unfence a node, also at an operator's request, and each call of `on` needs the members' consent.
 */
export const unfencingProtocol: number = 9

/** From this version on, members agree on the name of each node, and set the state of another cluster aside. */
export const identityProtocol: number = 9

/** From this version on, the gate remembers the highest role that each instance may have. */
export const rolesProtocol: number = 10

/** From this version on, a node stops the resources of a lost ticket if it cannot be fenced for them. */
export const deadManProtocol: number = 10

/** From this version on, an unacknowledged change is dropped once a quorate ring has done without it. */
export const commitProtocol: number = 10

/** From this version on, a cluster's first CIB gets all listed nodes, even with a dynamic nodelist. */
export const foundingProtocol: number = 10

/** From this version on, a node keeps its name from release 0.4.2 if any member knows that it does. */
export const keptNamesProtocol: number = 10

/** From this version on, a member can replace the mask of a transient attribute that a rule has begun to read. */
export const revealProtocol: number = 10

/** From this version on, members survive a plan that fails. */
export const fallbackProtocol: number = 10

/** From this version on, only the senior member's clock advances the time by which failures expire. */
export const seniorClockProtocol: number = 10

/** From this version on, deleted resources stop in the order of their former constraints. */
export const deletionProtocol: number = 10

/**
 * From this version on, a partition fences the ring nodes that may be its rivals before it gives up on a satellite.
 */
export const rivalsProtocol: number = 10

/** From this version on, members know which tickets a ticket member manages, and pass requests to it. */
export const ticketMembersProtocol: number = 10

/** From this version on, a planned probe whose result drops the history aborts the transition. */
export const repeatedProbeProtocol: number = 10

/**
 * From this version on, a fence device or a systemd unit moves by stop and start, whatever `allow-migrate` says.
 */
export const deviceMoveProtocol: number = 11

/**
 * From this version on, a resource that is renamed twice waits for the stop under its first name, and the dependents of a renamed
 * one do not migrate.
 */
export const successorsProtocol: number = 11

/** From this version on, a quorum of disks acknowledges a change. */
export const diskQuorumProtocol: number = 11

/** From this version on, a member reports its status in one message. */
export const oneReportProtocol: number = 11

/** From this version on, a site starts nothing on a lease that it has held since before a step of a clock. */
export const doubtedLeasesProtocol: number = 11

/** From this version on, a resource waits for its probe on a satellite that is in its grace period. */
export const openProbesProtocol: number = 11

/**
 * From this version on, the scheduler has the corrections that `formerPlans` of policy/state switches off, and the probe of a clone
 * that has all its promoted instances causes no further plan.
 */
export const correctedPlansProtocol: number = 11

/** From this version on, an operator can set a fail count. */
export const failCountProtocol: number = 11

/** The oldest version that shares the process group. The group's name in `cluster/stacks` ends in this number. */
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
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: VersionsState): Open<VersionsState> {
  return {
    foreign: state.foreign,
    unable: state.unable,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<VersionsWork> {
  return match<string, Reaction<VersionsWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => x => onRegular(x))
    .with('SyncDone', () => x => onSyncDone(x))
    .with('Deliver', () => onlyFor(
      'payload',
      ['GroupMcast'],
      'the message shows no other version',
      (x, { body }) => onDeliver(x, body as Deliver),
    ))
    .with('Announced', () => (x, { body }) => onAnnounced(x, body as Announced))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: VersionsWork): void {
  const { state } = x
  state.foreign = x.wrote(2, emptyMap<NodeId, Foreign>())
  state.unable = x.wrote(3, emptySet<NodeId>())
}

function onSyncDone(x: VersionsWork): void {
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: GroupMcast$({ kind: 'GroupMcast', group: versionGroup, pid: generation, body: ability, size: 10 }),
  }))
}

function onDeliver(x: VersionsWork, { payload, from: peer }: Deliver): void {
  const { state } = x
  matched: {
    if (payload.kind === 'GroupMcast') {
      const { group, pid: version } = payload
      if (x.asked(4, group === versionGroup && version !== generation)) {
        note(x, peer, version)
        break matched
      }
    }
    if (payload.kind === 'GroupMcast') {
      const { group: group2, body: body2 } = payload
      if (x.asked(5, group2 === versionGroup && body2 === '')) {
        state.unable = x.wrote(6, union(state.unable, setOf<NodeId>([peer])))
        break matched
      }
    }
    if (payload.kind === 'GroupMcast') {
      const { group: group3 } = payload
      if (x.asked(7, group3 === unversionedGroup)) {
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

function onAnnounced(x: VersionsWork, { word: msg, from: from2 }: Announced): void {
  if (!x.asked(8, msg.kind === 'Offers')) return x.refuse(8) // the message shows no older version
  if (msg.kind === 'Offers') {
    const { protocol: version } = msg
    if (!x.asked(9, version < oldestProtocol)) return x.refuse(9) // the message shows no older version
    note(x, from2, version)
  } else {}
}

function note(x: VersionsWork, node: NodeId, version: number | null): void {
  const { state } = x
  if (!x.asked(0, !has(keysOf(state.foreign), node))) return // once on each ring
  state.foreign = x.wrote(1, put(state.foreign, node, Foreign$({ version })))
  x.emit(Incompatible$({ kind: 'Incompatible', node, version }))
}

const settings: Settings<VersionsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 116, column: 10, text: 'node not in keys(foreign)', reason: 'once on each ring' },
  /* 1 */ { kind: 'assign', file, line: 117, column: 5, text: 'foreign[node] := Foreign(version: version)', field: 'foreign' },
  /* 2 */ { kind: 'assign', file, line: 93, column: 5, text: 'foreign := {}', field: 'foreign' },
  /* 3 */ { kind: 'assign', file, line: 94, column: 5, text: 'unable := {}', field: 'unable' },
  /* 4 */ { kind: 'where', file, line: 102, column: 46, text: 'group == versionGroup and version != generation' },
  /* 5 */ { kind: 'where', file, line: 106, column: 43, text: 'group == versionGroup and body == ""' },
  /* 6 */ { kind: 'assign', file, line: 106, column: 83, text: 'unable := unable + { peer }', field: 'unable' },
  /* 7 */ { kind: 'where', file, line: 107, column: 40, text: 'group == unversionedGroup' },
  /* 8 */ { kind: 'when', file, line: 112, column: 10, text: 'msg is RevisionOffer(_, _, _, version) and version < oldestProtocol', reason: 'the message shows no older version' },
  /* 9 */ { kind: 'when', file, line: 112, column: 53, text: 'version < oldestProtocol', reason: 'the message shows no older version' },
]

const rules: Rules<VersionsConfig, VersionsState> = {
  state: [
    { name: 'foreign', shape: { kind: 'map', key: { kind: 'node' }, of: ForeignShape }, durable: false },
    { name: 'unable', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<VersionsState, Open<VersionsState>>(before, write),
}

export const Versions: Machine<VersionsConfig, VersionsState, {
  hears: Regular | SyncDone | Deliver | Announced,
  emits: Incompatible | Multicast,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Versions',
  module: 'cluster/versions',
  hash: $hashes['cluster/versions.Versions'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [RegularShape, SyncDoneShape, DeliverShape, AnnouncedShape],
  sends: [],
  emits: [IncompatibleShape, MulticastShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
