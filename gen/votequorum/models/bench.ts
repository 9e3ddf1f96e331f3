// Written by `npm run gen` from spec/votequorum/models/bench.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { append, drop, emptySet, first, without } from '../../../src/core/ops.ts'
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
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { type Hold, HoldShape, type Release, ReleaseShape } from '../../totem/sync.ts'
import {
  type Deliver,
  DeliverShape,
  type Flag,
  type Leave,
  LeaveShape,
  type Multicast,
  MulticastShape,
  type Payload,
  PayloadShape,
  type Regular,
  RegularShape,
  type Ring,
} from '../../totem/types.ts'
import {
  type Answer,
  AnswerShape,
  type Answered,
  AnsweredShape,
  type Device,
  type ExpectedVotesChanged,
  ExpectedVotesChangedShape,
  type Info,
  InfoShape,
  type NoInfo,
  NoInfoShape,
  type NodeListChanged,
  NodeListChangedShape,
  type NodeState,
  NodeStateShape,
  type QuorumChanged,
  QuorumChangedShape,
  type QuorumReported,
  QuorumReportedShape,
  type Request,
  RequestShape,
  type RingQuorum,
  RingQuorumShape,
  type Settings_,
  type VoteCount,
  VoteCountShape,
  type VotesReported,
  VotesReportedShape,
} from '../../votequorum/messages.ts'

/** One `Votequorum` without a ring, for scenarios that give it each input and expect each output. */

const file = 'spec/votequorum/models/bench.mu'

/** The signals of `Votequorum`, in short. */
export type VoteOutput =
  | Rec & { readonly kind: 'Casts'; readonly payload: Payload }
  | Rec & { readonly kind: 'Answers'; readonly request: Request; readonly answer: Answer }
  | Rec & {
    readonly kind: 'Decides'
    readonly quorate: boolean
    readonly total: number
    readonly quorum: number
    readonly expected: number
  }
  | Rec & { readonly kind: 'Shows'; readonly ring: number; readonly quorate: boolean }
  | Rec & { readonly kind: 'Expects'; readonly votes: number }
  | Rec & { readonly kind: 'ListsNodes'; readonly members: SortedSet<NodeId> }
  | Rec & {
    readonly kind: 'Counts'
    readonly votes: VoteCount
    readonly nodes: SortedMap<NodeId, NodeState>
    readonly undecided: RingQuorum | null
  }
  | Rec & {
    readonly kind: 'Describes'
    readonly node: NodeId
    readonly state: NodeState
    readonly votes: number
    readonly total: number
  }
  | Rec & { readonly kind: 'KnowsNot'; readonly node: NodeId }
  | Rec & { readonly kind: 'HoldsSync'; readonly service: number }
  | Rec & { readonly kind: 'ReleasesSync'; readonly service: number }
  | Rec & { readonly kind: 'Exits' }

/** Moves the outputs since the last `Collect` to `outputs`. */
export type Collect = Rec & { readonly kind: 'Collect' }

/** Delivers the node's own multicasts, including those that their delivery causes. */
export type Echo = Rec & { readonly kind: 'Echo' }

/** Installs a ring, on which the other members report one vote and these expected votes. A `Collect` follows. */
export type FormRing = Rec & {
  readonly kind: 'FormRing'
  readonly seq: number
  readonly members: SortedSet<NodeId>
  readonly expected: number
}

export const VoteOutputShape: EnumShape = {
  kind: 'enum',
  name: 'VoteOutput',
  cases: [
    { name: 'Casts', fields: [{ name: 'payload', shape: PayloadShape }] },
    { name: 'Answers', fields: [{ name: 'request', shape: RequestShape }, { name: 'answer', shape: AnswerShape }] },
    {
      name: 'Decides',
      fields: [
        { name: 'quorate', shape: { kind: 'bool' } },
        { name: 'total', shape: { kind: 'int' } },
        { name: 'quorum', shape: { kind: 'int' } },
        { name: 'expected', shape: { kind: 'int' } },
      ],
    },
    { name: 'Shows', fields: [{ name: 'ring', shape: { kind: 'int' } }, { name: 'quorate', shape: { kind: 'bool' } }] },
    { name: 'Expects', fields: [{ name: 'votes', shape: { kind: 'int' } }] },
    { name: 'ListsNodes', fields: [{ name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }] },
    {
      name: 'Counts',
      fields: [
        { name: 'votes', shape: VoteCountShape },
        { name: 'nodes', shape: { kind: 'map', key: { kind: 'node' }, of: NodeStateShape } },
        { name: 'undecided', shape: { kind: 'option', of: RingQuorumShape } },
      ],
    },
    {
      name: 'Describes',
      fields: [
        { name: 'node', shape: { kind: 'node' } },
        { name: 'state', shape: NodeStateShape },
        { name: 'votes', shape: { kind: 'int' } },
        { name: 'total', shape: { kind: 'int' } },
      ],
    },
    { name: 'KnowsNot', fields: [{ name: 'node', shape: { kind: 'node' } }] },
    { name: 'HoldsSync', fields: [{ name: 'service', shape: { kind: 'int' } }] },
    { name: 'ReleasesSync', fields: [{ name: 'service', shape: { kind: 'int' } }] },
    { name: 'Exits', fields: [] },
  ],
}

export const CollectShape: RecordShape = { kind: 'record', name: 'Collect', tag: true, fields: [] }

export const EchoShape: RecordShape = { kind: 'record', name: 'Echo', tag: true, fields: [] }

export const FormRingShape: RecordShape = {
  kind: 'record',
  name: 'FormRing',
  tag: true,
  fields: [
    { name: 'seq', shape: { kind: 'int' } },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'expected', shape: { kind: 'int' } },
  ],
}

const Ring$ = maker<Ring>('rep', 'seq')
const NodeInfo$ = maker<Payload>('kind', 'about', 'votes', 'expected', 'flags')
const Device$ = maker<Device>('votes', 'timeout', 'syncTimeout')
const Settings$ = maker<Settings_>('votes', 'expectedVotes', 'twoNode', 'device')
const Deliver$ = maker<Deliver>('kind', 'payload', 'from')
const Echo$ = maker<Echo>('kind')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const Collect$ = maker<Collect>('kind')
const Casts$ = maker<VoteOutput>('kind', 'payload')
const Answers$ = maker<VoteOutput>('kind', 'request', 'answer')
const Decides$ = maker<VoteOutput>('kind', 'quorate', 'total', 'quorum', 'expected')
const Shows$ = maker<VoteOutput>('kind', 'ring', 'quorate')
const Expects$ = maker<VoteOutput>('kind', 'votes')
const ListsNodes$ = maker<VoteOutput>('kind', 'members')
const Counts$ = maker<VoteOutput>('kind', 'votes', 'nodes', 'undecided')
const Describes$ = maker<VoteOutput>('kind', 'node', 'state', 'votes', 'total')
const KnowsNot$ = maker<VoteOutput>('kind', 'node')
const HoldsSync$ = maker<VoteOutput>('kind', 'service')
const ReleasesSync$ = maker<VoteOutput>('kind', 'service')
const Exits$ = maker<VoteOutput>('kind')

export function ringNumber(seq: number): Ring {
  return Ring$({ rep: 1, seq })
}

export function nodeInfo(node: NodeId, votes: number, expected: number, flags: SortedSet<Flag>): Payload {
  return NodeInfo$({ kind: 'NodeInfo', about: node, votes, expected, flags })
}

export function deviceInfo(votes: number): Payload {
  return NodeInfo$({ kind: 'NodeInfo', about: null, votes, expected: 0, flags: emptySet<Flag>() })
}

export function deviceWith(votes: number | null): Device | null {
  return Device$({ votes, timeout: 2000, syncTimeout: 5000 })
}

export function nodelist(votes: SortedMap<NodeId, number>): Settings_ {
  return Settings$({ votes, expectedVotes: null, twoNode: false, device: null })
}

export function memberships(): SortedSet<SortedSet<NodeId>> {
  return setOf<SortedSet<NodeId>>([setOf<NodeId>([1]), setOf<NodeId>([1, 2]), setOf<NodeId>([1, 2, 3])])
}

export interface VoteBenchConfig {}

export interface VoteBenchState {
  readonly unsent: List<Payload>
  readonly recorded: List<VoteOutput>
  readonly outputs: List<VoteOutput>
  readonly armed: SortedSet<Named>
}

type VoteBenchGiven = Given<VoteBenchConfig>
type VoteBenchReading = Reading<VoteBenchConfig, VoteBenchState>
type VoteBenchWork = Work<VoteBenchConfig, VoteBenchState>

/** The state before `start`. */
function fresh(): VoteBenchState {
  return {
    unsent: List.of<Payload>(),
    recorded: List.of<VoteOutput>(),
    outputs: List.of<VoteOutput>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: VoteBenchState): Open<VoteBenchState> {
  return {
    unsent: state.unsent,
    recorded: state.recorded,
    outputs: state.outputs,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<VoteBenchWork> {
  return match<string, Reaction<VoteBenchWork>>(name)
    .with('start', () => () => {})
    .with('Collect', () => x => onCollect(x))
    .with('Echo', () => x => onEcho(x))
    .with('FormRing', () => (x, { body }) => onFormRing(x, body as FormRing))
    .with('Multicast', () => (x, { body }) => onMulticast(x, body as Multicast))
    .with('Answered', () => (x, { body }) => onAnswered(x, body as Answered))
    .with('QuorumChanged', () => (x, { body }) => onQuorumChanged(x, body as QuorumChanged))
    .with('QuorumReported', () => (x, { body }) => onQuorumReported(x, body as QuorumReported))
    .with('ExpectedVotesChanged', () => (x, { body }) => onExpectedVotesChanged(x, body as ExpectedVotesChanged))
    .with('NodeListChanged', () => (x, { body }) => onNodeListChanged(x, body as NodeListChanged))
    .with('VotesReported', () => (x, { body }) => onVotesReported(x, body as VotesReported))
    .with('Info', () => (x, { body }) => onInfo(x, body as Info))
    .with('NoInfo', () => (x, { body }) => onNoInfo(x, body as NoInfo))
    .with('Hold', () => (x, { body }) => onHold(x, body as Hold))
    .with('Release', () => (x, { body }) => onRelease(x, body as Release))
    .with('Leave', () => x => onLeave(x))
    .otherwise(() => ignoring('not handled here'))
}

function onCollect(x: VoteBenchWork): void {
  const { state } = x
  state.outputs = x.wrote(1, state.recorded)
  state.recorded = x.wrote(2, List.of<VoteOutput>())
}

function onEcho(x: VoteBenchWork): void {
  const { self, state } = x
  if (!x.asked(3, first(state.unsent) !== null)) return x.refuse(3) // all multicasts are delivered
  const payload = first(state.unsent)
  if (payload !== null) {
    state.unsent = x.wrote(4, drop(state.unsent, 1))
    x.emit(Deliver$({ kind: 'Deliver', payload, from: self }))
    x.emit(Echo$({ kind: 'Echo' }))
  } else {}
}

function onFormRing(x: VoteBenchWork, { seq, members, expected }: FormRing): void {
  const { self } = x
  x.emit(Regular$({ kind: 'Regular', ring: ringNumber(seq), members }))
  x.emit(Echo$({ kind: 'Echo' }))
  for (const peer of without(members, setOf<NodeId>([self])).items) {
    x.emit(Deliver$({ kind: 'Deliver', payload: nodeInfo(peer, 1, expected, emptySet<Flag>()), from: peer }))
  }
  x.emit(Collect$({ kind: 'Collect' }))
}

function onMulticast(x: VoteBenchWork, { payload }: Multicast): void {
  const { state } = x
  state.unsent = x.wrote(5, append(state.unsent, payload))
  note(x, Casts$({ kind: 'Casts', payload }))
}

function onAnswered(x: VoteBenchWork, { request, answer }: Answered): void {
  note(x, Answers$({ kind: 'Answers', request, answer }))
}

function onQuorumChanged(x: VoteBenchWork, { quorate, total, quorum, expected }: QuorumChanged): void {
  note(x, Decides$({ kind: 'Decides', quorate, total, quorum, expected }))
}

function onQuorumReported(x: VoteBenchWork, { verdict }: QuorumReported): void {
  note(x, Shows$({ kind: 'Shows', ring: verdict.ring.seq, quorate: verdict.quorate }))
}

function onExpectedVotesChanged(x: VoteBenchWork, { expected }: ExpectedVotesChanged): void {
  note(x, Expects$({ kind: 'Expects', votes: expected }))
}

function onNodeListChanged(x: VoteBenchWork, { members }: NodeListChanged): void {
  note(x, ListsNodes$({ kind: 'ListsNodes', members }))
}

function onVotesReported(x: VoteBenchWork, { votes, nodes, undecided }: VotesReported): void {
  note(x, Counts$({ kind: 'Counts', votes, nodes, undecided }))
}

function onInfo(x: VoteBenchWork, info: Info): void {
  note(x, Describes$({ kind: 'Describes', node: info.node, state: info.state, votes: info.votes, total: info.total }))
}

function onNoInfo(x: VoteBenchWork, { node }: NoInfo): void {
  note(x, KnowsNot$({ kind: 'KnowsNot', node }))
}

function onHold(x: VoteBenchWork, { service }: Hold): void {
  note(x, HoldsSync$({ kind: 'HoldsSync', service }))
}

function onRelease(x: VoteBenchWork, { service }: Release): void {
  note(x, ReleasesSync$({ kind: 'ReleasesSync', service }))
}

function onLeave(x: VoteBenchWork): void {
  note(x, Exits$({ kind: 'Exits' }))
}

function note(x: VoteBenchWork, output: VoteOutput): void {
  const { state } = x
  state.recorded = x.wrote(0, append(state.recorded, output))
}

const settings: Settings<VoteBenchConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 55, column: 38, text: 'recorded := append(recorded, output)', field: 'recorded' },
  /* 1 */ { kind: 'assign', file, line: 38, column: 5, text: 'outputs := recorded', field: 'outputs' },
  /* 2 */ { kind: 'assign', file, line: 39, column: 5, text: 'recorded := []', field: 'recorded' },
  /* 3 */ { kind: 'when', file, line: 42, column: 10, text: 'first(unsent) is Some(payload)', reason: 'all multicasts are delivered' },
  /* 4 */ { kind: 'assign', file, line: 43, column: 5, text: 'unsent := drop(unsent, 1)', field: 'unsent' },
  /* 5 */ { kind: 'assign', file, line: 57, column: 5, text: 'unsent := append(unsent, payload)', field: 'unsent' },
]

const rules: Rules<VoteBenchConfig, VoteBenchState> = {
  state: [
    { name: 'unsent', shape: { kind: 'list', of: PayloadShape }, durable: false },
    { name: 'recorded', shape: { kind: 'list', of: VoteOutputShape }, durable: false },
    { name: 'outputs', shape: { kind: 'list', of: VoteOutputShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<VoteBenchState, Open<VoteBenchState>>(before, write),
}

export const VoteBench: Machine<VoteBenchConfig, VoteBenchState, {
  hears: Collect
    | Echo
    | FormRing
    | Multicast
    | Answered
    | QuorumChanged
    | QuorumReported
    | ExpectedVotesChanged
    | NodeListChanged
    | VotesReported
    | Info
    | NoInfo
    | Hold
    | Release
    | Leave,
  emits: Deliver | Echo | Regular | Collect,
  messages: never,
}> = {
  kind: 'machine',
  name: 'VoteBench',
  module: 'votequorum/models/bench',
  hash: $hashes['votequorum/models/bench.VoteBench'],
  imports: 'e998b5094c0f4bad',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [
    CollectShape,
    EchoShape,
    FormRingShape,
    MulticastShape,
    AnsweredShape,
    QuorumChangedShape,
    QuorumReportedShape,
    ExpectedVotesChangedShape,
    NodeListChangedShape,
    VotesReportedShape,
    InfoShape,
    NoInfoShape,
    HoldShape,
    ReleaseShape,
    LeaveShape,
  ],
  sends: [],
  emits: [DeliverShape, EchoShape, RegularShape, CollectShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
