// Written by `npm run gen` from spec/ticket/models/member-host.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptyMap, emptySet, given, has } from '../../../src/core/ops.ts'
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
import { type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { type Agreement, type MemberSettings, type Seat, noVersion } from '../../ticket/members/lists.ts'
import {
  type MemberStarted,
  MemberStartedShape,
  type SettingsReloaded,
  SettingsReloadedShape,
} from '../../ticket/members/signals.ts'

/**
 * The files of a registry whose members change. Nodes 3 and 5 are arbitrators, and the others sites. An edit takes effect as it does at
 * a restart, so nothing refuses it.
 */

const file = 'spec/ticket/models/member-host.mu'
const { int } = partialOps(file)

/** An operator lists these members in the file. */
export type EditFile = Rec & { readonly kind: 'EditFile'; readonly members: SortedSet<NodeId> }

export const EditFileShape: RecordShape = {
  kind: 'record',
  name: 'EditFile',
  tag: true,
  fields: [{ name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

const Seat$ = maker<Seat>('address', 'role')
const Agreement$ = maker<Agreement>('version', 'members', 'promised', 'accepted')
const MemberStarted$ = maker<MemberStarted>(
  'kind',
  'settings',
  'incarnation',
  'restored',
  'wasInUse',
  'sibling',
  'isAdded',
)
const SettingsReloaded$ = maker<SettingsReloaded>('kind', 'settings')
const MemberSettings$ = maker<MemberSettings>(
  'members',
  'expire',
  'acquireAfter',
  'tickets',
  'registry',
  'manual',
  'fractions',
)

export const three: SortedSet<NodeId> = setOf<NodeId>([1, 2, 3])

export const five: SortedSet<NodeId> = setOf<NodeId>([1, 2, 3, 4, 5])

export const withoutFirst: SortedSet<NodeId> = setOf<NodeId>([2, 3])

export const withoutSecond: SortedSet<NodeId> = setOf<NodeId>([1, 3])

export const newcomers: SortedSet<NodeId> = setOf<NodeId>([2, 4, 5])

export const rebuilt: SortedSet<NodeId> = setOf<NodeId>([1, 4, 5])

export const otherArbitrator: SortedSet<NodeId> = setOf<NodeId>([1, 2, 5])

export function listOf(members: SortedSet<NodeId>): SortedMap<NodeId, Seat> {
  return mapOf<NodeId, Seat>(
    members.items.map(n => [n, Seat$({ address: '', role: n === 3 || n === 5 ? 'Voting' : 'Owning' })] as const),
  )
}

export interface MemberHostConfig {
  readonly first: SortedSet<NodeId>
  readonly expire: number
  readonly acquireAfter: number
  /** The state folder is lost at each restart. */
  readonly wipes: boolean
  /** The ticket was in use under an earlier release, or another ticket of the file has this list. */
  readonly wasInUse: boolean
  readonly sibling: SortedSet<NodeId> | null
}

export interface MemberHostState {
  readonly file: SortedSet<NodeId>
  readonly starts: number
  readonly armed: SortedSet<Named>
}

type MemberHostGiven = Given<MemberHostConfig>
type MemberHostReading = Reading<MemberHostConfig, MemberHostState>
type MemberHostWork = Work<MemberHostConfig, MemberHostState>

/** The state before `start`. */
function fresh({ config }: MemberHostGiven): MemberHostState {
  return {
    file: config.first,
    starts: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: MemberHostState): Open<MemberHostState> {
  return {
    file: state.file,
    starts: state.starts,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<MemberHostWork> {
  return match<string, Reaction<MemberHostWork>>(name)
    .with('start', () => x => onStart(x))
    .with('EditFile', () => (x, { body }) => onEditFile(x, body as EditFile))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: MemberHostWork): void {
  const { config, state } = x
  state.starts = x.wrote(0, int(state.starts + 1, '41:15'))
  x.emit(MemberStarted$({
    kind: 'MemberStarted',
    settings: fromFile(x),
    incarnation: int(1000 * state.starts, '44:20'),
    restored: config.wipes
      ? Agreement$({ version: noVersion, members: emptyMap<NodeId, Seat>(), promised: null, accepted: null })
      : null,
    wasInUse: config.wasInUse && state.starts === 1,
    sibling: given(config.sibling, it => it !== null ? listOf(it) : null),
    isAdded: config.sibling !== null && state.starts > 1,
  }))
}

function onEditFile(x: MemberHostWork, { members }: EditFile): void {
  const { self, state } = x
  // the member has that file, or would not start with it
  if (!x.asked(1, has(members, self) && !same(members, state.file))) return x.refuse(1)
  state.file = x.wrote(2, members)
  x.emit(SettingsReloaded$({ kind: 'SettingsReloaded', settings: fromFile(x) }))
}

function fromFile({ config, state }: MemberHostReading): MemberSettings {
  return MemberSettings$({
    members: listOf(state.file),
    expire: config.expire,
    acquireAfter: config.acquireAfter,
    tickets: 0,
    registry: true,
    manual: false,
    fractions: false,
  })
}

const settings: Settings<MemberHostConfig> = {
  fields: [
    { name: 'first', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
    { name: 'expire', shape: { kind: 'duration' }, optional: true },
    { name: 'acquireAfter', shape: { kind: 'duration' }, optional: true },
    { name: 'wipes', shape: { kind: 'bool' }, optional: true },
    { name: 'wasInUse', shape: { kind: 'bool' }, optional: true },
    { name: 'sibling', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } }, optional: true },
  ],
  defaults: {
    expire: () => 20000,
    acquireAfter: () => 2000,
    wipes: () => false,
    wasInUse: () => false,
    sibling: () => null,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 41, column: 5, text: 'starts := starts + 1', field: 'starts' },
  /* 1 */ { kind: 'when', file, line: 52, column: 10, text: 'self in members and members != file', reason: 'the member has that file, or would not start with it' },
  /* 2 */ { kind: 'assign', file, line: 53, column: 5, text: 'file := members', field: 'file' },
]

const rules: Rules<MemberHostConfig, MemberHostState> = {
  state: [
    { name: 'file', shape: { kind: 'set', of: { kind: 'node' } }, durable: true },
    { name: 'starts', shape: { kind: 'int' }, durable: true },
  ],
  fresh,
  react,
  draft: (before, write) => produce<MemberHostState, Open<MemberHostState>>(before, write),
}

/** The host of a member, with its booth.conf. */
export const MemberHost: Machine<MemberHostConfig, MemberHostState, {
  hears: EditFile,
  emits: MemberStarted | SettingsReloaded,
  messages: never,
}> = {
  kind: 'machine',
  name: 'MemberHost',
  module: 'ticket/models/member-host',
  hash: $hashes['ticket/models/member-host.MemberHost'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [EditFileShape],
  sends: [],
  emits: [MemberStartedShape, SettingsReloadedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
