// Written by `npm run gen` from spec/satellite/models/late-messages.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet, size, union } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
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
import { type Rec, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import {
  type Hello,
  HelloShape,
  type SequenceNumber,
  SequenceNumberShape,
  type Welcome,
  WelcomeShape,
} from '../../satellite/satellite.ts'

/**
 * Sessions with all that can arrive late from an earlier session, ring or daemon.
 *
 * Each session has a connection with keys of its own, so its messages are neither repeated nor reordered. But either end may give a
 * connection up while the other still uses it, and its messages then arrive at any later time. An attempt to connect may also be
 * overtaken by later ones, and a parent's multicast may be delivered on a later ring.
 */

const file = 'spec/satellite/models/late-messages.mu'
const { $oneOf } = partialOps(file)

/** The `Hello` of any earlier session of this parent arrives, even of an earlier daemon. */
export type RepeatHello = Rec & { readonly kind: 'RepeatHello'; readonly satellite: NodeId }

export const RepeatHelloShape: RecordShape = {
  kind: 'record',
  name: 'RepeatHello',
  tag: true,
  fields: [{ name: 'satellite', shape: { kind: 'node' } }],
}

const Hello$ = maker<Hello>('kind', 'bond')

export interface OldSessionsConfig {}

export interface OldSessionsState {
  readonly epochs: SortedSet<SequenceNumber>
  readonly repeated: SequenceNumber | null
  readonly armed: SortedSet<Named>
}

type OldSessionsGiven = Given<OldSessionsConfig>
type OldSessionsReading = Reading<OldSessionsConfig, OldSessionsState>
type OldSessionsWork = Work<OldSessionsConfig, OldSessionsState>

/** The state before `start`. */
function fresh(): OldSessionsState {
  return {
    epochs: emptySet<SequenceNumber>(),
    repeated: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: OldSessionsState): Open<OldSessionsState> {
  return {
    epochs: state.epochs,
    repeated: state.repeated,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<OldSessionsWork> {
  return match<string, Reaction<OldSessionsWork>>(name)
    .with('start', () => () => {})
    .with('Welcome', () => (x, { body }) => onWelcome(x, body as Welcome))
    .with('RepeatHello', () => (x, { body }) => onRepeatHello(x, body as RepeatHello))
    .otherwise(() => ignoring('not handled here'))
}

function onWelcome(x: OldSessionsWork, { bond: epoch }: Welcome): void {
  const { state } = x
  state.epochs = x.wrote(0, union(state.epochs, setOf<SequenceNumber>([epoch])))
}

function onRepeatHello(x: OldSessionsWork, { satellite }: RepeatHello): void {
  const { state } = x
  if (!x.asked(1, size(state.epochs) !== 0)) return x.refuse(1) // this parent has had no session
  state.repeated = x.wrote(2, $oneOf(setOf<SequenceNumber | null>(state.epochs.items.map(epoch => epoch)), '25:17'))
  const epoch2 = state.repeated
  if (epoch2 !== null) {
    x.send(Hello$({ kind: 'Hello', bond: epoch2 }), satellite)
  } else {}
}

const settings: Settings<OldSessionsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 22, column: 23, text: 'epochs := epochs + { epoch }', field: 'epochs' },
  /* 1 */ { kind: 'when', file, line: 24, column: 10, text: 'epochs != {}', reason: 'this parent has had no session' },
  /* 2 */ { kind: 'assign', file, line: 25, column: 5, text: 'repeated := oneOf({ Some(epoch) for epoch in epochs })', field: 'repeated' },
]

const rules: Rules<OldSessionsConfig, OldSessionsState> = {
  state: [
    { name: 'epochs', shape: { kind: 'set', of: SequenceNumberShape }, durable: true },
    { name: 'repeated', shape: { kind: 'option', of: SequenceNumberShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<OldSessionsState, Open<OldSessionsState>>(before, write),
}

export const OldSessions: Machine<OldSessionsConfig, OldSessionsState, {
  hears: RepeatHello,
  emits: never,
  messages: Welcome | Hello,
}> = {
  kind: 'machine',
  name: 'OldSessions',
  module: 'satellite/models/late-messages',
  hash: $hashes['satellite/models/late-messages.OldSessions'],
  imports: 'bcd81133017f0ec0',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [WelcomeShape],
  hears: [RepeatHelloShape],
  sends: [HelloShape],
  emits: [],
  sites,
  choosesAt: 'spec/satellite/models/late-messages.mu:25',
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
