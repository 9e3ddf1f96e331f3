// Written by `npm run gen` from spec/totem/models/evs-interrupted.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, append, emptySet } from '../../../src/core/ops.ts'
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
import { type SortedSet, maker, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { type CommitToken, CommitTokenShape, type Entry, type Join, JoinShape } from '../../totem/evs/messages.ts'
import type { Ring } from '../../totem/types.ts'

/**
 * The representative installs a ring last. If another ring's message reaches a member before that, and the representative answers with
 * its old accusations, the same two rings form again, for as long as their timing repeats.
 */

const file = 'spec/totem/models/evs-interrupted.mu'

const Join$ = maker<Join>('kind', 'proc', 'failed', 'ringSeq', 'leaving')
const Ring$ = maker<Ring>('rep', 'seq')
const Entry$ = maker<Entry>('oldRing', 'aru', 'delivered', 'received')

export interface AccuserConfig {}

export interface AccuserState {
  readonly armed: SortedSet<Named>
}

type AccuserGiven = Given<AccuserConfig>
type AccuserReading = Reading<AccuserConfig, AccuserState>
type AccuserWork = Work<AccuserConfig, AccuserState>

/** The state before `start`. */
function freshOfAccuser(): AccuserState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfAccuser(state: AccuserState): Open<AccuserState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfAccuser(name: string): Reaction<AccuserWork> {
  return match<string, Reaction<AccuserWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Join', () => ignoring('it has made up its mind'))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: AccuserWork): void {
  x.send(
    Join$({ kind: 'Join', proc: setOf<NodeId>([1, 2, 3]), failed: setOf<NodeId>([1]), ringSeq: 1, leaving: false }),
    1,
  )
}

const settingsOfAccuser: Settings<AccuserConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfAccuser: readonly Site[] = []

const rulesOfAccuser: Rules<AccuserConfig, AccuserState> = {
  state: [],
  fresh: freshOfAccuser,
  react: reactOfAccuser,
  draft: (before, write) => produce<AccuserState, Open<AccuserState>>(before, write),
}

/** Lists node 1 as failed, which answers in kind. */
export const Accuser: Machine<AccuserConfig, AccuserState, { hears: never, emits: never, messages: Join }> = {
  kind: 'machine',
  name: 'Accuser',
  module: 'totem/models/evs-interrupted',
  hash: $hashes['totem/models/evs-interrupted.Accuser'],
  config: settingsOfAccuser.fields,
  phases: [],
  state: rulesOfAccuser.state,
  timers: [],
  receives: [JoinShape],
  hears: [],
  sends: [JoinShape],
  emits: [],
  sites: sitesOfAccuser,
  rules: rulesOfAccuser,
  configure: (self, given) => configure(settingsOfAccuser, self, given),
  initial: (context, kept) => firstState(rulesOfAccuser, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfAccuser, context, state, input, watch),
  quick: quickStep(rulesOfAccuser, copyOfAccuser),
}

export interface HastyMemberConfig {}

export interface HastyMemberState {
  /** The nodes that the representative accuses in its first answer. */
  readonly accused: SortedSet<NodeId> | null
  readonly armed: SortedSet<Named>
}

type HastyMemberGiven = Given<HastyMemberConfig>
type HastyMemberReading = Reading<HastyMemberConfig, HastyMemberState>
type HastyMemberWork = Work<HastyMemberConfig, HastyMemberState>

/** The state before `start`. */
function freshOfHastyMember(): HastyMemberState {
  return {
    accused: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfHastyMember(state: HastyMemberState): Open<HastyMemberState> {
  return {
    accused: state.accused,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfHastyMember(name: string): Reaction<HastyMemberWork> {
  return match<string, Reaction<HastyMemberWork>>(name)
    .with('start', () => () => {})
    .with('Join', () => (x, { body, from }) => onJoin(x, body as Join, from))
    .with('CommitToken', () => (x, { body, from }) => onCommitToken(x, body as CommitToken, from))
    .otherwise(() => ignoring('not handled here'))
}

function onJoin(x: HastyMemberWork, join: Join, peer: NodeId): void {
  const { state } = x
  if (x.asked(0, join.ringSeq > 1)) {
    state.accused = x.wrote(1, state.accused ?? join.failed)
  } else if (x.asked(2, same(join.failed, setOf<NodeId>([3])))) {
    x.send(join, peer)
  }
}

function onCommitToken(x: HastyMemberWork, c: CommitToken, peer: NodeId): void {
  const { self } = x
  if (!x.asked(3, c.index === 1)) return x.refuse(3) // the token is on its second rotation
  const mine = Entry$({ oldRing: Ring$({ rep: self, seq: 1 }), aru: 0, delivered: 0, received: true })
  x.send(alter(c, { hop: 2, index: 2, entries: append(c.entries, mine) }), peer)
  x.send(
    Join$({
      kind: 'Join',
      proc: setOf<NodeId>([1, 2, 3]),
      failed: emptySet<NodeId>(),
      ringSeq: c.ring.seq,
      leaving: false,
    }),
    peer,
  )
}

const settingsOfHastyMember: Settings<HastyMemberConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfHastyMember: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 21, column: 8, text: 'join.ringSeq > 1' },
  /* 1 */ { kind: 'assign', file, line: 22, column: 7, text: 'accused := Some(accused ?? join.failed)', field: 'accused' },
  /* 2 */ { kind: 'if', file, line: 23, column: 15, text: 'join.failed == { 3 }' },
  /* 3 */ { kind: 'when', file, line: 28, column: 10, text: 'c.index == 1', reason: 'the token is on its second rotation' },
]

const rulesOfHastyMember: Rules<HastyMemberConfig, HastyMemberState> = {
  state: [
    { name: 'accused', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } }, durable: false },
  ],
  fresh: freshOfHastyMember,
  react: reactOfHastyMember,
  draft: (before, write) => produce<HastyMemberState, Open<HastyMemberState>>(before, write),
}

/** Agrees to a ring without node 3, and then behaves as if it had installed that ring and heard from node 3. */
export const HastyMember: Machine<HastyMemberConfig, HastyMemberState, {
  hears: never,
  emits: never,
  messages: Join | CommitToken,
}> = {
  kind: 'machine',
  name: 'HastyMember',
  module: 'totem/models/evs-interrupted',
  hash: $hashes['totem/models/evs-interrupted.HastyMember'],
  config: settingsOfHastyMember.fields,
  phases: [],
  state: rulesOfHastyMember.state,
  timers: [],
  receives: [JoinShape, CommitTokenShape],
  hears: [],
  sends: [JoinShape, CommitTokenShape],
  emits: [],
  sites: sitesOfHastyMember,
  rules: rulesOfHastyMember,
  configure: (self, given) => configure(settingsOfHastyMember, self, given),
  initial: (context, kept) => firstState(rulesOfHastyMember, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfHastyMember, context, state, input, watch),
  quick: quickStep(rulesOfHastyMember, copyOfHastyMember),
}
