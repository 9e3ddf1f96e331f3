// Written by `npm run gen` from spec/cluster/stacks.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  append,
  dropKeys,
  emptyMap,
  emptySet,
  external,
  get,
  has,
  keysOf,
  put,
  size,
  union,
} from '../../src/core/ops.ts'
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
import { List, type SortedMap, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type ControllerMessage,
  ControllerMessageShape,
  type MessageQueued,
  MessageQueuedShape,
} from '../cluster/messages.ts'
import { $hashes } from '../hashes.ts'
import { type PayloadQueued, PayloadQueuedShape } from '../totem/delivery-queue.ts'
import { type AwaitSave, AwaitSaveShape, type SaveEnded, SaveEndedShape } from '../totem/saves.ts'
import {
  type Deliver,
  DeliverShape,
  type Multicast,
  MulticastShape,
  type Payload,
  type Regular,
  RegularShape,
} from '../totem/types.ts'

/**
 * The stacks that daemons run to manage resources: corosync's machines with the controller on top, with or without satellites.
 * `Resources3` and the models derived from it (cluster/models/whole-nodes) have these stacks.
 */

const file = 'spec/cluster/stacks.mu'
const { div, int, min, mod, range, sum, valueAt } = partialOps(file)

const AwaitSave$ = maker<AwaitSave>('kind', 'owner', 'number')
const MessageQueued$ = maker<MessageQueued>('kind', 'msg')
const GroupMcast$ = maker<Payload>('kind', 'group', 'pid', 'body', 'size')
const Multicast$ = maker<Multicast>('kind', 'payload')
const Announced$ = maker<Announced>('kind', 'word', 'from')

/** The size in bytes beyond which a message is not reassembled. */
export const largestControllerMessage: number = 134217728

/**
 * The process group of the controllers' messages. No process joins it, so corosync orders its messages but delivers them to no client.
 */
export const controllers: string = 'muster-resources-4'

/** The process id field of a multicast is 1 for a whole message, and `count * mostParts + index` for a fragment. */
export const mostParts: number = 10000

/** Encodes a controller message. `read` decodes one, and returns an empty list for invalid bytes. */
export function written(word: ControllerMessage): string {
  return external('cluster/stacks.written', word)
}

export function read(body2: string): List<ControllerMessage> {
  return external('cluster/stacks.read', body2)
}

export function sizeOf(body2: string): number {
  return external('cluster/stacks.sizeOf', body2)
}

/** The bytes from offset `from` up to `upTo`, or up to the end if that comes first. */
export function cut(body2: string, from2: number, upTo: number): string {
  return external('cluster/stacks.cut', body2, from2, upTo)
}

export function joined(parts: List<string>): string {
  return external('cluster/stacks.joined', parts)
}

/** The machine whose durable state this message vouches for. Later messages may overtake it. */
export function savedBefore(msg: ControllerMessage): string | null {
  if (msg.kind === 'Noted') return 'Controller'
  if (msg.kind === 'SwitchOnConsent') return 'FenceScheduler'
  return null
}

export interface ControllerWordsConfig {
  /** The fragment size, in bytes. */
  readonly largestPart: number
}

export interface ControllerWordsState {
  /** For each sender, the fragments received so far of its current message. */
  readonly begun: SortedMap<NodeId, List<string>>
  /**
   * The messages that wait for a save, by the number of their `AwaitSave`. These are negative, unlike those of the machines above.
   */
  readonly unsaved: SortedMap<number, ControllerMessage>
  readonly armed: SortedSet<Named>
}

type ControllerWordsGiven = Given<ControllerWordsConfig>
type ControllerWordsReading = Reading<ControllerWordsConfig, ControllerWordsState>
type ControllerWordsWork = Work<ControllerWordsConfig, ControllerWordsState>

/** The state before `start`. */
function fresh(): ControllerWordsState {
  return {
    begun: emptyMap<NodeId, List<string>>(),
    unsaved: emptyMap<number, ControllerMessage>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ControllerWordsState): Open<ControllerWordsState> {
  return {
    begun: state.begun,
    unsaved: state.unsaved,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<ControllerWordsWork> {
  return match<string, Reaction<ControllerWordsWork>>(name)
    .with('start', () => () => {})
    .with('Announce', () => (x, { body }) => onAnnounce(x, body as Announce))
    .with('SaveEnded', () => (x, { body }) => onSaveEnded(x, body as SaveEnded))
    .with('Regular', () => x => onRegular(x))
    .with('Deliver', () => (x, { body }) => onDeliver(x, body as Deliver))
    .with('PayloadQueued', () => (x, { body }) => onPayloadQueued(x, body as PayloadQueued))
    .otherwise(() => ignoring('not handled here'))
}

function onAnnounce(x: ControllerWordsWork, { word: msg }: Announce): void {
  const { state } = x
  const owner = savedBefore(msg)
  if (owner !== null) {
    const number2 = int(min(union(keysOf(state.unsaved), setOf<number>([0])), '74:20') - 1, '74:20')
    state.unsaved = x.wrote(6, put(state.unsaved, number2, msg))
    x.emit(AwaitSave$({ kind: 'AwaitSave', owner, number: number2 }))
  } else {
    multicastMessage(x, msg)
  }
}

function onSaveEnded(x: ControllerWordsWork, { number: number2 }: SaveEnded): void {
  const { state } = x
  if (!x.asked(7, has(state.unsaved, number2))) return x.refuse(7) // another machine waits for it
  multicastMessage(x, valueAt(state.unsaved, number2, '83:22'))
  state.unsaved = x.wrote(8, dropKeys(state.unsaved, setOf<number>([number2])))
}

function onRegular(x: ControllerWordsWork): void {
  const { state } = x
  state.begun = x.wrote(9, emptyMap<NodeId, List<string>>())
}

function onDeliver(x: ControllerWordsWork, { payload, from: peer }: Deliver): void {
  // the message is not for the controllers' group
  if (!x.asked(10, payload.kind === 'GroupMcast')) return x.refuse(10)
  if (payload.kind === 'GroupMcast') {
    const { group, pid, body: body2 } = payload
    if (!x.asked(11, group === controllers)) return x.refuse(11) // the message is not for the controllers' group
    if (x.asked(12, pid < mostParts)) {
      deliverBody(x, body2, peer)
    } else {
      assemble(x, body2, mod(pid, mostParts, '109:22'), div(pid, mostParts, '109:41'), peer)
    }
  } else {}
}

function onPayloadQueued(x: ControllerWordsWork, { payload }: PayloadQueued): void {
  if (!x.asked(13, payload.kind === 'GroupMcast')) return x.refuse(13) // it is no whole message of a controller
  if (payload.kind === 'GroupMcast') {
    const { group, pid, body: body2 } = payload
    // it is no whole message of a controller
    if (!x.asked(14, group === controllers && pid < mostParts)) return x.refuse(14)
    for (const msg of read(body2).items) {
      x.emit(MessageQueued$({ kind: 'MessageQueued', msg }))
    }
  } else {}
}

function multicastMessage(x: ControllerWordsWork, msg: ControllerMessage): void {
  const { config } = x
  const body2 = written(msg)
  const count = int(div(int(sizeOf(body2) - 1, '88:18'), config.largestPart, '88:17') + 1, '88:17')
  if (x.asked(0, count === 1)) {
    multicastBody(x, 1, body2)
  } else {
    for (const i of range(0, int(count - 1, '92:22'), '92:16').items) {
      multicastBody(
        x,
        int(int(count * mostParts, '94:23') + i, '94:23'),
        cut(body2, int(i * config.largestPart, '94:56'), int(int(i + 1, '94:81') * config.largestPart, '94:80')),
      )
    }
  }
}

function multicastBody(x: ControllerWordsWork, pid: number, body2: string): void {
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: GroupMcast$({ kind: 'GroupMcast', group: controllers, pid, body: body2, size: sizeOf(body2) }),
  }))
}

/** Adds a fragment, and delivers the message after the last one. */
function assemble(x: ControllerWordsWork, body2: string, index: number, count: number, peer: NodeId): void {
  const { state } = x
  const before2 = index === 0 ? List.of<string>() : get(state.begun, peer) ?? List.of<string>()
  state.begun = x.wrote(1, dropKeys(state.begun, setOf<NodeId>([peer])))
  if (!x.asked(2, size(before2) === index && index < count)) return // the first fragments were sent on another ring
  // the message exceeds the size limit
  if (!x.asked(3, sum(before2.items.map(one => sizeOf(one)), '122:10') < largestControllerMessage)) return
  if (x.asked(4, int(index + 1, '123:8') < count)) {
    state.begun = x.wrote(5, put(state.begun, peer, append(before2, body2)))
  } else {
    deliverBody(x, joined(append(before2, body2)), peer)
  }
}

function deliverBody(x: ControllerWordsWork, body2: string, peer: NodeId): void {
  for (const msg of read(body2).items) {
    x.emit(Announced$({ kind: 'Announced', word: msg, from: peer }))
  }
}

const settings: Settings<ControllerWordsConfig> = {
  fields: [
    { name: 'largestPart', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    largestPart: () => 262144,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 89, column: 8, text: 'count == 1' },
  /* 1 */ { kind: 'assign', file, line: 120, column: 5, text: 'begun := begun - { peer }', field: 'begun' },
  /* 2 */ { kind: 'when', file, line: 121, column: 10, text: 'size(before) == index and index < count', reason: 'the first fragments were sent on another ring' },
  /* 3 */ { kind: 'when', file, line: 122, column: 10, text: 'sum(sizeOf(one) for one in before) < largestControllerMessage', reason: 'the message exceeds the size limit' },
  /* 4 */ { kind: 'if', file, line: 123, column: 8, text: 'index + 1 < count' },
  /* 5 */ { kind: 'assign', file, line: 124, column: 7, text: 'begun[peer] := append(before, body)', field: 'begun' },
  /* 6 */ { kind: 'assign', file, line: 75, column: 7, text: 'unsaved[number] := msg', field: 'unsaved' },
  /* 7 */ { kind: 'when', file, line: 82, column: 10, text: 'number in unsaved', reason: 'another machine waits for it' },
  /* 8 */ { kind: 'assign', file, line: 84, column: 5, text: 'unsaved := unsaved - { number }', field: 'unsaved' },
  /* 9 */ { kind: 'assign', file, line: 102, column: 16, text: 'begun := {}', field: 'begun' },
  /* 10 */ { kind: 'when', file, line: 104, column: 10, text: 'payload is GroupMcast(group, pid, body, _) and group == controllers', reason: 'the message is not for the controllers\' group' },
  /* 11 */ { kind: 'when', file, line: 104, column: 57, text: 'group == controllers', reason: 'the message is not for the controllers\' group' },
  /* 12 */ { kind: 'if', file, line: 106, column: 8, text: 'pid < mostParts' },
  /* 13 */ { kind: 'when', file, line: 113, column: 10, text: 'payload is GroupMcast(group, pid, body, _) and group == controllers and pid < mostParts', reason: 'it is no whole message of a controller' },
  /* 14 */ { kind: 'when', file, line: 113, column: 57, text: 'group == controllers and pid < mostParts', reason: 'it is no whole message of a controller' },
]

const rules: Rules<ControllerWordsConfig, ControllerWordsState> = {
  state: [
    {
      name: 'begun',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'text' } } },
      durable: false,
    },
    { name: 'unsaved', shape: { kind: 'map', key: { kind: 'int' }, of: ControllerMessageShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ControllerWordsState, Open<ControllerWordsState>>(before, write),
}

/**
 * Carries the controllers' messages as CPG multicasts. A large message, such as a CIB, is fragmented, and takes the position of its
 * last fragment in the total order. If the ring ends before that, the message is lost, as any message may be in a membership change.
 * `WordsInParts` (cluster/models/fragmentation) checks that fragments of different messages are never combined (`neverMixed`).
 */
export const ControllerWords: Machine<ControllerWordsConfig, ControllerWordsState, {
  hears: Announce | SaveEnded | Regular | Deliver | PayloadQueued,
  emits: Multicast | Announced | AwaitSave | MessageQueued,
  messages: never,
}> = {
  kind: 'machine',
  name: 'ControllerWords',
  module: 'cluster/stacks',
  hash: $hashes['cluster/stacks.ControllerWords'],
  imports: 'a078c361bef87589',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [AnnounceShape, SaveEndedShape, RegularShape, DeliverShape, PayloadQueuedShape],
  sends: [],
  emits: [MulticastShape, AnnouncedShape, AwaitSaveShape, MessageQueuedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
