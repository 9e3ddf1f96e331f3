import { match } from 'ts-pattern'
import { Breach } from '../../../../src/core/machine.ts'
import { showIn } from '../../../../src/explore/model/difference.ts'
import type { TModel } from '../../../../src/lang/typed.ts'
import { listed } from '../../../../src/report/check-text.ts'
import type { Coverage, Judgement, Outcome, Rejection, RuntimeSummary } from '../judgement.ts'
import { boundsOf, type Claim, claimsOf, type Subject } from './claims.ts'
import { earlyTimersIn } from './early-timers.ts'
import { type Ends, endsOf } from './ends.ts'
import { isStart, locationOf, receivedIn, rejectionAt, type Step } from './history.ts'
import { checkLiveness, checkSometimes } from './liveness.ts'
import { LocalState } from './local-states.ts'
import { Observer, Untraced } from './observer.ts'
import type { Order } from './order.ts'
import { checkSafety, type Finding } from './safety.ts'

const unrefined = 'a real run may exceed the budgets of the abstract model; `muster check` decides it'

/** Checks every property against a history whose steps have already been validated. */
export function checkHistory(subject: Subject, order: Order, before: Coverage): Judgement {
  const [stuck] = order.stuck
  if (stuck) return { judgement: 'rejected', rejection: neverSent(stuck), ...before, events: order.steps.length }
  const ends = endsOf(subject.history, order)
  const found = claimsOf(subject).map(claim => ({ claim, ...findingOf(claim, subject, order, ends) }))
  const outcomes = found.map(({ claim: { name, property, model }, outcome, detail }): Outcome => {
    return { name, kind: property?.temporal ?? 'monitor', model: model.name, outcome, detail }
  })
  const coverage = {
    ...before,
    model: subject.model.name,
    order: order.by,
    outcomes,
    ...(before.runtime &&
      order.by !== 'messages' && { runtime: withEarlyTimers(before.runtime, order, subject.model) }),
    properties: outcomes.filter(one => one.outcome === 'held' || one.outcome === 'violated').map(one => one.name),
    notes: [
      ...before.notes,
      ...notesOn(subject, order),
      ...boundsLeft(subject, order, ends),
      ...unconfirmedSignals(subject),
    ],
  }
  const [earliest] = found
    .flatMap(({ rejection }) => (rejection ? [{ rejection, events: stepsBefore(rejection, order) }] : []))
    .sort((a, b) => a.events - b.events)
  if (earliest) return { judgement: 'rejected', ...coverage, ...earliest }
  const reasons = outcomes.filter(one => one.outcome === 'undetermined').map(one => one.detail)
  if (reasons.length > 0) return { judgement: 'undetermined', reasons, diagnostics: [], ...coverage }
  return { judgement: 'accepted', ...coverage }
}

export function neverSent(step: Step): Rejection {
  const got = receivedIn(step)
  return rejectionAt(step, {
    why: `node ${got?.from} has sent no such message to node ${step.node.self}`,
    expected: `a message that node ${got?.from} sent before`,
    found: got ? showIn(step.node.stack.machines, got.message) : 'None',
  })
}

function stepsBefore({ file, line }: Rejection, { steps }: Order): number {
  return steps.findIndex(step => step.line === line && step.file === file)
}

function withEarlyTimers(runtime: RuntimeSummary, order: Order, model: TModel): RuntimeSummary {
  const { count, permitted } = earlyTimersIn(order, model)
  return { ...runtime, earlyTimers: count, assumptions: { ...runtime.assumptions, earlyTimers: permitted } }
}

/** A run may leave the bounds of its model, but no search has then checked the states that it reaches. */
function boundsLeft(subject: Subject, order: Order, ends: Ends): string[] {
  return boundsOf(subject).flatMap(claim => {
    const { outcome, detail, rejection } = findingOf(claim, subject, order, ends)
    const beyond = `${claim.model.name} beyond its bound ${claim.name}`
    if (rejection) return `${beyond}, which the run leaves at ${locationOf(rejection)}`
    return outcome === 'held' ? [] : `${beyond}, which the run may leave (${detail})`
  })
}

function findingOf(claim: Claim, subject: Subject, order: Order, ends: Ends): Finding {
  const { property, obstacle, notBinding, name } = claim
  if (obstacle) return { outcome: 'not judged', detail: obstacle }
  try {
    const observer = new Observer(claim, subject)
    const run = [observer, subject.history, order, ends] as const
    if (!property) return checkSafety(...run)
    return match(property.temporal)
      .returnType<Finding>()
      .with('always', () => checkSafety(...run))
      .with('sometimes', () => checkSometimes(property, ...run))
      .with('leadsTo', 'eventually', 'always eventually', 'eventually always', () => checkLiveness(property, ...run))
      .with('refines', () => ({ outcome: 'not judged', detail: unrefined }))
      .exhaustive()
  } catch (error) {
    if (error instanceof Untraced) return { outcome: 'not judged', detail: error.message }
    if (!(error instanceof Breach)) throw error
    const detail = `${name} could not be evaluated: ${error.message}`
    const canReject = !property || property.temporal === 'always' || property.deadline
    return { outcome: canReject && !notBinding ? 'undetermined' : 'not judged', detail }
  }
}

function notesOn({ model: { name, world } }: Subject, { notes, repeated: [copy] }: Order): string[] {
  const all = [...notes]
  if (copy && world.duplicating === 0)
    all.push(`the network: the message of ${locationOf(copy)} is duplicated, which ${name} does not allow`)
  if (world.clocks) all.push("whether messages and timers kept to the model's delays")
  return all
}

/** A step is recorded before its signals reach the application. Monitors receive them even if a crash came in between. */
function unconfirmedSignals({ model, history }: Subject): string[] {
  const monitored = new Set(model.monitors.flatMap(one => one.handlers.map(({ shape }) => shape?.name)))
  const notes: string[] = []
  for (const [node, steps] of history) {
    const lastStart = monitored.size === 0 ? 0 : steps.findLastIndex(isStart)
    for (
      let local = lastStart > 0 ? new LocalState({ steps }) : undefined;
      local && local.at < lastStart;
      local = local.next
    ) {
      if (typeof local.step.action === 'string' || !isStart(steps[local.at + 1] as Step)) continue
      const { machines } = local.step.node.stack
      const signals = local.signals.filter(one => monitored.has(one.kind)).map(one => showIn(machines, one))
      if (signals.length > 0)
        notes.push(
          `whether the application of node ${node} received ${listed(signals, 4)} of ${locationOf(local.step)}, the last step before a crash`,
        )
    }
  }
  return notes
}
