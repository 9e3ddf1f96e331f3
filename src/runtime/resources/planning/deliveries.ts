/*
 * The ring delivers into a queue (spec/totem/delivery-queue.mu), which this service empties in steps of their own. If a plan takes
 * over half a second, that step is discarded, a thread computes the plan, and the step is taken again. Steps are pure, so a trace
 * shows only a late delivery. Timers, agents and queries continue meanwhile, so the controller can abandon a plan for which a lost
 * ticket cannot wait (spec/cluster/controller/overdue-plans.mu).
 *
 * A ticket may have been lost if its lease runs out while the renewal waits behind a plan, or if a node that has just joined does
 * not know yet when the lease ends. If the message that lets the cluster plan again needs a plan itself, and that plan is
 * abandoned too, the member waits for the whole 10 s.
 */

import { isVacating } from '../../../../gen/cluster/planner/fallback.ts'
import type { PlanInput } from '../../../../gen/cluster/planner.ts'
import type { DeliveriesStalled } from '../../../../gen/totem/delivery-queue.ts'
import type { TotempgState } from '../../../../gen/totem/totempg.ts'
import { type CostlyCall, withDelegate } from '../../../core/delegation.ts'
import { Breach, type Named } from '../../../core/machine.ts'
import type { NodeStep } from '../../../core/stack.ts'
import { rec, same } from '../../../core/value.ts'
import type { Assembly, ServedHost } from '../../daemon/daemon.ts'
import type { Service } from '../../daemon/service.ts'
import { planLimitsOf } from './limits.ts'
import { type Planner, realPlanner } from './planner.ts'

/** A call that a thread has taken over. `outcome` returns its result, or throws its error. */
interface Delegated {
  readonly call: CostlyCall<unknown>
  readonly abort: AbortController
  outcome?: () => unknown
}

/** Halts a node whose controller no longer takes the ring's messages. */
export class Stalled extends Breach {
  constructor(what: string) {
    super('the controller makes no progress', what)
  }
}

export interface DeliveryOptions {
  readonly planner?: Planner | undefined
  /** The previous daemon has halted, and no member has fenced this node for that. */
  readonly afterHalt?: boolean | undefined
}

/** Abandons a step. Steps are pure, so it can be repeated. */
class Postponed extends Error {
  readonly call: CostlyCall<unknown>
  constructor(call: CostlyCall<unknown>) {
    super()
    this.call = call
  }
}

/** Events that arrive within this time count as equally old. */
const ageStepMs = 100
const planning = 'cluster/planner.planTransition'
const maxBatch = 1024
const slowPlanMs = 2000

/**
 * Empties the queue of `spec/totem/delivery-queue.mu`. A step whose plan is not quickly computed is abandoned, and is taken again when
 * another thread has that plan. Meanwhile the host takes all other inputs, and `spec/cluster/controller/overdue-plans.mu` may
 * end the wait.
 */
export function deliveryService(
  host: ServedHost,
  { system: { clock }, log }: Pick<Assembly, 'system' | 'log'>,
  { planner = realPlanner, afterHalt = false }: DeliveryOptions,
): Service {
  const totempg = host.node.stack.machines.findIndex(one => one.name === 'Totempg')
  const delegated = new Set<Delegated>()
  /** The events in the queue, by their time of arrival. */
  const arrivals: { readonly at: number; count: number }[] = []
  let [queued, batch] = [0, maxBatch]
  let phase: 'idle' | 'due' | 'planning' | 'closed' = 'idle'
  const lag = (): number => (arrivals[0] ? clock.now() - arrivals[0].at : 0)

  function observe({ state }: NodeStep): void {
    const added = (state[totempg] as TotempgState).undelivered.size - queued
    if (added === 0) return
    queued += added
    const [first, last] = [arrivals[0], arrivals.at(-1)]
    if (added < 0 && first) first.count += added
    else if (last && clock.now() - last.at < ageStepMs) last.count += added
    else arrivals.push({ at: clock.now(), count: added })
    if (first?.count === 0) arrivals.shift()
    if (queued === 0) delegated.clear()
    schedule()
  }

  function schedule(): void {
    if (phase !== 'idle' || queued === 0) return
    phase = 'due'
    clock.soon(take)
  }

  function take(): void {
    if (phase !== 'due') return
    phase = 'idle'
    const count = Math.min(batch, arrivals[0]?.count ?? 0)
    const waited = lag() < ageStepMs ? 0 : Math.ceil(lag())
    host.trySignal(rec({ kind: 'TakeDeliveries', count, waited }), step => attempt(step, count))
  }

  function attempt(step: () => NodeStep, count: number): NodeStep | undefined {
    const used: Delegated[] = []
    let spent = 0
    let planError: string | undefined

    function resultOf<T>(call: CostlyCall<T>): T {
      const known = [...delegated].find(one => one.call.name === call.name && same(one.call.argument, call.argument))
      if (known?.outcome) {
        used.push(known)
        return known.outcome() as T
      }
      const [began, left] = [clock.now(), planLimitsOf(host.configured()).inline - spent]
      const done = known || left < 1 ? undefined : planner.within(left, call)
      spent += clock.now() - began
      if (done) return done.result
      if (!known) void delegate({ call, abort: new AbortController() })
      throw new Postponed(call)
    }

    function observedResultOf<T>(call: CostlyCall<T>): T {
      try {
        return resultOf(call)
      } catch (error) {
        if (call.name === planning) planError = String(error)
        throw error
      }
    }

    try {
      const result = withDelegate(observedResultOf, step)
      if (planError !== undefined) host.witness?.planFailed(planError)
      for (const one of used) delegated.delete(one)
      batch = Math.min(maxBatch, 2 * batch)
      return result
    } catch (error) {
      if (!(error instanceof Postponed)) throw error
      // The events before the costly one need not wait.
      batch = 1
      if (count > 1) schedule()
      else awaitPlan(error.call)
      return undefined
    }
  }

  function awaitPlan({ name, argument }: CostlyCall<unknown>): void {
    phase = 'planning'
    const vacating = name === planning && isVacating(argument as PlanInput)
    host.sendSignal(rec({ kind: 'PlanDelayed', waited: Math.ceil(lag()), vacating, afterHalt }))
  }

  function abandonPlans(): void {
    for (const { abort } of delegated) abort.abort()
    delegated.clear()
    if (phase === 'planning') phase = 'idle'
    schedule()
  }

  async function delegate(job: Delegated): Promise<void> {
    const began = clock.now()
    delegated.add(job)
    try {
      const result = await planner.inThread(job.call, job.abort.signal)
      job.outcome = () => result
    } catch (error) {
      job.outcome = () => {
        throw error
      }
    }
    if (job.abort.signal.aborted) return
    const took = clock.now() - began
    if (phase !== 'closed' && took >= slowPlanMs)
      log(
        'controller',
        `planning took ${(took / 1000).toFixed(1)} s, for which the ring's messages had to wait`,
        'warning',
      )
    if (phase === 'planning') {
      phase = 'idle'
      host.sendSignal(rec({ kind: 'PlanArrived' }))
    }
    schedule()
  }

  function halt({ full }: DeliveriesStalled): never {
    const since = `${Math.round(lag() / 1000)} s`
    const what = full ? `its queue has filled up in ${since}` : `the ring's messages have waited for ${since}`
    throw new Stalled(what)
  }

  const handlers: Readonly<Record<string, (signal: Named) => void>> = {
    DeliveriesStalled: signal => halt(signal as DeliveriesStalled),
    AbandonPlan: abandonPlans,
  }
  return {
    observe,
    handlerFor: kind => handlers[kind],
    status: () => (lag() >= slowPlanMs ? { controllerLag: Math.round(lag()) } : undefined),
    metrics: () =>
      '# HELP muster_controller_lag_seconds How long the oldest message of the ring has waited for a plan.\n' +
      `# TYPE muster_controller_lag_seconds gauge\nmuster_controller_lag_seconds ${(lag() / 1000).toFixed(3)}\n`,
    close: () => (phase = 'closed'),
  }
}
