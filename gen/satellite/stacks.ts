// Written by `npm run gen` from spec/satellite/stacks.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../src/core/machine.ts'
import { emptySet, external } from '../../src/core/ops.ts'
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
import { type List, type SortedSet, maker } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'
import {
  type ParentDeliver,
  ParentDeliverShape,
  type ParentMessage,
  type ParentMulticast,
  ParentMulticastShape,
} from '../satellite/messages.ts'
import { type Deliver, DeliverShape, type Multicast, MulticastShape, type Payload } from '../totem/types.ts'

/**
 * The stacks that daemons run for satellites. A parent is a corosync node with two more machines, `ParentWords` and `Parent`. A
 * satellite runs the CPG service on top of its connection to a parent instead of a ring. `Beyond32` (satellite/models/whole-nodes) has
 * both stacks.
 */

const file = 'spec/satellite/stacks.mu'

const GroupMcast$ = maker<Payload>('kind', 'group', 'pid', 'body', 'size')
const Multicast$ = maker<Multicast>('kind', 'payload')
const ParentDeliver$ = maker<ParentDeliver>('kind', 'word', 'from')

/**
 * The process group of the parents' messages. No process joins it, so corosync orders its messages but delivers them to no client.
 */
export const parents: string = 'muster-satellites'

/** Encodes a message between parents. `read` decodes one, and returns an empty list for invalid bytes. */
export function written(word: ParentMessage): string {
  return external('satellite/stacks.written', word)
}

export function read(body2: string): List<ParentMessage> {
  return external('satellite/stacks.read', body2)
}

export function sizeOf(body2: string): number {
  return external('satellite/stacks.sizeOf', body2)
}

export interface ParentWordsConfig {}

export interface ParentWordsState {
  readonly armed: SortedSet<Named>
}

type ParentWordsGiven = Given<ParentWordsConfig>
type ParentWordsReading = Reading<ParentWordsConfig, ParentWordsState>
type ParentWordsWork = Work<ParentWordsConfig, ParentWordsState>

/** The state before `start`. */
function fresh(): ParentWordsState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ParentWordsState): Open<ParentWordsState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<ParentWordsWork> {
  return match<string, Reaction<ParentWordsWork>>(name)
    .with('start', () => () => {})
    .with('Tell', () => (x, { body }) => onParentMulticast(x, body as ParentMulticast))
    .with('Deliver', () => (x, { body }) => onDeliver(x, body as Deliver))
    .otherwise(() => ignoring('not handled here'))
}

function onParentMulticast(x: ParentWordsWork, { word: content }: ParentMulticast): void {
  const body2 = written(content)
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: GroupMcast$({ kind: 'GroupMcast', group: parents, pid: 1, body: body2, size: sizeOf(body2) }),
  }))
}

function onDeliver(x: ParentWordsWork, { payload, from: peer }: Deliver): void {
  if (!x.asked(0, payload.kind === 'GroupMcast')) return x.refuse(0) // the message is not for the parents' group
  if (payload.kind === 'GroupMcast') {
    const { group, body: body2 } = payload
    if (!x.asked(1, group === parents)) return x.refuse(1) // the message is not for the parents' group
    for (const content of read(body2).items) {
      x.emit(ParentDeliver$({ kind: 'Told', word: content, from: peer }))
    }
  } else {}
}

const settings: Settings<ParentWordsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 33, column: 10, text: 'payload is GroupMcast(group, _, body, _) and group == parents', reason: 'the message is not for the parents\' group' },
  /* 1 */ { kind: 'when', file, line: 33, column: 55, text: 'group == parents', reason: 'the message is not for the parents\' group' },
]

const rules: Rules<ParentWordsConfig, ParentWordsState> = {
  state: [],
  fresh,
  react,
  draft: (before, write) => produce<ParentWordsState, Open<ParentWordsState>>(before, write),
}

/** Carries the messages between parents as CPG multicasts. */
export const ParentWords: Machine<ParentWordsConfig, ParentWordsState, {
  hears: ParentMulticast | Deliver,
  emits: Multicast | ParentDeliver,
  messages: never,
}> = {
  kind: 'machine',
  name: 'ParentWords',
  module: 'satellite/stacks',
  hash: $hashes['satellite/stacks.ParentWords'],
  imports: '8766c7efd19cd401',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [ParentMulticastShape, DeliverShape],
  sends: [],
  emits: [MulticastShape, ParentDeliverShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
