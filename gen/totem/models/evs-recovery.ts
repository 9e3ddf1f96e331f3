// Written by `npm run gen` from spec/totem/models/evs-recovery.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, emptySet } from '../../../src/core/ops.ts'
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
import { List, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import {
  type CommitToken,
  CommitTokenShape,
  type Entry,
  type Join,
  JoinShape,
  type Mcast,
  McastShape,
  type Token,
  TokenShape,
} from '../../totem/evs/messages.ts'
import type { Body, Payload, Ring, SequencedMessage } from '../../totem/types.ts'

/**
 * Recoveries that do not complete. Searches and walks of whole rings do not reach them, so one node faces a scripted member.
 */

const file = 'spec/totem/models/evs-recovery.mu'
const { int, itemAt } = partialOps(file)

const Ring$ = maker<Ring>('rep', 'seq')
const Entry$ = maker<Entry>('oldRing', 'aru', 'delivered', 'received')
const Note$ = maker<Payload>('kind', 'id')
const Plain$ = maker<Body>('kind', 'payload')
const SequencedMessage$ = maker<SequencedMessage>('ring', 'seq', 'ordinal', 'from', 'safe', 'body')
const Old$ = maker<Body>('kind', 'of')
const Mcast$ = maker<Mcast>('kind', 'of')

export interface ResenderConfig {
  /** It sends a new message instead of an old one, as corosync does when it installs a ring too early. */
  readonly installsEarly: boolean
}

export interface ResenderState {
  readonly armed: SortedSet<Named>
}

type ResenderGiven = Given<ResenderConfig>
type ResenderReading = Reading<ResenderConfig, ResenderState>
type ResenderWork = Work<ResenderConfig, ResenderState>

/** The state before `start`. */
function fresh(): ResenderState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ResenderState): Open<ResenderState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<ResenderWork> {
  return match<string, Reaction<ResenderWork>>(name)
    .with('start', () => () => {})
    .with('Join', () => (x, { body, from }) => onJoin(x, body as Join, from))
    .with('CommitToken', () => (x, { body, from }) => onCommitToken(x, body as CommitToken, from))
    .with('Token', () => (x, { body, from }) => onToken(x, body as Token, from))
    .otherwise(() => ignoring('not handled here'))
}

function onJoin(x: ResenderWork, join: Join, peer: NodeId): void {
  x.send(alter(join, { proc: setOf<NodeId>([1, 2]) }), peer)
}

function onCommitToken(x: ResenderWork, c: CommitToken, peer: NodeId): void {
  const { self } = x
  const mine = Entry$({ oldRing: Ring$({ rep: self, seq: 1 }), aru: 0, delivered: 0, received: true })
  x.send(
    alter(c, { hop: int(c.hop + 1, '16:24'), index: 2, entries: List.of<Entry>(itemAt(c.entries, 0, '16:55'), mine) }),
    peer,
  )
}

function onToken(x: ResenderWork, t: Token, peer: NodeId): void {
  const { config, self } = x
  const old = SequencedMessage$({
    ring: Ring$({ rep: self, seq: 1 }),
    seq: 1,
    ordinal: 0,
    from: self,
    safe: false,
    body: Plain$({ kind: 'Plain', payload: Note$({ kind: 'Note', id: 1 }) }),
  })
  const body2 = config.installsEarly ? old.body : Old$({ kind: 'Old', of: old })
  x.send(Mcast$({ kind: 'Mcast', of: alter(old, { ring: t.ring, body: body2 }) }), peer)
  x.send(alter(t, { hop: int(t.hop + 1, '29:24'), seq: 1 }), peer)
}

const settings: Settings<ResenderConfig> = {
  fields: [
    { name: 'installsEarly', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    installsEarly: () => false,
  },
  requires: [],
}

const sites: readonly Site[] = []

const rules: Rules<ResenderConfig, ResenderState> = {
  state: [],
  fresh,
  react,
  draft: (before, write) => produce<ResenderState, Open<ResenderState>>(before, write),
}

/** Agrees to a ring, and multicasts its message 1 at every visit of the token. */
export const Resender: Machine<ResenderConfig, ResenderState, {
  hears: never,
  emits: never,
  messages: Join | CommitToken | Token | Mcast,
}> = {
  kind: 'machine',
  name: 'Resender',
  module: 'totem/models/evs-recovery',
  hash: $hashes['totem/models/evs-recovery.Resender'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [JoinShape, CommitTokenShape, TokenShape],
  hears: [],
  sends: [JoinShape, CommitTokenShape, McastShape, TokenShape],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
