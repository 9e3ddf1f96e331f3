// Written by `npm run gen` from spec/ticket/config-exchange.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { alter, emptyMap, emptySet } from '../../src/core/ops.ts'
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
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, maker } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'
import {
  type Acknowledged,
  AcknowledgedShape,
  type Admit,
  AdmitShape,
  type Author,
  AuthorShape,
  type Compare,
  CompareShape,
  type Decided,
  DecidedShape,
  type Publish,
  PublishShape,
  type Recall,
  RecallShape,
  type Stored,
  StoredShape,
  type Verdict,
  VerdictShape,
} from '../ticket/config-replication.ts'

/**
 * The steps of one exchange of a ticket's resources between two sites, around the decisions of `ConfigReplica`.
 *
 * The host carries the messages and the copies, and begins one exchange at a time. It reads and writes the CIB when it is asked to, until
 * `ExchangeEnded`. If a call fails, it begins the next exchange without further notice. The sender publishes its copy; the receiver
 * admits the offer, compares and writes it; and the sender takes the reply.
 */

const file = 'spec/ticket/config-exchange.mu'
const { int } = partialOps(file)

/**
 * These two begin an exchange, and so does `Acknowledged`. Here and below, `owner` is the ticket's, as far as this member knows.
 */
export type PublishWanted = Rec & { readonly kind: 'PublishWanted'; readonly commanded: boolean }

export type OfferArrived = Rec & {
  readonly kind: 'OfferArrived'
  readonly sender: NodeId
  readonly owner: NodeId | null
  readonly accepts: boolean
  readonly version: SortedMap<Author, number>
  readonly dryRun: boolean
}

/**
 * To the host. In the answer, `record` and `recorded` are the CIB's record of its copy. `offered` is the digest of the offer with this
 * site's values, if there is an offer.
 */
export type ReadCopy = Rec & { readonly kind: 'ReadCopy' }

export type CopyRead = Rec & {
  readonly kind: 'CopyRead'
  readonly owner: NodeId | null
  readonly record: SortedMap<Author, number>
  readonly recorded: number
  readonly local: number
  readonly offered: number
}

/** To the host: write the offer and its record. That is not `done` if the CIB has changed since it was read. */
export type WriteCopy = Rec & { readonly kind: 'WriteCopy' }

export type CopyWritten = Rec & { readonly kind: 'CopyWritten'; readonly done: boolean; readonly owner: NodeId | null }

/** `Overtaken`: the CIB has changed during each attempt. */
export type Ending =
  | Rec & { readonly kind: 'Answer'; readonly verdict: Verdict }
  | Rec & { readonly kind: 'Written' }
  | Rec & { readonly kind: 'Overtaken' }

/**
 * After `PublishWanted`, `Proceed` means that the copy may be sent. After `Acknowledged`, it means that it has to be published again.
 */
export type ExchangeEnded = Rec & {
  readonly kind: 'ExchangeEnded'
  readonly ending: Ending
  readonly version: SortedMap<Author, number>
}

export type ReceivedOffer = Rec & {
  readonly sender: NodeId
  readonly accepts: boolean
  readonly version: SortedMap<Author, number>
  readonly dryRun: boolean
  readonly attempt: number
  readonly digest: number
}

export type ExchangeStep =
  | Rec & { readonly kind: 'Idle' }
  | Rec & { readonly kind: 'Publishing'; readonly commanded: boolean }
  | Rec & { readonly kind: 'Admitting'; readonly offer: ReceivedOffer }
  | Rec & { readonly kind: 'Comparing'; readonly offer: ReceivedOffer }
  | Rec & { readonly kind: 'Writing'; readonly offer: ReceivedOffer }
  | Rec & { readonly kind: 'Storing' }
  | Rec & { readonly kind: 'Acknowledging' }

export const PublishWantedShape: RecordShape = {
  kind: 'record',
  name: 'PublishWanted',
  tag: true,
  fields: [{ name: 'commanded', shape: { kind: 'bool' } }],
}

export const OfferArrivedShape: RecordShape = {
  kind: 'record',
  name: 'OfferArrived',
  tag: true,
  fields: [
    { name: 'sender', shape: { kind: 'node' } },
    { name: 'owner', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'accepts', shape: { kind: 'bool' } },
    { name: 'version', shape: { kind: 'map', key: AuthorShape, of: { kind: 'int' } } },
    { name: 'dryRun', shape: { kind: 'bool' } },
  ],
}

export const ReadCopyShape: RecordShape = { kind: 'record', name: 'ReadCopy', tag: true, fields: [] }

export const CopyReadShape: RecordShape = {
  kind: 'record',
  name: 'CopyRead',
  tag: true,
  fields: [
    { name: 'owner', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'record', shape: { kind: 'map', key: AuthorShape, of: { kind: 'int' } } },
    { name: 'recorded', shape: { kind: 'int' } },
    { name: 'local', shape: { kind: 'int' } },
    { name: 'offered', shape: { kind: 'int' } },
  ],
}

export const WriteCopyShape: RecordShape = { kind: 'record', name: 'WriteCopy', tag: true, fields: [] }

export const CopyWrittenShape: RecordShape = {
  kind: 'record',
  name: 'CopyWritten',
  tag: true,
  fields: [
    { name: 'done', shape: { kind: 'bool' } },
    { name: 'owner', shape: { kind: 'option', of: { kind: 'node' } } },
  ],
}

export const EndingShape: EnumShape = {
  kind: 'enum',
  name: 'Ending',
  cases: [
    { name: 'Answer', fields: [{ name: 'verdict', shape: VerdictShape }] },
    { name: 'Written', fields: [] },
    { name: 'Overtaken', fields: [] },
  ],
}

export const ExchangeEndedShape: RecordShape = {
  kind: 'record',
  name: 'ExchangeEnded',
  tag: true,
  fields: [
    { name: 'ending', shape: EndingShape },
    { name: 'version', shape: { kind: 'map', key: AuthorShape, of: { kind: 'int' } } },
  ],
}

export const ReceivedOfferShape: RecordShape = {
  kind: 'record',
  name: 'ReceivedOffer',
  tag: false,
  fields: [
    { name: 'sender', shape: { kind: 'node' } },
    { name: 'accepts', shape: { kind: 'bool' } },
    { name: 'version', shape: { kind: 'map', key: AuthorShape, of: { kind: 'int' } } },
    { name: 'dryRun', shape: { kind: 'bool' } },
    { name: 'attempt', shape: { kind: 'int' } },
    { name: 'digest', shape: { kind: 'int' } },
  ],
}

export const ExchangeStepShape: EnumShape = {
  kind: 'enum',
  name: 'ExchangeStep',
  cases: [
    { name: 'Idle', fields: [] },
    { name: 'Publishing', fields: [{ name: 'commanded', shape: { kind: 'bool' } }] },
    { name: 'Admitting', fields: [{ name: 'offer', shape: ReceivedOfferShape }] },
    { name: 'Comparing', fields: [{ name: 'offer', shape: ReceivedOfferShape }] },
    { name: 'Writing', fields: [{ name: 'offer', shape: ReceivedOfferShape }] },
    { name: 'Storing', fields: [] },
    { name: 'Acknowledging', fields: [] },
  ],
}

const Idle$ = maker<ExchangeStep>('kind')
const Publishing$ = maker<ExchangeStep>('kind', 'commanded')
const ReadCopy$ = maker<ReadCopy>('kind')
const ReceivedOffer$ = maker<ReceivedOffer>('sender', 'accepts', 'version', 'dryRun', 'attempt', 'digest')
const Acknowledging$ = maker<ExchangeStep>('kind')
const Recall$ = maker<Recall>('kind', 'version', 'recorded')
const Publish$ = maker<Publish>('kind', 'owner', 'commanded', 'local')
const Comparing$ = maker<ExchangeStep>('kind', 'offer')
const Compare$ = maker<Compare>('kind', 'version', 'offered', 'local')
const Answer$ = maker<Ending>('kind', 'verdict')
const Writing$ = maker<ExchangeStep>('kind', 'offer')
const WriteCopy$ = maker<WriteCopy>('kind')
const Written$ = maker<Ending>('kind')
const Storing$ = maker<ExchangeStep>('kind')
const Stored$ = maker<Stored>('kind', 'version', 'offered')
const Overtaken$ = maker<Ending>('kind')
const Admitting$ = maker<ExchangeStep>('kind', 'offer')
const Admit$ = maker<Admit>('kind', 'sender', 'owner', 'accepts')
const ExchangeEnded$ = maker<ExchangeEnded>('kind', 'ending', 'version')

export interface ConfigExchangeConfig {
  /** Pacemaker's version also changes with its status, so a busy cluster can refuse a patch several times. */
  readonly attempts: number
}

export interface ConfigExchangeState {
  readonly step: ExchangeStep
  readonly armed: SortedSet<Named>
}

type ConfigExchangeGiven = Given<ConfigExchangeConfig>
type ConfigExchangeReading = Reading<ConfigExchangeConfig, ConfigExchangeState>
type ConfigExchangeWork = Work<ConfigExchangeConfig, ConfigExchangeState>

/** The state before `start`. */
function fresh(): ConfigExchangeState {
  return {
    step: Idle$({ kind: 'Idle' }),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ConfigExchangeState): Open<ConfigExchangeState> {
  return {
    step: state.step,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<ConfigExchangeWork> {
  return match<string, Reaction<ConfigExchangeWork>>(name)
    .with('start', () => () => {})
    .with('PublishWanted', () => (x, { body }) => onPublishWanted(x, body as PublishWanted))
    .with('OfferArrived', () => (x, { body }) => onOfferArrived(x, body as OfferArrived))
    .with('Acknowledged', () => x => onAcknowledged(x))
    .with('CopyRead', () => (x, { body }) => onCopyRead(x, body as CopyRead))
    .with('Decided', () => (x, { body }) => onDecided(x, body as Decided))
    .with('CopyWritten', () => (x, { body }) => onCopyWritten(x, body as CopyWritten))
    .otherwise(() => ignoring('not handled here'))
}

function onPublishWanted(x: ConfigExchangeWork, { commanded }: PublishWanted): void {
  const { state } = x
  state.step = x.wrote(2, Publishing$({ kind: 'Publishing', commanded }))
  x.emit(ReadCopy$({ kind: 'ReadCopy' }))
}

function onOfferArrived(x: ConfigExchangeWork, { sender, owner, accepts, version, dryRun }: OfferArrived): void {
  admit(x, ReceivedOffer$({ sender, accepts, version, dryRun, attempt: 1, digest: 0 }), owner)
}

function onAcknowledged(x: ConfigExchangeWork): void {
  const { state } = x
  state.step = x.wrote(3, Acknowledging$({ kind: 'Acknowledging' }))
}

function onCopyRead(x: ConfigExchangeWork, { owner, record, recorded, local, offered }: CopyRead): void {
  const { state } = x
  x.emit(Recall$({ kind: 'Recall', version: record, recorded }))
  const step = state.step
  if (step.kind === 'Publishing') {
    const { commanded } = step
    x.emit(Publish$({ kind: 'Publish', owner, commanded, local }))
  } else if (step.kind === 'Comparing') {
    const { offer } = step
    state.step = x.wrote(4, Comparing$({ kind: 'Comparing', offer: alter(offer, { digest: offered }) }))
    x.emit(Compare$({ kind: 'Compare', version: offer.version, offered, local }))
  } else {
    x.ignore('no read is in progress')
  }
}

function onDecided(x: ConfigExchangeWork, { verdict, version }: Decided): void {
  const { state } = x
  const step = state.step
  matched: {
    if (step.kind === 'Admitting') {
      const { offer } = step
      if (x.asked(5, verdict === 'Proceed')) {
        state.step = x.wrote(6, Comparing$({ kind: 'Comparing', offer }))
        x.emit(ReadCopy$({ kind: 'ReadCopy' }))
        break matched
      }
    }
    if (step.kind === 'Admitting') {
      end(x, Answer$({ kind: 'Answer', verdict }), emptyMap<Author, number>())
      break matched
    }
    if (step.kind === 'Comparing') {
      const { offer: offer2 } = step
      if (x.asked(7, verdict === 'Proceed' && !offer2.dryRun)) {
        state.step = x.wrote(8, Writing$({ kind: 'Writing', offer: offer2 }))
        x.emit(WriteCopy$({ kind: 'WriteCopy' }))
        break matched
      }
    }
    if (step.kind === 'Storing') {
      end(x, Written$({ kind: 'Written' }), version)
      break matched
    }
    {
      end(x, Answer$({ kind: 'Answer', verdict }), version)
      break matched
    }
  }
}

function onCopyWritten(x: ConfigExchangeWork, { done: done2, owner }: CopyWritten): void {
  const { config, state } = x
  if (!x.asked(9, state.step.kind === 'Writing')) return x.refuse(9) // no write is in progress
  const step = state.step
  if (step.kind === 'Writing') {
    const { offer } = step
    if (x.asked(10, done2)) {
      state.step = x.wrote(11, Storing$({ kind: 'Storing' }))
      x.emit(Stored$({ kind: 'Stored', version: offer.version, offered: offer.digest }))
    } else if (x.asked(12, offer.attempt < config.attempts)) {
      admit(x, alter(offer, { attempt: int(offer.attempt + 1, '102:35') }), owner)
    } else {
      end(x, Overtaken$({ kind: 'Overtaken' }), emptyMap<Author, number>())
    }
  } else {}
}

function admit(x: ConfigExchangeWork, offer: ReceivedOffer, owner: NodeId | null): void {
  const { state } = x
  state.step = x.wrote(0, Admitting$({ kind: 'Admitting', offer }))
  x.emit(Admit$({ kind: 'Admit', sender: offer.sender, owner, accepts: offer.accepts }))
}

function end(x: ConfigExchangeWork, ending: Ending, version: SortedMap<Author, number>): void {
  const { state } = x
  state.step = x.wrote(1, Idle$({ kind: 'Idle' }))
  x.emit(ExchangeEnded$({ kind: 'ExchangeEnded', ending, version }))
}

const settings: Settings<ConfigExchangeConfig> = {
  fields: [
    { name: 'attempts', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    attempts: () => 8,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 63, column: 5, text: 'step := Admitting(offer)', field: 'step' },
  /* 1 */ { kind: 'assign', file, line: 109, column: 5, text: 'step := Idle', field: 'step' },
  /* 2 */ { kind: 'assign', file, line: 54, column: 5, text: 'step := Publishing(commanded)', field: 'step' },
  /* 3 */ { kind: 'assign', file, line: 60, column: 21, text: 'step := Acknowledging', field: 'step' },
  /* 4 */ { kind: 'assign', file, line: 72, column: 9, text: 'step := Comparing(offer with { digest: offered })', field: 'step' },
  /* 5 */ { kind: 'where', file, line: 81, column: 30, text: 'verdict == Proceed' },
  /* 6 */ { kind: 'assign', file, line: 82, column: 9, text: 'step := Comparing(offer)', field: 'step' },
  /* 7 */ { kind: 'where', file, line: 87, column: 30, text: 'verdict == Proceed and not offer.dryRun' },
  /* 8 */ { kind: 'assign', file, line: 88, column: 9, text: 'step := Writing(offer)', field: 'step' },
  /* 9 */ { kind: 'when', file, line: 97, column: 10, text: 'step is Writing(offer)', reason: 'no write is in progress' },
  /* 10 */ { kind: 'if', file, line: 98, column: 8, text: 'done' },
  /* 11 */ { kind: 'assign', file, line: 99, column: 7, text: 'step := Storing', field: 'step' },
  /* 12 */ { kind: 'if', file, line: 101, column: 15, text: 'offer.attempt < config.attempts' },
]

const rules: Rules<ConfigExchangeConfig, ConfigExchangeState> = {
  state: [
    { name: 'step', shape: ExchangeStepShape, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ConfigExchangeState, Open<ConfigExchangeState>>(before, write),
}

export const ConfigExchange: Machine<ConfigExchangeConfig, ConfigExchangeState, {
  hears: PublishWanted | OfferArrived | Acknowledged | CopyRead | Decided | CopyWritten,
  emits: Admit | ExchangeEnded | ReadCopy | Recall | Publish | Compare | WriteCopy | Stored,
  messages: never,
}> = {
  kind: 'machine',
  name: 'ConfigExchange',
  module: 'ticket/config-exchange',
  hash: $hashes['ticket/config-exchange.ConfigExchange'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [PublishWantedShape, OfferArrivedShape, AcknowledgedShape, CopyReadShape, DecidedShape, CopyWrittenShape],
  sends: [],
  emits: [
    AdmitShape,
    ExchangeEndedShape,
    ReadCopyShape,
    RecallShape,
    PublishShape,
    CompareShape,
    WriteCopyShape,
    StoredShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
