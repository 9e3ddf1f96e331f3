// Written by `npm run gen` from spec/ticket/models/late-messages.mu. Do not edit.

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
import { type SiteReported, SiteReportedShape, type WriteTicket, WriteTicketShape } from '../../ticket/messages.ts'

/**
 * The registry's lease when a message may arrive at any time, however many terms and restarts later.
 *
 * The invariants are the clauses of an inductive invariant of the lease. Together they say that a majority stays bound to the owner for
 * as long as it has the grant. Two majorities share a voter, so the searches need only an owner (1) and that voter (2).
 */

const file = 'spec/ticket/models/late-messages.mu'

const SiteReported$ = maker<SiteReported>('kind', 'status')

export interface PromptSiteConfig {}

export interface PromptSiteState {
  readonly longest: number
  readonly armed: SortedSet<Named>
}

type PromptSiteGiven = Given<PromptSiteConfig>
type PromptSiteReading = Reading<PromptSiteConfig, PromptSiteState>
type PromptSiteWork = Work<PromptSiteConfig, PromptSiteState>

/** The state before `start`. */
function fresh(): PromptSiteState {
  return {
    longest: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: PromptSiteState): Open<PromptSiteState> {
  return {
    longest: state.longest,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<PromptSiteWork> {
  return match<string, Reaction<PromptSiteWork>>(name)
    .with('start', () => () => {})
    .with('WriteTicket', () => (x, { body }) => onWriteTicket(x, body as WriteTicket))
    .otherwise(() => ignoring('not handled here'))
}

function onWriteTicket(x: PromptSiteWork, { granted, validFor, awaited }: WriteTicket): void {
  const { state } = x
  if (x.asked(0, granted)) {
    state.longest = x.wrote(1, Math.max(state.longest, validFor))
  }
  if (x.asked(2, awaited)) {
    x.emit(SiteReported$({ kind: 'SiteReported', status: 'AllStopped' }))
  }
}

const settings: Settings<PromptSiteConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 17, column: 8, text: 'granted' },
  /* 1 */ { kind: 'assign', file, line: 17, column: 18, text: 'longest := max(longest, validFor)', field: 'longest' },
  /* 2 */ { kind: 'if', file, line: 18, column: 8, text: 'awaited' },
]

const rules: Rules<PromptSiteConfig, PromptSiteState> = {
  state: [
    { name: 'longest', shape: { kind: 'duration' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<PromptSiteState, Open<PromptSiteState>>(before, write),
}

/** A cluster whose resources stop at once. */
export const PromptSite: Machine<PromptSiteConfig, PromptSiteState, {
  hears: WriteTicket,
  emits: SiteReported,
  messages: never,
}> = {
  kind: 'machine',
  name: 'PromptSite',
  module: 'ticket/models/late-messages',
  hash: $hashes['ticket/models/late-messages.PromptSite'],
  imports: 'f55c9abd797ff4cb',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [WriteTicketShape],
  sends: [],
  emits: [SiteReportedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
