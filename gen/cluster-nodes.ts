// Written by `npm run gen` from spec/cluster-nodes.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../src/core/machine.ts'
import { emptySet, external } from '../src/core/ops.ts'
import { quickStep } from '../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  onlyFor,
  takeStep,
} from '../src/core/reduce.ts'
import { type List, type SortedSet, maker } from '../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../src/core/work.ts'
import { type Announce, AnnounceShape, type Announced, AnnouncedShape, type CibWord } from './cluster.ts'
import { type Deliver, DeliverShape, type Multicast, MulticastShape, type Payload } from './types.ts'

/** Nodes that run resources: nodes of corosync with a controller over the ring, and satellites if there are any. */

const file = 'spec/cluster-nodes.mu'

const GroupMcast$ = maker<Payload>('kind', 'group', 'pid', 'body', 'size')
const Multicast$ = maker<Multicast>('kind', 'payload')
const Announced$ = maker<Announced>('kind', 'word', 'from')

/**
 * Nobody is in this group: corosync carries what is said to it in the ring's order, and hands it to none of its clients.
 */
export const controllers: string = 'muster-resources-3'

/** A word as the body of a message, and back; nothing, where the bytes are none. (spec/cluster-nodes.mu:26) */
export function written(word: CibWord): string {
  return external('cluster-nodes.written', word)
}

/** spec/cluster-nodes.mu:27 */
export function read(body2: string): List<CibWord> {
  return external('cluster-nodes.read', body2)
}

/** spec/cluster-nodes.mu:28 */
export function sizeOf(body2: string): number {
  return external('cluster-nodes.sizeOf', body2)
}

export interface ControllerWordsConfig {}

export interface ControllerWordsState {
  readonly armed: SortedSet<Named>
}

type ControllerWordsGiven = Given<ControllerWordsConfig>
type ControllerWordsReading = Reading<ControllerWordsConfig, ControllerWordsState>
type ControllerWordsWork = Work<ControllerWordsConfig, ControllerWordsState>

/** The state before `start`. */
function fresh(): ControllerWordsState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ControllerWordsState): Open<ControllerWordsState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<ControllerWordsWork> {
  return match<string, Reaction<ControllerWordsWork>>(name)
    .with('start', () => () => {})
    .with('Announce', () => (x, { body }) => onAnnounce(x, body as Announce))
    .with('Deliver', () => onlyFor(
      'payload',
      ['GroupMcast'],
      'it is not for controllers',
      (x, { body }) => onDeliver(x, body as Deliver),
    ))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster-nodes.mu:35 */
function onAnnounce(x: ControllerWordsWork, { word }: Announce): void {
  const body2 = written(word)
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: GroupMcast$({ kind: 'GroupMcast', group: controllers, pid: 1, body: body2, size: sizeOf(body2) }),
  }))
}

/** spec/cluster-nodes.mu:39 */
function onDeliver(x: ControllerWordsWork, { payload, from: peer }: Deliver): void {
  matched: {
    if (payload.kind === 'GroupMcast') {
      const { group, body: body2 } = payload
      if (x.asked(0, group === controllers)) {
        for (const word of read(body2).items) {
          x.emit(Announced$({ kind: 'Announced', word, from: peer }))
        }
        break matched
      }
    }
    {
      x.ignore('it is not for controllers')
      break matched
    }
  }
}

const settings: Settings<ControllerWordsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'where', file, line: 41, column: 43, text: 'group == controllers' },
]

const rules: Rules<ControllerWordsConfig, ControllerWordsState> = {
  state: [],
  fresh,
  react,
  draft: (before, write) => produce<ControllerWordsState, Open<ControllerWordsState>>(before, write),
}

/**
 * What controllers say to each other rides on the ring as what process groups say does.
 * (spec/cluster-nodes.mu:34)
 */
export const ControllerWords: Machine<ControllerWordsConfig, ControllerWordsState, {
  hears: Announce | Deliver,
  emits: Multicast | Announced,
  messages: never,
}> = {
  kind: 'machine',
  name: 'ControllerWords',
  module: 'cluster-nodes',
  hash: '36a699ef13c16f8a39890ffdd8b4825b6ee91a7735bfe95b950129ab5ceabf72',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [AnnounceShape, DeliverShape],
  sends: [],
  emits: [MulticastShape, AnnouncedShape],
  sites,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
