import type { TWorld } from '../../lang/typed.ts'

/** The fault budgets, in their order in `Surroundings.left`. The budgets of the operator's inputs follow. */
export const budgets = [
  'lossy',
  'duplicating',
  'early',
  'partitions',
  'crashes',
  'restarts',
  'reboots',
  'cuts',
  'pauses',
  'abandoned',
  'faults',
  'operators',
] as const
export type Budget = (typeof budgets)[number]
export const budgetIndex = Object.fromEntries(budgets.map((name, i) => [name, i])) as Record<Budget, number>

/** These faults draw on the joint budget `faults` as well as on their own. So do the operator's inputs. */
const shared = new Set([
  budgetIndex.partitions,
  budgetIndex.crashes,
  budgetIndex.reboots,
  budgetIndex.cuts,
  budgetIndex.pauses,
])

/** The budgets after one unit of `budget` is spent, or `undefined` if it is exhausted. An amount of -1 is unlimited. */
export function afterSpending(left: readonly number[], budget: number): readonly number[] | undefined {
  const all = shared.has(budget) || budget >= budgetIndex.operators ? [budget, budgetIndex.faults] : [budget]
  if (all.some(one => left[one] === 0)) return undefined
  return left.map((amount, i) => (all.includes(i) && amount > 0 ? amount - 1 : amount))
}

/** Whether some fault or operator has no limit of its own, and yet draws on `faults`. */
export function hasOnlyJointLimit(world: TWorld): boolean {
  const left = initialBudgets(world)
  return (
    left[budgetIndex.faults] !== -1 &&
    left.some((amount, i) => amount === -1 && (shared.has(i) || i >= budgetIndex.operators))
  )
}

/** The budgets in the initial state. */
export function initialBudgets(world: TWorld): number[] {
  const { faults, lossy, duplicating, timersEarly } = world
  const amount: Record<Budget, number> = {
    ...faults,
    lossy,
    duplicating,
    early: timersEarly,
    operators: 0,
  }
  const amounts = [
    ...budgets.slice(0, budgetIndex.operators).map(name => amount[name]),
    ...world.operators.map(one => one.most),
  ]
  return amounts.map(one => (one === Number.POSITIVE_INFINITY ? -1 : one))
}

/** Whether no remaining fault or operator input can change the membership of a ring of all nodes. */
export function isMembershipFinal(world: TWorld, left: readonly number[]): boolean {
  const operators = world.operators.map((_, i) => budgetIndex.operators + i)
  return [budgetIndex.partitions, budgetIndex.crashes, budgetIndex.reboots, ...operators].every(
    one => afterSpending(left, one) === undefined,
  )
}
