// Written by `npm run gen` from spec/cluster/versions.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { emptyMap, emptySet, has, put } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { quickStep } from '../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../src/core/reduce.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, maker, mapOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { type Announced, AnnouncedShape } from '../cluster/messages.ts'
import { $hashes } from '../hashes.ts'
import { type Deliver, DeliverShape, type Regular, RegularShape } from '../totem/types.ts'

/**
 * Detects members whose controller cannot work with this one.
 *
 * Each member states its newest version in `RevisionOffer`, the first round of a ring, and the ring uses the lowest of these
 * (`Replicator.protocol`). A later version must keep that round as it is, and may send a new message or decide differently only on a
 * ring that uses it. It may store what an earlier version cannot read only after a ring with every node of the cluster has used it.
 * Nodes can then be upgraded one at a time, and go back until the last one has been upgraded.
 *
 * A release shares a ring only with the one before it. A controller does nothing until every member of its ring has reported, and
 * no member reports on a ring with a still older one. Such a ring thus stalls on both sides, and this machine only names the cause.
 * The simulation (src/simulate/cluster/gate.test.ts) and the live scenario `incompatible_member` check that nothing is started or fenced.
 */

const file = 'spec/cluster/versions.mu'
const { valueAt } = partialOps(file)

/** A member's protocol is at most `version`, which is too old. */
export type Incompatible = Rec & { readonly kind: 'Incompatible'; readonly node: NodeId; readonly version: number }

export const IncompatibleShape: RecordShape = {
  kind: 'record',
  name: 'Incompatible',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'version', shape: { kind: 'int' } }],
}

const Incompatible$ = maker<Incompatible>('kind', 'node', 'version')

/** Increment this whenever the messages or the decisions derived from them change. */
export const protocolVersion: number = 12

/** The version of the previous release. */
export const oldestProtocol: number = 11

/**
 * Versions 1 to 3 send no `RevisionOffer` that this one receives, because they have process groups of their own.
 */
export const earlyGroups: SortedMap<string, number> = mapOf<string, number>(
  [['muster-resources', 2], ['muster-resources-3', 3]],
)

export interface VersionsConfig {}

export interface VersionsState {
  /** The members of this ring that are too old, with their versions. */
  readonly foreign: SortedMap<NodeId, number>
  readonly armed: SortedSet<Named>
}

type VersionsGiven = Given<VersionsConfig>
type VersionsReading = Reading<VersionsConfig, VersionsState>
type VersionsWork = Work<VersionsConfig, VersionsState>

/** The state before `start`. */
function fresh(): VersionsState {
  return {
    foreign: emptyMap<NodeId, number>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: VersionsState): Open<VersionsState> {
  return {
    foreign: state.foreign,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<VersionsWork> {
  return match<string, Reaction<VersionsWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => x => onRegular(x))
    .with('Deliver', () => (x, { body }) => onDeliver(x, body as Deliver))
    .with('Announced', () => (x, { body }) => onAnnounced(x, body as Announced))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: VersionsWork): void {
  const { state } = x
  state.foreign = x.wrote(2, emptyMap<NodeId, number>())
}

function onDeliver(x: VersionsWork, { payload, from: from2 }: Deliver): void {
  if (!x.asked(3, payload.kind === 'GroupMcast')) return x.refuse(3) // the message shows no older version
  if (payload.kind === 'GroupMcast') {
    const { group } = payload
    if (!x.asked(4, has(earlyGroups, group))) return x.refuse(4) // the message shows no older version
    note(x, from2, valueAt(earlyGroups, group, '34:16'))
  } else {}
}

function onAnnounced(x: VersionsWork, { word: msg, from: from2 }: Announced): void {
  if (!x.asked(5, msg.kind === 'Offers')) return x.refuse(5) // the message shows no older version
  if (msg.kind === 'Offers') {
    const { protocol: version } = msg
    if (!x.asked(6, version < oldestProtocol)) return x.refuse(6) // the message shows no older version
    note(x, from2, version)
  } else {}
}

function note(x: VersionsWork, node: NodeId, version: number): void {
  const { state } = x
  if (!x.asked(0, !has(state.foreign, node))) return // once on each ring
  state.foreign = x.wrote(1, put(state.foreign, node, version))
  x.emit(Incompatible$({ kind: 'Incompatible', node, version }))
}

const settings: Settings<VersionsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 41, column: 10, text: 'node not in foreign', reason: 'once on each ring' },
  /* 1 */ { kind: 'assign', file, line: 42, column: 5, text: 'foreign[node] := version', field: 'foreign' },
  /* 2 */ { kind: 'assign', file, line: 31, column: 16, text: 'foreign := {}', field: 'foreign' },
  /* 3 */ { kind: 'when', file, line: 33, column: 10, text: 'payload is GroupMcast(group, _, _, _) and group in earlyGroups', reason: 'the message shows no older version' },
  /* 4 */ { kind: 'when', file, line: 33, column: 52, text: 'group in earlyGroups', reason: 'the message shows no older version' },
  /* 5 */ { kind: 'when', file, line: 37, column: 10, text: 'msg is RevisionOffer(_, _, _, version) and version < oldestProtocol', reason: 'the message shows no older version' },
  /* 6 */ { kind: 'when', file, line: 37, column: 53, text: 'version < oldestProtocol', reason: 'the message shows no older version' },
]

const rules: Rules<VersionsConfig, VersionsState> = {
  state: [
    { name: 'foreign', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<VersionsState, Open<VersionsState>>(before, write),
}

export const Versions: Machine<VersionsConfig, VersionsState, {
  hears: Regular | Deliver | Announced,
  emits: Incompatible,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Versions',
  module: 'cluster/versions',
  hash: $hashes['cluster/versions.Versions'],
  imports: '86908adff0973def',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [RegularShape, DeliverShape, AnnouncedShape],
  sends: [],
  emits: [IncompatibleShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
