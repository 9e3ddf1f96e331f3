// Written by `npm run gen` from spec/totem/saves.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../src/core/machine.ts'
import { emptySet } from '../../src/core/ops.ts'
import { quickStep } from '../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../src/core/reduce.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedSet, maker } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'

/**
 * A ring node saves its durable state in the background, so a crash may lose the latest changes. A machine whose effect depends on a
 * save waits for it with these signals. All machines are saved together, and in order.
 *
 * A daemon and `muster run` answer them. In a model, a machine of the stack has to: `PromptSaves`, unless the model is about disks.
 */

const file = 'spec/totem/saves.mu'

/** Asks the runtime for a `SaveEnded` once the present durable state of the machine `owner` is on disk. */
export type AwaitSave = Rec & { readonly kind: 'AwaitSave'; readonly owner: string; readonly number: number }

/**
 * The answers for one owner come in order. `stored` is false if the disk is full, failing or hung. A request must then not be
 * acknowledged. All else continues, and a restart from that disk is like one from an old backup.
 */
export type SaveEnded = Rec & {
  readonly kind: 'SaveEnded'
  readonly owner: string
  readonly number: number
  readonly stored: boolean
}

export const AwaitSaveShape: RecordShape = {
  kind: 'record',
  name: 'AwaitSave',
  tag: true,
  fields: [{ name: 'owner', shape: { kind: 'text' } }, { name: 'number', shape: { kind: 'int' } }],
}

export const SaveEndedShape: RecordShape = {
  kind: 'record',
  name: 'SaveEnded',
  tag: true,
  fields: [
    { name: 'owner', shape: { kind: 'text' } },
    { name: 'number', shape: { kind: 'int' } },
    { name: 'stored', shape: { kind: 'bool' } },
  ],
}

const SaveEnded$ = maker<SaveEnded>('kind', 'owner', 'number', 'stored')

export interface PromptSavesConfig {}

export interface PromptSavesState {
  readonly armed: SortedSet<Named>
}

type PromptSavesGiven = Given<PromptSavesConfig>
type PromptSavesReading = Reading<PromptSavesConfig, PromptSavesState>
type PromptSavesWork = Work<PromptSavesConfig, PromptSavesState>

/** The state before `start`. */
function fresh(): PromptSavesState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: PromptSavesState): Open<PromptSavesState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<PromptSavesWork> {
  return match<string, Reaction<PromptSavesWork>>(name)
    .with('start', () => () => {})
    .with('AwaitSave', () => (x, { body }) => onAwaitSave(x, body as AwaitSave))
    .otherwise(() => ignoring('not handled here'))
}

function onAwaitSave(x: PromptSavesWork, { owner, number: number2 }: AwaitSave): void {
  x.emit(SaveEnded$({ kind: 'SaveEnded', owner, number: number2, stored: true }))
}

const settings: Settings<PromptSavesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = []

const rules: Rules<PromptSavesConfig, PromptSavesState> = {
  state: [],
  fresh,
  react,
  draft: (before, write) => produce<PromptSavesState, Open<PromptSavesState>>(before, write),
}

/** For models: a disk that has saved each step before its effects. */
export const PromptSaves: Machine<PromptSavesConfig, PromptSavesState, {
  hears: AwaitSave,
  emits: SaveEnded,
  messages: never,
}> = {
  kind: 'machine',
  name: 'PromptSaves',
  module: 'totem/saves',
  hash: $hashes['totem/saves.PromptSaves'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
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
