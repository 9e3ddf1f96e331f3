// Written by `npm run gen` from spec/ticket/models/config-replication.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, emptyMap, emptySet, size, toList, union, without } from '../../../src/core/ops.ts'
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
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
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
} from '../../ticket/config-replication.ts'

/**
 * Sites that edit and replicate the resources of one ticket, while the ticket moves and messages are late, lost or repeated.
 */

const file = 'spec/ticket/models/config-replication.mu'
const { sum, within } = partialOps(file)

/**
 * A copy is the set of the edits that led to it. Each is a power of two, so the sum is a digest. `discarded` are those that an
 * operator has discarded by forcing.
 */
export type Copy = Rec & { readonly edits: SortedSet<number>; readonly discarded: SortedSet<number> }

export type Offer = Rec & { readonly kind: 'Offer'; readonly version: SortedMap<Author, number>; readonly copy: Copy }

export type Reply = Rec & {
  readonly kind: 'Reply'
  readonly verdict: Verdict
  readonly version: SortedMap<Author, number>
  readonly edits: SortedSet<number>
}

export type Edit = Rec & { readonly kind: 'Edit' }

export type Replicate = Rec & { readonly kind: 'Replicate'; readonly force: boolean }

export type OwnerIs = Rec & { readonly kind: 'OwnerIs'; readonly site: NodeId }

export type Sending = Rec & { readonly kind: 'Sending'; readonly owner: NodeId | null }

export type Accepting = Rec & { readonly kind: 'Accepting'; readonly owner: NodeId | null; readonly accepts: boolean }

export type Overwriting = Rec & { readonly kind: 'Overwriting'; readonly lost: SortedSet<number> }

export type Step =
  | Rec & { readonly kind: 'Ready' }
  | Rec & { readonly kind: 'Publishing' }
  | Rec & {
    readonly kind: 'Admitting'
    readonly sender: NodeId
    readonly version: SortedMap<Author, number>
    readonly copy: Copy
  }
  | Rec & {
    readonly kind: 'Comparing'
    readonly sender: NodeId
    readonly version: SortedMap<Author, number>
    readonly copy: Copy
  }
  | Rec & {
    readonly kind: 'Writing'
    readonly sender: NodeId
    readonly version: SortedMap<Author, number>
    readonly copy: Copy
    readonly read: SortedSet<number>
  }
  | Rec & { readonly kind: 'Committed'; readonly sender: NodeId }
  | Rec & { readonly kind: 'Storing'; readonly sender: NodeId }
  | Rec & { readonly kind: 'Acknowledging'; readonly edits: SortedSet<number> }

export const CopyShape: RecordShape = {
  kind: 'record',
  name: 'Copy',
  tag: false,
  fields: [
    { name: 'edits', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'discarded', shape: { kind: 'set', of: { kind: 'int' } } },
  ],
}

export const OfferShape: RecordShape = {
  kind: 'record',
  name: 'Offer',
  tag: true,
  fields: [
    { name: 'version', shape: { kind: 'map', key: AuthorShape, of: { kind: 'int' } } },
    { name: 'copy', shape: CopyShape },
  ],
}

export const ReplyShape: RecordShape = {
  kind: 'record',
  name: 'Reply',
  tag: true,
  fields: [
    { name: 'verdict', shape: VerdictShape },
    { name: 'version', shape: { kind: 'map', key: AuthorShape, of: { kind: 'int' } } },
    { name: 'edits', shape: { kind: 'set', of: { kind: 'int' } } },
  ],
}

export const EditShape: RecordShape = { kind: 'record', name: 'Edit', tag: true, fields: [] }

export const ReplicateShape: RecordShape = {
  kind: 'record',
  name: 'Replicate',
  tag: true,
  fields: [{ name: 'force', shape: { kind: 'bool' } }],
}

export const OwnerIsShape: RecordShape = {
  kind: 'record',
  name: 'OwnerIs',
  tag: true,
  fields: [{ name: 'site', shape: { kind: 'node' } }],
}

export const SendingShape: RecordShape = {
  kind: 'record',
  name: 'Sending',
  tag: true,
  fields: [{ name: 'owner', shape: { kind: 'option', of: { kind: 'node' } } }],
}

export const AcceptingShape: RecordShape = {
  kind: 'record',
  name: 'Accepting',
  tag: true,
  fields: [
    { name: 'owner', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'accepts', shape: { kind: 'bool' } },
  ],
}

export const OverwritingShape: RecordShape = {
  kind: 'record',
  name: 'Overwriting',
  tag: true,
  fields: [{ name: 'lost', shape: { kind: 'set', of: { kind: 'int' } } }],
}

export const StepShape: EnumShape = {
  kind: 'enum',
  name: 'Step',
  cases: [
    { name: 'Ready', fields: [] },
    { name: 'Publishing', fields: [] },
    {
      name: 'Admitting',
      fields: [
        { name: 'sender', shape: { kind: 'node' } },
        { name: 'version', shape: { kind: 'map', key: AuthorShape, of: { kind: 'int' } } },
        { name: 'copy', shape: CopyShape },
      ],
    },
    {
      name: 'Comparing',
      fields: [
        { name: 'sender', shape: { kind: 'node' } },
        { name: 'version', shape: { kind: 'map', key: AuthorShape, of: { kind: 'int' } } },
        { name: 'copy', shape: CopyShape },
      ],
    },
    {
      name: 'Writing',
      fields: [
        { name: 'sender', shape: { kind: 'node' } },
        { name: 'version', shape: { kind: 'map', key: AuthorShape, of: { kind: 'int' } } },
        { name: 'copy', shape: CopyShape },
        { name: 'read', shape: { kind: 'set', of: { kind: 'int' } } },
      ],
    },
    { name: 'Committed', fields: [{ name: 'sender', shape: { kind: 'node' } }] },
    { name: 'Storing', fields: [{ name: 'sender', shape: { kind: 'node' } }] },
    { name: 'Acknowledging', fields: [{ name: 'edits', shape: { kind: 'set', of: { kind: 'int' } } }] },
  ],
}

const write$ = maker<Named>('kind')
const Copy$ = maker<Copy>('edits', 'discarded')
const Ready$ = maker<Step>('kind')
const Admitting$ = maker<Step>('kind', 'sender', 'version', 'copy')
const Admit$ = maker<Admit>('kind', 'sender', 'owner', 'accepts')
const Acknowledging$ = maker<Step>('kind', 'edits')
const Acknowledged$ = maker<Acknowledged>('kind', 'verdict', 'version', 'force')
const Sending$ = maker<Sending>('kind', 'owner')
const Offer$ = maker<Offer>('kind', 'version', 'copy')
const Comparing$ = maker<Step>('kind', 'sender', 'version', 'copy')
const Recall$ = maker<Recall>('kind', 'version', 'recorded')
const Compare$ = maker<Compare>('kind', 'version', 'offered', 'local')
const Accepting$ = maker<Accepting>('kind', 'owner', 'accepts')
const Writing$ = maker<Step>('kind', 'sender', 'version', 'copy', 'read')
const Reply$ = maker<Reply>('kind', 'verdict', 'version', 'edits')
const Overwriting$ = maker<Overwriting>('kind', 'lost')
const Committed$ = maker<Step>('kind', 'sender')
const Storing$ = maker<Step>('kind', 'sender')
const Stored$ = maker<Stored>('kind', 'version', 'offered')
const Publishing$ = maker<Step>('kind')
const Publish$ = maker<Publish>('kind', 'owner', 'commanded', 'local')

export interface ReplicatingSiteConfig {
  readonly sites: SortedSet<NodeId>
  readonly accepts: boolean
}

export interface ReplicatingSiteState {
  readonly cib: Copy
  readonly record: SortedMap<Author, number>
  readonly recorded: number
  readonly made: number
  readonly written: boolean
  readonly owner: NodeId | null
  readonly forcing: boolean
  readonly step: Step
  readonly armed: SortedSet<Named>
}

type ReplicatingSiteGiven = Given<ReplicatingSiteConfig>
type ReplicatingSiteReading = Reading<ReplicatingSiteConfig, ReplicatingSiteState>
type ReplicatingSiteWork = Work<ReplicatingSiteConfig, ReplicatingSiteState>

const write: Named = write$({ kind: 'write' })

/** The state before `start`. */
function freshOfReplicatingSite(): ReplicatingSiteState {
  return {
    cib: Copy$({ edits: emptySet<number>(), discarded: emptySet<number>() }),
    record: emptyMap<Author, number>(),
    recorded: 0,
    made: 0,
    written: false,
    owner: null,
    forcing: false,
    step: Ready$({ kind: 'Ready' }),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfReplicatingSite(state: ReplicatingSiteState): Open<ReplicatingSiteState> {
  return {
    cib: state.cib,
    record: state.record,
    recorded: state.recorded,
    made: state.made,
    written: state.written,
    owner: state.owner,
    forcing: state.forcing,
    step: state.step,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfReplicatingSite(name: string): Reaction<ReplicatingSiteWork> {
  return match<string, Reaction<ReplicatingSiteWork>>(name)
    .with('start', () => () => {})
    .with('OwnerIs', () => (x, { body }) => onOwnerIs(x, body as OwnerIs))
    .with('Edit', () => x => onEdit(x))
    .with('Replicate', () => (x, { body }) => onReplicate(x, body as Replicate))
    .with('Offer', () => (x, { body, from }) => onOffer(x, body as Offer, from))
    .with('Reply', () => (x, { body, from }) => onReply(x, body as Reply, from))
    .with('Decided', () => (x, { body }) => onDecided(x, body as Decided))
    .with('write', () => x => onWrite(x))
    .otherwise(() => ignoring('not handled here'))
}

function onOwnerIs(x: ReplicatingSiteWork, { site }: OwnerIs): void {
  const { state } = x
  state.owner = x.wrote(1, site)
}

function onEdit(x: ReplicatingSiteWork): void {
  const { self, state } = x
  if (!x.asked(2, state.made < 2)) return x.refuse(2) // the model has two edits for each site
  state.cib = x.wrote(
    3,
    alter(state.cib, {
      edits: union(state.cib.edits, setOf<number>([(self === 1 ? 1 : self === 2 ? 4 : 16) * (state.made + 1)])),
    }),
  )
  state.made = x.wrote(4, within(state.made + 1, 0, 2, '56:5'))
}

function onReplicate(x: ReplicatingSiteWork, { force }: Replicate): void {
  const { state } = x
  if (!x.asked(5, same(state.step, Ready$({ kind: 'Ready' })))) return x.refuse(5) // one step at a time
  state.forcing = x.wrote(6, force)
  publish(x)
}

function onOffer(x: ReplicatingSiteWork, { version, copy }: Offer, sender: NodeId): void {
  const { config, state } = x
  if (!x.asked(7, same(state.step, Ready$({ kind: 'Ready' })))) return x.refuse(7) // one step at a time
  state.step = x.wrote(8, Admitting$({ kind: 'Admitting', sender, version, copy }))
  x.emit(Admit$({ kind: 'Admit', sender, owner: state.owner, accepts: config.accepts }))
}

function onReply(x: ReplicatingSiteWork, { verdict, version, edits }: Reply, receiver: NodeId): void {
  const { state } = x
  if (!x.asked(9, same(state.step, Ready$({ kind: 'Ready' })))) return x.refuse(9) // one step at a time
  state.step = x.wrote(10, Acknowledging$({ kind: 'Acknowledging', edits }))
  x.emit(Acknowledged$({ kind: 'Acknowledged', verdict, version, force: state.forcing }))
}

function onDecided(x: ReplicatingSiteWork, { verdict, version: own }: Decided): void {
  const { config, self, state } = x
  const last2 = state.step
  state.step = x.wrote(11, Ready$({ kind: 'Ready' }))
  matched: {
    if (last2.kind === 'Publishing') {
      if (x.asked(12, verdict === 'Proceed')) {
        x.emit(Sending$({ kind: 'Sending', owner: state.owner }))
        x.send(Offer$({ kind: 'Offer', version: own, copy: state.cib }), without(config.sites, setOf<NodeId>([self])))
        break matched
      }
    }
    if (last2.kind === 'Admitting') {
      const { sender, version, copy } = last2
      if (x.asked(13, verdict === 'Proceed')) {
        state.step = x.wrote(14, Comparing$({ kind: 'Comparing', sender, version, copy }))
        x.emit(Recall$({ kind: 'Recall', version: state.record, recorded: state.recorded }))
        x.emit(Compare$({
          kind: 'Compare',
          version,
          offered: sum(toList(copy.edits), '88:49'),
          local: sum(toList(state.cib.edits), '88:81'),
        }))
        break matched
      }
    }
    if (last2.kind === 'Comparing') {
      const { sender: sender2, version: version2, copy: copy2 } = last2
      if (x.asked(15, verdict === 'Proceed')) {
        x.emit(Accepting$({ kind: 'Accepting', owner: state.owner, accepts: config.accepts }))
        state.step = x.wrote(
          16,
          Writing$({ kind: 'Writing', sender: sender2, version: version2, copy: copy2, read: state.cib.edits }),
        )
        x.arm(write, 1000)
        break matched
      }
    }
    if (last2.kind === 'Comparing') {
      const { sender: sender3 } = last2
      x.send(Reply$({ kind: 'Reply', verdict, version: own, edits: state.cib.edits }), sender3)
      break matched
    }
    if (last2.kind === 'Storing') {
      const { sender: sender4 } = last2
      x.send(Reply$({ kind: 'Reply', verdict, version: own, edits: state.cib.edits }), sender4)
      break matched
    }
    if (last2.kind === 'Acknowledging') {
      const { edits } = last2
      if (x.asked(17, verdict === 'Proceed')) {
        state.cib = x.wrote(18, alter(state.cib, { discarded: union(state.cib.discarded, edits) }))
        state.forcing = x.wrote(19, false)
        publish(x)
        break matched
      }
    }
    {
      x.ignore('the exchange is over')
      break matched
    }
  }
}

/** The CIB refuses a patch for an older epoch. The member may crash before it learns of a write. */
function onWrite(x: ReplicatingSiteWork): void {
  const { state } = x
  const last2 = state.step
  state.step = x.wrote(20, Ready$({ kind: 'Ready' }))
  matched: {
    if (last2.kind === 'Writing') {
      const { sender, version, copy, read } = last2
      if (x.asked(21, same(read, state.cib.edits))) {
        x.emit(Overwriting$({
          kind: 'Overwriting',
          lost: without(without(state.cib.edits, copy.edits), copy.discarded),
        }))
        state.cib = x.wrote(22, copy)
        state.written = x.wrote(23, true)
        state.record = x.wrote(24, version)
        state.recorded = x.wrote(25, sum(toList(copy.edits), '116:21'))
        state.step = x.wrote(26, Committed$({ kind: 'Committed', sender }))
        x.arm(write, 1000)
        break matched
      }
    }
    if (last2.kind === 'Committed') {
      const { sender: sender2 } = last2
      state.step = x.wrote(27, Storing$({ kind: 'Storing', sender: sender2 }))
      x.emit(Stored$({ kind: 'Stored', version: state.record, offered: state.recorded }))
      break matched
    }
    {
      x.ignore('it was edited meanwhile')
      break matched
    }
  }
}

function publish(x: ReplicatingSiteWork): void {
  const { state } = x
  state.step = x.wrote(0, Publishing$({ kind: 'Publishing' }))
  x.emit(Recall$({ kind: 'Recall', version: state.record, recorded: state.recorded }))
  x.emit(Publish$({
    kind: 'Publish',
    owner: state.owner,
    commanded: true,
    local: sum(toList(state.cib.edits), '131:56'),
  }))
}

const settingsOfReplicatingSite: Settings<ReplicatingSiteConfig> = {
  fields: [
    { name: 'sites', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
    { name: 'accepts', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    accepts: () => true,
  },
  requires: [],
}

const sitesOfReplicatingSite: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 129, column: 5, text: 'step := Publishing', field: 'step' },
  /* 1 */ { kind: 'assign', file, line: 51, column: 22, text: 'owner := Some(site)', field: 'owner' },
  /* 2 */ { kind: 'when', file, line: 54, column: 10, text: 'made < 2', reason: 'the model has two edits for each site' },
  /* 3 */ { kind: 'assign', file, line: 55, column: 5, text: 'cib.edits := cib.edits + { (if self == 1 then 1 else if self == 2 then 4 else 16) * (made + 1) }', field: 'cib' },
  /* 4 */ { kind: 'assign', file, line: 56, column: 5, text: 'made := made + 1', field: 'made' },
  /* 5 */ { kind: 'when', file, line: 60, column: 10, text: 'step == Ready', reason: 'one step at a time' },
  /* 6 */ { kind: 'assign', file, line: 61, column: 5, text: 'forcing := force', field: 'forcing' },
  /* 7 */ { kind: 'when', file, line: 66, column: 10, text: 'step == Ready', reason: 'one step at a time' },
  /* 8 */ { kind: 'assign', file, line: 67, column: 5, text: 'step := Admitting(sender, version, copy)', field: 'step' },
  /* 9 */ { kind: 'when', file, line: 72, column: 10, text: 'step == Ready', reason: 'one step at a time' },
  /* 10 */ { kind: 'assign', file, line: 73, column: 5, text: 'step := Acknowledging(edits)', field: 'step' },
  /* 11 */ { kind: 'assign', file, line: 79, column: 5, text: 'step := Ready', field: 'step' },
  /* 12 */ { kind: 'where', file, line: 81, column: 24, text: 'verdict == Proceed' },
  /* 13 */ { kind: 'where', file, line: 85, column: 46, text: 'verdict == Proceed' },
  /* 14 */ { kind: 'assign', file, line: 86, column: 9, text: 'step := Comparing(sender, version, copy)', field: 'step' },
  /* 15 */ { kind: 'where', file, line: 90, column: 46, text: 'verdict == Proceed' },
  /* 16 */ { kind: 'assign', file, line: 92, column: 9, text: 'step := Writing(sender, version, copy, read: cib.edits)', field: 'step' },
  /* 17 */ { kind: 'where', file, line: 97, column: 34, text: 'verdict == Proceed' },
  /* 18 */ { kind: 'assign', file, line: 98, column: 9, text: 'cib.discarded := cib.discarded + edits', field: 'cib' },
  /* 19 */ { kind: 'assign', file, line: 99, column: 9, text: 'forcing := false', field: 'forcing' },
  /* 20 */ { kind: 'assign', file, line: 109, column: 5, text: 'step := Ready', field: 'step' },
  /* 21 */ { kind: 'where', file, line: 111, column: 50, text: 'read == cib.edits' },
  /* 22 */ { kind: 'assign', file, line: 113, column: 9, text: 'cib := copy', field: 'cib' },
  /* 23 */ { kind: 'assign', file, line: 114, column: 9, text: 'written := true', field: 'written' },
  /* 24 */ { kind: 'assign', file, line: 115, column: 9, text: 'record := version', field: 'record' },
  /* 25 */ { kind: 'assign', file, line: 116, column: 9, text: 'recorded := sum(toList(copy.edits))', field: 'recorded' },
  /* 26 */ { kind: 'assign', file, line: 117, column: 9, text: 'step := Committed(sender)', field: 'step' },
  /* 27 */ { kind: 'assign', file, line: 121, column: 9, text: 'step := Storing(sender)', field: 'step' },
]

const rulesOfReplicatingSite: Rules<ReplicatingSiteConfig, ReplicatingSiteState> = {
  state: [
    { name: 'cib', shape: CopyShape, durable: true },
    { name: 'record', shape: { kind: 'map', key: AuthorShape, of: { kind: 'int' } }, durable: true },
    { name: 'recorded', shape: { kind: 'int' }, durable: true },
    { name: 'made', shape: { kind: 'int', min: 0, max: 2 }, durable: true },
    { name: 'written', shape: { kind: 'bool' }, durable: true },
    { name: 'owner', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'forcing', shape: { kind: 'bool' }, durable: false },
    { name: 'step', shape: StepShape, durable: false },
  ],
  fresh: freshOfReplicatingSite,
  react: reactOfReplicatingSite,
  draft: (before, write) => produce<ReplicatingSiteState, Open<ReplicatingSiteState>>(before, write),
}

/** A site's CIB, and the steps that `src/runtime/tickets/replication` performs around the decisions. */
export const ReplicatingSite: Machine<ReplicatingSiteConfig, ReplicatingSiteState, {
  hears: OwnerIs | Edit | Replicate | Decided,
  emits: Recall | Publish | Admit | Acknowledged | Sending | Compare | Accepting | Overwriting | Stored,
  messages: Offer | Reply,
}> = {
  kind: 'machine',
  name: 'ReplicatingSite',
  module: 'ticket/models/config-replication',
  hash: $hashes['ticket/models/config-replication.ReplicatingSite'],
  config: settingsOfReplicatingSite.fields,
  phases: [],
  state: rulesOfReplicatingSite.state,
  timers: [{ kind: 'record', name: 'write', tag: true, fields: [] }],
  receives: [OfferShape, ReplyShape],
  hears: [OwnerIsShape, EditShape, ReplicateShape, DecidedShape],
  sends: [OfferShape, ReplyShape],
  emits: [
    RecallShape,
    PublishShape,
    AdmitShape,
    AcknowledgedShape,
    SendingShape,
    CompareShape,
    AcceptingShape,
    OverwritingShape,
    StoredShape,
  ],
  sites: sitesOfReplicatingSite,
  rules: rulesOfReplicatingSite,
  configure: (self, given) => configure(settingsOfReplicatingSite, self, given),
  initial: (context, kept) => firstState(rulesOfReplicatingSite, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfReplicatingSite, context, state, input, watch),
  quick: quickStep(rulesOfReplicatingSite, copyOfReplicatingSite),
}

export interface ConfigKeptConfig {}

export interface ConfigKeptState {
  readonly armed: SortedSet<Named>
}

type ConfigKeptGiven = Given<ConfigKeptConfig>
type ConfigKeptReading = Reading<ConfigKeptConfig, ConfigKeptState>
type ConfigKeptWork = Work<ConfigKeptConfig, ConfigKeptState>

/** The state before `start`. */
function freshOfConfigKept(): ConfigKeptState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfConfigKept(state: ConfigKeptState): Open<ConfigKeptState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfConfigKept(name: string): Reaction<ConfigKeptWork> {
  return match<string, Reaction<ConfigKeptWork>>(name)
    .with('start', () => () => {})
    .with('Sending', () => (x, { body, at }) => onSending(x, body as Sending, at))
    .with('Accepting', () => (x, { body, at }) => onAccepting(x, body as Accepting, at))
    .with('Overwriting', () => (x, { body, at }) => onOverwriting(x, body as Overwriting, at))
    .otherwise(() => ignoring('not handled here'))
}

function onSending(x: ConfigKeptWork, { owner }: Sending, node: NodeId): void {
  x.assert(0, 'onlyOwnerSends', (owner ?? node) === node)
}

function onAccepting(x: ConfigKeptWork, { owner, accepts }: Accepting, node: NodeId): void {
  x.assert(1, 'ownerKeepsItsCopy', owner !== node)
  x.assert(2, 'optedIn', accepts)
}

function onOverwriting(x: ConfigKeptWork, { lost }: Overwriting, node: NodeId): void {
  x.assert(3, 'noEditLost', size(lost) === 0)
}

const settingsOfConfigKept: Settings<ConfigKeptConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfConfigKept: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 138, column: 54, text: 'owner ?? node == node' },
  /* 1 */ { kind: 'assert', file, line: 140, column: 31, text: 'owner != Some(node)' },
  /* 2 */ { kind: 'assert', file, line: 141, column: 21, text: 'accepts' },
  /* 3 */ { kind: 'assert', file, line: 143, column: 53, text: 'lost == {}' },
]

const rulesOfConfigKept: Rules<ConfigKeptConfig, ConfigKeptState> = {
  state: [],
  fresh: freshOfConfigKept,
  react: reactOfConfigKept,
  draft: (before, write) => produce<ConfigKeptState, Open<ConfigKeptState>>(before, write),
}

export const ConfigKept: Machine<ConfigKeptConfig, ConfigKeptState> = {
  kind: 'monitor',
  name: 'ConfigKept',
  module: 'ticket/models/config-replication',
  hash: $hashes['ticket/models/config-replication.ConfigKept'],
  config: settingsOfConfigKept.fields,
  phases: [],
  state: rulesOfConfigKept.state,
  timers: [],
  receives: [],
  hears: [SendingShape, AcceptingShape, OverwritingShape],
  sends: [],
  emits: [],
  sites: sitesOfConfigKept,
  rules: rulesOfConfigKept,
  configure: (self, given) => configure(settingsOfConfigKept, self, given),
  initial: (context, kept) => firstState(rulesOfConfigKept, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfConfigKept, context, state, input, watch),
  quick: quickStep(rulesOfConfigKept, copyOfConfigKept),
}
