import type { Named, NodeId } from '../../core/machine.ts'
import type { TTimerBudget, TWorld } from '../../lang/typed.ts'

/** The fault budgets, in their order in `Surroundings.left`. The budgets of the operator's inputs follow, and then those of single timers. */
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
export function afterSpending(
  left: readonly number[],
  budget: number,
  firstOfTimers: number = Infinity,
): readonly number[] | undefined {
  const isShared = shared.has(budget) || (budget >= budgetIndex.operators && budget < firstOfTimers)
  const all = isShared ? [budget, budgetIndex.faults] : [budget]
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
    ...limitedTimers(world).map(one => one.most),
  ]
  return amounts.map(one => (one === Number.POSITIVE_INFINITY ? -1 : one))
}

export function firstTimerBudget({ operators }: TWorld): number {
  return budgetIndex.operators + operators.length
}

function limitedTimers({ timerBudgets = [] }: TWorld): TTimerBudget[] {
  return timerBudgets.filter(one => Number.isFinite(one.most))
}

/** What a timer costs if it fires while a message is in flight. It costs nothing while the node `unlessDown` is down. */
export interface EarlyCost {
  readonly budget: number
  readonly unlessDown?: NodeId
}

/** Returns `undefined` for a timer that may fire at any time. */
export function earlyCostOf(world: TWorld, machine: string | undefined, timer: Named): EarlyCost | undefined {
  const own = world.timerBudgets?.find(one => one.machine === machine && one.timer.name === timer.kind)
  if (!Number.isFinite(own?.most ?? world.timersEarly)) return undefined
  if (!own) return { budget: budgetIndex.early }
  const budget = firstTimerBudget(world) + limitedTimers(world).indexOf(own)
  return own.peer === undefined ? { budget } : { budget, unlessDown: Reflect.get(timer, own.peer) as NodeId }
}

/** Whether no remaining fault or operator input can change the membership of a ring of all nodes. */
export function isMembershipFinal(world: TWorld, left: readonly number[]): boolean {
  const operators = world.operators.map((_, i) => budgetIndex.operators + i)
  return [budgetIndex.partitions, budgetIndex.crashes, budgetIndex.reboots, ...operators].every(
    one => afterSpending(left, one) === undefined,
  )
}
