// Written by `npm run gen` from spec/ticket/models/site-outages.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet, union } from '../../../src/core/ops.ts'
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
import { type Partition, type SurveyCluster, SurveyClusterShape } from '../../ticket/candidacy.ts'
import { type CibSurvey, CibSurveyShape, type CibSurveyed, CibSurveyedShape } from '../../ticket/models/sites.ts'
import { type ClusterSurvey, type ClusterSurveyed, ClusterSurveyedShape } from '../../ticket/site-status.ts'

/**
 * A site whose cluster is down while its member runs: shut down, shut down in maintenance mode, or not started after a reboot. Nodes
 * are numbered as in `sites`, and no site bids.
 */

const file = 'spec/ticket/models/site-outages.mu'

const timeout$ = maker<Named>('kind')
const CibSurvey$ = maker<CibSurvey>('kind')
const Partition$ = maker<Partition>('members', 'configured', 'quorate', 'fencing', 'needsQuorum', 'maintenance')
const ClusterSurvey$ = maker<ClusterSurvey>('partition', 'grant', 'synchronized')
const ClusterSurveyed$ = maker<ClusterSurveyed>('kind', 'survey', 'shutdown')

export interface SurveyorConfig {
  readonly cluster: NodeId
}

export interface SurveyorState {
  readonly armed: SortedSet<Named>
}

type SurveyorGiven = Given<SurveyorConfig>
type SurveyorReading = Reading<SurveyorConfig, SurveyorState>
type SurveyorWork = Work<SurveyorConfig, SurveyorState>

const timeout: Named = timeout$({ kind: 'timeout' })

/** The state before `start`. */
function freshOfSurveyor(): SurveyorState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSurveyor(state: SurveyorState): Open<SurveyorState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSurveyor(name: string): Reaction<SurveyorWork> {
  return match<string, Reaction<SurveyorWork>>(name)
    .with('start', () => () => {})
    .with('SurveyCluster', () => x => onSurveyCluster(x))
    .with('CibSurveyed', () => (x, { body, from }) => onCibSurveyed(x, body as CibSurveyed, from))
    .with('timeout', () => x => onTimeout(x))
    .otherwise(() => ignoring('not handled here'))
}

function onSurveyCluster(x: SurveyorWork): void {
  const { config } = x
  x.send(CibSurvey$({ kind: 'CibSurvey' }), config.cluster)
  x.arm(timeout, 1000)
}

function onCibSurveyed(x: SurveyorWork, { up: answers }: CibSurveyed, cluster: NodeId): void {
  x.cancel(timeout)
  const partition = Partition$({
    members: setOf<NodeId>([1]),
    configured: setOf<NodeId>([1]),
    quorate: true,
    fencing: true,
    needsQuorum: true,
    maintenance: false,
  })
  x.emit(ClusterSurveyed$({
    kind: 'ClusterSurveyed',
    survey: answers ? ClusterSurvey$({ partition, grant: null, synchronized: true }) : null,
    shutdown: null,
  }))
}

function onTimeout(x: SurveyorWork): void {
  x.emit(ClusterSurveyed$({ kind: 'ClusterSurveyed', survey: null, shutdown: null }))
}

const settingsOfSurveyor: Settings<SurveyorConfig> = {
  fields: [
    { name: 'cluster', shape: { kind: 'node' }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sitesOfSurveyor: readonly Site[] = []

const rulesOfSurveyor: Rules<SurveyorConfig, SurveyorState> = {
  state: [],
  fresh: freshOfSurveyor,
  react: reactOfSurveyor,
  draft: (before, write) => produce<SurveyorState, Open<SurveyorState>>(before, write),
}

/** The host's part of a survey. */
export const Surveyor: Machine<SurveyorConfig, SurveyorState, {
  hears: SurveyCluster,
  emits: ClusterSurveyed,
  messages: CibSurveyed | CibSurvey,
}> = {
  kind: 'machine',
  name: 'Surveyor',
  module: 'ticket/models/site-outages',
  hash: $hashes['ticket/models/site-outages.Surveyor'],
  imports: '03a51869b4e46f8c',
  config: settingsOfSurveyor.fields,
  phases: [],
  state: rulesOfSurveyor.state,
  timers: [{ kind: 'record', name: 'timeout', tag: true, fields: [] }],
  receives: [CibSurveyedShape],
  hears: [SurveyClusterShape],
  sends: [CibSurveyShape],
  emits: [ClusterSurveyedShape],
  sites: sitesOfSurveyor,
  rules: rulesOfSurveyor,
  configure: (self, given) => configure(settingsOfSurveyor, self, given),
  initial: (context, kept) => firstState(rulesOfSurveyor, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSurveyor, context, state, input, watch),
  quick: quickStep(rulesOfSurveyor, copyOfSurveyor),
}

export interface CrashesConfig {}

export interface CrashesState {
  readonly victims: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type CrashesGiven = Given<CrashesConfig>
type CrashesReading = Reading<CrashesConfig, CrashesState>
type CrashesWork = Work<CrashesConfig, CrashesState>

/** The state before `start`. */
function freshOfCrashes(): CrashesState {
  return {
    victims: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfCrashes(state: CrashesState): Open<CrashesState> {
  return {
    victims: state.victims,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfCrashes(name: string): Reaction<CrashesWork> {
  return match<string, Reaction<CrashesWork>>(name)
    .with('start', () => () => {})
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onCrash(x: CrashesWork, node: NodeId): void {
  const { state } = x
  state.victims = x.wrote(0, union(state.victims, setOf<NodeId>([node])))
}

const settingsOfCrashes: Settings<CrashesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfCrashes: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 37, column: 22, text: 'victims := victims + { node }', field: 'victims' },
]

const rulesOfCrashes: Rules<CrashesConfig, CrashesState> = {
  state: [
    { name: 'victims', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfCrashes,
  react: reactOfCrashes,
  draft: (before, write) => produce<CrashesState, Open<CrashesState>>(before, write),
}

export const Crashes: Machine<CrashesConfig, CrashesState> = {
  kind: 'monitor',
  name: 'Crashes',
  module: 'ticket/models/site-outages',
  hash: $hashes['ticket/models/site-outages.Crashes'],
  imports: '03a51869b4e46f8c',
  config: settingsOfCrashes.fields,
  phases: [],
  state: rulesOfCrashes.state,
  timers: [],
  receives: [],
  hears: [{ kind: 'record', name: 'crash', tag: true, fields: [] }],
  sends: [],
  emits: [],
  sites: sitesOfCrashes,
  rules: rulesOfCrashes,
  configure: (self, given) => configure(settingsOfCrashes, self, given),
  initial: (context, kept) => firstState(rulesOfCrashes, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfCrashes, context, state, input, watch),
  quick: quickStep(rulesOfCrashes, copyOfCrashes),
}
