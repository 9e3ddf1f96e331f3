// Written by `npm run gen` from spec/ticket/models/ticket.mu. Do not edit.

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
import { type SortedSet, maker } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { type GrantTicket, GrantTicketShape } from '../../ticket/messages.ts'

/**
 * Two sites and an arbitrator, with clocks. Site 1 owns the ticket when a search begins, and is then cut off. A site with `granted`
 * has the ticket in its CIB, and so runs the service.
 */

const file = 'spec/ticket/models/ticket.mu'

const GrantTicket$ = maker<GrantTicket>('kind', 'immediate')

export interface OperatorConfig {}

export interface OperatorState {
  readonly armed: SortedSet<Named>
}

type OperatorGiven = Given<OperatorConfig>
type OperatorReading = Reading<OperatorConfig, OperatorState>
type OperatorWork = Work<OperatorConfig, OperatorState>

/** The state before `start`. */
function fresh(): OperatorState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: OperatorState): Open<OperatorState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<OperatorWork> {
  return match<string, Reaction<OperatorWork>>(name)
    .with('start', () => x => onStart(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: OperatorWork): void {
  x.emit(GrantTicket$({ kind: 'GrantTicket', immediate: true }))
}

const settings: Settings<OperatorConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = []

const rules: Rules<OperatorConfig, OperatorState> = {
  state: [],
  fresh,
  react,
  draft: (before, write) => produce<OperatorState, Open<OperatorState>>(before, write),
}

/** An operator grants the ticket to this site as soon as it is up. */
export const Operator: Machine<OperatorConfig, OperatorState, { hears: never, emits: GrantTicket, messages: never }> = {
  kind: 'machine',
  name: 'Operator',
  module: 'ticket/models/ticket',
  hash: $hashes['ticket/models/ticket.Operator'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [],
  sends: [],
  emits: [GrantTicketShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
