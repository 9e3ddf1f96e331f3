// Written by `npm run gen` from spec/totem/models/scripted.mu. Do not edit.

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
import { type SortedSet, maker } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import type { LinkOptions } from '../../totem/knet.ts'

/** Single machines for scenarios that play their peers and their host. */

const file = 'spec/totem/models/scripted.mu'

const LinkOptions$ = maker<LinkOptions>('priority', 'interval', 'timeout', 'pongCount', 'leastMtu', 'mostMtu')

export const slowLink: LinkOptions = LinkOptions$({
  priority: 1,
  interval: 1000,
  timeout: 1900,
  pongCount: 1,
  leastMtu: 1000,
  mostMtu: 1004,
})

export interface MuteConfig {}

export interface MuteState {
  readonly armed: SortedSet<Named>
}

type MuteGiven = Given<MuteConfig>
type MuteReading = Reading<MuteConfig, MuteState>
type MuteWork = Work<MuteConfig, MuteState>

/** The state before `start`. */
function fresh(): MuteState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: MuteState): Open<MuteState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<MuteWork> {
  return match<string, Reaction<MuteWork>>(name)
    .with('start', () => () => {})
    .otherwise(() => ignoring('not handled here'))
}

const settings: Settings<MuteConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = []

const rules: Rules<MuteConfig, MuteState> = {
  state: [],
  fresh,
  react,
  draft: (before, write) => produce<MuteState, Open<MuteState>>(before, write),
}

/** A node whose messages the scenario forges. */
export const Mute: Machine<MuteConfig, MuteState, { hears: never, emits: never, messages: never }> = {
  kind: 'machine',
  name: 'Mute',
  module: 'totem/models/scripted',
  hash: $hashes['totem/models/scripted.Mute'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
