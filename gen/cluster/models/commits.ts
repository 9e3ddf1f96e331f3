// Written by `npm run gen` from spec/cluster/models/commits.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptyMap, emptySet, pairs, put } from '../../../src/core/ops.ts'
import { quickStep } from '../../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../../src/core/reduce.ts'
import { type SortedMap, type SortedSet, same } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type InForce, InForceShape } from '../../cluster/properties.ts'
import { type Revision, RevisionShape } from '../../cluster/revisions.ts'
import { $hashes } from '../../hashes.ts'

/**
 * Checks `cluster/replication/commits`: a change that a fault interrupts does not appear after the cluster has done without it.
 */

const file = 'spec/cluster/models/commits.mu'

export interface NoRevivalConfig {}

export interface NoRevivalState {
  readonly used: SortedMap<number, Revision>
  readonly armed: SortedSet<Named>
}

type NoRevivalGiven = Given<NoRevivalConfig>
type NoRevivalReading = Reading<NoRevivalConfig, NoRevivalState>
type NoRevivalWork = Work<NoRevivalConfig, NoRevivalState>

/** The state before `start`. */
function fresh(): NoRevivalState {
  return {
    used: emptyMap<number, Revision>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: NoRevivalState): Open<NoRevivalState> {
  return {
    used: state.used,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<NoRevivalWork> {
  return match<string, Reaction<NoRevivalWork>>(name)
    .with('start', () => () => {})
    .with('InForce', () => (x, { body, at }) => onInForce(x, body as InForce, at))
    .otherwise(() => ignoring('not handled here'))
}

function onInForce(x: NoRevivalWork, { ring, revision }: InForce, node: NodeId): void {
  const { state } = x
  x.assert(
    0,
    'neverRevived',
    pairs(state.used).every(([seq, earlier]) => seq >= ring.seq || same(revision, earlier) || revision.ring.seq >= seq),
  )
  const key = ring.seq
  state.used = x.wrote(1, put(state.used, key, revision))
}

const settings: Settings<NoRevivalConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 16, column: 26, text: 'forall seq, earlier in used: seq >= ring.seq or revision == earlier or revision.ring.seq >= seq' },
  /* 1 */ { kind: 'assign', file, line: 17, column: 5, text: 'used[ring.seq] := revision', field: 'used' },
]

const rules: Rules<NoRevivalConfig, NoRevivalState> = {
  state: [
    { name: 'used', shape: { kind: 'map', key: { kind: 'int' }, of: RevisionShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<NoRevivalState, Open<NoRevivalState>>(before, write),
}

/** A quorate ring uses the revision of each earlier one, or a revision that was made since. */
export const NoRevival: Machine<NoRevivalConfig, NoRevivalState> = {
  kind: 'monitor',
  name: 'NoRevival',
  module: 'cluster/models/commits',
  hash: $hashes['cluster/models/commits.NoRevival'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [InForceShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
