/*
 * Translates liveness. Muster's behaviours differ from those of TLA+ in two ways. Without a `fair` clause they continue while any
 * action but a fault is enabled, which `Continues` demands. And a step that changes nothing counts as taking its action,
 * whereas `WF` and `SF` see only steps that change a variable. So an action is also treated fairly if it can infinitely often be taken
 * without a change.
 */

import type { RecordShape } from '../../core/shape.ts'
import { readsState } from '../../lang/reads-state.ts'
import type { TExpr, TProperty } from '../../lang/typed.ts'
import { atom, type Code, quantify, quoted } from './code.ts'
import { bindItem, itemSet } from './collections.ts'
import { earlyOf } from './early.ts'
import { expr } from './expr.ts'
import type { FairStep, Features, ModelInstance } from './instance.ts'
import type { Module } from './module.ts'
import { oneLine } from './nodes.ts'
import type { Scope } from './scope.ts'
import { valueCode } from './values.ts'

const faults = /\b(?:DeliverAndKeep|Lose|Crash\w*|KillWithin|Reboot|Split|Cut|Pause)\b/

const operators = { eventually: '<>', 'always eventually': '[]<>', 'eventually always': '<>[]' } as const

/** Defines `Spec`: the fair behaviours. `actions` are the disjuncts of `Next`. */
export function defineSpec(
  instance: ModelInstance,
  fair: readonly FairStep[],
  actions: readonly string[],
  features: Features,
  module: Module,
): void {
  const within = instance.model.bounds.length > 0 ? 'Within /\\ ' : ''
  module.section('Fairness')
  module.write(`vars == <<${features.variables.join(', ')}>>`)
  const conditions = fair.map((one, i) => {
    const name = `Fair${i + 1}`
    module.write(`${name} == ${within}(${stepOf(one, instance, features, module)})`)
    return one.strong ? `SF_vars(${name}) \\/ []<>ENABLED (${name} /\\ UNCHANGED vars)` : weak(name)
  })
  if (instance.model.fair.length === 0) {
    const progress = actions.filter(one => !faults.test(one)).map(one => `(${one})`)
    module.write(`Continues == ${weak(`(ENABLED (${progress.join(' \\/ ') || 'FALSE'}) /\\ Next)`)}`)
    conditions.push('Continues')
  }
  const all = ['Init', '[][Next]_vars', ...conditions]
  module.write(['Spec ==', ...all.map(one => `  /\\ ${one}`)].join('\n'))
}

function weak(action: string): string {
  return `WF_vars(~ENABLED (${action} /\\ UNCHANGED vars) /\\ ${action})`
}

function stepOf(step: FairStep, instance: ModelInstance, features: Features, module: Module): string {
  switch (step.kind) {
    case 'heal':
      return 'Heal'
    case 'mend':
      return `Mend(${step.from}, ${step.to})`
    case 'restart':
      return `Restart(${step.node})`
    case 'resume':
      return `Resume(${step.node})`
    case 'operator': {
      const { operator, input } = instance.operators[step.index] as ModelInstance['operators'][number]
      const shape = instance.model.world.operators[operator]?.signal as RecordShape
      return `Operator${operator + 1}(${step.node}, [signal |-> ${oneLine(valueCode(shape, input.signal, module))}])`
    }
    case 'input':
      return inputStep(step, instance, features, module)
  }
}

function inputStep(
  { node, input, machine }: FairStep & { kind: 'input' },
  instance: ModelInstance,
  features: Features,
  module: Module,
): string {
  const [{ nodes }, { budgets, kills }] = [instance, features]
  const { machines } = (nodes[node - 1] as ModelInstance['nodes'][number]).stack
  if (input.kind === 'timer') {
    const { name, timers } = machines[machine ?? 0] as (typeof machines)[number]
    const shape = timers.find(one => one.name === input.timer.kind) as RecordShape
    const timer = oneLine(valueCode(shape, input.timer, module))
    const fires = ['Fire', ...(earlyOf(instance, features)?.isPossible ? ['FireEarly'] : [])].map(
      one => `${one}(${node}, ${quoted(name)}, timer_)`,
    )
    return `\\E timer_ \\in node[${node}].${name}.armed \\cap {${timer}} : ${fires.join(' \\/ ')}`
  }
  if (input.kind !== 'message') throw new TypeError(`a ${input.kind} is not in flight`)
  const shapes = nodes.flatMap(one => one.stack.machines).flatMap(one => one.sends)
  const message = valueCode(shapes.find(one => one.name === input.message.kind) as RecordShape, input.message, module)
  const delivers = ['Deliver', ...(budgets.has('duplicating') ? ['DeliverAndKeep'] : [])].map(
    one => `${one}(${node}, letter_)`,
  )
  const next = `letter_ \\in Choices(inbox[${node}]) /\\ (${delivers.join(' \\/ ')})`
  const letter = `[from |-> ${input.from}, message |-> ${oneLine(message)}]`
  return `\\E letter_ \\in {${letter}} : ${kills ? `Miss(${node}, letter_) \\/ (${next})` : next}`
}

/** Why a liveness property has no temporal formula, if so. */
export function whyNotTemporal({ each = [] }: TProperty, { fair }: ModelInstance): string | undefined {
  if (typeof fair === 'string') return fair
  return each.some(one => readsState(one.source)) ? 'its `for` ranges over the state' : undefined
}

/**
 * The temporal formula of a liveness property. A behaviour stutters once it has left the bounds, so TLC reports as a violation what
 * Muster reports as undecided. One that leaves the `assumed` bounds satisfies the formula.
 */
export function temporalFormula(property: TProperty, scope: Scope, assumed: boolean): Code {
  const { each = [], temporal, condition, goal } = property
  const bodyOf = (one: TExpr) => (each.length > 0 && one.kind === 'quantified' ? one.body : one)
  const nest = (depth: number, inside: Scope): Code => {
    const range = each[depth]
    if (range) {
      const [name, inner] = bindItem(range.slots, range.source, inside)
      return quantify('\\A', name, itemSet(range.source, inside), nest(depth + 1, inner))
    }
    const part = (one: TExpr) => `(${oneLine(expr(bodyOf(one), inside))})`
    const formula = goal
      ? `${part(condition)} ~> ${part(goal)}`
      : `${operators[temporal as keyof typeof operators]}${part(condition)}`
    return atom(assumed ? `(<>~WithinAssumed \\/ (${formula}))` : `(${formula})`)
  }
  return nest(0, scope)
}
