import { losesWithinQueues } from '../../lang/reads-state.ts'
import { atom, record, setOf } from './code.ts'
import { earlyOperators } from './early.ts'
import { expr } from './expr.ts'
import { faultHelpers, nodeFaults } from './faults.ts'
import { init } from './init.ts'
import { inputActions } from './inputs.ts'
import type { Features, ModelInstance } from './instance.ts'
import { linkOperators } from './links.ts'
import { defineSpec } from './liveness.ts'
import type { Module } from './module.ts'
import { monitorOperators } from './monitors.ts'
import { networkFaults, reachOperators } from './network.ts'
import { Scope } from './scope.ts'
import { valueCode } from './values.ts'
import { viewOperators } from './views.ts'

/** Defines the environment (network, monitors, faults and operator commands), and then `Init` and `Next`. */
export function worldOperators(instance: ModelInstance, features: Features, module: Module): void {
  const { model } = instance
  const { world } = model
  module.section('The world')
  module.write(reachOperators(features))
  if (features.budgets.size > 0) module.write("Spend(what) == left[what] > 0 /\\ left' = [left EXCEPT ![what] = @ - 1]")
  module.write(monitorOperators(instance, features, module))
  const faults = faultHelpers(instance, features)
  const links = linkOperators(world, features, losesWithinQueues(model))
  const views = viewOperators(instance, features, (of, name) => module.field(of, name))
  const plain = features.links || features.views ? [] : [stepped(features)]
  const operators = operatorChoices(instance, module)
  const all = [
    ...[...links, ...views, ...plain, ...faults, ...earlyOperators(instance, features, module)],
    ...inputActions(instance, features, operators),
    ...nodeFaults(instance, features),
    ...networkFaults(features),
  ]
  for (const one of all) module.write(typeof one === 'string' ? one : one.text)
  module.section('The model')
  module.write(init(instance, features, module))
  const names = all.flatMap(one => (typeof one === 'string' ? [] : [one.name]))
  const bounds = model.bounds.map((one, i) => {
    const name = module.names.claim(`Within_${one.name || i}`)
    module.define(name, [], expr(one.condition, Scope.of(module)), [`State constraint: ${one.name}.`])
    return name
  })
  const disjuncts = names.length > 0 ? names.map(name => `     \\/ ${name}`) : ['     \\/ FALSE']
  if (bounds.length > 0) module.write(`Within == ${bounds.join(' /\\ ')}`)
  const assumed = bounds.filter((_, i) => model.assumedBounds.includes(model.bounds[i]?.name ?? ''))
  if (assumed.length > 0) module.write(`WithinAssumed == ${assumed.join(' /\\ ')}`)
  const within = bounds.length > 0 ? ['  /\\ Within'] : []
  module.write(['Next ==', ...within, `  /\\ ${disjuncts.join('\n').trimStart()}`].join('\n'))
  if (typeof instance.fair === 'object') defineSpec(instance, instance.fair, names, features, module)
}

/** Defines `Stepped` for a world without links or views. */
function stepped(features: Features): string {
  return [
    '\\* A node has taken a step.',
    'Stepped(n, r) ==',
    "  /\\ node' = [node EXCEPT ![n] = r.state]",
    ...(features.monitors ? ['  /\\ Listen(Said(n, r.said))'] : []),
  ].join('\n')
}

/** Defines, for each `operator` clause, the set of its choices of target nodes and signal. Returns the names of the sets. */
function operatorChoices({ model, nodes, operators }: ModelInstance, module: Module): string[] {
  return model.world.operators.map((clause, i) => {
    const choices = operators
      .filter(one => one.operator === i)
      .map(one =>
        record([
          ['at', setOf(...one.at.map(index => atom(String(nodes[index]?.self))))],
          ['signal', valueCode(clause.signal, one.input.signal, module)],
        ]),
      )
    const name = `Choices${i + 1}`
    module.define(name, [], setOf(...choices))
    return name
  })
}
