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
import { type Announce, AnnounceShape, type Cluster } from '../../cluster/messages.ts'
import { promotable, sized, withAddress } from '../../cluster/models/cibs.ts'
import { failed } from '../../cluster/outcomes.ts'

/**
 * Checks the fifth guarantee (`cluster/disruptions`) on an ordinary day: operators' commands, and resources that fail, recover, or are
 * stopped and started by hand. The models derived from `ClusterGuarantees` (cluster/models/combined-faults) check it under faults.
 */

const file = 'spec/cluster/models/ordinary-day.mu'

/**
 * A promotable clone, and an address that starts after its promotion.
 * (spec/cluster/models/ordinary-day.mu:21)
 */
export function database(count: number): Cluster {
  return withAddress(promotable(sized(count), false))
}

export interface FailureFoundConfig {}

export interface FailureFoundState {
  readonly ever: boolean
  readonly armed: SortedSet<Named>
}

type FailureFoundGiven = Given<FailureFoundConfig>
type FailureFoundReading = Reading<FailureFoundConfig, FailureFoundState>
type FailureFoundWork = Work<FailureFoundConfig, FailureFoundState>

/** The state before `start`. */
function fresh(): FailureFoundState {
  return {
    ever: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: FailureFoundState): Open<FailureFoundState> {
  return {
    ever: state.ever,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<FailureFoundWork> {
  return match<string, Reaction<FailureFoundWork>>(name)
    .with('start', () => () => {})
    .with('Announce', () => (x, { body, at }) => onAnnounce(x, body as Announce, at))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/models/ordinary-day.mu:69 */
function onAnnounce(x: FailureFoundWork, { word: msg }: Announce, node: NodeId): void {
  const { state } = x
  matched: {
    if (msg.kind === 'Ran') {
      const { job, ending } = msg
      if (x.asked(0, job.interval > 0 && failed(job, ending))) {
        state.ever = x.wrote(1, true)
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
  /* 0 */ { kind: 'where', file, line: 70, column: 48, text: 'job.interval > 0 and failed(job, ending)' },
  /* 1 */ { kind: 'assign', file, line: 71, column: 7, text: 'ever := true', field: 'ever' },
]

const rules: Rules<FailureFoundConfig, FailureFoundState> = {
  state: [
    { name: 'ever', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<FailureFoundState, Open<FailureFoundState>>(before, write),
}

/** Records whether a recurring monitor has reported a failure. (spec/cluster/models/ordinary-day.mu:65) */
export const FailureFound: Machine<FailureFoundConfig, FailureFoundState> = {
  kind: 'monitor',
  name: 'FailureFound',
  module: 'cluster/models/ordinary-day',
  hash: 'cf658fe25f9b23b049da21d40cef525e2f91f2b9cbdee906580cc36704bf1b6c',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [AnnounceShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
