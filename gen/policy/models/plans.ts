// Written by `npm run gen` from spec/policy/models/plans.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import {
  concat,
  drop,
  emptyMap,
  emptySet,
  get,
  given,
  indices,
  keepPairs,
  pairs,
  put,
  size,
  sortBy,
  take,
  toSet,
  union,
} from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { type Cause, CauseShape } from '../../policy/actions/causes.ts'
import { reasonsOf } from '../../policy/assign/node-scores.ts'
import { cibOf } from '../../policy/models/cibs.ts'
import { type Fact, FactShape } from '../../policy/models/facts.ts'
import { type Synapse, type Transition, schedule } from '../../policy/scheduler.ts'
import { type SchedulerState, type ScoreReason, ScoreReasonShape, type Task, TaskShape } from '../../policy/state.ts'

/**
 * The result of the scheduler as crm_simulate shows it: the transition graph, the scores and the reasons, with names for indices.
 */

const file = 'spec/policy/models/plans.mu'
const { div, int, itemAt } = partialOps(file)

/** An action of the graph. Intervals are in seconds. */
export type PlannedAction =
  | Rec & { readonly kind: 'Do'; readonly task: Task; readonly name: string; readonly node: string }
  | Rec & { readonly kind: 'Pseudo'; readonly task: Task; readonly name: string }
  | Rec & { readonly kind: 'Every'; readonly interval: number; readonly name: string; readonly node: string }
  | Rec & { readonly kind: 'Cancels'; readonly interval: number; readonly name: string; readonly node: string }
  | Rec & {
    readonly kind: 'Notice'
    readonly moment: string
    readonly about: Task
    readonly name: string
    readonly node: string
  }
  | Rec & { readonly kind: 'OnNode'; readonly task: Task; readonly node: string }
  | Rec & { readonly kind: 'Unfence'; readonly node: string }
  | Rec & { readonly kind: 'DelayedFence'; readonly node: string; readonly delay: number }

/**
 * Why an action is required or cannot run. `Due` names the action of another resource as required, unrunnable or unmigratable.
 */
export type PlanReason =
  | Rec & { readonly kind: 'Because'; readonly name: string; readonly cause: Cause }
  | Rec & {
    readonly kind: 'Due'
    readonly name: string
    readonly how: string
    readonly other: string
    readonly task: Task
  }

export type Schedule = Rec & { readonly kind: 'Schedule'; readonly facts: List<Fact> }

export const PlannedActionShape: EnumShape = {
  kind: 'enum',
  name: 'PlannedAction',
  cases: [
    {
      name: 'Do',
      fields: [
        { name: 'task', shape: TaskShape },
        { name: 'name', shape: { kind: 'text' } },
        { name: 'node', shape: { kind: 'text' } },
      ],
    },
    { name: 'Pseudo', fields: [{ name: 'task', shape: TaskShape }, { name: 'name', shape: { kind: 'text' } }] },
    {
      name: 'Every',
      fields: [
        { name: 'interval', shape: { kind: 'int' } },
        { name: 'name', shape: { kind: 'text' } },
        { name: 'node', shape: { kind: 'text' } },
      ],
    },
    {
      name: 'Cancels',
      fields: [
        { name: 'interval', shape: { kind: 'int' } },
        { name: 'name', shape: { kind: 'text' } },
        { name: 'node', shape: { kind: 'text' } },
      ],
    },
    {
      name: 'Notice',
      fields: [
        { name: 'moment', shape: { kind: 'text' } },
        { name: 'about', shape: TaskShape },
        { name: 'name', shape: { kind: 'text' } },
        { name: 'node', shape: { kind: 'text' } },
      ],
    },
    { name: 'OnNode', fields: [{ name: 'task', shape: TaskShape }, { name: 'node', shape: { kind: 'text' } }] },
    { name: 'Unfence', fields: [{ name: 'node', shape: { kind: 'text' } }] },
    {
      name: 'DelayedFence',
      fields: [{ name: 'node', shape: { kind: 'text' } }, { name: 'delay', shape: { kind: 'int' } }],
    },
  ],
}

export const PlanReasonShape: EnumShape = {
  kind: 'enum',
  name: 'PlanReason',
  cases: [
    { name: 'Because', fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'cause', shape: CauseShape }] },
    {
      name: 'Due',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'how', shape: { kind: 'text' } },
        { name: 'other', shape: { kind: 'text' } },
        { name: 'task', shape: TaskShape },
      ],
    },
  ],
}

export const ScheduleShape: RecordShape = {
  kind: 'record',
  name: 'Schedule',
  tag: true,
  fields: [{ name: 'facts', shape: { kind: 'list', of: FactShape } }],
}

const DelayedFence$ = maker<PlannedAction>('kind', 'node', 'delay')
const Unfence$ = maker<PlannedAction>('kind', 'node')
const OnNode$ = maker<PlannedAction>('kind', 'task', 'node')
const Notice$ = maker<PlannedAction>('kind', 'moment', 'about', 'name', 'node')
const Cancels$ = maker<PlannedAction>('kind', 'interval', 'name', 'node')
const Every$ = maker<PlannedAction>('kind', 'interval', 'name', 'node')
const Pseudo$ = maker<PlannedAction>('kind', 'task', 'name')
const Do$ = maker<PlannedAction>('kind', 'task', 'name', 'node')
const Due$ = maker<PlanReason>('kind', 'name', 'how', 'other', 'task')
const Because$ = maker<PlanReason>('kind', 'name', 'cause')

/** The graph of exactly these actions, in which each is an input of the next one in its chain. */
export function chains(all: List<List<PlannedAction>>): SortedMap<PlannedAction, SortedSet<PlannedAction>> {
  let plan: SortedMap<PlannedAction, SortedSet<PlannedAction>> = emptyMap<PlannedAction, SortedSet<PlannedAction>>()
  for (const chain of all.items) {
    for (const i of indices(chain).items) {
      const key = itemAt(chain, i, '36:14')
      plan = put(
        plan,
        key,
        union(
          get(plan, itemAt(chain, i, '36:38')) ?? emptySet<PlannedAction>(),
          toSet(drop(take(chain, i), Math.max(0, int(i - 1, '36:91')))),
        ),
      )
    }
  }
  return plan
}

/** The instances of a clone are told apart only by their nodes. */
export function planOf(transition: Transition): SortedMap<PlannedAction, SortedSet<PlannedAction>> {
  let plan: SortedMap<PlannedAction, SortedSet<PlannedAction>> = emptyMap<PlannedAction, SortedSet<PlannedAction>>()
  for (const synapse of transition.synapses.items) {
    const action = planned(transition.work, synapse.action)
    plan = put(
      plan,
      action,
      union(
        get(plan, action) ?? emptySet<PlannedAction>(),
        setOf<PlannedAction>(concat(synapse.inputs, synapse.missing).items.map(a => planned(transition.work, a))),
      ),
    )
  }
  return plan
}

export function planned(work: SchedulerState, a: number): PlannedAction {
  const action = itemAt(work.actions, a, '53:16')
  const key = action.key
  const node: string = given(action.host, it => it !== null ? itemAt(work.hosts, it, '55:45').name : '')
  const name2 = ownerName(work, a)
  if (action.delay > 0) {
    return DelayedFence$({ kind: 'DelayedFence', node, delay: action.delay })
  }
  if (action.resource === null) {
    return key.moment === 'on'
      ? Unfence$({ kind: 'Unfence', node })
      : OnNode$({ kind: 'OnNode', task: action.task, node })
  }
  const about = key.about
  if (about !== null) {
    return Notice$({ kind: 'Notice', moment: key.moment, about, name: name2, node })
  } else {}
  if (action.task === 'Cancel') {
    return Cancels$({ kind: 'Cancels', interval: div(key.interval, 1000, '62:45'), name: name2, node })
  }
  if (key.interval > 0) {
    return Every$({ kind: 'Every', interval: div(key.interval, 1000, '63:38'), name: name2, node })
  }
  return action.pseudo
    ? Pseudo$({ kind: 'Pseudo', task: action.task, name: name2 })
    : Do$({ kind: 'Do', task: action.task, name: name2, node })
}

/** The resource of an action, or else its node. */
export function ownerName(work: SchedulerState, a: number): string {
  const r = itemAt(work.actions, a, '69:6').resource
  if (r !== null) return itemAt(work.resources, r, '69:47').name
  const h = itemAt(work.actions, a, '70:11').host
  if (h !== null) return itemAt(work.hosts, h, '70:48').name
  return ''
}

export function planReason(work: SchedulerState, name2: string, cause: Cause): PlanReason {
  if (cause.kind === 'ByRequired') {
    const { action: a } = cause
    return Due$({
      kind: 'Due',
      name: name2,
      how: 'required',
      other: ownerName(work, a),
      task: itemAt(work.actions, a, '74:62').task,
    })
  }
  if (cause.kind === 'ByUnrunnable') {
    const { action: a2 } = cause
    return Due$({
      kind: 'Due',
      name: name2,
      how: 'unrunnable',
      other: ownerName(work, a2),
      task: itemAt(work.actions, a2, '75:66').task,
    })
  }
  if (cause.kind === 'ByUnmigratable') {
    const { action: a3 } = cause
    return Due$({
      kind: 'Due',
      name: name2,
      how: 'unmigratable',
      other: ownerName(work, a3),
      task: itemAt(work.actions, a3, '76:70').task,
    })
  }
  return Because$({ kind: 'Because', name: name2, cause })
}

/**
 * The scores with which each primitive was assigned: those of its allowed nodes, instance after instance, unless all are 0.
 */
export function finalScores(work: SchedulerState): SortedMap<string, List<number>> {
  let all: SortedMap<string, List<number>> = emptyMap<string, List<number>>()
  for (const [r, scores] of pairs(
    mapOf<number, List<number | null>>(
      work.shown.items.filter(s => s.sort === 'Primitive').map(s => [s.resource, s.scores] as const),
    ),
  )) {
    const name2 = itemAt(work.resources, r, '84:16').name
    all = put(
      all,
      name2,
      concat(
        get(all, name2) ?? List.of<number>(),
        new List<number>(scores.items.filter(score => score !== null).map(score => score ?? 0)),
      ),
    )
  }
  return keepPairs(all, (name3, scores2) => scores2.items.some(score2 => score2 !== 0))
}

export interface PlannerConfig {}

export interface PlannerState {
  readonly plan: SortedMap<PlannedAction, SortedSet<PlannedAction>>
  /** The number of actions that run even if the transition is aborted. */
  readonly urgent: number
  readonly scores: SortedMap<string, List<number>>
  /** The final promotion score of each instance that has a node. */
  readonly promotions: List<number>
  readonly reasons: SortedSet<PlanReason>
  /** The parts of the first resource's scores, as `muster policy --why` lists them. */
  readonly parts: List<ScoreReason>
  readonly armed: SortedSet<Named>
}

type PlannerGiven = Given<PlannerConfig>
type PlannerReading = Reading<PlannerConfig, PlannerState>
type PlannerWork = Work<PlannerConfig, PlannerState>

/** The state before `start`. */
function fresh(): PlannerState {
  return {
    plan: emptyMap<PlannedAction, SortedSet<PlannedAction>>(),
    urgent: 0,
    scores: emptyMap<string, List<number>>(),
    promotions: List.of<number>(),
    reasons: emptySet<PlanReason>(),
    parts: List.of<ScoreReason>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: PlannerState): Open<PlannerState> {
  return {
    plan: state.plan,
    urgent: state.urgent,
    scores: state.scores,
    promotions: state.promotions,
    reasons: state.reasons,
    parts: state.parts,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<PlannerWork> {
  return match<string, Reaction<PlannerWork>>(name)
    .with('start', () => () => {})
    .with('Schedule', () => (x, { body }) => onSchedule(x, body as Schedule))
    .otherwise(() => ignoring('not handled here'))
}

function onSchedule(x: PlannerWork, { facts }: Schedule): void {
  const { state } = x
  const transition = schedule(cibOf(facts))
  const work = transition.work
  state.plan = x.wrote(0, planOf(transition))
  state.urgent = x.wrote(
    1,
    size(
      new List<Synapse>(transition.synapses.items.filter(s => itemAt(work.actions, s.action, '108:58').priority > 0)),
    ),
  )
  state.scores = x.wrote(2, finalScores(work))
  state.promotions = x.wrote(
    3,
    new List<number>(
      sortBy(work.chosen.items.filter(choice => choice.host !== null), choice => [choice.resource]).map(
        choice => choice.score
      ),
    ),
  )
  state.parts = x.wrote(4, reasonsOf(work, 0))
  state.reasons = x.wrote(5, emptySet<PlanReason>())
  for (const a of indices(work.actions).items) {
    const cause = itemAt(work.actions, a, '114:10').reason
    if (cause !== null) {
      state.reasons = x.wrote(6, union(state.reasons, setOf<PlanReason>([planReason(work, ownerName(work, a), cause)])))
    } else {}
  }
}

const settings: Settings<PlannerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 107, column: 5, text: 'plan := planOf(transition)', field: 'plan' },
  /* 1 */ { kind: 'assign', file, line: 108, column: 5, text: 'urgent := size([s for s in transition.synapses where work.actions[s.action].priority > 0])', field: 'urgent' },
  /* 2 */ { kind: 'assign', file, line: 109, column: 5, text: 'scores := finalScores(work)', field: 'scores' },
  /* 3 */ { kind: 'assign', file, line: 110, column: 5, text: 'promotions := [choice.score for choice in work.promotionChoices where choice.node != None by choice.resource]', field: 'promotions' },
  /* 4 */ { kind: 'assign', file, line: 111, column: 5, text: 'parts := reasonsOf(work, 0)', field: 'parts' },
  /* 5 */ { kind: 'assign', file, line: 112, column: 5, text: 'reasons := {}', field: 'reasons' },
  /* 6 */ { kind: 'assign', file, line: 115, column: 9, text: 'reasons := reasons + { planReason(work, ownerName(work, a), cause) }', field: 'reasons' },
]

const rules: Rules<PlannerConfig, PlannerState> = {
  state: [
    {
      name: 'plan',
      shape: { kind: 'map', key: PlannedActionShape, of: { kind: 'set', of: PlannedActionShape } },
      durable: false,
    },
    { name: 'urgent', shape: { kind: 'int' }, durable: false },
    {
      name: 'scores',
      shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'list', of: { kind: 'int' } } },
      durable: false,
    },
    { name: 'promotions', shape: { kind: 'list', of: { kind: 'int' } }, durable: false },
    { name: 'reasons', shape: { kind: 'set', of: PlanReasonShape }, durable: false },
    { name: 'parts', shape: { kind: 'list', of: ScoreReasonShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<PlannerState, Open<PlannerState>>(before, write),
}

export const Planner: Machine<PlannerConfig, PlannerState, { hears: Schedule, emits: never, messages: never }> = {
  kind: 'machine',
  name: 'Planner',
  module: 'policy/models/plans',
  hash: $hashes['policy/models/plans.Planner'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [ScheduleShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
