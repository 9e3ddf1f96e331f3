/*
 * Translates a model to a TLA+ module for TLC. Handlers and routines become pure operators on a step record `w` (`Work` in
 * `prelude`), which holds a machine's state and the messages (`sent`) and signals (`said`) of the step so far: see `machine`,
 * `stmt` and `expr`. `nodes` composes machines into stacks, `world` builds `Init` and `Next`, `liveness` builds
 * `Spec`, and `properties` the invariants and temporal formulas.
 */

import type { TModel } from '../../lang/typed.ts'
import { type Features, featuresOf, type ModelInstance } from './instance.ts'
import { machineOperators } from './machine.ts'
import { comment, Module, type TaggedRecord, taggedRecordsIn, Unsupported } from './module.ts'
import { nodeOperators } from './nodes.ts'
import { type Properties, properties } from './properties.ts'
import { worldOperators } from './world.ts'

/** A translated model, with the names that a TLC configuration needs. */
export interface TlaModule extends Properties {
  readonly name: string
  readonly text: string
  /** Whether the model has monitors. If so, the module defines the view `Shown`, which is the state without `failed`. */
  readonly monitored: boolean
}

/** Translates a model, or lists the constructs that prevent its translation. */
export function emitTla(instance: ModelInstance): TlaModule | { readonly refused: readonly string[] } {
  const refused = unsupportedFeatures(instance.model)
  if (refused.length > 0) return { refused }
  try {
    return translate(instance)
  } catch (error) {
    if (!(error instanceof Unsupported)) throw error
    return { refused: [error.message] }
  }
}

/** A TLC configuration that checks these formulas. With `counting`, TLC distinguishes the same states as Muster does. */
export function tlcConfig(module: TlaModule, formulas: readonly string[], counting = false): string {
  const temporal = new Set(module.live.values())
  return [
    ...(formulas.some(one => temporal.has(one)) ? ['SPECIFICATION Spec'] : ['INIT Init', 'NEXT Next']),
    'CHECK_DEADLOCK FALSE',
    ...(counting && module.monitored ? ['VIEW Shown'] : []),
    ...formulas.map(one => `${temporal.has(one) ? 'PROPERTY' : 'INVARIANT'} ${one}`),
    '',
  ].join('\n')
}

/** Lists the features of a model's world that the translation does not support. */
export function unsupportedFeatures({ world }: Pick<TModel, 'world'>): string[] {
  const found: string[] = []
  if (world.clocks) found.push('timed clocks')
  if (world.running) found.push('running clocks')
  if (world.faults.faults !== Number.POSITIVE_INFINITY) found.push('one budget for all faults')
  if (world.views?.anyOrder || world.faults.abandoned > 0) found.push('views in any order')
  if (world.views?.turns) found.push('views with turns')
  if (world.oneOrder) found.push('links in one order')
  if (world.gone) found.push('nodes that leave')
  if (world.schedule.length > 0) found.push('schedules')
  const { crashes, reboots, restarts, partitions, cuts } = world.faults
  if (world.transport === 'stream' && crashes + reboots + restarts + partitions + cuts > 0)
    found.push('connections that break')
  return found
}

function translate(instance: ModelInstance): TlaModule {
  const { model, program } = instance
  const features = featuresOf(instance)
  const machines = [...new Set(model.groups.flatMap(group => group.stack.machines))]
  const module = new Module(program, taggedRecordsOf(instance))
  // Properties claim their names first, so that they keep them and no local variable takes one.
  const names = new Map(model.properties.map(one => [one, module.names.claim(one.name, `Property_${one.name}`)]))
  module.links = features.links
  module.use('Ascending')
  module.use('LeastOf')
  module.use('Work')
  for (const machine of [...machines, ...model.monitors]) machineOperators(machine, module)
  nodeOperators(instance, features, module)
  worldOperators(instance, features, module)
  const { always, never, live, leftOut } = properties(instance, features, names, module)
  const head = header(model, features, leftOut)
  const text = `${head}\n\n${module.text}\n\n${'='.repeat(96)}\n`
  return { name: model.name, text, always, never, live, monitored: features.monitors, leftOut }
}

/** All tagged records that can occur in the values of this model. */
function taggedRecordsOf({ model, nodes }: ModelInstance): TaggedRecord[] {
  const machines = [...nodes.flatMap(node => node.stack.machines)]
  const own = [...model.groups.flatMap(group => group.stack.machines), ...model.monitors]
  return taggedRecordsIn([
    ...machines.flatMap(one => [...one.receives, ...one.hears, ...one.sends, ...one.emits, ...one.timers]),
    ...own.flatMap(one => [...one.state, ...one.config].map(field => field.shape)),
    ...[...model.world.operators, ...(model.world.initially ?? [])].map(one => one.signal),
  ])
}

function header(model: TModel, features: Features, leftOut: readonly string[]): string {
  const title = ` MODULE ${model.name} `
  const bar = '-'.repeat(Math.max(4, Math.floor((96 - title.length) / 2)))
  const meanings: Record<string, string> = {
    node: 'by id, the states of its machines',
    up: 'whether it runs',
    inbox: 'by id, the messages in flight to it',
    parts: 'the network partitions',
    cuts: 'links that are cut, <<from, to>>',
    paused: 'the nodes that are suspended',
    left: 'the remaining fault budgets',
    monitor: 'the states of the monitors',
    failed: 'assertions of monitors that failed in the last step',
  }
  return [
    `${bar}${title}${bar}`,
    comment(`Written by \`muster gen --tla ${model.name}\` from ${model.file}.`),
    ...model.doc.map(comment),
    ...leftOut.map(one => comment(`Not in this module: ${one}`)),
    'EXTENDS Integers, Sequences, FiniteSets, TLC',
    '',
    'VARIABLES',
    features.variables
      .map(one => `  ${one}, \\* ${meanings[one]}`)
      .join('\n')
      .replace(/, (\\\* [^\n]*)$/, '  $1'),
  ].join('\n')
}
