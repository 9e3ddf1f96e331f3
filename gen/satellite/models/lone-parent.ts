// Written by `npm run gen` from spec/satellite/models/lone-parent.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet, size } from '../../../src/core/ops.ts'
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
import { type ParentMessage, type ParentMulticast, ParentMulticastShape } from '../../satellite/messages.ts'
import { newcomer, ringId } from '../../satellite/models/bench.ts'

/** Models of one parent whose satellites never answer. */

const file = 'spec/satellite/models/lone-parent.mu'

const SyncSummary$ = maker<ParentMessage>('kind', 'ring', 'round', 'stance')

export function staleReports(): SortedSet<ParentMessage> {
  return setOf<ParentMessage>(
    [
      SyncSummary$({ kind: 'Brings', ring: ringId(0), round: 0, stance: newcomer() }),
      SyncSummary$({ kind: 'Brings', ring: ringId(1), round: 7, stance: newcomer() }),
    ],
  )
}

export interface UsefulRetriesConfig {}

export interface UsefulRetriesState {
  readonly armed: SortedSet<Named>
}

type UsefulRetriesGiven = Given<UsefulRetriesConfig>
type UsefulRetriesReading = Reading<UsefulRetriesConfig, UsefulRetriesState>
type UsefulRetriesWork = Work<UsefulRetriesConfig, UsefulRetriesState>

/** The state before `start`. */
function fresh(): UsefulRetriesState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: UsefulRetriesState): Open<UsefulRetriesState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<UsefulRetriesWork> {
  return match<string, Reaction<UsefulRetriesWork>>(name)
    .with('start', () => () => {})
    .with('Tell', () => (x, { body, at }) => onParentMulticast(x, body as ParentMulticast, at))
    .otherwise(() => ignoring('not handled here'))
}

function onParentMulticast(x: UsefulRetriesWork, { word: content }: ParentMulticast, node: NodeId): void {
  if (content.kind === 'Retry') {
    const { satellites } = content
    x.assert(0, 'retriesSome', size(satellites) !== 0)
  } else {}
}

const settings: Settings<UsefulRetriesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 10, column: 62, text: 'satellites != {}' },
]

const rules: Rules<UsefulRetriesConfig, UsefulRetriesState> = {
  state: [],
  fresh,
  react,
  draft: (before, write) => produce<UsefulRetriesState, Open<UsefulRetriesState>>(before, write),
}

/** While satellites are absent, no period of the retry timer is wasted. */
export const UsefulRetries: Machine<UsefulRetriesConfig, UsefulRetriesState> = {
  kind: 'monitor',
  name: 'UsefulRetries',
  module: 'satellite/models/lone-parent',
  hash: $hashes['satellite/models/lone-parent.UsefulRetries'],
  imports: '09d1fbf295a2313a',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [ParentMulticastShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
