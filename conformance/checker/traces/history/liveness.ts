import type { Obligation } from '../../../../src/explore/model/closed.ts'
import { obligationsOf } from '../../../../src/explore/model/obligations.ts'
import type { TProperty } from '../../../../src/lang/typed.ts'
import { Lattice } from './cuts.ts'
import { type History, locationOf, type Step } from './history.ts'
import { interpret, leftBehind } from './local-states.ts'
import type { Observer } from './observer.ts'
import type { Order } from './order.ts'
import type { Finding } from './safety.ts'

/** A finite run cannot violate `sometimes`, `eventually` or `leadsTo`. Reports which goals were met, and which were open at its end. */
export function checkLiveness(property: TProperty, observer: Observer, history: History, order: Order): Finding {
  // Stops after the last other step only end the run, and must not satisfy a goal.
  const last = order.steps.findLastIndex(step => step.action !== 'stop')
  const ends = order.steps.slice(0, order.by === 'messages' ? 0 : last).filter(step => step.action === 'stop')
  const gone = new Set(ends.filter(step => history.get(step.node.self)?.at(-1) === step).map(step => step.node.self))
  for (const node of leftBehind(history, observer.claim.model.world)) gone.add(node)
  function* states(): Generator<Step> {
    for (const { cut, step } of new Lattice(observer, interpret(history, { gone }), order).path()) {
      observer.select(cut)
      if (observer.settled(cut)) yield step
    }
  }
  if (property.temporal !== 'sometimes') return follow(property, observer, states())
  for (const step of states())
    if (observer.holds(property.condition, property.file)) return { outcome: 'seen', detail: `at ${locationOf(step)}` }
  return { outcome: 'not seen', detail: 'in this run' }
}

/** The limit exists because each open goal is evaluated in each state. */
const maxOpenGoals = 1_000

function follow(property: TProperty, observer: Observer, states: Iterable<Step>): Finding {
  const due = dueIn(property, observer)
  const open = new Map<string, { readonly obligation: Obligation; readonly since: Step }>()
  let lastMet: Step | undefined
  let first = true
  for (const step of states) {
    if (first || property.temporal !== 'eventually')
      for (const obligation of due())
        if (!open.has(obligation.key)) open.set(obligation.key, { obligation, since: step })
    first = false
    for (const [key, { obligation }] of open) {
      if (!obligation.met(observer.view)) continue
      open.delete(key)
      lastMet = step
    }
    if (open.size > maxOpenGoals)
      return { outcome: 'not judged', detail: `more than ${maxOpenGoals} of its goals are open at ${locationOf(step)}` }
  }
  const waiting = [...open.values()].map(
    ({ obligation: { instance }, since }) => `${instance && `for ${instance} `}since ${locationOf(since)}`,
  )
  const more = waiting.length > 3 ? `; and ${waiting.length - 3} more` : ''
  if (waiting.length > 0) return { outcome: 'open', detail: `at the end, ${waiting.slice(0, 3).join('; ')}${more}` }
  if (!lastMet) return { outcome: 'not triggered', detail: 'in this run' }
  return {
    outcome: 'met',
    detail: `${property.temporal === 'eventually' ? '' : 'so far, last '}at ${locationOf(lastMet)}`,
  }
}

/** Returns a function that lists the obligations that the current state triggers. */
function dueIn(property: TProperty, observer: Observer): () => readonly Obligation[] {
  const { each, condition, goal, file } = property
  if (each) {
    const obligations = obligationsOf(property, () => observer.environment)
    return () => obligations(observer.view)
  }
  const only = { key: '', instance: '', met: () => observer.holds(goal ?? condition, file) }
  return () => (!goal || observer.holds(condition, file) ? [only] : [])
}
