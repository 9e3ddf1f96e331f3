import { limitsEarlyTimers } from '../../lang/typed.ts'
import { quoted } from './code.ts'
import type { Features, ModelInstance } from './instance.ts'
import type { Module } from './module.ts'

/** The formulas for a timer that fires while messages are in flight. They may use `machine` and `timer`. */
export interface Early {
  readonly holds: string
  /** The name of its budget, as an expression. */
  readonly budget: string
  /** Whether any timer has such a budget. */
  readonly isPossible: boolean
  /** The conjuncts that say that this one has. A budget of 0 is not in `left`. */
  readonly hasBudget: readonly string[]
}

/** Returns `undefined` if timers may fire at any time. */
export function earlyOf({ model: { world } }: ModelInstance, { links, budgets }: Features): Early | undefined {
  if (!links || !limitsEarlyTimers(world)) return undefined
  const isPossible = [...budgets.keys()].some(name => name.startsWith('early'))
  if (!world.timerBudgets) return { holds: 'Busy', budget: '"early"', isPossible, hasBudget: [] }
  const budget = 'EarlyBudget(machine, timer)'
  return { holds: 'Early(machine, timer)', budget, isPossible, hasBudget: [`${budget} \\in DOMAIN left`] }
}

/** Defines the operators that `earlyOf` uses for timers with budgets of their own. */
export function earlyOperators(instance: ModelInstance, features: Features, module: Module): string[] {
  const { timerBudgets, timersEarly } = instance.model.world
  if (!timerBudgets || !earlyOf(instance, features)) return []
  const cases = (values: readonly string[], other: string): string =>
    [
      ...timerBudgets.map(
        ({ machine, timer }, i) =>
          `machine = ${quoted(machine)} /\\ timer.kind = ${quoted(timer.name)} -> ${values[i]}`,
      ),
      `OTHER -> ${other}`,
    ].join('\n    [] ')
  const busy = (most: number): string => (Number.isFinite(most) ? 'Busy' : 'FALSE')
  const conditions = timerBudgets.map(({ most, timer, peer }) =>
    peer === undefined ? busy(most) : `${busy(most)} /\\ timer.${module.field(timer.name, peer)} \\in Alive`,
  )
  const names = timerBudgets.map((_, i) => `"early${i + 1}"`)
  return [
    `Early(machine, timer) ==\n  CASE ${cases(conditions, busy(timersEarly))}`,
    `EarlyBudget(machine, timer) ==\n  CASE ${cases(names, '"early"')}`,
  ]
}
