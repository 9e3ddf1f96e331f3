// Written by `npm run gen` from spec/ticket/models/convergence.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet, without } from '../../../src/core/ops.ts'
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
import { type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { type Renewing, RenewingShape, type Update, UpdateShape } from '../../ticket/messages.ts'

/**
 * Members that miss a grant or a revoke, checked against `ticket/properties/convergence`. Nodes 1 and 2 are sites, and 3 is the
 * arbitrator. Site 1 owns the ticket when a search begins. Each event of a schedule happens at any time.
 */

const file = 'spec/ticket/models/convergence.mu'

const Update$ = maker<Update>('kind', 'term', 'validFor')

export interface BoothdUpdatesConfig {}

export interface BoothdUpdatesState {
  readonly armed: SortedSet<Named>
}

type BoothdUpdatesGiven = Given<BoothdUpdatesConfig>
type BoothdUpdatesReading = Reading<BoothdUpdatesConfig, BoothdUpdatesState>
type BoothdUpdatesWork = Work<BoothdUpdatesConfig, BoothdUpdatesState>

/** The state before `start`. */
function fresh(): BoothdUpdatesState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: BoothdUpdatesState): Open<BoothdUpdatesState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<BoothdUpdatesWork> {
  return match<string, Reaction<BoothdUpdatesWork>>(name)
    .with('start', () => () => {})
    .with('Renewing', () => x => onRenewing(x))
    .otherwise(() => ignoring('not handled here'))
}

function onRenewing(x: BoothdUpdatesWork): void {
  const { self } = x
  x.send(Update$({ kind: 'Update', term: 0, validFor: 0 }), without(setOf<NodeId>([1, 2, 3]), setOf<NodeId>([self])))
}

const settings: Settings<BoothdUpdatesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = []

const rules: Rules<BoothdUpdatesConfig, BoothdUpdatesState> = {
  state: [],
  fresh,
  react,
  draft: (before, write) => produce<BoothdUpdatesState, Open<BoothdUpdatesState>>(before, write),
}

/** An owner that is a boothd also sends an update at each renewal. */
export const BoothdUpdates: Machine<BoothdUpdatesConfig, BoothdUpdatesState, {
  hears: Renewing,
  emits: never,
  messages: Update,
}> = {
  kind: 'machine',
  name: 'BoothdUpdates',
  module: 'ticket/models/convergence',
  hash: $hashes['ticket/models/convergence.BoothdUpdates'],
  imports: '385c65a29afdd094',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [RenewingShape],
  sends: [UpdateShape],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
