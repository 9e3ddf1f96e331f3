import type { Planned } from '../../gen/cluster/messages.ts'
import { type Conditions, conditionLines, conditionsOf } from '../runtime/resources/log/condition-lines.ts'
import { type DecisionLine, decisionLines } from '../runtime/resources/log/decision-lines.ts'
import type { Journal, Step } from './step.ts'

const mostReasons = 4

/** Turns transitions into decisions with their reasons, in the words of the daemon's log. */
export class Decisions {
  readonly #journal: Journal
  /** The lines of the previous transition of each ring. The rest of an interrupted transition is planned again. */
  readonly #previous = new Map<number, { readonly ring: string; readonly lines: ReadonlySet<string> }>()
  /** The decisions about each resource since its last start. */
  readonly #reasons = new Map<string, readonly DecisionLine[]>()
  /** The reasons of the latest transition that concern no single resource. */
  #general: readonly DecisionLine[] = []
  #conditions: Conditions | undefined

  constructor(journal: Journal) {
    this.#journal = journal
  }

  planned(step: Step, plan: Planned): void {
    const { work } = plan.transition
    if (work.cib.quorate) {
      const now = conditionsOf(work, this.#conditions)
      for (const { text, setting, isContext } of conditionLines(this.#conditions, now))
        if (!isContext) this.#journal.add(step, { kind: 'decision', text, setting })
      this.#conditions = now
    }
    const lines = decisionLines(plan).filter(line => line.kind !== 'failure')
    const { ring } = plan.place
    const previous = this.#previous.get(ring.rep)
    this.#previous.set(ring.rep, { ring: ring.canonical, lines: new Set(lines.map(line => line.text)) })
    this.#general = lines.filter(({ kind }) => kind === 'fencing' || kind === 'summary').slice(0, mostReasons)
    for (const line of lines) {
      const { text, verb, subject, why } = line
      const earlier = (this.#reasons.get(subject ?? '') ?? []).filter(one => one.text !== text)
      if (subject !== undefined) this.#reasons.set(subject, [...earlier, line].slice(-mostReasons))
      if (previous?.ring !== ring.canonical || !previous.lines.has(text))
        this.#journal.add(step, { kind: 'decision', text, verb, subject: verb && subject, why })
    }
  }

  reasonsFor(resource: string): readonly DecisionLine[] {
    return this.#reasons.get(resource) ?? this.#general
  }

  carriedOut(resource: string): void {
    const promotions = this.#reasons.get(resource)?.filter(one => one.verb === 'promote') ?? []
    if (promotions.length > 0) this.#reasons.set(resource, promotions)
    else this.#reasons.delete(resource)
  }
}
