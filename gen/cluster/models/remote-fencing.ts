// Written by `npm run gen` from spec/cluster/models/remote-fencing.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet } from '../../../src/core/ops.ts'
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
import type { SortedSet } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type CallFenceAgent,
  CallFenceAgentShape,
  type FenceAgentResult,
  FenceAgentResultShape,
} from '../../cluster/fencer.ts'
import { $hashes } from '../../hashes.ts'

/** The fencing of a satellite that comes back too late. */

const file = 'spec/cluster/models/remote-fencing.mu'
const { int } = partialOps(file)

export interface DeviceSuccessConfig {}

export interface DeviceSuccessState {
  readonly reported: boolean
  readonly calls: number
  readonly armed: SortedSet<Named>
}

type DeviceSuccessGiven = Given<DeviceSuccessConfig>
type DeviceSuccessReading = Reading<DeviceSuccessConfig, DeviceSuccessState>
type DeviceSuccessWork = Work<DeviceSuccessConfig, DeviceSuccessState>

/** The state before `start`. */
function fresh(): DeviceSuccessState {
  return {
    reported: false,
    calls: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: DeviceSuccessState): Open<DeviceSuccessState> {
  return {
    reported: state.reported,
    calls: state.calls,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<DeviceSuccessWork> {
  return match<string, Reaction<DeviceSuccessWork>>(name)
    .with('start', () => () => {})
    .with('Shoot', () => (x, { body, at }) => onCallFenceAgent(x, body as CallFenceAgent, at))
    .with('Shot', () => (x, { body, at }) => onFenceAgentResult(x, body as FenceAgentResult, at))
    .otherwise(() => ignoring('not handled here'))
}

function onCallFenceAgent(x: DeviceSuccessWork, { device, action }: CallFenceAgent, node: NodeId): void {
  const { state } = x
  if (x.asked(0, device === 'switch' && action === 'reboot')) {
    state.calls = x.wrote(1, int(state.calls + 1, '16:61'))
  }
}

function onFenceAgentResult(x: DeviceSuccessWork, { done: done2 }: FenceAgentResult, node: NodeId): void {
  const { state } = x
  state.reported = x.wrote(2, state.reported || done2)
}

const settings: Settings<DeviceSuccessConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 16, column: 8, text: 'device == "switch" and action == "reboot"' },
  /* 1 */ { kind: 'assign', file, line: 16, column: 52, text: 'calls := calls + 1', field: 'calls' },
  /* 2 */ { kind: 'assign', file, line: 18, column: 39, text: 'reported := reported or done', field: 'reported' },
]

const rules: Rules<DeviceSuccessConfig, DeviceSuccessState> = {
  state: [
    { name: 'reported', shape: { kind: 'bool' }, durable: false },
    { name: 'calls', shape: { kind: 'int' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<DeviceSuccessState, Open<DeviceSuccessState>>(before, write),
}

export const DeviceSuccess: Machine<DeviceSuccessConfig, DeviceSuccessState> = {
  kind: 'monitor',
  name: 'DeviceSuccess',
  module: 'cluster/models/remote-fencing',
  hash: $hashes['cluster/models/remote-fencing.DeviceSuccess'],
  imports: '9695ba7406af3d69',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [CallFenceAgentShape, FenceAgentResultShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
