import { statementsIn } from '../../lang/interpret/walk.ts'
import type { TMachine, TProperty } from '../../lang/typed.ts'
import { atom, dot, prec, quoted } from './code.ts'
import { expr } from './expr.ts'
import type { Features, ModelInstance } from './instance.ts'
import { temporalFormula, whyNotTemporal } from './liveness.ts'
import type { Module } from './module.ts'
import { Scope } from './scope.ts'

/** The TLA+ names of the model's properties. */
export interface Properties {
  /** Maps each `always` property and each assertion of a monitor to its invariant. */
  readonly always: ReadonlyMap<string, string>
  /** Maps each `sometimes` property to its negation, an invariant that TLC is expected to find violated. */
  readonly never: ReadonlyMap<string, string>
  /** Maps each liveness property to its temporal formula, which holds of `Spec`. */
  readonly live: ReadonlyMap<string, string>
  /** Properties that are not in the module, each with the reason. */
  readonly leftOut: readonly string[]
}

/** Defines an invariant for each `always` property, the negation of each `sometimes` property, and the temporal formulas. */
export function properties(
  instance: ModelInstance,
  features: Features,
  names: ReadonlyMap<TProperty, string>,
  module: Module,
): Properties {
  const { model } = instance
  module.section('Properties')
  const live = new Map<string, string>()
  const always = new Map<string, string>()
  const never = new Map<string, string>()
  const leftOut = model.deadlock ? [`${model.deadlock.text}: the check for deadlock.`] : []
  for (const one of model.properties) {
    const name = names.get(one) as string
    if (one.temporal !== 'always' && one.temporal !== 'sometimes') {
      const why = one.abstract ? `the refinement of ${one.abstract.name}` : whyNotTemporal(one, instance)
      if (why === undefined) {
        const formula = temporalFormula(one, scopeOf(one, module), model.assumedBounds.length > 0)
        module.define(name, [], formula, [...one.doc, one.text])
        live.set(one.name, name)
      } else leftOut.push(`${one.temporal} ${one.name}: ${why}.`)
      continue
    }
    module.define(name, [], expr(one.condition, scopeOf(one, module)), [...one.doc, one.text])
    if (one.temporal === 'always') always.set(one.name, name)
    else never.set(one.name, defineNegation(name, module))
  }
  if (features.monitors) {
    const shown = features.variables.filter(one => one !== 'failed')
    for (const name of assertions(model.monitors)) {
      const own = module.names.claim(name, `Asserted_${name}`)
      module.define(own, [], atom(`${quoted(name)} \\notin failed`), ['An assertion of a monitor.'])
      always.set(name, own)
    }
    module.write(`Shown == <<${shown.join(', ')}>>`)
  }
  return { always, never, live, leftOut }
}

function defineNegation(name: string, module: Module): string {
  const never = module.names.claim(`Never_${name}`)
  module.define(never, [], { doc: `~${name}`, precedence: prec.not })
  return never
}

/** The names of the monitors' assertions. */
function assertions(monitors: readonly TMachine[]): string[] {
  const blocks = monitors.flatMap(one => [...one.handlers, ...one.routines].map(part => part.body))
  const all = blocks.flatMap(block => [...statementsIn(block)])
  return [...new Set(all.flatMap(stmt => (stmt.kind === 'assert' ? [stmt.name] : [])))]
}

function scopeOf(property: TProperty, module: Module): Scope {
  const scope = Scope.of(module)
  return property.monitor === undefined ? scope : scope.withState(dot(atom('monitor'), property.monitor))
}
