import { isMet } from '../../../gen/survival/properties.ts'
import type { Survey } from '../../../gen/survival/survey.ts'
import { candidatesFor } from './candidates.ts'
import { eventText } from './event-text.ts'
import type { CibFinding } from './finding.ts'
import { edgesOf } from './graph.ts'
import type { Counterexample } from './search/counterexamples.ts'
import type { Subject } from './subject.ts'
import type { Remedy, Trials } from './trials.ts'
import { type Wording, wordingOf } from './wording.ts'

interface Described {
  readonly counterexample: Counterexample
  readonly wording: Wording
  readonly remedy: Remedy | undefined
}

/** Turns the search's counterexamples into findings with remedies. `start` describes the idle cluster with all nodes up. */
export async function searchFindings(
  sightings: readonly Counterexample[],
  subject: Subject,
  trials: Trials,
  start: Survey,
): Promise<readonly CibFinding[]> {
  const all: Described[] = []
  // Serious violations come first, while there is still budget to try remedies.
  const ordered = sightings.toSorted(
    (a, b) =>
      Number(isDisturbance(a)) - Number(isDisturbance(b)) || a.faults - b.faults || a.events.length - b.events.length,
  )
  const split = sightings.some(one => one.violation.kind === 'SplitBrain')
  const reported = new Set<string>()
  for (const counterexample of ordered) {
    if (split && counterexample.violation.kind === 'Overlaps') continue
    if (reported.has(counterexample.violation.canonical)) continue
    const { intended } = wordingOf(counterexample, undefined, subject)
    const { violation, events } = counterexample
    // A recorded status may be from before an agent has set its attribute.
    if (intended && events.length === 0 && violation.kind === 'Stranded' && isMet(start, violation.lack.goal)) continue
    const remedy = intended ? undefined : await trials.remedy(counterexample, candidatesFor(counterexample, subject))
    if (isDisturbance(counterexample) && !remedy) continue
    reported.add(counterexample.violation.canonical)
    all.push({ counterexample, remedy, wording: wordingOf(counterexample, remedy, subject) })
  }
  const findings: CibFinding[] = []
  for (const alike of edgesOf(
    all.map(one => [`${one.wording.severity} ${one.wording.sentence(['*'])} ${one.remedy?.change.text}`, one] as const),
  ).values())
    findings.push(await findingOf(alike, subject, trials))
  return findings
}

function isDisturbance({ violation: { kind } }: Counterexample): boolean {
  return kind === 'Moved' || kind === 'Restarted'
}

async function findingOf(alike: readonly Described[], subject: Subject, trials: Trials): Promise<CibFinding> {
  const { counterexample, wording, remedy } = alike[0] as Described
  const names = [...new Set(alike.flatMap(one => one.wording.names))].sort(
    (a, b) => subject.place(a) - subject.place(b),
  )
  const doubt =
    (await trials.confirms(counterexample)) === false ? ' This depends on how ties between equal nodes are broken.' : ''
  const untried = remedy?.checked === false ? 'the limit left the candidates untried; the first is to ' : ''
  const text = remedy ? untried + remedy.change.text : wording.advice
  return {
    property: wording.property,
    severity: wording.severity,
    meaning: wording.sentence(names) + doubt,
    ...(text !== undefined && { remedy: text, remedyChecked: alike.every(one => one.remedy?.checked) }),
    lines: [...new Set(alike.flatMap(one => one.wording.lines))],
    schedule: scheduleOf(counterexample, subject),
    names,
  }
}

function scheduleOf({ violation: { kind }, events }: Counterexample, subject: Subject): readonly string[] {
  const steps = events.map(one => eventText(one, subject))
  const last = events.at(-1)
  if (last?.kind !== 'NodeLost' || !['SplitBrain', 'Overlaps', 'FenceRace'].includes(kind)) return steps
  const cut = steps.with(-1, `${subject.node(last.host)} is partitioned from the other nodes`)
  return kind === 'FenceRace' ? [...cut, 'both fence actions take effect'] : cut
}
