// Written by `npm run gen` from spec/cluster/stacks.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { append, dropKeys, emptyMap, emptySet, external, get, put, size } from '../../src/core/ops.ts'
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
import { type Announce, AnnounceShape, type Announced, AnnouncedShape, type CibWord } from '../cluster/messages.ts'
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
const { div, int, mod, range, sum } = partialOps(file)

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

/**
 * Encodes a controller message. `read` decodes one, and returns an empty list for invalid bytes.
 * (spec/cluster/stacks.mu:32)
 */
export function written(word: CibWord): string {
  return external('cluster/stacks.written', word)
}

/** spec/cluster/stacks.mu:33 */
export function read(body2: string): List<CibWord> {
  return external('cluster/stacks.read', body2)
}

/** spec/cluster/stacks.mu:34 */
export function sizeOf(body2: string): number {
  return external('cluster/stacks.sizeOf', body2)
}

/**
 * The bytes from offset `from` up to `upTo`, or up to the end if that comes first.
 * (spec/cluster/stacks.mu:36)
 */
export function cut(body2: string, from2: number, upTo: number): string {
  return external('cluster/stacks.cut', body2, from2, upTo)
}

/** spec/cluster/stacks.mu:37 */
export function joined(parts: List<string>): string {
  return external('cluster/stacks.joined', parts)
}

export interface ControllerWordsConfig {
  /** The fragment size, in bytes. */
  readonly largestPart: number
}

export interface ControllerWordsState {
  /** For each sender, the fragments received so far of its current message. */
  readonly begun: SortedMap<NodeId, List<string>>
  readonly armed: SortedSet<Named>
}

type ControllerWordsGiven = Given<ControllerWordsConfig>
type ControllerWordsReading = Reading<ControllerWordsConfig, ControllerWordsState>
type ControllerWordsWork = Work<ControllerWordsConfig, ControllerWordsState>

/** The state before `start`. */
function fresh(): ControllerWordsState {
  return {
    begun: emptyMap<NodeId, List<string>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ControllerWordsState): Open<ControllerWordsState> {
  return {
    begun: state.begun,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<ControllerWordsWork> {
  return match<string, Reaction<ControllerWordsWork>>(name)
    .with('start', () => () => {})
    .with('Announce', () => (x, { body }) => onAnnounce(x, body as Announce))
    .with('Regular', () => x => onRegular(x))
    .with('Deliver', () => (x, { body }) => onDeliver(x, body as Deliver))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/stacks.mu:60 */
function onAnnounce(x: ControllerWordsWork, { word: msg }: Announce): void {
  const { config } = x
  const body2 = written(msg)
  const count = int(div(int(sizeOf(body2) - 1, '62:18'), config.largestPart, '62:17') + 1, '62:17')
  if (x.asked(5, count === 1)) {
    multicastBody(x, 1, body2)
  } else {
    for (const i of range(0, int(count - 1, '66:22'), '66:16').items) {
      multicastBody(
        x,
        int(int(count * mostParts, '68:23') + i, '68:23'),
        cut(body2, int(i * config.largestPart, '68:56'), int(int(i + 1, '68:81') * config.largestPart, '68:80')),
      )
    }
  }
}

/** spec/cluster/stacks.mu:76 */
function onRegular(x: ControllerWordsWork): void {
  const { state } = x
  state.begun = x.wrote(6, emptyMap<NodeId, List<string>>())
}

/** spec/cluster/stacks.mu:77 */
function onDeliver(x: ControllerWordsWork, { payload, from: peer }: Deliver): void {
  if (!x.asked(7, payload.kind === 'GroupMcast')) return x.refuse(7) // the message is not for the controllers' group
  if (payload.kind === 'GroupMcast') {
    const { group, pid, body: body2 } = payload
    if (!x.asked(8, group === controllers)) return x.refuse(8) // the message is not for the controllers' group
    if (x.asked(9, pid < mostParts)) {
      deliverBody(x, body2, peer)
    } else {
      assemble(x, body2, mod(pid, mostParts, '83:22'), div(pid, mostParts, '83:41'), peer)
    }
  } else {}
}

/** spec/cluster/stacks.mu:72 */
function multicastBody(x: ControllerWordsWork, pid: number, body2: string): void {
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: GroupMcast$({ kind: 'GroupMcast', group: controllers, pid, body: body2, size: sizeOf(body2) }),
  }))
}

/** Adds a fragment, and delivers the message after the last one. (spec/cluster/stacks.mu:87) */
function assemble(x: ControllerWordsWork, body2: string, index: number, count: number, peer: NodeId): void {
  const { state } = x
  const before2 = index === 0 ? List.of<string>() : get(state.begun, peer) ?? List.of<string>()
  state.begun = x.wrote(0, dropKeys(state.begun, setOf<NodeId>([peer])))
  if (!x.asked(1, size(before2) === index && index < count)) return // the first fragments were sent on another ring
  // the message exceeds the size limit
  if (!x.asked(2, sum(before2.items.map(one => sizeOf(one)), '91:10') < largestControllerMessage)) return
  if (x.asked(3, int(index + 1, '92:8') < count)) {
    state.begun = x.wrote(4, put(state.begun, peer, append(before2, body2)))
  } else {
    deliverBody(x, joined(append(before2, body2)), peer)
  }
}

/** spec/cluster/stacks.mu:98 */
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
  /* 0 */ { kind: 'assign', file, line: 89, column: 5, text: 'begun := begun - { peer }', field: 'begun' },
  /* 1 */ { kind: 'when', file, line: 90, column: 10, text: 'size(before) == index and index < count', reason: 'the first fragments were sent on another ring' },
  /* 2 */ { kind: 'when', file, line: 91, column: 10, text: 'sum(sizeOf(one) for one in before) < largestControllerMessage', reason: 'the message exceeds the size limit' },
  /* 3 */ { kind: 'if', file, line: 92, column: 8, text: 'index + 1 < count' },
  /* 4 */ { kind: 'assign', file, line: 93, column: 7, text: 'begun[peer] := append(before, body)', field: 'begun' },
  /* 5 */ { kind: 'if', file, line: 63, column: 8, text: 'count == 1' },
  /* 6 */ { kind: 'assign', file, line: 76, column: 16, text: 'begun := {}', field: 'begun' },
  /* 7 */ { kind: 'when', file, line: 78, column: 10, text: 'payload is GroupMcast(group, pid, body, _) and group == controllers', reason: 'the message is not for the controllers\' group' },
  /* 8 */ { kind: 'when', file, line: 78, column: 57, text: 'group == controllers', reason: 'the message is not for the controllers\' group' },
  /* 9 */ { kind: 'if', file, line: 80, column: 8, text: 'pid < mostParts' },
]

const rules: Rules<ControllerWordsConfig, ControllerWordsState> = {
  state: [
    {
      name: 'begun',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'text' } } },
      durable: false,
    },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ControllerWordsState, Open<ControllerWordsState>>(before, write),
}

/**
 * Carries the controllers' messages as CPG multicasts. A large message, such as a CIB, is fragmented, and takes the position of its
 * last fragment in the total order. If the ring ends before that, the message is lost, as any message may be in a membership change.
 * `WordsInParts` (cluster/models/fragmentation) checks that fragments of different messages are never combined (`neverMixed`).
 * (spec/cluster/stacks.mu:51)
 */
export const ControllerWords: Machine<ControllerWordsConfig, ControllerWordsState, {
  hears: Announce | Regular | Deliver,
  emits: Multicast | Announced,
  messages: never,
}> = {
  kind: 'machine',
  name: 'ControllerWords',
  module: 'cluster/stacks',
  hash: '5bc88daae45ab85308f445b0a4f85a1fda0eba28079c994d496d771d98ec9085',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [AnnounceShape, RegularShape, DeliverShape],
  sends: [],
  emits: [MulticastShape, AnnouncedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
