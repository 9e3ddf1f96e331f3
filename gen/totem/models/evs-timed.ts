// Written by `npm run gen` from spec/totem/models/evs-timed.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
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
import { type Rec, type SortedSet, maker } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { type AwaitSave, AwaitSaveShape, type SaveEnded, SaveEndedShape } from '../../totem/saves.ts'

/**
 * Ring formation and recovery in discrete time: after any of the faults, the connected nodes form one ring and deliver its messages.
 *
 * Datagrams arrive before the next tick, so no timer expires merely because the search postpones a step. The bound ends only a
 * run that has reached its goal, once the token has gone round. No counter is bounded on the way there: a livelock would be a cycle,
 * or would reach `fewRings`.
 */

const file = 'spec/totem/models/evs-timed.mu'

const saves$ = maker<Saves>('kind', 'number')
const SaveEnded$ = maker<SaveEnded>('kind', 'owner', 'number', 'stored')

export interface TimedDiskConfig {}

export interface TimedDiskState {
  readonly armed: SortedSet<Named>
}

type TimedDiskGiven = Given<TimedDiskConfig>
type TimedDiskReading = Reading<TimedDiskConfig, TimedDiskState>
type TimedDiskWork = Work<TimedDiskConfig, TimedDiskState>

type Saves = Rec & { readonly kind: 'saves'; readonly number: number }
const saves = (number2: number): Saves => saves$({ kind: 'saves', number: number2 })

/** The state before `start`. */
function fresh(): TimedDiskState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: TimedDiskState): Open<TimedDiskState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<TimedDiskWork> {
  return match<string, Reaction<TimedDiskWork>>(name)
    .with('start', () => () => {})
    .with('AwaitSave', () => (x, { body }) => onAwaitSave(x, body as AwaitSave))
    .with('saves', () => (x, { body }) => onSaves(x, body as Saves))
    .otherwise(() => ignoring('not handled here'))
}

function onAwaitSave(x: TimedDiskWork, { number: number2 }: AwaitSave): void {
  x.arm(saves(number2), 2000)
}

function onSaves(x: TimedDiskWork, { number: number2 }: Saves): void {
  x.emit(SaveEnded$({ kind: 'SaveEnded', owner: 'Evs', number: number2, stored: true }))
}

const settings: Settings<TimedDiskConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = []

const rules: Rules<TimedDiskConfig, TimedDiskState> = {
  state: [],
  fresh,
  react,
  draft: (before, write) => produce<TimedDiskState, Open<TimedDiskState>>(before, write),
}

/** A disk whose saves take longer than a join. */
export const TimedDisk: Machine<TimedDiskConfig, TimedDiskState, {
  hears: AwaitSave,
  emits: SaveEnded,
  messages: never,
}> = {
  kind: 'machine',
  name: 'TimedDisk',
  module: 'totem/models/evs-timed',
  hash: $hashes['totem/models/evs-timed.TimedDisk'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [{ kind: 'record', name: 'saves', tag: true, fields: [{ name: 'number', shape: { kind: 'int' } }] }],
  receives: [],
  hears: [AwaitSaveShape],
  sends: [],
  emits: [SaveEndedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
