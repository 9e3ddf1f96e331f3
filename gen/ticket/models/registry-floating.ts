// Written by `npm run gen` from spec/ticket/models/registry-floating.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptyMap, emptySet } from '../../../src/core/ops.ts'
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
import { type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { type Bid, BidShape } from '../../ticket/bids.ts'
import type { Partition } from '../../ticket/candidacy.ts'
import { type GrantTicket, GrantTicketShape } from '../../ticket/messages.ts'
import { type CibSurvey, CibSurveyShape, type CibSurveyed, CibSurveyedShape } from '../../ticket/models/sites.ts'
import {
  type ClusterGrant,
  type ClusterSurvey,
  type StoredSettings,
  type TakeOver,
  TakeOverShape,
} from '../../ticket/site-status.ts'

/**
 * The models of `registry` in which the member of site 1 floats: it moves to another node, its site splits, or its site is shut down
 * in maintenance mode.
 */

const file = 'spec/ticket/models/registry-floating.mu'

const Partition$ = maker<Partition>('members', 'configured', 'quorate', 'fencing', 'needsQuorum', 'maintenance')
const CibSurvey$ = maker<CibSurvey>('kind')
const ClusterGrant$ = maker<ClusterGrant>('remaining')
const ClusterSurvey$ = maker<ClusterSurvey>('partition', 'grant', 'synchronized')
const StoredSettings$ = maker<StoredSettings>(
  'bid',
  'attributes',
  'revoked',
  'revoking',
  'inUse',
  'lastOwned',
  'granted',
  'promise',
)
const TakeOver$ = maker<TakeOver>('kind', 'survey', 'settings')
const GrantTicket$ = maker<GrantTicket>('kind', 'immediate')

export const lesser: Partition | null = Partition$({
  members: setOf<NodeId>([2]),
  configured: setOf<NodeId>([1, 2]),
  quorate: true,
  fencing: false,
  needsQuorum: true,
  maintenance: false,
})

export const whole: Partition | null = Partition$({
  members: setOf<NodeId>([1]),
  configured: setOf<NodeId>([1]),
  quorate: true,
  fencing: true,
  needsQuorum: true,
  maintenance: false,
})

export const alone: Partition | null = Partition$({
  members: setOf<NodeId>([1]),
  configured: setOf<NodeId>([1]),
  quorate: true,
  fencing: false,
  needsQuorum: true,
  maintenance: false,
})

export const leftBehind: Partition | null = Partition$({
  members: setOf<NodeId>([2]),
  configured: setOf<NodeId>([1, 2]),
  quorate: false,
  fencing: false,
  needsQuorum: true,
  maintenance: true,
})

export const lowerHalf: Partition | null = Partition$({
  members: setOf<NodeId>([1]),
  configured: setOf<NodeId>([1, 2]),
  quorate: true,
  fencing: false,
  needsQuorum: true,
  maintenance: false,
})

export interface SuccessorConfig {
  readonly cluster: NodeId
  readonly bid: Bid
}

export interface SuccessorState {
  readonly begun: boolean
  readonly armed: SortedSet<Named>
}

type SuccessorGiven = Given<SuccessorConfig>
type SuccessorReading = Reading<SuccessorConfig, SuccessorState>
type SuccessorWork = Work<SuccessorConfig, SuccessorState>

/** The state before `start`. */
function fresh(): SuccessorState {
  return {
    begun: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: SuccessorState): Open<SuccessorState> {
  return {
    begun: state.begun,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<SuccessorWork> {
  return match<string, Reaction<SuccessorWork>>(name)
    .with('start', () => x => onStart(x))
    .with('CibSurveyed', () => (x, { body, from }) => onCibSurveyed(x, body as CibSurveyed, from))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: SuccessorWork): void {
  const { config } = x
  x.send(CibSurvey$({ kind: 'CibSurvey' }), config.cluster)
}

function onCibSurveyed(x: SuccessorWork, { granted: has2 }: CibSurveyed, cluster: NodeId): void {
  const { config, state } = x
  const partition = Partition$({
    members: setOf<NodeId>([1]),
    configured: setOf<NodeId>([1]),
    quorate: true,
    fencing: true,
    needsQuorum: true,
    maintenance: false,
  })
  x.emit(TakeOver$({
    kind: 'TakeOver',
    survey: ClusterSurvey$({ partition, grant: has2 ? ClusterGrant$({ remaining: null }) : null, synchronized: true }),
    settings: StoredSettings$({
      bid: config.bid,
      attributes: emptyMap<string, string>(),
      revoked: null,
      revoking: false,
      inUse: false,
      lastOwned: null,
      granted: false,
      promise: null,
    }),
  }))
  if (x.asked(0, !state.begun)) {
    x.emit(GrantTicket$({ kind: 'GrantTicket', immediate: true }))
  }
  state.begun = x.wrote(1, true)
}

const settings: Settings<SuccessorConfig> = {
  fields: [
    { name: 'cluster', shape: { kind: 'node' }, optional: false },
    { name: 'bid', shape: BidShape, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 38, column: 8, text: 'not begun' },
  /* 1 */ { kind: 'assign', file, line: 39, column: 5, text: 'begun := true', field: 'begun' },
]

const rules: Rules<SuccessorConfig, SuccessorState> = {
  state: [
    { name: 'begun', shape: { kind: 'bool' }, durable: true },
  ],
  fresh,
  react,
  draft: (before, write) => produce<SuccessorState, Open<SuccessorState>>(before, write),
}

/** Reads the cluster at the start of a floating member, in a site with fencing. */
export const Successor: Machine<SuccessorConfig, SuccessorState, {
  hears: never,
  emits: TakeOver | GrantTicket,
  messages: CibSurveyed | CibSurvey,
}> = {
  kind: 'machine',
  name: 'Successor',
  module: 'ticket/models/registry-floating',
  hash: $hashes['ticket/models/registry-floating.Successor'],
  imports: 'd9769a691efb555e',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [CibSurveyedShape],
  hears: [],
  sends: [CibSurveyShape],
  emits: [TakeOverShape, GrantTicketShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
