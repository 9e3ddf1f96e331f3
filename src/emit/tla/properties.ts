import { statementsIn } from '../../lang/interpret/walk.ts'
import type { TMachine, TProperty } from '../../lang/typed.ts'
import { atom, dot, prec, quoted } from './code.ts'
import { expr } from './expr.ts'
import type { Features, ModelInstance } from './instance.ts'
import type { Module } from './module.ts'
import { Scope } from './scope.ts'

/** The TLA+ names of the model's properties. */
export interface Properties {
  /** Maps each `always` property and each assertion of a monitor to its invariant. */
  readonly always: ReadonlyMap<string, string>
  /** Maps each `sometimes` property to its negation, an invariant that TLC is expected to find violated. */
  readonly never: ReadonlyMap<string, string>
  /** Properties that are not in the module, each with the reason. */
  readonly leftOut: readonly string[]
}

/** Defines an invariant for each `always` property, and the negation of each `sometimes` property. */
export function properties(
  { model }: ModelInstance,
  features: Features,
  names: ReadonlyMap<TProperty, string>,
  module: Module,
): Properties {
  module.section('Properties')
  const always = new Map<string, string>()
  const never = new Map<string, string>()
  const leftOut = model.deadlock ? [`${model.deadlock.text}: the check for deadlock.`] : []
  for (const one of model.properties) {
    if (one.temporal !== 'always' && one.temporal !== 'sometimes') {
      const why = one.abstract ? `the refinement of ${one.abstract.name}` : 'liveness and fairness'
      leftOut.push(`${one.temporal} ${one.name}: ${why}.`)
      continue
    }
    const name = names.get(one) as string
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
  return { always, never, leftOut }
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
