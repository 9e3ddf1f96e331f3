/*
 * Liveness checking, after the safety search. `explicit` builds the state graph, and `formulas` turns a property into predicates on its
 * states. `violation` looks for an end or a fair strongly connected component (`components`, `fair`) that avoids the goal, and
 * `lasso` builds the counterexample. In a timed model, `deadline` looks for a run that misses a deadline instead. `exits` finds the runs that leave the bounds first.
 */

import { isLive } from '../../lang/temporal.ts'
import type { ClosedModel, ClosedProperty } from '../model/closed.ts'
import { replay } from '../results/path.ts'
import type { Conclusion, Finding, Phase, Undecided } from '../results/report.ts'
import type { Space } from '../world/space.ts'
import { lateRun } from './deadline.ts'
import { exitsOf, leavingRuns } from './exits.ts'
import type { Built, Explicit } from './explicit.ts'
import { formulasOf, type Instance } from './formulas.ts'
import { type Run, sourceOf } from './graph.ts'
import { endOf } from './lasso.ts'
import { missingFairness, starvedTimers } from './missing-fairness.ts'
import { scratchBytes } from './scratch.ts'
import { isDeadlock, isTested, stemTo, violation } from './violation.ts'

/**
 * Checks the liveness properties on all fair runs. A counterexample is a lasso (`loop`), or ends where no
 * action has to be taken. A run that leaves the bounds while a goal is due leaves its property undecided, unless the model assumes
 * that bound. A property that only such assumed runs could violate is vacuous.
 * `safe` is the conclusion of the safety search. `building` builds the graph. The memory that a phase yields includes what it is
 * about to allocate.
 */
export function* liveness(
  space: Space,
  safe: Conclusion,
  building: Generator<Built, Explicit>,
): Generator<Phase, Conclusion> {
  const { bounds, properties } = space.model
  let step = building.next()
  for (; !step.done; step = building.next()) yield { name: 'liveness, building the graph', ...step.value }
  const graph = step.value
  // Without an initial state there is no run.
  if (space.hasRoot && graph.size === 1) return safe
  const findings: Finding[] = []
  const undecided: Undecided[] = []
  const assumed = redeliveryNotes(space.model)
  const vacuous = [...safe.vacuous]
  const exits = exitsOf(space.model, graph)
  for (const property of properties.filter(isLive)) {
    const { name, temporal, text } = property
    const phase = { name: `liveness of ${name}`, bytes: graph.bytes + scratchBytes * graph.size }
    yield phase
    const formulas = formulasOf(property, graph)
    if ('breach' in formulas) {
      findings.push(
        findingOf(space, graph, name, { text: formulas.breach, edges: stemTo(graph, formulas.state) ?? [] }),
      )
      continue
    }
    const found = yield* counterexample(property, formulas, graph, phase)
    if (found) {
      const finding = findingOf(space, graph, name, found)
      findings.push(property.hasDeadline && graph.time ? finding : withFairnessNotes(space, finding))
      continue
    }
    if (property.hasDeadline && !graph.time)
      assumed.push(
        `${name} meets its deadline; without \`clocks timed\`, the search shows only that its goal is reached`,
      )
    const leaving = yield* leavingRuns(graph, formulas, exits, phase)
    const open = leaving.find(one => !one.exit.assumed)
    if (open) {
      const run = { ...open.run, text: withInstance(text, open.run.instance) }
      undecided.push({ bound: open.exit.bound, run: findingOf(space, graph, name, run) })
    } else if (hasNoInstance(property, formulas)) vacuous.push(`an instance of ${temporal} ${name}`)
    else if (bounds.length > 0 && !isSwitchedOff(property) && !isTested(graph, formulas))
      vacuous.push(`a fair behaviour within the bounds that tests ${temporal} ${name}`)
    for (const { exit } of leaving.filter(one => one.exit.assumed))
      assumed.push(`${name} is not checked on the runs that leave the bound ${exit.bound} before its goal`)
  }
  if (findings.length > 0) return { ...safe, verdict: 'violated', findings }
  const concluded = { ...safe, vacuous, ...(assumed.length > 0 && { assumed }) }
  if (undecided[0]) return { ...concluded, verdict: 'incomplete', limit: `bound ${undecided[0].bound}`, undecided }
  return vacuous.length > 0 ? { ...concluded, verdict: 'vacuous' } : concluded
}

function findingOf(space: Space, graph: Explicit, property: string, { edges, ...rest }: Counterexample): Finding {
  const path = edges.map(edge => edge - (graph.first[sourceOf(graph, edge)] as number))
  return { property, ...rest, length: path.length, path, steps: replay(space, path).steps }
}

function withFairnessNotes(space: Space, finding: Finding): Finding {
  const clauses = missingFairness(space, finding.path, finding.loop)
  const starved = finding.loop === undefined ? [] : starvedTimers(space, finding.path, finding.loop)
  return {
    ...finding,
    ...(clauses.length > 0 && { missingFairness: clauses }),
    ...(starved.length > 0 && { starvedTimers: starved }),
  }
}

/** Such a network keeps no record of what it has delivered, so a duplicate is as much obliged to arrive as the original. */
function redeliveryNotes({ world, fair }: ClosedModel): string[] {
  const obliged = fair.length === 0 || fair.some(one => one.what === 'deliver')
  return world.duplicating === Number.POSITIVE_INFINITY && obliged
    ? ['every message arrives again and again, since `duplicating` has no budget']
    : []
}

function withInstance(text: string, instance: string | undefined): string {
  return instance ? `${text}, with ${instance}` : text
}

/** Whether the `for` of a property ranges over nothing. For `leadsTo`, the safety search reports that as an antecedent that never held. */
function hasNoInstance({ temporal }: ClosedProperty, formulas: readonly Instance[]): boolean {
  return temporal !== 'leadsTo' && formulas.length === 0
}

/** A derived model disables a property by restating it as `true`. */
function isSwitchedOff({ text }: ClosedProperty): boolean {
  return text === 'true'
}

type Counterexample = Run & Pick<Finding, 'text' | 'instance'>

/** Finds a counterexample to a property. If several instances are violated, the shortest is returned. */
function* counterexample(
  property: ClosedProperty,
  formulas: readonly Instance[],
  graph: Explicit,
  phase: Phase,
): Generator<Phase, Counterexample | undefined> {
  let best: Counterexample | undefined
  for (const { instance, ...formula } of formulas) {
    yield phase
    const found =
      formula.kind === 'leadsTo' && formula.within && graph.time
        ? lateRun(graph, graph.time, { ...formula, within: formula.within })
        : // Without `for` the order stays: models state the lengths that it gives in `expect`.
          violation(graph, formula, instance !== undefined)
    if (!found || (best && best.edges.length <= found.edges.length)) continue
    const { why = endText(graph, found), ...run } = found
    best = { text: withInstance(property.text, instance) + why, ...run, ...(instance && { instance }) }
  }
  return best
}

function endText(graph: Explicit, { edges, loop }: Run): string {
  if (loop !== undefined) return ''
  return isDeadlock(graph, endOf(graph, 0, edges))
    ? ': deadlock, no action is enabled and the goal is not reached'
    : ': the run may end here without the goal, since only faults or actions without fairness are enabled'
}
