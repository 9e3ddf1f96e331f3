// Written by `npm run gen` from spec/ticket/models/latency.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import { emptySet } from '../../../src/core/ops.ts'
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
import type { RecordShape } from '../../../src/core/shape.ts'
import { type Rec, type SortedSet, maker } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import {
  type Ack,
  AckShape,
  type Heartbeat,
  HeartbeatShape,
  type Rejected,
  RejectedShape,
} from '../../ticket/messages.ts'

/**
 * The registry's lease when messages take time.
 *
 * Two owners would need two majorities, and these share a voter. The first models therefore have only an owner (1) and that voter (2),
 * which keeps them small enough for all faults at once. The other site (3) is replaced by a rival that follows no rules. The later
 * models have three real members.
 */

const file = 'spec/ticket/models/latency.mu'

/** Input from the environment: the rival asks the voter for a lease, in a later term and without an election. */
export type Usurp = Rec & { readonly kind: 'Usurp' }

export const UsurpShape: RecordShape = { kind: 'record', name: 'Usurp', tag: true, fields: [] }

const Heartbeat$ = maker<Heartbeat>('kind', 'term', 'validFor', 'round', 'incarnation', 'holds')

export interface RivalConfig {}

export interface RivalState {
  readonly armed: SortedSet<Named>
}

type RivalGiven = Given<RivalConfig>
type RivalReading = Reading<RivalConfig, RivalState>
type RivalWork = Work<RivalConfig, RivalState>

/** The state before `start`. */
function fresh(): RivalState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: RivalState): Open<RivalState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<RivalWork> {
  return match<string, Reaction<RivalWork>>(name)
    .with('start', () => () => {})
    .with('Usurp', () => x => onUsurp(x))
    .with('Ack', () => ignoring('the property reads the voter\'s choice'))
    .with('Rejected', () => ignoring('the property reads the voter\'s choice'))
    .otherwise(() => ignoring('not handled here'))
}

function onUsurp(x: RivalWork): void {
  x.send(Heartbeat$({ kind: 'Heartbeat', term: 9, validFor: 0, round: 0, incarnation: 0, holds: null }), 2)
}

const settings: Settings<RivalConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = []

const rules: Rules<RivalConfig, RivalState> = {
  state: [],
  fresh,
  react,
  draft: (before, write) => produce<RivalState, Open<RivalState>>(before, write),
}

export const Rival: Machine<RivalConfig, RivalState, {
  hears: Usurp,
  emits: never,
  messages: Ack | Rejected | Heartbeat,
}> = {
  kind: 'machine',
  name: 'Rival',
  module: 'ticket/models/latency',
  hash: $hashes['ticket/models/latency.Rival'],
  imports: 'c75c1ab207c612c5',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [AckShape, RejectedShape],
  hears: [UsurpShape],
  sends: [HeartbeatShape],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
