// Written by `npm run gen` from spec/cluster/versions.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { emptyMap, emptySet, has, put } from '../../src/core/ops.ts'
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
import { type Rec, type SortedMap, type SortedSet, maker } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { type Announced, AnnouncedShape } from '../cluster/messages.ts'
import { $hashes } from '../hashes.ts'
import { type Regular, RegularShape } from '../totem/types.ts'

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

/** A member's protocol is `version`, which is too old. */
export type Incompatible = Rec & { readonly kind: 'Incompatible'; readonly node: NodeId; readonly version: number }

export const IncompatibleShape: RecordShape = {
  kind: 'record',
  name: 'Incompatible',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'version', shape: { kind: 'int' } }],
}

const Incompatible$ = maker<Incompatible>('kind', 'node', 'version')

/** Increment this whenever the messages or the decisions derived from them change. */
export const protocolVersion: number = 13

/** The version of the previous release. */
export const oldestProtocol: number = 12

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
    .with('Announced', () => (x, { body }) => onAnnounced(x, body as Announced))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: VersionsWork): void {
  const { state } = x
  state.foreign = x.wrote(0, emptyMap<NodeId, number>())
}

function onAnnounced(x: VersionsWork, { word: msg, from: from2 }: Announced): void {
  const { state } = x
  if (!x.asked(1, msg.kind === 'Offers')) return x.refuse(1) // the message shows no older version
  if (msg.kind === 'Offers') {
    const { protocol: version } = msg
    if (!x.asked(2, version < oldestProtocol)) return x.refuse(2) // the message shows no older version
    if (!x.asked(3, !has(state.foreign, from2))) return x.refuse(3) // once on each ring
    state.foreign = x.wrote(4, put(state.foreign, from2, version))
    x.emit(Incompatible$({ kind: 'Incompatible', node: from2, version }))
  } else {}
}

const settings: Settings<VersionsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 28, column: 16, text: 'foreign := {}', field: 'foreign' },
  /* 1 */ { kind: 'when', file, line: 30, column: 10, text: 'msg is RevisionOffer(_, _, _, version) and version < oldestProtocol', reason: 'the message shows no older version' },
  /* 2 */ { kind: 'when', file, line: 30, column: 53, text: 'version < oldestProtocol', reason: 'the message shows no older version' },
  /* 3 */ { kind: 'when', file, line: 31, column: 10, text: 'from not in foreign', reason: 'once on each ring' },
  /* 4 */ { kind: 'assign', file, line: 32, column: 5, text: 'foreign[from] := version', field: 'foreign' },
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
  hears: Regular | Announced,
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
  hears: [RegularShape, AnnouncedShape],
  sends: [],
  emits: [IncompatibleShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
