// Written by `npm run gen` from spec/cluster/models/ordinary-day.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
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
import type { SortedSet } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type Announce,
  AnnounceShape,
  type CancelRecurring,
  CancelRecurringShape,
  type Cluster,
} from '../../cluster/messages.ts'
import { promotable, sized, withAddress } from '../../cluster/models/cibs.ts'
import { failed } from '../../cluster/outcomes.ts'

/**
 * Checks the fifth guarantee (`cluster/disruptions`) on an ordinary day: operators' commands, and resources that fail, recover, or are
 * stopped and started by hand. The models derived from `ClusterGuarantees` (cluster/models/combined-faults) check it under faults.
 */

const file = 'spec/cluster/models/ordinary-day.mu'

/**
 * A promotable clone, and an address that starts after its promotion.
 * (spec/cluster/models/ordinary-day.mu:23)
 */
export function database(count: number): Cluster {
  return withAddress(promotable(sized(count), false))
}

export interface FailureFoundConfig {}

export interface FailureFoundState {
  readonly ever: boolean
  readonly cancelled: boolean
  readonly armed: SortedSet<Named>
}

type FailureFoundGiven = Given<FailureFoundConfig>
type FailureFoundReading = Reading<FailureFoundConfig, FailureFoundState>
type FailureFoundWork = Work<FailureFoundConfig, FailureFoundState>

/** The state before `start`. */
function fresh(): FailureFoundState {
  return {
    ever: false,
    cancelled: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: FailureFoundState): Open<FailureFoundState> {
  return {
    ever: state.ever,
    cancelled: state.cancelled,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<FailureFoundWork> {
  return match<string, Reaction<FailureFoundWork>>(name)
    .with('start', () => () => {})
    .with('CancelRecurring', () => (x, { at }) => onCancelRecurring(x, at))
    .with('Announce', () => (x, { body, at }) => onAnnounce(x, body as Announce, at))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/models/ordinary-day.mu:72 */
function onCancelRecurring(x: FailureFoundWork, node: NodeId): void {
  const { state } = x
  state.cancelled = x.wrote(0, true)
}

/** spec/cluster/models/ordinary-day.mu:73 */
function onAnnounce(x: FailureFoundWork, { word: msg }: Announce, node: NodeId): void {
  const { state } = x
  matched: {
    if (msg.kind === 'Ran') {
      const { job, ending } = msg
      if (x.asked(1, job.interval > 0 && failed(job, ending))) {
        state.ever = x.wrote(2, true)
        break matched
      }
    }
    {
      break matched
    }
  }
}

const settings: Settings<FailureFoundConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 72, column: 32, text: 'cancelled := true', field: 'cancelled' },
  /* 1 */ { kind: 'where', file, line: 74, column: 48, text: 'job.interval > 0 and failed(job, ending)' },
  /* 2 */ { kind: 'assign', file, line: 75, column: 7, text: 'ever := true', field: 'ever' },
]

const rules: Rules<FailureFoundConfig, FailureFoundState> = {
  state: [
    { name: 'ever', shape: { kind: 'bool' }, durable: false },
    { name: 'cancelled', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<FailureFoundState, Open<FailureFoundState>>(before, write),
}

/**
 * Records whether a recurring monitor has reported a failure, and whether maintenance mode has cancelled one.
 * (spec/cluster/models/ordinary-day.mu:67)
 */
export const FailureFound: Machine<FailureFoundConfig, FailureFoundState> = {
  kind: 'monitor',
  name: 'FailureFound',
  module: 'cluster/models/ordinary-day',
  hash: 'a0a6294f039263de2d09d22be4dea9b23334165a453f6c3c10967ab8c22ac23d',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [CancelRecurringShape, AnnounceShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
