// Written by `npm run gen` from spec/cluster/models/kept-names.mu. Do not edit.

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
import { type Planned, PlannedShape } from '../../cluster/messages.ts'
import { type MachineFenced, MachineFencedShape } from '../../cluster/models/life-cycle.ts'
import { $hashes } from '../../hashes.ts'

/**
 * The state folders of release 0.4.2, whose CIB could give a node another name than the nodelist (rule 4 of `cluster/identity`).
 */

const file = 'spec/cluster/models/kept-names.mu'
const { itemAt, valueAt } = partialOps(file)

export interface StoredNamesConfig {}

export interface StoredNamesState {
  readonly fenced: boolean
  readonly armed: SortedSet<Named>
}

type StoredNamesGiven = Given<StoredNamesConfig>
type StoredNamesReading = Reading<StoredNamesConfig, StoredNamesState>
type StoredNamesWork = Work<StoredNamesConfig, StoredNamesState>

/** The state before `start`. */
function fresh(): StoredNamesState {
  return {
    fenced: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: StoredNamesState): Open<StoredNamesState> {
  return {
    fenced: state.fenced,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<StoredNamesWork> {
  return match<string, Reaction<StoredNamesWork>>(name)
    .with('start', () => () => {})
    .with('Planned', () => (x, { body, at }) => onPlanned(x, body as Planned, at))
    .with('MachineFenced', () => (x, { body, at }) => onMachineFenced(x, body as MachineFenced, at))
    .otherwise(() => ignoring('not handled here'))
}

function onPlanned(x: StoredNamesWork, { cluster }: Planned, node: NodeId): void {
  if (!x.asked(0, cluster.cib.quorate)) return x.refuse(0) // nothing starts without quorum
  x.assert(1, 'keepsStoredName', itemAt(cluster.cib.nodes, valueAt(cluster.hosts, 3, '15:47'), '15:29').name === 'y')
}

function onMachineFenced(x: StoredNamesWork, { name: name2 }: MachineFenced, node: NodeId): void {
  const { state } = x
  state.fenced = x.wrote(2, state.fenced || name2 === 'y')
}

const settings: Settings<StoredNamesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 14, column: 10, text: 'cluster.cib.quorate', reason: 'nothing starts without quorum' },
  /* 1 */ { kind: 'assert', file, line: 15, column: 29, text: 'cluster.cib.nodes[cluster.hosts[3]].name == "y"' },
  /* 2 */ { kind: 'assign', file, line: 17, column: 36, text: 'fenced := fenced or name == "y"', field: 'fenced' },
]

const rules: Rules<StoredNamesConfig, StoredNamesState> = {
  state: [
    { name: 'fenced', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<StoredNamesState, Open<StoredNamesState>>(before, write),
}

/**
 * Constraints and fence devices know node 3 as `y`, as in the CIB of release 0.4.2, whereas the nodelist calls it `c`.
 */
export const StoredNames: Machine<StoredNamesConfig, StoredNamesState> = {
  kind: 'monitor',
  name: 'StoredNames',
  module: 'cluster/models/kept-names',
  hash: $hashes['cluster/models/kept-names.StoredNames'],
  imports: '3c492ee47d67e723',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [PlannedShape, MachineFencedShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
