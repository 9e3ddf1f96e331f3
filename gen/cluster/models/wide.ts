// Written by `npm run gen` from spec/cluster/models/wide.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet, union } from '../../../src/core/ops.ts'
import { quickStep } from '../../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  onlyFor,
  takeStep,
} from '../../../src/core/reduce.ts'
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import { type Rec, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type Kill,
  KillShape,
  type Part,
  PartShape,
  type Unplug,
  UnplugShape,
} from '../../cluster/models/abstract-ring.ts'
import { type Break, BreakShape, type Command, CommandShape } from '../../cluster/models/world.ts'
import { $hashes } from '../../hashes.ts'

/**
 * The deployed controller under any faults at any node, together with changes of the CIB. Faults and changes have separate budgets.
 *
 * These searches take one order of the messages, so a fault falls between the steps of agents, timers and fence devices. With all
 * orders, one fault and one change already make a hundred times as many states. `DeployedPair` and `DeployedTrio` take all orders.
 */

const file = 'spec/cluster/models/wide.mu'

/** A daemon is killed or shut down, its action fails, a machine loses its power, or it is cut off. */
export type Fault =
  | Rec & { readonly kind: 'Killed' }
  | Rec & { readonly kind: 'ShutDown' }
  | Rec & { readonly kind: 'Failed' }
  | Rec & { readonly kind: 'Unplugged'; readonly node: NodeId }
  | Rec & { readonly kind: 'Parted'; readonly node: NodeId }

/** One signal for all faults, so that they share one budget. */
export type Suffer = Rec & { readonly kind: 'Suffer'; readonly fault: Fault }

export const FaultShape: EnumShape = {
  kind: 'enum',
  name: 'Fault',
  cases: [
    { name: 'Killed', fields: [] },
    { name: 'ShutDown', fields: [] },
    { name: 'Failed', fields: [] },
    { name: 'Unplugged', fields: [{ name: 'node', shape: { kind: 'node' } }] },
    { name: 'Parted', fields: [{ name: 'node', shape: { kind: 'node' } }] },
  ],
}

export const SufferShape: RecordShape = {
  kind: 'record',
  name: 'Suffer',
  tag: true,
  fields: [{ name: 'fault', shape: FaultShape }],
}

const Killed$ = maker<Fault>('kind')
const ShutDown$ = maker<Fault>('kind')
const Failed$ = maker<Fault>('kind')
const Unplugged$ = maker<Fault>('kind', 'node')
const Parted$ = maker<Fault>('kind', 'node')
const Kill$ = maker<Kill>('kind')
const Command$ = maker<Command>('kind', 'wish')
const Break$ = maker<Break>('kind')
const Unplug$ = maker<Unplug>('kind', 'node')
const Part$ = maker<Part>('kind', 'alone')

/** In a pair, it makes no difference which node is cut off. */
export const pairFaults: SortedSet<Fault> = setOf<Fault>(
  [
    Killed$({ kind: 'Killed' }),
    ShutDown$({ kind: 'ShutDown' }),
    Failed$({ kind: 'Failed' }),
    Unplugged$({ kind: 'Unplugged', node: 1 }),
    Unplugged$({ kind: 'Unplugged', node: 2 }),
    Parted$({ kind: 'Parted', node: 1 }),
  ],
)

export const trioFaults: SortedSet<Fault> = union(
  pairFaults,
  setOf<Fault>(
    [
      Unplugged$({ kind: 'Unplugged', node: 3 }),
      Parted$({ kind: 'Parted', node: 2 }),
      Parted$({ kind: 'Parted', node: 3 }),
    ],
  ),
)

export interface MemberFaultsConfig {}

export interface MemberFaultsState {
  readonly armed: SortedSet<Named>
}

type MemberFaultsGiven = Given<MemberFaultsConfig>
type MemberFaultsReading = Reading<MemberFaultsConfig, MemberFaultsState>
type MemberFaultsWork = Work<MemberFaultsConfig, MemberFaultsState>

/** The state before `start`. */
function freshOfMemberFaults(): MemberFaultsState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfMemberFaults(state: MemberFaultsState): Open<MemberFaultsState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfMemberFaults(name: string): Reaction<MemberFaultsWork> {
  return match<string, Reaction<MemberFaultsWork>>(name)
    .with('start', () => () => {})
    .with('Suffer', () => onlyFor(
      'fault',
      ['Killed', 'ShutDown', 'Failed'],
      'it strikes at the ring',
      (x, { body }) => onSuffer(x, body as Suffer),
    ))
    .otherwise(() => ignoring('not handled here'))
}

function onSuffer(x: MemberFaultsWork, { fault }: Suffer): void {
  if (fault.kind === 'Killed') {
    x.emit(Kill$({ kind: 'Kill' }))
  } else if (fault.kind === 'ShutDown') {
    x.emit(Command$({ kind: 'Command', wish: 'Shutdown' }))
  } else if (fault.kind === 'Failed') {
    x.emit(Break$({ kind: 'Break' }))
  } else {
    x.ignore('it strikes at the ring')
  }
}

const settingsOfMemberFaults: Settings<MemberFaultsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfMemberFaults: readonly Site[] = []

const rulesOfMemberFaults: Rules<MemberFaultsConfig, MemberFaultsState> = {
  state: [],
  fresh: freshOfMemberFaults,
  react: reactOfMemberFaults,
  draft: (before, write) => produce<MemberFaultsState, Open<MemberFaultsState>>(before, write),
}

export const MemberFaults: Machine<MemberFaultsConfig, MemberFaultsState, {
  hears: Suffer,
  emits: Kill | Command | Break,
  messages: never,
}> = {
  kind: 'machine',
  name: 'MemberFaults',
  module: 'cluster/models/wide',
  hash: $hashes['cluster/models/wide.MemberFaults'],
  imports: '13280062cfb8ed16',
  config: settingsOfMemberFaults.fields,
  phases: [],
  state: rulesOfMemberFaults.state,
  timers: [],
  receives: [],
  hears: [SufferShape],
  sends: [],
  emits: [KillShape, CommandShape, BreakShape],
  sites: sitesOfMemberFaults,
  rules: rulesOfMemberFaults,
  configure: (self, given) => configure(settingsOfMemberFaults, self, given),
  initial: (context, kept) => firstState(rulesOfMemberFaults, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfMemberFaults, context, state, input, watch),
  quick: quickStep(rulesOfMemberFaults, copyOfMemberFaults),
}

export interface RingFaultsConfig {}

export interface RingFaultsState {
  readonly armed: SortedSet<Named>
}

type RingFaultsGiven = Given<RingFaultsConfig>
type RingFaultsReading = Reading<RingFaultsConfig, RingFaultsState>
type RingFaultsWork = Work<RingFaultsConfig, RingFaultsState>

/** The state before `start`. */
function freshOfRingFaults(): RingFaultsState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRingFaults(state: RingFaultsState): Open<RingFaultsState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRingFaults(name: string): Reaction<RingFaultsWork> {
  return match<string, Reaction<RingFaultsWork>>(name)
    .with('start', () => () => {})
    .with('Suffer', () => onlyFor(
      'fault',
      ['Unplugged', 'Parted'],
      'it strikes at a member',
      (x, { body }) => onSufferOfRingFaults(x, body as Suffer),
    ))
    .otherwise(() => ignoring('not handled here'))
}

function onSufferOfRingFaults(x: RingFaultsWork, { fault }: Suffer): void {
  if (fault.kind === 'Unplugged') {
    const { node } = fault
    x.emit(Unplug$({ kind: 'Unplug', node }))
  } else if (fault.kind === 'Parted') {
    const { node: node2 } = fault
    x.emit(Part$({ kind: 'Part', alone: node2 }))
  } else {
    x.ignore('it strikes at a member')
  }
}

const settingsOfRingFaults: Settings<RingFaultsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfRingFaults: readonly Site[] = []

const rulesOfRingFaults: Rules<RingFaultsConfig, RingFaultsState> = {
  state: [],
  fresh: freshOfRingFaults,
  react: reactOfRingFaults,
  draft: (before, write) => produce<RingFaultsState, Open<RingFaultsState>>(before, write),
}

export const RingFaults: Machine<RingFaultsConfig, RingFaultsState, {
  hears: Suffer,
  emits: Unplug | Part,
  messages: never,
}> = {
  kind: 'machine',
  name: 'RingFaults',
  module: 'cluster/models/wide',
  hash: $hashes['cluster/models/wide.RingFaults'],
  imports: '13280062cfb8ed16',
  config: settingsOfRingFaults.fields,
  phases: [],
  state: rulesOfRingFaults.state,
  timers: [],
  receives: [],
  hears: [SufferShape],
  sends: [],
  emits: [UnplugShape, PartShape],
  sites: sitesOfRingFaults,
  rules: rulesOfRingFaults,
  configure: (self, given) => configure(settingsOfRingFaults, self, given),
  initial: (context, kept) => firstState(rulesOfRingFaults, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRingFaults, context, state, input, watch),
  quick: quickStep(rulesOfRingFaults, copyOfRingFaults),
}
