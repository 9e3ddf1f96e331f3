// Written by `npm run gen` from spec/cluster/models/dry-run.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, emptySet, indices, pairs, size, toSet, union } from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type Predicted, PredictedShape, type RoleChange, changesRole } from '../../cluster/dry-runs.ts'
import {
  type Clock,
  ClockShape,
  type Cluster,
  type Planned,
  PlannedShape,
  type RequestAnswered,
  RequestAnsweredShape,
} from '../../cluster/messages.ts'
import { type Command, CommandShape, type OperatorRequest, OperatorRequestShape } from '../../cluster/models/world.ts'
import { type NodeHistory, awaitsComparison, withOutdatedParameters } from '../../cluster/outcomes.ts'
import { $hashes } from '../../hashes.ts'
import type { History, OpHistoryEntry } from '../../policy/cib.ts'
import type { Synapse } from '../../policy/scheduler.ts'
import { cleanedUp, predictTransition } from '../../survival/dry-run.ts'
import { asRecorded } from '../../survival/faults.ts'
import type { Device, Fencer } from '../../survival/fencer.ts'
import { historyAt, maxTransitions, storeHistory } from '../../survival/reaction.ts'
import { type ClusterState, withNodeFlag } from '../../survival/situation.ts'

/**
 * An operator who makes a dry run before each command. The prediction uses the same functions as `--dry-run` (`survival/dry-run`).
 */

const file = 'spec/cluster/models/dry-run.mu'
const { itemAt, replaceAt, round, valueAt } = partialOps(file)

/** Makes a dry run of a request, and then the request itself. */
export type Preview = Rec & { readonly kind: 'Preview'; readonly wish: OperatorRequest }

export const PreviewShape: RecordShape = {
  kind: 'record',
  name: 'Preview',
  tag: true,
  fields: [{ name: 'wish', shape: OperatorRequestShape }],
}

const Fencer$ = maker<Fencer>('levels', 'watchdog', 'priorities')
const RoleChange$ = maker<RoleChange>('node', 'resource', 'task')
const Clock$ = maker<Clock>('kind', 'now')
const Predicted$ = maker<Predicted>('kind', 'actions')
const Command$ = maker<Command>('kind', 'wish')

/** The history after a change of parameters that the agent cannot reload. */
export function needingRestart(own: NodeHistory): NodeHistory {
  const changed = withOutdatedParameters(own, setOf<string>(['web']))
  return alter(changed, {
    histories: new List<History>(
      changed.histories.items.map(
        h => alter(h, {
          changedSinceStart: h.changedSinceStart === null ? null : 'Restarting',
          outcomes: new List<OpHistoryEntry>(
            h.outcomes.items.map(o => awaitsComparison(o) ? alter(o, { parameters: 'Restarting' }) : o),
          ),
        })
      ),
    ),
  })
}

/** The state in which a request on the first node leaves the cluster, before the cluster reacts. */
export function afterRequest(state2: ClusterState, wish: OperatorRequest): ClusterState {
  let state3: ClusterState = state2
  if (wish === 'Cleanup') {
    state3 = cleanedUp(state3, setOf<string>(['web']), toSet(indices(state3.cib.nodes)), true)
  } else if (wish === 'CleanupHere') {
    state3 = cleanedUp(state3, setOf<string>(['web']), setOf<number>([0]), false)
  } else if (wish === 'Standby') {
    state3 = alter(state3, {
      cib: alter(state3.cib, {
        nodes: replaceAt(
          state3.cib.nodes,
          0,
          withNodeFlag(itemAt(state3.cib.nodes, 0, '35:51'), 'standby', true),
          '35:16',
        ),
      }),
    })
  } else {
    for (const h of indices(state3.cib.nodes).items) {
      state3 = storeHistory(state3, h, needingRestart(historyAt(state3, h)))
    }
  }
  return state3
}

export function predict(cluster: Cluster, wish: OperatorRequest): SortedSet<RoleChange> {
  const nodes = mapOf<number, NodeId>(pairs(cluster.hosts).map(([n, h]) => [h, n] as const))
  let state2: ClusterState = afterRequest(asRecorded(cluster.cib), wish)
  let actions: SortedSet<RoleChange> = emptySet<RoleChange>()
  let continues: boolean = true as boolean
  const limit = maxTransitions(cluster.cib)
  for (let turn = 0; continues; turn++) {
    round(turn, limit, '47:3')
    const next = predictTransition(
      state2,
      Fencer$({ levels: List.of<List<List<Device>>>(), watchdog: false, priorities: false }),
    )
    continues = next.continues
    state2 = next.result.at
    for (const command of next.result.done.items) {
      matched: {
        if (command.kind === 'Runs') {
          const { host: h2, job } = command
          if (changesRole(job.task)) {
            actions = union(
              actions,
              setOf<RoleChange>(
                [RoleChange$({ node: valueAt(nodes, h2, '53:49'), resource: job.name, task: job.task })],
              ),
            )
            break matched
          }
        }
        {
          break matched
        }
      }
    }
  }
  return actions
}

export interface ForecasterConfig {}

export interface ForecasterState {
  readonly previewed: OperatorRequest | null
  readonly unanswered: boolean
  readonly armed: SortedSet<Named>
}

type ForecasterGiven = Given<ForecasterConfig>
type ForecasterReading = Reading<ForecasterConfig, ForecasterState>
type ForecasterWork = Work<ForecasterConfig, ForecasterState>

/** The state before `start`. */
function fresh(): ForecasterState {
  return {
    previewed: null,
    unanswered: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ForecasterState): Open<ForecasterState> {
  return {
    previewed: state.previewed,
    unanswered: state.unanswered,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<ForecasterWork> {
  return match<string, Reaction<ForecasterWork>>(name)
    .with('start', () => () => {})
    .with('Preview', () => (x, { body }) => onPreview(x, body as Preview))
    .with('Planned', () => (x, { body }) => onPlanned(x, body as Planned))
    .with('Answer', () => x => onRequestAnswered(x))
    .otherwise(() => ignoring('not handled here'))
}

function onPreview(x: ForecasterWork, { wish }: Preview): void {
  const { state } = x
  if (!x.asked(0, state.previewed === null && !state.unanswered)) return x.refuse(0) // one command at a time
  state.previewed = x.wrote(1, wish)
  x.emit(Clock$({ kind: 'Clock', now: 0 }))
}

function onPlanned(x: ForecasterWork, { transition, cluster }: Planned): void {
  const { state } = x
  if (!x.asked(2, state.previewed !== null)) return x.refuse(2) // no dry run waits for an idle cluster
  const wish = state.previewed
  if (wish !== null) {
    if (!x.asked(3, size(transition.synapses) === 0)) return x.refuse(3) // no dry run waits for an idle cluster
    state.previewed = x.wrote(4, null)
    state.unanswered = x.wrote(5, true)
    x.emit(Predicted$({ kind: 'Predicted', actions: predict(cluster, wish) }))
    x.emit(Command$({ kind: 'Command', wish }))
  } else {}
}

function onRequestAnswered(x: ForecasterWork): void {
  const { state } = x
  state.unanswered = x.wrote(6, false)
}

const settings: Settings<ForecasterConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 67, column: 10, text: 'previewed == None and not unanswered', reason: 'one command at a time' },
  /* 1 */ { kind: 'assign', file, line: 68, column: 5, text: 'previewed := Some(wish)', field: 'previewed' },
  /* 2 */ { kind: 'when', file, line: 72, column: 10, text: 'previewed is Some(wish) and transition.synapses == []', reason: 'no dry run waits for an idle cluster' },
  /* 3 */ { kind: 'when', file, line: 72, column: 38, text: 'transition.synapses == []', reason: 'no dry run waits for an idle cluster' },
  /* 4 */ { kind: 'assign', file, line: 73, column: 5, text: 'previewed := None', field: 'previewed' },
  /* 5 */ { kind: 'assign', file, line: 74, column: 5, text: 'unanswered := true', field: 'unanswered' },
  /* 6 */ { kind: 'assign', file, line: 78, column: 24, text: 'unanswered := false', field: 'unanswered' },
]

const rules: Rules<ForecasterConfig, ForecasterState> = {
  state: [
    { name: 'previewed', shape: { kind: 'option', of: OperatorRequestShape }, durable: false },
    { name: 'unanswered', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ForecasterState, Open<ForecasterState>>(before, write),
}

/**
 * A clock tick at the recheck interval makes the controller compute a transition, which shows its CIB, and whether the cluster is idle.
 */
export const Forecaster: Machine<ForecasterConfig, ForecasterState, {
  hears: Preview | Planned | RequestAnswered,
  emits: Clock | Predicted | Command,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Forecaster',
  module: 'cluster/models/dry-run',
  hash: $hashes['cluster/models/dry-run.Forecaster'],
  imports: '32ee0fea00af3c6c',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [PreviewShape, PlannedShape, RequestAnsweredShape],
  sends: [],
  emits: [ClockShape, PredictedShape, CommandShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
