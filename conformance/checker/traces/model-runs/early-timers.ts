import type { Named, NodeId } from '../../../../src/core/machine.ts'
import { sourceNameOf } from '../../../../src/core/source-names.ts'
import type { TModel, TTimerBudget } from '../../../../src/lang/typed.ts'
import { permitsText, permittedBy } from '../permitted.ts'
import { isStart, type Step } from './history.ts'
import type { Order } from './order.ts'

/** A timer that fired between the sending of a message and its arrival. */
interface Firing {
  readonly machine: string | undefined
  readonly timer: Named
  /** The nodes that were down at that time. */
  readonly down: ReadonlySet<NodeId>
}

/** Counts the timers that fired while a message was in flight, and says what the model permits of them. */
export function earlyTimersIn(order: Order, model: TModel): { readonly count: number; readonly permitted: string } {
  const firings = earlyFirings(order)
  const { earlyTimers, timerBudgets } = permittedBy(model.world)
  if (timerBudgets.length === 0) return { count: firings.length, permitted: permitsText(model.name, earlyTimers) }
  const clauses = timerBudgets.map(budget => {
    const { timer, peer, most } = budget
    const isExcused = (one: Firing): boolean => peer !== undefined && one.down.has(Reflect.get(one.timer, peer))
    const { length } = firings.filter(one => isOf(budget, one) && !isExcused(one))
    return `${length} of ${sourceNameOf(timer)}${peer ? ' while its peer was up' : ''}: ${permitsText(model.name, most)}`
  })
  const others = firings.filter(one => !timerBudgets.some(budget => isOf(budget, one)))
  if (others.length > 0) clauses.push(`${others.length} of other timers: ${permitsText(model.name, earlyTimers)}`)
  return { count: firings.length, permitted: clauses.join('; ') }
}

function isOf(budget: TTimerBudget, { machine, timer }: Firing): boolean {
  return budget.machine === machine && budget.timer.name === timer.kind
}

function earlyFirings({ steps, causes, stamp }: Order): Firing[] {
  const firings: Firing[] = []
  const arrivals = [...causes].sort(([a], [b]) => stamp(a) - stamp(b))
  const lastSteps = new Map(steps.map(step => [step.node.self, step]))
  // A crash leaves no step, so a node counts as down whenever its next step is a start.
  let down = new Set([...lastSteps].flatMap(([node, { action }]) => (typeof action === 'string' ? node : [])))
  let firstSend = Infinity
  for (const step of steps.toReversed()) {
    const { action, node } = step
    if (isStart(step) !== down.has(node.self)) down = down.symmetricDifference(new Set([node.self]))
    if (typeof action === 'string' || action.input.kind !== 'timer') continue
    for (let last = arrivals.at(-1); last && stamp(last[0]) > stamp(step); last = arrivals.at(-1))
      firstSend = Math.min(firstSend, stamp((arrivals.pop() as [Step, Step])[1]))
    if (firstSend < stamp(step))
      firings.push({ machine: node.stack.machines[action.machine ?? 0]?.name, timer: action.input.timer, down })
  }
  return firings
}
