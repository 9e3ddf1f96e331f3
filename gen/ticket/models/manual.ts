// Written by `npm run gen` from spec/ticket/models/manual.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptyMap, emptySet } from '../../../src/core/ops.ts'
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
import { type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import type { Partition } from '../../ticket/candidacy.ts'
import type { MemberSettings, Seat } from '../../ticket/members/lists.ts'
import { type MemberStarted, MemberStartedShape } from '../../ticket/members/signals.ts'
import type { ClusterGrant, ClusterSurvey } from '../../ticket/site-status.ts'

/**
 * A manual ticket moves from site 1 to site 2. The operator may revoke it at either site, and may grant it at any time, but not with
 * `--immediate`. Arbitrators have no say in a manual ticket, so the models have none.
 */

const file = 'spec/ticket/models/manual.mu'
const { int } = partialOps(file)

const Partition$ = maker<Partition>('members', 'configured', 'quorate', 'fencing', 'needsQuorum', 'maintenance')
const ClusterSurvey$ = maker<ClusterSurvey>('partition', 'grant', 'synchronized')
const ClusterGrant$ = maker<ClusterGrant>('remaining')
const MemberSettings$ = maker<MemberSettings>(
  'members',
  'expire',
  'acquireAfter',
  'tickets',
  'registry',
  'manual',
  'fractions',
)
const MemberStarted$ = maker<MemberStarted>(
  'kind',
  'settings',
  'incarnation',
  'restored',
  'wasInUse',
  'sibling',
  'isAdded',
)

export const alone: Partition = Partition$({
  members: setOf<NodeId>([1]),
  configured: setOf<NodeId>([1]),
  quorate: true,
  fencing: true,
  needsQuorum: true,
  maintenance: false,
})

export const withoutGrant: ClusterSurvey | null = ClusterSurvey$({ partition: alone, grant: null, synchronized: true })

export const withGrant: ClusterSurvey | null = ClusterSurvey$({
  partition: alone,
  grant: ClusterGrant$({ remaining: null }),
  synchronized: true,
})

export const noAnswer: ClusterSurvey | null = null

export interface IncarnationsConfig {}

export interface IncarnationsState {
  readonly starts: number
  readonly armed: SortedSet<Named>
}

type IncarnationsGiven = Given<IncarnationsConfig>
type IncarnationsReading = Reading<IncarnationsConfig, IncarnationsState>
type IncarnationsWork = Work<IncarnationsConfig, IncarnationsState>

/** The state before `start`. */
function fresh(): IncarnationsState {
  return {
    starts: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: IncarnationsState): Open<IncarnationsState> {
  return {
    starts: state.starts,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<IncarnationsWork> {
  return match<string, Reaction<IncarnationsWork>>(name)
    .with('start', () => x => onStart(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: IncarnationsWork): void {
  const { state } = x
  state.starts = x.wrote(0, int(state.starts + 1, '61:15'))
  x.emit(MemberStarted$({
    kind: 'MemberStarted',
    settings: MemberSettings$({
      members: emptyMap<NodeId, Seat>(),
      expire: 0,
      acquireAfter: 0,
      tickets: 0,
      registry: true,
      manual: false,
      fractions: false,
    }),
    incarnation: int(10 * state.starts, '62:96'),
    restored: null,
    wasInUse: false,
    sibling: null,
    isAdded: false,
  }))
}

const settings: Settings<IncarnationsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 61, column: 5, text: 'starts := starts + 1', field: 'starts' },
]

const rules: Rules<IncarnationsConfig, IncarnationsState> = {
  state: [
    { name: 'starts', shape: { kind: 'int' }, durable: true },
  ],
  fresh,
  react,
  draft: (before, write) => produce<IncarnationsState, Open<IncarnationsState>>(before, write),
}

/** Gives each process of a member its own number, as the daemon does. */
export const Incarnations: Machine<IncarnationsConfig, IncarnationsState, {
  hears: never,
  emits: MemberStarted,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Incarnations',
  module: 'ticket/models/manual',
  hash: $hashes['ticket/models/manual.Incarnations'],
  imports: '19118ae48f4de4f1',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [],
  sends: [],
  emits: [MemberStartedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
