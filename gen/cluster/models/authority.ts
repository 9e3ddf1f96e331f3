// Written by `npm run gen` from spec/cluster/models/authority.mu. Do not edit.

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
import { type FirstCib, FirstCibShape } from '../../cluster/messages.ts'
import {
  type HeirsChanged,
  HeirsChangedShape,
  type HeirsFound,
  HeirsFoundShape,
} from '../../cluster/replication/claims.ts'
import { $hashes } from '../../hashes.ts'

/**
 * Checks `cluster/authority`: whichever nodes are lost, a ring that acts has each acknowledged change (`neverMissed`), and none is ever
 * kept aside. cluster/mutants/authority leaves out each clause.
 */

const file = 'spec/cluster/models/authority.mu'

const HeirsFound$ = maker<HeirsFound>('kind', 'heirs', 'revision')

export interface HeirsRecordConfig {}

export interface HeirsRecordState {
  readonly recorded: HeirsChanged | null
  readonly armed: SortedSet<Named>
}

type HeirsRecordGiven = Given<HeirsRecordConfig>
type HeirsRecordReading = Reading<HeirsRecordConfig, HeirsRecordState>
type HeirsRecordWork = Work<HeirsRecordConfig, HeirsRecordState>

/** The state before `start`. */
function fresh(): HeirsRecordState {
  return {
    recorded: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: HeirsRecordState): Open<HeirsRecordState> {
  return {
    recorded: state.recorded,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<HeirsRecordWork> {
  return match<string, Reaction<HeirsRecordWork>>(name)
    .with('start', () => () => {})
    .with('HeirsChanged', () => (x, { body }) => onHeirsChanged(x, body as HeirsChanged))
    .with('FirstCib', () => x => onFirstCib(x))
    .otherwise(() => ignoring('not handled here'))
}

function onHeirsChanged(x: HeirsRecordWork, now: HeirsChanged): void {
  const { state } = x
  state.recorded = x.wrote(0, now)
}

function onFirstCib(x: HeirsRecordWork): void {
  const { state } = x
  const it = state.recorded
  if (it !== null) {
    x.emit(HeirsFound$({ kind: 'HeirsFound', heirs: it.heirs, revision: it.revision }))
  } else {}
}

const settings: Settings<HeirsRecordConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 24, column: 28, text: 'recorded := Some(now)', field: 'recorded' },
]

const rules: Rules<HeirsRecordConfig, HeirsRecordState> = {
  state: [
    { name: 'recorded', shape: { kind: 'option', of: HeirsChangedShape }, durable: true },
  ],
  fresh,
  react,
  draft: (before, write) => produce<HeirsRecordState, Open<HeirsRecordState>>(before, write),
}

/** Stands in for the runtime's record of the heirs, at its most generous: the next daemon always finds it. */
export const HeirsRecord: Machine<HeirsRecordConfig, HeirsRecordState, {
  hears: HeirsChanged | FirstCib,
  emits: HeirsFound,
  messages: never,
}> = {
  kind: 'machine',
  name: 'HeirsRecord',
  module: 'cluster/models/authority',
  hash: $hashes['cluster/models/authority.HeirsRecord'],
  imports: '0993775bcbc0f240',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [HeirsChangedShape, FirstCibShape],
  sends: [],
  emits: [HeirsFoundShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
