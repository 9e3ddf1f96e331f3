import type { ControllerState } from '../../../../gen/cluster/controller.ts'
import type { PlanFailed } from '../../../../gen/cluster/messages.ts'
import type { Named } from '../../../core/machine.ts'
import { counter, gauge, printMetrics } from '../../control/metrics.ts'
import type { Listener } from '../../groups/listeners.ts'
import type { Log } from '../../host/log.ts'
import { printable } from '../agents/results.ts'
import { nameIn } from '../cluster.ts'

const longestError = 300
const consequence = 'Nothing starts until a plan succeeds'

/** Logs and counts the plans that fail. The controller tries again at each event, so a repeated error is logged once. */
export function failedPlans(
  controller: () => ControllerState,
  log: Log,
): Listener & { readonly metrics: () => string } {
  let failures = 0
  let logged: string | undefined
  function report(text: string): void {
    if (text !== logged) log('plan', `${text}. ${consequence}`, 'error')
    logged = text
  }
  const handlers: Readonly<Record<string, (signal: Named) => void>> = {
    PlanFailed: signal => {
      failures++
      report(`the plan has failed: ${printable((signal as PlanFailed).error.slice(0, longestError))}`)
    },
    FallbackBegun: () => {
      const state = controller()
      if (logged === undefined && state.unableToPlan.size > 0) report(`the plan has failed on ${unableMembers(state)}`)
    },
    Planned: () => {
      if (logged !== undefined) log('plan', 'a plan has succeeded again')
      logged = undefined
    },
  }
  return {
    handlerFor: kind => handlers[kind],
    metrics: () =>
      printMetrics([
        counter('muster_plan_failures_total', 'Plans that have ended with an error on this node.', [[{}, failures]]),
        gauge('muster_plan_failing', 'Whether nothing starts because a member cannot plan.', [
          [{}, Number(lacksPlan(controller()))],
        ]),
      ]),
  }
}

export function lacksPlan({ planFailed, unableToPlan }: ControllerState): boolean {
  return planFailed || unableToPlan.size > 0
}

export function failedPlanNotes(controller: ControllerState): string[] {
  if (!lacksPlan(controller)) return []
  const where = unableMembers(controller) || 'this node'
  const advice = 'Undo the last change, or restart a daemon that fails alone'
  return [`The plan has failed on ${where}; the log there has the error. ${consequence}. ${advice}`]
}

function unableMembers({ unableToPlan, replica }: ControllerState): string {
  return unableToPlan.items.map(id => nameIn(replica.cluster, id)).join(', ')
}
