// Written by `npm run gen` from spec/policy/models/small-cibs.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import { concat, emptySet, keysOf, pairs, size, take, toSet } from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { cibOf } from '../../policy/models/cibs.ts'
import {
  isAvailable,
  isMonitored,
  isNotified,
  isProbedFirst,
  isRecovered,
  migratesInOrder,
} from '../../policy/models/duties.ts'
import { type Fact, FactShape, type Setting } from '../../policy/models/facts.ts'
import { type PlannedAction, planOf } from '../../policy/models/plans.ts'
import {
  activations,
  executed,
  factsAfter,
  fencedNodes,
  justifiesFencing,
  keepsColocation,
  keepsFencing,
  keepsLimits,
  keepsLocation,
  keepsLossPolicy,
  keepsOrder,
  keepsTicket,
} from '../../policy/models/rules.ts'
import { schedule } from '../../policy/scheduler.ts'
import { promoted, unpromoted } from '../../policy/state.ts'
import type { Rule } from '../../policy/values.ts'

/**
 * The scheduler on all small CIBs of several shapes. A shape is a list of choices, and each choice lists its alternatives: a CIB has
 * the facts of one alternative from every choice. Each action succeeds, and no fault occurs during a transition.
 */

const file = 'spec/policy/models/small-cibs.mu'
const { $oneOf, int, itemAt } = partialOps(file)

export type ChooseFacts = Rec & { readonly kind: 'ChooseFacts' }

export const ChooseFactsShape: RecordShape = { kind: 'record', name: 'ChooseFacts', tag: true, fields: [] }

const Known$ = maker<Rule>('kind', 'holds')
const Number$ = maker<Setting>('kind', '_1')
const DefaultIf$ = maker<Fact>('kind', 'rule', 'option', 'value')
const Runs$ = maker<Fact>('kind', 'name', 'node')
const Leads$ = maker<Fact>('kind', 'name', 'node')
const NodeLost$ = maker<Fact>('kind', 'node')
const Yes$ = maker<Setting>('kind')
const NodeAttribute$ = maker<Fact>('kind', 'node', 'name', 'value')
const WithoutQuorum$ = maker<Fact>('kind')
const PromotableOf$ = maker<Fact>('kind', 'name', 'member')
const Monitored$ = maker<Fact>('kind', 'name', 'interval', 'role')
const PromotionScore$ = maker<Fact>('kind', 'name', 'node', 'score')

export const sticky: Fact = DefaultIf$({
  kind: 'DefaultIf',
  rule: Known$({ kind: 'Known', holds: true }),
  option: 'resource-stickiness',
  value: Number$({ kind: 'Number', _1: 1 }),
})

export const losses: List<string> = List.of<string>('', 'stop', 'demote', 'fence', 'freeze')

/** None of these facts, or one of them. */
export function perhaps(facts: List<Fact>): List<List<Fact>> {
  return concat(List.of<List<Fact>>(take(facts, 0)), new List<List<Fact>>(facts.items.map(fact => List.of<Fact>(fact))))
}

export function anywhere(name2: string): List<List<Fact>> {
  return perhaps(
    List.of<Fact>(Runs$({ kind: 'Runs', name: name2, node: 'n1' }), Runs$({ kind: 'Runs', name: name2, node: 'n2' })),
  )
}

export function anyRole(node: string): List<List<Fact>> {
  return perhaps(List.of<Fact>(Runs$({ kind: 'Runs', name: 'p', node }), Leads$({ kind: 'Leads', name: 'p', node })))
}

export function trouble(): List<List<Fact>> {
  return perhaps(
    List.of<Fact>(
      NodeLost$({ kind: 'NodeLost', node: 'n2' }),
      NodeAttribute$({ kind: 'NodeAttribute', node: 'n1', name: 'standby', value: Yes$({ kind: 'Yes' }) }),
      WithoutQuorum$({ kind: 'WithoutQuorum' }),
    ),
  )
}

export function promotable(): List<Fact> {
  return List.of<Fact>(
    PromotableOf$({ kind: 'PromotableOf', name: 'm', member: 'p' }),
    Monitored$({ kind: 'Monitored', name: 'p', interval: 10, role: promoted }),
    Monitored$({ kind: 'Monitored', name: 'p', interval: 20, role: unpromoted }),
    PromotionScore$({ kind: 'PromotionScore', name: 'p', node: 'n1', score: 5 }),
    PromotionScore$({ kind: 'PromotionScore', name: 'p', node: 'n2', score: 10 }),
  )
}

export interface CibChooserConfig {
  readonly shape: List<List<List<Fact>>>
}

export interface CibChooserState {
  readonly chosen: number
  readonly facts: List<Fact>
  /**
   * Once all choices are made: the rules that the transition breaks, and whether it starts or promotes a resource.
   */
  readonly broken: SortedSet<string>
  readonly activates: boolean
  readonly armed: SortedSet<Named>
}

type CibChooserGiven = Given<CibChooserConfig>
type CibChooserReading = Reading<CibChooserConfig, CibChooserState>
type CibChooserWork = Work<CibChooserConfig, CibChooserState>

/** The state before `start`. */
function fresh(): CibChooserState {
  return {
    chosen: 0,
    facts: List.of<Fact>(),
    broken: emptySet<string>(),
    activates: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: CibChooserState): Open<CibChooserState> {
  return {
    chosen: state.chosen,
    facts: state.facts,
    broken: state.broken,
    activates: state.activates,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<CibChooserWork> {
  return match<string, Reaction<CibChooserWork>>(name)
    .with('start', () => () => {})
    .with('ChooseFacts', () => x => onChooseFacts(x))
    .otherwise(() => ignoring('not handled here'))
}

function onChooseFacts(x: CibChooserWork): void {
  const { config, state } = x
  if (!x.asked(0, state.chosen < size(config.shape))) return x.refuse(0) // the CIB is complete
  state.facts = x.wrote(
    1,
    $oneOf(
      toSet(
        new List<List<Fact>>(itemAt(config.shape, state.chosen, '32:46').items.map(more => concat(state.facts, more))),
      ),
      '32:14',
    ),
  )
  state.chosen = x.wrote(2, int(state.chosen + 1, '33:15'))
  if (!x.asked(3, state.chosen === size(config.shape))) return x.refuse(3) // there are further choices
  const plan = planOf(schedule(cibOf(state.facts)))
  const e = executed(state.facts, plan)
  const kept = mapOf<string, boolean>(
    [
      ['acyclic', same(keysOf(e.earlier), keysOf(plan))],
      ['limits', state.facts.items.every(f => keepsLimits(e, f))],
      ['location', state.facts.items.every(f2 => keepsLocation(e, f2))],
      ['colocation', state.facts.items.every(f3 => keepsColocation(e, f3))],
      ['order', state.facts.items.every(f4 => keepsOrder(e, f4))],
      ['fencing', state.facts.items.every(f5 => keepsFencing(e, f5))],
      ['cause', fencedNodes(e).items.every(node => state.facts.items.some(f6 => justifiesFencing(e, f6, node)))],
      ['ticket', state.facts.items.every(f7 => keepsTicket(e, f7))],
      ['loss', state.facts.items.every(f8 => keepsLossPolicy(e, f8))],
      ['monitors', state.facts.items.every(f9 => isMonitored(e, f9))],
      ['probes', state.facts.items.every(f10 => isProbedFirst(e, f10))],
      ['recovery', state.facts.items.every(f11 => isRecovered(e, f11))],
      ['migration', migratesInOrder(e, 'a')],
      ['notices', state.facts.items.every(f12 => isNotified(e, f12))],
      ['available', state.facts.items.every(f13 => isAvailable(e, f13))],
      [
        'rest',
        planOf(schedule(cibOf(factsAfter(e)))).keys.every(
          a => a.kind === 'Pseudo' ||
            a.kind === 'OnNode' && a.task === 'Unloaded' ||
            a.kind === 'Notice' && a.node === ''
        ),
      ],
    ],
  )
  state.broken = x.wrote(4, setOf<string>(pairs(kept).filter(([rule, holds]) => !holds).map(([rule, holds]) => rule)))
  state.activates = x.wrote(5, size(activations(e)) !== 0)
}

const settings: Settings<CibChooserConfig> = {
  fields: [
    {
      name: 'shape',
      shape: { kind: 'list', of: { kind: 'list', of: { kind: 'list', of: FactShape } } },
      optional: false,
    },
  ],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 31, column: 10, text: 'chosen < size(config.shape)', reason: 'the CIB is complete' },
  /* 1 */ { kind: 'assign', file, line: 32, column: 5, text: 'facts := oneOf([facts + more for more in config.shape[chosen]])', field: 'facts' },
  /* 2 */ { kind: 'assign', file, line: 33, column: 5, text: 'chosen := chosen + 1', field: 'chosen' },
  /* 3 */ { kind: 'when', file, line: 34, column: 10, text: 'chosen == size(config.shape)', reason: 'there are further choices' },
  /* 4 */ { kind: 'assign', file, line: 56, column: 5, text: 'broken := { rule for rule, holds in kept where not holds }', field: 'broken' },
  /* 5 */ { kind: 'assign', file, line: 57, column: 5, text: 'activates := activations(e) != {}', field: 'activates' },
]

const rules: Rules<CibChooserConfig, CibChooserState> = {
  state: [
    { name: 'chosen', shape: { kind: 'int' }, durable: false },
    { name: 'facts', shape: { kind: 'list', of: FactShape }, durable: false },
    { name: 'broken', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'activates', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<CibChooserState, Open<CibChooserState>>(before, write),
}

export const CibChooser: Machine<CibChooserConfig, CibChooserState, {
  hears: ChooseFacts,
  emits: never,
  messages: never,
}> = {
  kind: 'machine',
  name: 'CibChooser',
  module: 'policy/models/small-cibs',
  hash: $hashes['policy/models/small-cibs.CibChooser'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [ChooseFactsShape],
  sends: [],
  emits: [],
  sites,
  choosesAt: 'spec/policy/models/small-cibs.mu:32',
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
