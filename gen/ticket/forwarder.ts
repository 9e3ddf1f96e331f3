// Written by `npm run gen` from spec/ticket/forwarder.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { alter, dropKeys, emptyMap, emptySet, has, keysOf, put, size, without } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { quickStep } from '../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../src/core/reduce.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'
import {
  type Answered,
  AnsweredShape,
  type Command,
  CommandShape,
  type Declined,
  DeclinedShape,
  type Delegate,
  DelegateShape,
  type Forward,
  ForwardShape,
  type Forwarded,
  ForwardedShape,
  type HandedOver,
  HandedOverShape,
  type HoldEnded,
  HoldEndedShape,
  type Obstacle,
  type Result,
  type RevokeCompleted,
  RevokeCompletedShape,
} from '../ticket/messages.ts'

/**
 * Delivers an operator's revoke or release to the owner of the ticket, and the end of a hold to all other members.
 *
 * In a normal run, `Delegate` makes this machine send `Forward`. The owner answers each copy with `Forwarded`: `Accepted` while its
 * resources stop, and then `Completed`. If no answer comes, the operator is redirected to the owner. `RegistryRevokes` and
 * `RegistryReleases` check that a forwarded command completes (`relinquished`).
 */

const file = 'spec/ticket/forwarder.mu'
const { delay, int, min, unmatched, valueAt } = partialOps(file)

/**
 * A command that has not completed. `owners` are the sites that may own the ticket, and `timeouts` counts the unanswered requests.
 */
export type PendingCommand = Rec & {
  readonly owners: SortedSet<NodeId>
  readonly term: number
  /** timeouts */ readonly silences: number
}

export const PendingCommandShape: RecordShape = {
  kind: 'record',
  name: 'Errand',
  source: 'PendingCommand',
  tag: false,
  fields: [
    { name: 'owners', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'term', shape: { kind: 'int' } },
    { name: 'silences', source: 'timeouts', shape: { kind: 'int' } },
  ],
}

const poll$ = maker<Poll>('kind', 'command')
const PendingCommand$ = maker<PendingCommand>('owners', 'term', 'silences')
const Redirect$ = maker<Result>('kind', 'owner')
const Answered$ = maker<Answered>('kind', 'result')
const NoTaker$ = maker<Obstacle>('kind')
const Declined$ = maker<Declined>('kind', 'obstacle')
const RevokeCompleted$ = maker<RevokeCompleted>('kind')
const HandedOver$ = maker<HandedOver>('kind')
const HoldEnded$ = maker<HoldEnded>('kind')
const Forward$ = maker<Forward>('kind', 'command', 'term')

export interface ForwarderConfig {
  readonly timeout: number
  /** The number of retransmissions. A boothd never answers. */
  readonly retries: number
  /** How often an owner that has accepted the command is asked whether it has completed. */
  readonly follow: number
}

export interface ForwarderState {
  /** outstanding */ readonly errands: SortedMap<Command, PendingCommand>
  readonly armed: SortedSet<Named>
}

type ForwarderGiven = Given<ForwarderConfig>
type ForwarderReading = Reading<ForwarderConfig, ForwarderState>
type ForwarderWork = Work<ForwarderConfig, ForwarderState>

type Poll = Rec & { readonly kind: 'poll'; readonly command: Command }
const poll = (command: Command): Poll => poll$({ kind: 'poll', command })

/** The state before `start`. */
function fresh(): ForwarderState {
  return {
    errands: emptyMap<Command, PendingCommand>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ForwarderState): Open<ForwarderState> {
  return {
    errands: state.errands,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<ForwarderWork> {
  return match<string, Reaction<ForwarderWork>>(name)
    .with('start', () => () => {})
    .with('Delegate', () => (x, { body }) => onDelegate(x, body as Delegate))
    .with('poll', () => (x, { body }) => onPoll(x, body as Poll))
    .with('Forwarded', () => (x, { body, from }) => onForwarded(x, body as Forwarded, from))
    .otherwise(() => ignoring('not handled here'))
}

function onDelegate(x: ForwarderWork, { command, owners, term }: Delegate): void {
  sendForward(x, command, PendingCommand$({ owners, term, silences: 0 }))
}

function onPoll(x: ForwarderWork, { command }: Poll): void {
  const { config, state } = x
  const pending = valueAt(state.errands, command, '35:19')
  if (x.asked(2, pending.silences <= int(config.retries - 1, '36:28'))) {
    sendForward(x, command, alter(pending, { silences: int(pending.silences + 1, '37:53') }))
  } else {
    finish(x, command)
    x.emit(Answered$({
      kind: 'Answered',
      result: Redirect$({ kind: 'Redirect', owner: min(pending.owners, '40:38') }),
    }))
  }
}

function onForwarded(x: ForwarderWork, { command, progress }: Forwarded, peer: NodeId): void {
  const { config, state } = x
  // no such command is outstanding
  if (!x.asked(
    3,
    has(keysOf(state.errands), command) && has(valueAt(state.errands, command, '45:51').owners, peer),
  )) return x.refuse(3)
  const rest = without(valueAt(state.errands, command, '46:16').owners, setOf<NodeId>([peer]))
  matched: {
    if (progress === 'Accepted') {
      state.errands = x.wrote(
        4,
        put(state.errands, command, alter(valueAt(state.errands, command, '50:9'), { silences: -1 })),
      )
      x.arm(poll(command), delay(Math.min(config.timeout, config.follow), '51:9'))
      break matched
    }
    {
      if (x.asked(5, (progress === 'NotOwner' || command === 'ToEndHold') && size(rest) !== 0)) {
        state.errands = x.wrote(
          6,
          put(state.errands, command, alter(valueAt(state.errands, command, '53:80'), { owners: rest })),
        )
        break matched
      }
    }
    if (progress === 'NotOwner') {
      finish(x, command)
      x.emit(Answered$({ kind: 'Answered', result: Redirect$({ kind: 'Redirect', owner: peer }) }))
      break matched
    }
    if (progress === 'Unwanted') {
      finish(x, command)
      x.emit(Declined$({ kind: 'Declined', obstacle: NoTaker$({ kind: 'NoTaker' }) }))
      break matched
    }
    if (progress === 'Completed') {
      finish(x, command)
      if (command === 'ToRevoke') {
        x.emit(RevokeCompleted$({ kind: 'RevokeCompleted' }))
      } else if (command === 'ToRelease') {
        x.emit(HandedOver$({ kind: 'HandedOver' }))
      } else {
        x.emit(HoldEnded$({ kind: 'HoldEnded' }))
      }
      break matched
    }
    unmatched('47:5')
  }
}

function sendForward(x: ForwarderWork, command: Command, pending: PendingCommand): void {
  const { config, state } = x
  state.errands = x.wrote(0, put(state.errands, command, pending))
  x.send(Forward$({ kind: 'Forward', command, term: pending.term }), pending.owners)
  x.arm(poll(command), config.timeout)
}

function finish(x: ForwarderWork, command: Command): void {
  const { state } = x
  state.errands = x.wrote(1, dropKeys(state.errands, setOf<Command>([command])))
  x.cancel(poll(command))
}

const settings: Settings<ForwarderConfig> = {
  fields: [
    { name: 'timeout', shape: { kind: 'duration' }, optional: true },
    { name: 'retries', shape: { kind: 'int' }, optional: true },
    { name: 'follow', shape: { kind: 'duration' }, optional: true },
  ],
  defaults: {
    timeout: () => 5000,
    retries: () => 10,
    follow: () => 500,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 29, column: 5, text: 'outstanding[command] := pending', field: 'errands' },
  /* 1 */ { kind: 'assign', file, line: 74, column: 5, text: 'outstanding := outstanding - { command }', field: 'errands' },
  /* 2 */ { kind: 'if', file, line: 36, column: 8, text: 'pending.timeouts <= config.retries - 1' },
  /* 3 */ { kind: 'when', file, line: 45, column: 10, text: 'command in keys(outstanding) and peer in outstanding[command].owners', reason: 'no such command is outstanding' },
  /* 4 */ { kind: 'assign', file, line: 50, column: 9, text: 'outstanding[command].timeouts := -1', field: 'errands' },
  /* 5 */ { kind: 'where', file, line: 53, column: 15, text: '(progress == NotOwner or command == ToEndHold) and rest != {}' },
  /* 6 */ { kind: 'assign', file, line: 53, column: 80, text: 'outstanding[command].owners := rest', field: 'errands' },
]

const rules: Rules<ForwarderConfig, ForwarderState> = {
  state: [
    {
      name: 'errands',
      source: 'outstanding',
      shape: { kind: 'map', key: CommandShape, of: PendingCommandShape },
      durable: false,
    },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ForwarderState, Open<ForwarderState>>(before, write),
}

export const Forwarder: Machine<ForwarderConfig, ForwarderState, {
  hears: Delegate,
  emits: Answered | Declined | RevokeCompleted | HandedOver | HoldEnded,
  messages: Forwarded | Forward,
}> = {
  kind: 'machine',
  name: 'Forwarder',
  module: 'ticket/forwarder',
  hash: $hashes['ticket/forwarder.Forwarder'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [{ kind: 'record', name: 'poll', tag: true, fields: [{ name: 'command', shape: CommandShape }] }],
  receives: [ForwardedShape],
  hears: [DelegateShape],
  sends: [ForwardShape],
  emits: [AnsweredShape, DeclinedShape, RevokeCompletedShape, HandedOverShape, HoldEndedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
