// Written by `npm run gen` from spec/votequorum/models/contracts/requests.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../../src/core/machine.ts'
import { alter, append, emptyMap, emptySet, has, size } from '../../../../src/core/ops.ts'
import { partialOps } from '../../../../src/core/partial.ts'
import { quickStep } from '../../../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../../../src/core/reduce.ts'
import type { EnumShape, RecordShape } from '../../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker } from '../../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../../src/core/work.ts'
import { $hashes } from '../../../hashes.ts'
import { type Leave, LeaveShape, type Regular, RegularShape, type Ring, RingShape } from '../../../totem/types.ts'
import {
  type Answer,
  AnswerShape,
  type Answered,
  AnsweredShape,
  type CancelWaitForAll,
  CancelWaitForAllShape,
  type Device,
  type GetInfo,
  GetInfoShape,
  type Info,
  InfoShape,
  type NodeListChanged,
  NodeListChangedShape,
  type PollDevice,
  PollDeviceShape,
  type RegisterDevice,
  RegisterDeviceShape,
  type Reload,
  ReloadShape,
  type RenameDevice,
  RenameDeviceShape,
  type SetDeviceVotes,
  SetDeviceVotesShape,
  type SetExpectedVotes,
  SetExpectedVotesShape,
  type SetMasterWins,
  SetMasterWinsShape,
  type SetNodeVotes,
  SetNodeVotesShape,
  type Settings_,
  type ShutDown,
  ShutDownShape,
  type UnregisterDevice,
  UnregisterDeviceShape,
} from '../../../votequorum/messages.ts'

/**
 * Votequorum against any client: each request of votequorum(3) at any member, with the answer and the effect that it documents.
 */

const file = 'spec/votequorum/models/contracts/requests.mu'
const { int } = partialOps(file)

export type VoteCall =
  | Rec & { readonly kind: 'SetsExpected'; readonly votes: number }
  | Rec & { readonly kind: 'SetsVotes'; readonly node: NodeId; readonly votes: number }
  | Rec & { readonly kind: 'SetsDeviceVotes'; readonly votes: number }
  | Rec & { readonly kind: 'Registers'; readonly name: string }
  | Rec & { readonly kind: 'Unregisters'; readonly name: string }
  | Rec & { readonly kind: 'Renames'; readonly old: string; readonly new: string }
  | Rec & { readonly kind: 'Polls'; readonly name: string; readonly casts: boolean; readonly isCurrent: boolean }
  | Rec & { readonly kind: 'LetsMasterWin'; readonly name: string }
  | Rec & {
    readonly kind: 'Reloads'
    readonly votes: SortedMap<NodeId, number>
    readonly expected: number | null
    readonly twoNode: boolean
    readonly hasDevice: boolean
  }
  | Rec & { readonly kind: 'EndsWait' }
  | Rec & { readonly kind: 'Stops' }

export type MakeCall = Rec & { readonly kind: 'MakeCall'; readonly call: VoteCall }

export type Calling = Rec & { readonly kind: 'Calling'; readonly call: VoteCall }

export const VoteCallShape: EnumShape = {
  kind: 'enum',
  name: 'VoteCall',
  cases: [
    { name: 'SetsExpected', fields: [{ name: 'votes', shape: { kind: 'int' } }] },
    {
      name: 'SetsVotes',
      fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'votes', shape: { kind: 'int' } }],
    },
    { name: 'SetsDeviceVotes', fields: [{ name: 'votes', shape: { kind: 'int' } }] },
    { name: 'Registers', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    { name: 'Unregisters', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    { name: 'Renames', fields: [{ name: 'old', shape: { kind: 'text' } }, { name: 'new', shape: { kind: 'text' } }] },
    {
      name: 'Polls',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'casts', shape: { kind: 'bool' } },
        { name: 'isCurrent', shape: { kind: 'bool' } },
      ],
    },
    { name: 'LetsMasterWin', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    {
      name: 'Reloads',
      fields: [
        { name: 'votes', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
        { name: 'expected', shape: { kind: 'option', of: { kind: 'int' } } },
        { name: 'twoNode', shape: { kind: 'bool' } },
        { name: 'hasDevice', shape: { kind: 'bool' } },
      ],
    },
    { name: 'EndsWait', fields: [] },
    { name: 'Stops', fields: [] },
  ],
}

export const MakeCallShape: RecordShape = {
  kind: 'record',
  name: 'MakeCall',
  tag: true,
  fields: [{ name: 'call', shape: VoteCallShape }],
}

export const CallingShape: RecordShape = {
  kind: 'record',
  name: 'Calling',
  tag: true,
  fields: [{ name: 'call', shape: VoteCallShape }],
}

const Device$ = maker<Device>('votes', 'timeout', 'syncTimeout')
const Ring$ = maker<Ring>('rep', 'seq')
const Calling$ = maker<Calling>('kind', 'call')
const GetInfo$ = maker<GetInfo>('kind', 'about')
const SetExpectedVotes$ = maker<SetExpectedVotes>('kind', 'expected')
const SetNodeVotes$ = maker<SetNodeVotes>('kind', 'node', 'votes')
const SetDeviceVotes$ = maker<SetDeviceVotes>('kind', 'votes')
const RegisterDevice$ = maker<RegisterDevice>('kind', 'name')
const UnregisterDevice$ = maker<UnregisterDevice>('kind', 'name')
const RenameDevice$ = maker<RenameDevice>('kind', 'old', 'new')
const PollDevice$ = maker<PollDevice>('kind', 'name', 'castsVote', 'ring')
const SetMasterWins$ = maker<SetMasterWins>('kind', 'name', 'allowed')
const Settings$ = maker<Settings_>('votes', 'expectedVotes', 'twoNode', 'device')
const Reload$ = maker<Reload>('kind', 'settings', 'succeeded')
const CancelWaitForAll$ = maker<CancelWaitForAll>('kind')
const ShutDown$ = maker<ShutDown>('kind')
const EndsWait$ = maker<VoteCall>('kind')

export const oneVote: Device = Device$({ votes: 1, timeout: 10000, syncTimeout: 30000 })

/** The answer that the manual gives a call, where that depends only on what the client could query. */
export function documented(call: VoteCall, before2: Info): Answer | null {
  const isRegistered = has(before2.flags, 'DeviceRegistered')
  if (call.kind === 'Registers') {
    const { name: name2 } = call
    return name2 === '' ? 'InvalidParameter' : (before2.deviceName ?? name2) === name2 ? 'Ok' : 'Exists'
  }
  if (call.kind === 'Unregisters') {
    const { name: name3 } = call
    return forDevice(name3, before2)
  }
  if (call.kind === 'Renames') {
    const { old, new: new2 } = call
    return isRegistered && new2 === '' ? 'InvalidParameter' : forDevice(old, before2)
  }
  if (call.kind === 'Polls') {
    const { name: name4, isCurrent } = call
    return isRegistered && !isCurrent ? 'WrongRing' : forDevice(name4, before2)
  }
  if (call.kind === 'LetsMasterWin') {
    const { name: name5 } = call
    return forDevice(name5, before2)
  }
  if (call.kind === 'SetsExpected') {
    const { votes } = call
    if (before2.twoNode) {
      return votes < Math.max(1, before2.total) ? 'InvalidParameter' : null
    }
  }
  if (call.kind === 'SetsExpected') {
    const { votes: votes2 } = call
    return votes2 < Math.max(1, before2.total) || before2.quorate && int(2 * before2.total, '97:63') <= votes2
      ? 'InvalidParameter'
      : 'Ok'
  }
  if (call.kind === 'SetsVotes') {
    const { votes: votes3 } = call
    if (votes3 < 0) {
      return null
    }
  }
  if (call.kind === 'SetsDeviceVotes') {
    const { votes: votes4 } = call
    if (votes4 < 0) {
      return 'InvalidParameter'
    }
  }
  if (call.kind === 'Reloads') {
    const { votes: votes5, expected } = call
    return size(votes5) === 0 && expected === null ? 'InvalidParameter' : 'Ok'
  }
  {
    return null
  }
}

export function forDevice(name2: string, before2: Info): Answer {
  return !has(before2.flags, 'DeviceRegistered') ? 'NotExist' : before2.deviceName === name2 ? 'Ok' : 'InvalidParameter'
}

export interface VoteClientConfig {}

export interface VoteClientState {
  readonly present: Ring
  readonly prior: Info | null
  readonly answers: List<Answer>
  readonly mayExit: boolean
  readonly armed: SortedSet<Named>
}

type VoteClientGiven = Given<VoteClientConfig>
type VoteClientReading = Reading<VoteClientConfig, VoteClientState>
type VoteClientWork = Work<VoteClientConfig, VoteClientState>

/** The state before `start`. */
function freshOfVoteClient({ self }: VoteClientGiven): VoteClientState {
  return {
    present: Ring$({ rep: self, seq: 0 }),
    prior: null,
    answers: List.of<Answer>(),
    mayExit: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfVoteClient(state: VoteClientState): Open<VoteClientState> {
  return {
    present: state.present,
    prior: state.prior,
    answers: state.answers,
    mayExit: state.mayExit,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfVoteClient(name: string): Reaction<VoteClientWork> {
  return match<string, Reaction<VoteClientWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Info', () => (x, { body }) => onInfo(x, body as Info))
    .with('Answered', () => (x, { body }) => onAnswered(x, body as Answered))
    .with('Leave', () => x => onLeave(x))
    .with('MakeCall', () => (x, { body }) => onMakeCall(x, body as MakeCall))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: VoteClientWork, { ring }: Regular): void {
  const { state } = x
  state.present = x.wrote(0, ring)
}

function onInfo(x: VoteClientWork, info: Info): void {
  const { state } = x
  state.prior = x.wrote(1, info)
}

function onAnswered(x: VoteClientWork, { answer }: Answered): void {
  const { state } = x
  state.answers = x.wrote(2, append(state.answers, answer))
}

function onLeave(x: VoteClientWork): void {
  const { state } = x
  state.mayExit = x.wrote(3, true)
}

function onMakeCall(x: VoteClientWork, { call }: MakeCall): void {
  const { state } = x
  state.answers = x.wrote(4, List.of<Answer>())
  x.emit(Calling$({ kind: 'Calling', call }))
  x.emit(GetInfo$({ kind: 'GetInfo', about: null }))
  if (call.kind === 'SetsExpected') {
    const { votes } = call
    x.emit(SetExpectedVotes$({ kind: 'SetExpectedVotes', expected: votes }))
  } else if (call.kind === 'SetsVotes') {
    const { node, votes: votes2 } = call
    x.emit(SetNodeVotes$({ kind: 'SetNodeVotes', node, votes: votes2 }))
  } else if (call.kind === 'SetsDeviceVotes') {
    const { votes: votes3 } = call
    x.emit(SetDeviceVotes$({ kind: 'SetDeviceVotes', votes: votes3 }))
  } else if (call.kind === 'Registers') {
    const { name: name2 } = call
    x.emit(RegisterDevice$({ kind: 'RegisterDevice', name: name2 }))
  } else if (call.kind === 'Unregisters') {
    const { name: name3 } = call
    x.emit(UnregisterDevice$({ kind: 'UnregisterDevice', name: name3 }))
  } else if (call.kind === 'Renames') {
    const { old, new: new2 } = call
    x.emit(RenameDevice$({ kind: 'RenameDevice', old, new: new2 }))
  } else if (call.kind === 'Polls') {
    const { name: name4, casts, isCurrent } = call
    x.emit(PollDevice$({
      kind: 'PollDevice',
      name: name4,
      castsVote: casts,
      ring: isCurrent ? state.present : alter(state.present, { seq: -1 }),
    }))
  } else if (call.kind === 'LetsMasterWin') {
    const { name: name5 } = call
    x.emit(SetMasterWins$({ kind: 'SetMasterWins', name: name5, allowed: true }))
  } else if (call.kind === 'Reloads') {
    const { votes: votes4, expected, twoNode, hasDevice } = call
    x.emit(Reload$({
      kind: 'Reload',
      settings: Settings$({ votes: votes4, expectedVotes: expected, twoNode, device: hasDevice ? oneVote : null }),
      succeeded: true,
    }))
  } else if (call.kind === 'EndsWait') {
    x.emit(CancelWaitForAll$({ kind: 'CancelWaitForAll' }))
  } else {
    x.emit(ShutDown$({ kind: 'ShutDown' }))
  }
}

const settingsOfVoteClient: Settings<VoteClientConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfVoteClient: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 37, column: 22, text: 'present := ring', field: 'present' },
  /* 1 */ { kind: 'assign', file, line: 38, column: 21, text: 'prior := Some(info)', field: 'prior' },
  /* 2 */ { kind: 'assign', file, line: 39, column: 25, text: 'answers := append(answers, answer)', field: 'answers' },
  /* 3 */ { kind: 'assign', file, line: 40, column: 14, text: 'mayExit := true', field: 'mayExit' },
  /* 4 */ { kind: 'assign', file, line: 42, column: 5, text: 'answers := []', field: 'answers' },
]

const rulesOfVoteClient: Rules<VoteClientConfig, VoteClientState> = {
  state: [
    { name: 'present', shape: RingShape, durable: false },
    { name: 'prior', shape: { kind: 'option', of: InfoShape }, durable: false },
    { name: 'answers', shape: { kind: 'list', of: AnswerShape }, durable: false },
    { name: 'mayExit', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfVoteClient,
  react: reactOfVoteClient,
  draft: (before, write) => produce<VoteClientState, Open<VoteClientState>>(before, write),
}

/**
 * Makes the call between two queries of its own node. The second query sees only what has happened before any delivery.
 */
export const VoteClient: Machine<VoteClientConfig, VoteClientState, {
  hears: Regular | Info | Answered | Leave | MakeCall,
  emits: Calling
    | GetInfo
    | SetExpectedVotes
    | SetNodeVotes
    | SetDeviceVotes
    | RegisterDevice
    | UnregisterDevice
    | RenameDevice
    | PollDevice
    | SetMasterWins
    | Reload
    | CancelWaitForAll
    | ShutDown,
  messages: never,
}> = {
  kind: 'machine',
  name: 'VoteClient',
  module: 'votequorum/models/contracts/requests',
  hash: $hashes['votequorum/models/contracts/requests.VoteClient'],
  imports: '7c5ed7287974ed5c',
  config: settingsOfVoteClient.fields,
  phases: [],
  state: rulesOfVoteClient.state,
  timers: [],
  receives: [],
  hears: [RegularShape, InfoShape, AnsweredShape, LeaveShape, MakeCallShape],
  sends: [],
  emits: [
    CallingShape,
    GetInfoShape,
    SetExpectedVotesShape,
    SetNodeVotesShape,
    SetDeviceVotesShape,
    RegisterDeviceShape,
    UnregisterDeviceShape,
    RenameDeviceShape,
    PollDeviceShape,
    SetMasterWinsShape,
    ReloadShape,
    CancelWaitForAllShape,
    ShutDownShape,
  ],
  sites: sitesOfVoteClient,
  rules: rulesOfVoteClient,
  configure: (self, given) => configure(settingsOfVoteClient, self, given),
  initial: (context, kept) => firstState(rulesOfVoteClient, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfVoteClient, context, state, input, watch),
  quick: quickStep(rulesOfVoteClient, copyOfVoteClient),
}

export interface LatestCallConfig {}

export interface LatestCallState {
  readonly caller: NodeId | null
  readonly call: VoteCall
  readonly armed: SortedSet<Named>
}

type LatestCallGiven = Given<LatestCallConfig>
type LatestCallReading = Reading<LatestCallConfig, LatestCallState>
type LatestCallWork = Work<LatestCallConfig, LatestCallState>

/** The state before `start`. */
function freshOfLatestCall(): LatestCallState {
  return {
    caller: null,
    call: EndsWait$({ kind: 'EndsWait' }),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfLatestCall(state: LatestCallState): Open<LatestCallState> {
  return {
    caller: state.caller,
    call: state.call,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfLatestCall(name: string): Reaction<LatestCallWork> {
  return match<string, Reaction<LatestCallWork>>(name)
    .with('start', () => () => {})
    .with('Calling', () => (x, { body, at }) => onCalling(x, body as Calling, at))
    .with('NodeListChanged', () => (x, { at }) => onNodeListChanged(x, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onCalling(x: LatestCallWork, { call: made }: Calling, node: NodeId): void {
  const { state } = x
  state.caller = x.wrote(0, node)
  state.call = x.wrote(1, made)
}

function onNodeListChanged(x: LatestCallWork, node: NodeId): void {
  const { state } = x
  state.caller = x.wrote(2, null)
}

function onCrash(x: LatestCallWork, node: NodeId): void {
  const { state } = x
  state.caller = x.wrote(3, null)
}

const settingsOfLatestCall: Settings<LatestCallConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfLatestCall: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 77, column: 5, text: 'caller := Some(node)', field: 'caller' },
  /* 1 */ { kind: 'assign', file, line: 78, column: 5, text: 'call := made', field: 'call' },
  /* 2 */ { kind: 'assign', file, line: 80, column: 32, text: 'caller := None', field: 'caller' },
  /* 3 */ { kind: 'assign', file, line: 81, column: 22, text: 'caller := None', field: 'caller' },
]

const rulesOfLatestCall: Rules<LatestCallConfig, LatestCallState> = {
  state: [
    { name: 'caller', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'call', shape: VoteCallShape, durable: false },
  ],
  fresh: freshOfLatestCall,
  react: reactOfLatestCall,
  draft: (before, write) => produce<LatestCallState, Open<LatestCallState>>(before, write),
}

/** The call of the latest step, until a timer or a new ring changes the state. */
export const LatestCall: Machine<LatestCallConfig, LatestCallState> = {
  kind: 'monitor',
  name: 'LatestCall',
  module: 'votequorum/models/contracts/requests',
  hash: $hashes['votequorum/models/contracts/requests.LatestCall'],
  imports: '7c5ed7287974ed5c',
  config: settingsOfLatestCall.fields,
  phases: [],
  state: rulesOfLatestCall.state,
  timers: [],
  receives: [],
  hears: [CallingShape, NodeListChangedShape, { kind: 'record', name: 'crash', tag: true, fields: [] }],
  sends: [],
  emits: [],
  sites: sitesOfLatestCall,
  rules: rulesOfLatestCall,
  configure: (self, given) => configure(settingsOfLatestCall, self, given),
  initial: (context, kept) => firstState(rulesOfLatestCall, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfLatestCall, context, state, input, watch),
  quick: quickStep(rulesOfLatestCall, copyOfLatestCall),
}
