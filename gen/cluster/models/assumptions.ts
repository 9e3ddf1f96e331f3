// Written by `npm run gen` from spec/cluster/models/assumptions.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, emptySet } from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedSet, maker, mapOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type Cluster, type ClusterRequest, type SubmitRequest, SubmitRequestShape } from '../../cluster/messages.ts'
import { set, value } from '../../cluster/models/cibs.ts'
import { web } from '../../cluster/models/world.ts'
import { type Activated, ActivatedShape, type Deactivated, DeactivatedShape } from '../../cluster/properties.ts'
import { $hashes } from '../../hashes.ts'
import type { Operation } from '../../policy/cib.ts'
import { taskStop } from '../../policy/ocf.ts'
import { unknown_ } from '../../policy/state.ts'
import type { NameValueSet, Value } from '../../policy/values.ts'

/**
 * Each of these models breaks one assumption of src/docs/run/assumptions.md, and ends in the violation of a guarantee.
 */

const file = 'spec/cluster/models/assumptions.mu'
const { itemAt, replaceAt } = partialOps(file)

export type StartByHand = Rec & { readonly kind: 'StartByHand' }

export type ConfirmBlindly = Rec & { readonly kind: 'ConfirmBlindly'; readonly node: NodeId }

export const StartByHandShape: RecordShape = { kind: 'record', name: 'StartByHand', tag: true, fields: [] }

export const ConfirmBlindlyShape: RecordShape = {
  kind: 'record',
  name: 'ConfirmBlindly',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

const Operation$ = maker<Operation>('name', 'interval', 'role', 'values', 'blocks')
const Activated$ = maker<Activated>('kind', 'role', 'most')
const ConfirmFenced$ = maker<ClusterRequest>('kind', 'node')
const SubmitRequest$ = maker<SubmitRequest>('kind', 'id', 'order')

export function requiringQuorum(given2: Cluster): Cluster {
  let given3: Cluster = given2
  given3 = alter(given3, {
    cib: alter(given3.cib, {
      resources: replaceAt(
        given3.cib.resources,
        0,
        alter(itemAt(given3.cib.resources, 0, '60:3'), {
          meta: set(mapOf<string, Value>([['requires', value('quorum', null, null)]])),
        }),
        '60:3',
      ),
    }),
  })
  return given3
}

export function ignoringFailedStop(given2: Cluster): Cluster {
  let given3: Cluster = given2
  const values = mapOf<string, Value>([['on-fail', value('ignore', null, null)]])
  given3 = alter(given3, {
    cib: alter(given3.cib, {
      resources: replaceAt(
        given3.cib.resources,
        0,
        alter(itemAt(given3.cib.resources, 0, '77:3'), {
          operations: List.of<Operation>(
            Operation$({ name: taskStop, interval: 0, role: unknown_, values, blocks: List.of<NameValueSet>() }),
          ),
        }),
        '77:3',
      ),
    }),
  })
  return given3
}

export interface CarelessOperatorConfig {
  /** The resource's agent reports a successful stop, and leaves the resource running. */
  readonly faultyAgent: boolean
}

export interface CarelessOperatorState {
  readonly armed: SortedSet<Named>
}

type CarelessOperatorGiven = Given<CarelessOperatorConfig>
type CarelessOperatorReading = Reading<CarelessOperatorConfig, CarelessOperatorState>
type CarelessOperatorWork = Work<CarelessOperatorConfig, CarelessOperatorState>

/** The state before `start`. */
function fresh(): CarelessOperatorState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: CarelessOperatorState): Open<CarelessOperatorState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<CarelessOperatorWork> {
  return match<string, Reaction<CarelessOperatorWork>>(name)
    .with('start', () => () => {})
    .with('StartByHand', () => x => onStartByHand(x))
    .with('ConfirmBlindly', () => (x, { body }) => onConfirmBlindly(x, body as ConfirmBlindly))
    .with('Deactivated', () => (x, { body }) => onDeactivated(x, body as Deactivated))
    .otherwise(() => ignoring('not handled here'))
}

function onStartByHand(x: CarelessOperatorWork): void {
  x.emit(Activated$({ kind: 'Activated', role: web, most: 1 }))
}

function onConfirmBlindly(x: CarelessOperatorWork, { node }: ConfirmBlindly): void {
  x.emit(SubmitRequest$({ kind: 'Ask', id: -1, order: ConfirmFenced$({ kind: 'ConfirmFenced', node }) }))
}

function onDeactivated(x: CarelessOperatorWork, { role }: Deactivated): void {
  const { config } = x
  if (x.asked(0, config.faultyAgent)) {
    x.emit(Activated$({ kind: 'Activated', role, most: 1 }))
  }
}

const settings: Settings<CarelessOperatorConfig> = {
  fields: [
    { name: 'faultyAgent', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    faultyAgent: () => false,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 33, column: 8, text: 'config.faultyAgent' },
]

const rules: Rules<CarelessOperatorConfig, CarelessOperatorState> = {
  state: [],
  fresh,
  react,
  draft: (before, write) => produce<CarelessOperatorState, Open<CarelessOperatorState>>(before, write),
}

export const CarelessOperator: Machine<CarelessOperatorConfig, CarelessOperatorState, {
  hears: StartByHand | ConfirmBlindly | Deactivated,
  emits: Activated | SubmitRequest,
  messages: never,
}> = {
  kind: 'machine',
  name: 'CarelessOperator',
  module: 'cluster/models/assumptions',
  hash: $hashes['cluster/models/assumptions.CarelessOperator'],
  imports: 'cfd99a0c1d68fea3',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [StartByHandShape, ConfirmBlindlyShape, DeactivatedShape],
  sends: [],
  emits: [ActivatedShape, SubmitRequestShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
