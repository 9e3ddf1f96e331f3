// Written by `npm run gen` from spec/ticket/site-status.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../src/core/machine.ts'
import { emptySet, given, subset } from '../../src/core/ops.ts'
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
import type { RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, maker } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'
import { type Bid, BidShape } from '../ticket/bids.ts'
import {
  type Partition,
  type PartitionIs,
  PartitionIsShape,
  PartitionShape,
  type Restore,
  RestoreShape,
  canRun,
} from '../ticket/candidacy.ts'
import { type Shutdown, ShutdownShape, absenceBy } from '../ticket/cib-writer.ts'
import {
  type GrantFound,
  GrantFoundShape,
  type LongPromise,
  LongPromiseShape,
  type Resume,
  ResumeShape,
  type SearchEnded,
  SearchEndedShape,
  type WriteTicket,
  WriteTicketShape,
} from '../ticket/messages.ts'

/**
 * Converts a survey of the site's cluster into signals for the other machines of a member: the partition of its node (`PartitionIs`),
 * a manual grant that the member has forgotten (`GrantFound`), and the settings and lease that a floating member inherits (`Restore`
 * and `Resume`). It sends no messages. `GrantSearch`, `RegistryMoves` and the models derived from `OutageRules` include it.
 */

const file = 'spec/ticket/site-status.mu'

/** A grant in the cluster. A Muster node times its lease itself, and does not report the remainder. */
export type ClusterGrant = Rec & { readonly remaining: number | null }

/**
 * A node has quorum before it is `synchronized` with the other members. Until then, a grant may be missing or outdated.
 */
export type ClusterSurvey = Rec & {
  readonly partition: Partition
  readonly grant: ClusterGrant | null
  readonly synchronized: boolean
}

/**
 * The state that a floating member stores in a cluster property. `revoked` is the term that a revoke ended, and `lastOwned` the latest
 * term with an owner. `granted` is for manual tickets, whose grant must survive a restart of the cluster.
 */
export type StoredSettings = Rec & {
  readonly bid: Bid | null
  readonly attributes: SortedMap<string, string>
  readonly revoked: number | null
  readonly revoking: boolean
  readonly inUse: boolean
  readonly lastOwned: number | null
  readonly granted: boolean
  readonly promise: LongPromise | null
}

/**
 * From the host; `None` if the cluster does not answer. `shutdown` is then the record that its node has left, if any.
 */
export type ClusterSurveyed = Rec & {
  readonly kind: 'ClusterSurveyed'
  readonly survey: ClusterSurvey | null
  readonly shutdown: Shutdown | null
}

/** From the host, once, at the start of a floating member, with the first survey that `allowsTakeOver`. */
export type TakeOver = Rec & {
  readonly kind: 'TakeOver'
  readonly survey: ClusterSurvey
  readonly settings: StoredSettings
}

export const ClusterGrantShape: RecordShape = {
  kind: 'record',
  name: 'ClusterGrant',
  tag: false,
  fields: [{ name: 'remaining', shape: { kind: 'option', of: { kind: 'duration' } } }],
}

export const ClusterSurveyShape: RecordShape = {
  kind: 'record',
  name: 'ClusterSurvey',
  tag: false,
  fields: [
    { name: 'partition', shape: PartitionShape },
    { name: 'grant', shape: { kind: 'option', of: ClusterGrantShape } },
    { name: 'synchronized', shape: { kind: 'bool' } },
  ],
}

export const StoredSettingsShape: RecordShape = {
  kind: 'record',
  name: 'StoredSettings',
  tag: false,
  fields: [
    { name: 'bid', shape: { kind: 'option', of: BidShape } },
    { name: 'attributes', shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'text' } } },
    { name: 'revoked', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'revoking', shape: { kind: 'bool' } },
    { name: 'inUse', shape: { kind: 'bool' } },
    { name: 'lastOwned', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'granted', shape: { kind: 'bool' } },
    { name: 'promise', shape: { kind: 'option', of: LongPromiseShape } },
  ],
}

export const ClusterSurveyedShape: RecordShape = {
  kind: 'record',
  name: 'ClusterSurveyed',
  tag: true,
  fields: [
    { name: 'survey', shape: { kind: 'option', of: ClusterSurveyShape } },
    { name: 'shutdown', shape: { kind: 'option', of: ShutdownShape } },
  ],
}

export const TakeOverShape: RecordShape = {
  kind: 'record',
  name: 'TakeOver',
  tag: true,
  fields: [{ name: 'survey', shape: ClusterSurveyShape }, { name: 'settings', shape: StoredSettingsShape }],
}

const PartitionIs$ = maker<PartitionIs>('kind', 'partition', 'leftActive')
const GrantFound$ = maker<GrantFound>('kind', 'term', 'validFor')
const Restore$ = maker<Restore>('kind', 'bid', 'attributes')
const Resume$ = maker<Resume>('kind', 'term', 'revoked', 'revoking', 'validFor', 'inUse', 'promise')
const SearchEnded$ = maker<SearchEnded>('kind')

/** Longer than any lease. `Ticket` shortens it to `expire`. */
export const unknownLease: number = 3600000000

/**
 * A floating member reads its site's grant only once, so it starts when its node knows what the other members know.
 */
export function allowsTakeOver(survey: ClusterSurvey): boolean {
  return survey.synchronized
}

export interface SiteSurveyConfig {
  readonly manual: boolean
  /**
   * Whether to look for a manual grant. It never expires, so a member without its state must find it, however long its node is down.
   */
  readonly searches: boolean
}

export interface SiteSurveyState {
  readonly searching: boolean
  readonly armed: SortedSet<Named>
}

type SiteSurveyGiven = Given<SiteSurveyConfig>
type SiteSurveyReading = Reading<SiteSurveyConfig, SiteSurveyState>
type SiteSurveyWork = Work<SiteSurveyConfig, SiteSurveyState>

/** The state before `start`. */
function fresh({ config }: SiteSurveyGiven): SiteSurveyState {
  return {
    searching: config.searches,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: SiteSurveyState): Open<SiteSurveyState> {
  return {
    searching: state.searching,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<SiteSurveyWork> {
  return match<string, Reaction<SiteSurveyWork>>(name)
    .with('start', () => () => {})
    .with('ClusterSurveyed', () => (x, { body }) => onClusterSurveyed(x, body as ClusterSurveyed))
    .with('WriteTicket', () => (x, { body }) => onWriteTicket(x, body as WriteTicket))
    .with('TakeOver', () => (x, { body }) => onTakeOver(x, body as TakeOver))
    .otherwise(() => ignoring('not handled here'))
}

function onClusterSurveyed(x: SiteSurveyWork, { survey, shutdown }: ClusterSurveyed): void {
  const { state } = x
  if (survey === null) {
    x.emit(PartitionIs$({
      kind: 'PartitionIs',
      partition: null,
      leftActive: absenceBy(shutdown, true) === 'LeftActive',
    }))
  } else {
    x.emit(PartitionIs$({ kind: 'PartitionIs', partition: survey.partition, leftActive: false }))
    // the node may have missed a grant or a revoke
    if (!x.asked(1, state.searching && survey.synchronized && canRun(survey.partition))) return x.refuse(1)
    if (x.asked(2, survey.grant !== null)) {
      x.emit(GrantFound$({ kind: 'GrantFound', term: 0, validFor: 0 }))
    }
    if (x.asked(3, survey.grant !== null || subset(survey.partition.configured, survey.partition.members))) {
      endSearch(x)
    }
  }
}

/**
 * The member's own grant ends the search. Otherwise a survey in progress could bring that grant back after a revoke.
 */
function onWriteTicket(x: SiteSurveyWork, { granted }: WriteTicket): void {
  const { state } = x
  if (x.asked(4, granted && state.searching)) {
    endSearch(x)
  }
}

function onTakeOver(x: SiteSurveyWork, { survey, settings: settings2 }: TakeOver): void {
  const { config } = x
  const validFor: number = given(
    survey.grant,
    it =>
      it !== null
        ? config.manual ? unknownLease : it.remaining ?? unknownLease
        : config.manual && settings2.granted ? unknownLease : 0,
  )
  x.emit(PartitionIs$({ kind: 'PartitionIs', partition: survey.partition, leftActive: false }))
  x.emit(Restore$({ kind: 'Restore', bid: settings2.bid, attributes: settings2.attributes }))
  x.emit(Resume$({
    kind: 'Resume',
    term: settings2.revoked ?? settings2.lastOwned ?? -1,
    revoked: settings2.revoked !== null,
    revoking: settings2.revoking,
    validFor,
    inUse: settings2.inUse,
    promise: settings2.promise,
  }))
}

function endSearch(x: SiteSurveyWork): void {
  const { state } = x
  state.searching = x.wrote(0, false)
  x.emit(SearchEnded$({ kind: 'SearchEnded' }))
}

const settings: Settings<SiteSurveyConfig> = {
  fields: [
    { name: 'manual', shape: { kind: 'bool' }, optional: true },
    { name: 'searches', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    manual: () => false,
    searches: () => false,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 50, column: 5, text: 'searching := false', field: 'searching' },
  /* 1 */ { kind: 'when', file, line: 59, column: 14, text: 'searching and it.synchronized and canRun(it.partition)', reason: 'the node may have missed a grant or a revoke' },
  /* 2 */ { kind: 'if', file, line: 60, column: 12, text: 'it.grant != None' },
  /* 3 */ { kind: 'if', file, line: 62, column: 12, text: 'it.grant != None or it.partition.configured subset it.partition.members' },
  /* 4 */ { kind: 'if', file, line: 68, column: 8, text: 'granted and searching' },
]

const rules: Rules<SiteSurveyConfig, SiteSurveyState> = {
  state: [
    { name: 'searching', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<SiteSurveyState, Open<SiteSurveyState>>(before, write),
}

export const SiteSurvey: Machine<SiteSurveyConfig, SiteSurveyState, {
  hears: ClusterSurveyed | WriteTicket | TakeOver,
  emits: SearchEnded | PartitionIs | GrantFound | Restore | Resume,
  messages: never,
}> = {
  kind: 'machine',
  name: 'SiteSurvey',
  module: 'ticket/site-status',
  hash: $hashes['ticket/site-status.SiteSurvey'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [ClusterSurveyedShape, WriteTicketShape, TakeOverShape],
  sends: [],
  emits: [SearchEndedShape, PartitionIsShape, GrantFoundShape, RestoreShape, ResumeShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
