// Written by `npm run gen` from spec/ticket/models/registry-assumptions.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet } from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedSet, maker } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { type Partition, type PartitionIs, PartitionIsShape } from '../../ticket/candidacy.ts'
import { type Ack, AckShape } from '../../ticket/messages.ts'
import { type Regular, RegularShape } from '../../totem/types.ts'

/**
 * Each model drops one assumption of the registry, and shows the service at two sites. Three more are beside the models that they
 * derive from: `TicketRegistryLoose` (drift), `SitesSlowStop` (the time to stop) and `SitesOrphaned` (a daemon is left to stop it).
 */

const file = 'spec/ticket/models/registry-assumptions.mu'

export type Replay = Rec & { readonly kind: 'Replay' }

export type Multicast = Rec & { readonly kind: 'Multicast'; readonly payload: number }

export type Deliver = Rec & { readonly kind: 'Deliver'; readonly payload: number; readonly from: NodeId }

export const ReplayShape: RecordShape = { kind: 'record', name: 'Replay', tag: true, fields: [] }

export const MulticastShape: RecordShape = {
  kind: 'record',
  name: 'Multicast',
  tag: true,
  fields: [{ name: 'payload', shape: { kind: 'int' } }],
}

export const DeliverShape: RecordShape = {
  kind: 'record',
  name: 'Deliver',
  tag: true,
  fields: [{ name: 'payload', shape: { kind: 'int' } }, { name: 'from', shape: { kind: 'node' } }],
}

const Ack$ = maker<Ack>('kind', 'request', 'leader', 'term', 'round', 'blank', 'offer', 'holds')
const Partition$ = maker<Partition>('members', 'configured', 'quorate', 'fencing', 'needsQuorum', 'maintenance')
const PartitionIs$ = maker<PartitionIs>('kind', 'partition', 'leftActive')
const Multicast$ = maker<Multicast>('kind', 'payload')

export interface ForgerConfig {}

export interface ForgerState {
  readonly armed: SortedSet<Named>
}

type ForgerGiven = Given<ForgerConfig>
type ForgerReading = Reading<ForgerConfig, ForgerState>
type ForgerWork = Work<ForgerConfig, ForgerState>

/** The state before `start`. */
function freshOfForger(): ForgerState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfForger(state: ForgerState): Open<ForgerState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfForger(name: string): Reaction<ForgerWork> {
  return match<string, Reaction<ForgerWork>>(name)
    .with('start', () => () => {})
    .with('Replay', () => x => onReplay(x))
    .otherwise(() => ignoring('not handled here'))
}

function onReplay(x: ForgerWork): void {
  for (const round2 of List.of<number>(0, 1).items) {
    x.send(
      Ack$({
        kind: 'Ack',
        request: 'OfHeartbeat',
        leader: 1,
        term: 0,
        round: round2,
        blank: false,
        offer: null,
        holds: false,
      }),
      1,
    )
  }
}

const settingsOfForger: Settings<ForgerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfForger: readonly Site[] = []

const rulesOfForger: Rules<ForgerConfig, ForgerState> = {
  state: [],
  fresh: freshOfForger,
  react: reactOfForger,
  draft: (before, write) => produce<ForgerState, Open<ForgerState>>(before, write),
}

/** An attacker who can replay datagrams, or has booth's shared key, acknowledges in another member's name. */
export const Forger: Machine<ForgerConfig, ForgerState, { hears: Replay, emits: never, messages: Ack }> = {
  kind: 'machine',
  name: 'Forger',
  module: 'ticket/models/registry-assumptions',
  hash: $hashes['ticket/models/registry-assumptions.Forger'],
  imports: 'd0ae96d7139ae570',
  config: settingsOfForger.fields,
  phases: [],
  state: rulesOfForger.state,
  timers: [],
  receives: [],
  hears: [ReplayShape],
  sends: [AckShape],
  emits: [],
  sites: sitesOfForger,
  rules: rulesOfForger,
  configure: (self, given) => configure(settingsOfForger, self, given),
  initial: (context, kept) => firstState(rulesOfForger, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfForger, context, state, input, watch),
  quick: quickStep(rulesOfForger, copyOfForger),
}

export interface SiteNodeConfig {
  readonly configured: SortedSet<NodeId>
  readonly fencing: boolean
}

export interface SiteNodeState {
  readonly members: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type SiteNodeGiven = Given<SiteNodeConfig>
type SiteNodeReading = Reading<SiteNodeConfig, SiteNodeState>
type SiteNodeWork = Work<SiteNodeConfig, SiteNodeState>

/** The state before `start`. */
function freshOfSiteNode(): SiteNodeState {
  return {
    members: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSiteNode(state: SiteNodeState): Open<SiteNodeState> {
  return {
    members: state.members,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSiteNode(name: string): Reaction<SiteNodeWork> {
  return match<string, Reaction<SiteNodeWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Deliver', () => x => onDeliver(x))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: SiteNodeWork, { members: now }: Regular): void {
  const { config, state } = x
  state.members = x.wrote(0, now)
  x.emit(PartitionIs$({
    kind: 'PartitionIs',
    partition: Partition$({
      members: now,
      configured: config.configured,
      quorate: true,
      fencing: config.fencing,
      needsQuorum: true,
      maintenance: false,
    }),
    leftActive: false,
  }))
  if (x.asked(1, false)) {
    x.emit(Multicast$({ kind: 'Multicast', payload: 0 }))
  }
}

function onDeliver(x: SiteNodeWork): void {
  x.ignore('nothing is sent')
}

const settingsOfSiteNode: Settings<SiteNodeConfig> = {
  fields: [
    { name: 'configured', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
    { name: 'fencing', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    fencing: () => false,
  },
  requires: [],
}

const sitesOfSiteNode: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 100, column: 5, text: 'members := now', field: 'members' },
  /* 1 */ { kind: 'if', file, line: 104, column: 8, text: 'false' },
]

const rulesOfSiteNode: Rules<SiteNodeConfig, SiteNodeState> = {
  state: [
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfSiteNode,
  react: reactOfSiteNode,
  draft: (before, write) => produce<SiteNodeState, Open<SiteNodeState>>(before, write),
}

/** Every partition is quorate, as with `two_node`, and starts a member. */
export const SiteNode: Machine<SiteNodeConfig, SiteNodeState, {
  hears: Regular | Deliver,
  emits: PartitionIs | Multicast,
  messages: never,
}> = {
  kind: 'machine',
  name: 'SiteNode',
  module: 'ticket/models/registry-assumptions',
  hash: $hashes['ticket/models/registry-assumptions.SiteNode'],
  imports: 'd0ae96d7139ae570',
  config: settingsOfSiteNode.fields,
  phases: [],
  state: rulesOfSiteNode.state,
  timers: [],
  receives: [],
  hears: [RegularShape, DeliverShape],
  sends: [],
  emits: [PartitionIsShape, MulticastShape],
  sites: sitesOfSiteNode,
  rules: rulesOfSiteNode,
  configure: (self, given) => configure(settingsOfSiteNode, self, given),
  initial: (context, kept) => firstState(rulesOfSiteNode, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSiteNode, context, state, input, watch),
  quick: quickStep(rulesOfSiteNode, copyOfSiteNode),
}
