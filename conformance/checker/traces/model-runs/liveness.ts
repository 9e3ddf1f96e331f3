import type { NodeId } from '../../../../src/core/machine.ts'
import { obligationsOf } from '../../../../src/explore/model/obligations.ts'
import { type OpenGoal, OpenGoals, overdueText } from '../../../../src/explore/model/open-goals.ts'
import type { TProperty } from '../../../../src/lang/typed.ts'
import { siteOf } from '../properties.ts'
import { timeText } from '../runtime/report.ts'
import { Lattice } from './cuts.ts'
import { type Ends, unseenCrashes } from './ends.ts'
import { type History, locationOf, rejectionAt, type Step } from './history.ts'
import { interpret, leftBehind } from './local-states.ts'
import type { Observer } from './observer.ts'
import type { Order } from './order.ts'
import { RunClock } from './run-clock.ts'
import { downText, type Finding } from './safety.ts'

/** Selects each state of one order of the run in the observer, and yields the step that has led to it. */
function* statesOf(observer: Observer, history: History, order: Order, { down }: Ends): Generator<Step> {
  const gone = new Set([...down, ...leftBehind(history, observer.claim.model.world)])
  for (const { cut, step } of new Lattice(observer, interpret(history, { gone }), order).path()) {
    observer.select(cut)
    if (observer.settled(cut)) yield step
  }
}

export function checkSometimes(
  { condition, file }: TProperty,
  observer: Observer,
  history: History,
  order: Order,
  ends: Ends,
): Finding {
  for (const step of statesOf(observer, history, order, ends))
    if (observer.holds(condition, file)) return { outcome: 'seen', detail: `at ${locationOf(step)}` }
  return { outcome: 'not seen', detail: 'in this run' }
}

/** The limit exists because each open goal is evaluated in each state. */
const maxOpenGoals = 1_000

/** A finite run violates liveness only by missing a deadline. Otherwise this reports which goals were met, and which were open at its end. */
export function checkLiveness(
  property: TProperty,
  observer: Observer,
  history: History,
  order: Order,
  ends: Ends,
): Finding {
  const clock = property.deadline && RunClock.of(order)
  if (property.deadline && !clock)
    return { outcome: 'not judged', detail: 'a deadline needs timestamps from one clock, in every line' }
  const follow = (down: readonly NodeId[]): Followed =>
    followGoals(property, observer, history, order, { ...ends, down })
  const { goals, late, overflowAt } = follow(ends.down)
  if (overflowAt)
    return {
      outcome: 'not judged',
      detail: `more than ${maxOpenGoals} of its goals are open at ${locationOf(overflowAt)}`,
    }
  if (!late || !clock) return atEnd(property, goals)
  const gone = unseenCrashes(ends, observer.claim.model.world).find(more => !follow([...ends.down, ...more]).late)
  return missed(
    property,
    late,
    observer,
    clock,
    gone && `not ${downText([...ends.down, ...gone])}; a line with "stop" or "crash" would decide it`,
  )
}

interface Followed {
  readonly goals: OpenGoals<Step>
  /** The first goal that has missed its deadline. */
  readonly late?: OpenGoal<Step> | undefined
  readonly overflowAt?: Step
}

function followGoals(property: TProperty, observer: Observer, history: History, order: Order, ends: Ends): Followed {
  const clock = property.deadline && RunClock.of(order)
  const goals = new OpenGoals<Step>(
    property.temporal,
    obligationsOf(property, () => observer.environment),
  )
  for (const step of statesOf(observer, history, order, ends)) {
    const late = clock && goals.overdue(clock.at(step.time) - clock.slack)
    if (late) return { goals, late }
    // A trace does not show when a node crashed, so the time of a goal counts from the latest moment.
    const time = step.action === 'crash' ? (ends.crashedBy.get(locationOf(step)) ?? step.time) : step.time
    goals.observe(observer.view, step, clock?.at(time) ?? 0)
    if (goals.open.size > maxOpenGoals) return { goals, overflowAt: step }
  }
  return { goals, late: clock && goals.overdue(clock.end - clock.slack) }
}

function missed(
  property: TProperty,
  late: OpenGoal<Step>,
  { claim }: Observer,
  clock: RunClock,
  doubt: string | undefined,
): Finding {
  const step = clock.firstAfter(late.began + late.within + clock.slack)
  const why = `${property.name} misses its deadline: ${overdueText(late, `${timeText(late.since.time ?? 0)} (${locationOf(late.since)})`)}`
  if (claim.notBinding) return { outcome: 'not judged', detail: `${why}, but ${claim.notBinding}` }
  const unsure =
    claim.uncertainty ??
    (claim.model.begins && `the model claims it only from ${claim.model.begins.name} on`) ??
    clock.doubtIn(claim.model) ??
    doubt
  if (unsure) return { outcome: 'undetermined', detail: `${why}, but ${unsure}` }
  const rejection = rejectionAt(step, { why, site: siteOf(property) })
  return { outcome: 'violated', detail: `at ${locationOf(step)}`, rejection }
}

function atEnd({ temporal }: TProperty, { open, lastMet }: OpenGoals<Step>): Finding {
  const waiting = [...open.values()].map(({ obligation, since }) => {
    const instance = obligation.instance()
    return `${instance && `for ${instance} `}since ${locationOf(since)}`
  })
  const more = waiting.length > 3 ? `; and ${waiting.length - 3} more` : ''
  if (waiting.length > 0) return { outcome: 'open', detail: `at the end, ${waiting.slice(0, 3).join('; ')}${more}` }
  if (!lastMet) return { outcome: 'not triggered', detail: 'in this run' }
  return { outcome: 'met', detail: `${temporal === 'eventually' ? '' : 'so far, last '}at ${locationOf(lastMet)}` }
}
