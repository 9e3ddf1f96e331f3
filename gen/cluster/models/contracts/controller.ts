// Written by `npm run gen` from spec/cluster/models/contracts/controller.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../../src/core/machine.ts'
import { emptySet, has, union, without } from '../../../../src/core/ops.ts'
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
import { type SortedSet, setOf } from '../../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../../src/core/work.ts'
import {
  type Announced,
  AnnouncedShape,
  type ControllerMessage,
  type RunAgent,
  RunAgentShape,
} from '../../../cluster/messages.ts'
import { type OperationsOverlap, OperationsOverlapShape } from '../../../cluster/models/world.ts'
import { $hashes } from '../../../hashes.ts'
import { taskStart } from '../../../policy/ocf.ts'
import { type QuorumChanged, QuorumChangedShape } from '../../../votequorum/messages.ts'

/**
 * The controller with its deployed settings, against the contracts of the ring, quorum, the disk, agents and fence devices. A search
 * gives one neighbour all its freedom, beside one other fault. `ClusterDeep` (cluster/models/storm) walks with all at once.
 */

const file = 'spec/cluster/models/contracts/controller.mu'

export function reportsNoQuorum(msg: ControllerMessage): boolean {
  if (msg.kind === 'StatusReport') {
    const { report } = msg
    return !report.quorate
  }
  return msg.kind === 'HasQuorum' && msg.now === false
}

export interface AgentRulesConfig {}

export interface AgentRulesState {
  readonly quorate: SortedSet<NodeId>
  readonly announcing: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type AgentRulesGiven = Given<AgentRulesConfig>
type AgentRulesReading = Reading<AgentRulesConfig, AgentRulesState>
type AgentRulesWork = Work<AgentRulesConfig, AgentRulesState>

/** The state before `start`. */
function fresh(): AgentRulesState {
  return {
    quorate: emptySet<NodeId>(),
    announcing: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: AgentRulesState): Open<AgentRulesState> {
  return {
    quorate: state.quorate,
    announcing: state.announcing,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<AgentRulesWork> {
  return match<string, Reaction<AgentRulesWork>>(name)
    .with('start', () => () => {})
    .with('QuorumChanged', () => (x, { body, at }) => onQuorumChanged(x, body as QuorumChanged, at))
    .with('Announced', () => (x, { body, at }) => onAnnounced(x, body as Announced, at))
    .with('Run', () => (x, { body, at }) => onRunAgent(x, body as RunAgent, at))
    .with('Twice', () => (x, { at }) => onOperationsOverlap(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onQuorumChanged(x: AgentRulesWork, { quorate: now }: QuorumChanged, node: NodeId): void {
  const { state } = x
  if (x.asked(0, has(state.quorate, node) && !now)) {
    state.announcing = x.wrote(1, union(state.announcing, setOf<NodeId>([node])))
  }
  state.quorate = x.wrote(
    2,
    now ? union(state.quorate, setOf<NodeId>([node])) : without(state.quorate, setOf<NodeId>([node])),
  )
}

function onAnnounced(x: AgentRulesWork, { word: msg, from: from2 }: Announced, node: NodeId): void {
  const { state } = x
  if (x.asked(3, from2 === node && reportsNoQuorum(msg))) {
    state.announcing = x.wrote(4, without(state.announcing, setOf<NodeId>([node])))
  }
}

function onRunAgent(x: AgentRulesWork, { job }: RunAgent, node: NodeId): void {
  const { state } = x
  x.assert(5, 'withQuorum', job.task !== taskStart || has(union(state.quorate, state.announcing), node))
}

function onOperationsOverlap(x: AgentRulesWork, node: NodeId): void {
  x.assert(6, 'oneAtATime', false)
}

const settings: Settings<AgentRulesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 35, column: 8, text: 'node in quorate and not now' },
  /* 1 */ { kind: 'assign', file, line: 35, column: 38, text: 'announcing := announcing + { node }', field: 'announcing' },
  /* 2 */ { kind: 'assign', file, line: 36, column: 5, text: 'quorate := if now then quorate + { node } else quorate - { node }', field: 'quorate' },
  /* 3 */ { kind: 'if', file, line: 39, column: 8, text: 'from == node and reportsNoQuorum(msg)' },
  /* 4 */ { kind: 'assign', file, line: 39, column: 48, text: 'announcing := announcing - { node }', field: 'announcing' },
  /* 5 */ { kind: 'assert', file, line: 42, column: 24, text: 'job.task != taskStart or node in quorate + announcing' },
  /* 6 */ { kind: 'assert', file, line: 44, column: 53, text: 'false' },
]

const rules: Rules<AgentRulesConfig, AgentRulesState> = {
  state: [
    { name: 'quorate', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'announcing', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<AgentRulesState, Open<AgentRulesState>>(before, write),
}

/**
 * As `ExecutorRules`, but a loss of quorum within a ring counts from its delivery, at which all members decide alike.
 */
export const AgentRules: Machine<AgentRulesConfig, AgentRulesState> = {
  kind: 'monitor',
  name: 'AgentRules',
  module: 'cluster/models/contracts/controller',
  hash: $hashes['cluster/models/contracts/controller.AgentRules'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [QuorumChangedShape, AnnouncedShape, RunAgentShape, OperationsOverlapShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
