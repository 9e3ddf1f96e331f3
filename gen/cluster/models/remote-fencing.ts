// Written by `npm run gen` from spec/cluster/models/remote-fencing.mu. Do not edit.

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
import type { SortedSet } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type Shot, ShotShape } from '../../cluster/fencer.ts'

/** The fencing of a satellite that comes back too late. */

const file = 'spec/cluster/models/remote-fencing.mu'

export interface DeviceSuccessConfig {}

export interface DeviceSuccessState {
  readonly reported: boolean
  readonly armed: SortedSet<Named>
}

type DeviceSuccessGiven = Given<DeviceSuccessConfig>
type DeviceSuccessReading = Reading<DeviceSuccessConfig, DeviceSuccessState>
type DeviceSuccessWork = Work<DeviceSuccessConfig, DeviceSuccessState>

/** The state before `start`. */
function fresh(): DeviceSuccessState {
  return {
    reported: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: DeviceSuccessState): Open<DeviceSuccessState> {
  return {
    reported: state.reported,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<DeviceSuccessWork> {
  return match<string, Reaction<DeviceSuccessWork>>(name)
    .with('start', () => () => {})
    .with('Shot', () => (x, { body, at }) => onShot(x, body as Shot, at))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/models/remote-fencing.mu:13 */
function onShot(x: DeviceSuccessWork, { done: done2 }: Shot, node: NodeId): void {
  const { state } = x
  state.reported = x.wrote(0, state.reported || done2)
}

const settings: Settings<DeviceSuccessConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 13, column: 39, text: 'reported := reported or done', field: 'reported' },
]

const rules: Rules<DeviceSuccessConfig, DeviceSuccessState> = {
  state: [
    { name: 'reported', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<DeviceSuccessState, Open<DeviceSuccessState>>(before, write),
}

/** spec/cluster/models/remote-fencing.mu:9 */
export const DeviceSuccess: Machine<DeviceSuccessConfig, DeviceSuccessState> = {
  kind: 'monitor',
  name: 'DeviceSuccess',
  module: 'cluster/models/remote-fencing',
  hash: '4ca1713665bf21b5455608bfb006b58822a02b87bafa011796525cb1a4cf65e4',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [ShotShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
