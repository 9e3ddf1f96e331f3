import type { Planned } from '../../gen/cluster/messages.ts'
import { type Conditions, conditionLines, conditionsOf } from '../runtime/resources/condition-lines.ts'
import { decisionLines } from '../runtime/resources/decision-lines.ts'
import type { Journal, Step } from './step.ts'

const decided = /^decided to (\w+) ([^\s:]+)(?::\d+)?[^:]*(?:: (.*))?$/
const mostReasons = 4

/** Turns transitions into decisions with their reasons, in the words of the daemon's log. */
export class Decisions {
  readonly #journal: Journal
  /** The lines of the previous transition of each ring. The rest of an interrupted transition is planned again. */
  readonly #previous = new Map<number, { readonly ring: string; readonly lines: ReadonlySet<string> }>()
  /** The decisions about each resource since its last start. */
  readonly #reasons = new Map<string, readonly string[]>()
  /** The reasons of the latest transition that concern no single resource. */
  #general: readonly string[] = []
  #conditions: Conditions | undefined

  constructor(journal: Journal) {
    this.#journal = journal
  }

  planned(step: Step, plan: Planned): void {
    const { work } = plan.transition
    if (work.cib.quorate) {
      const now = conditionsOf(work, this.#conditions)
      const lines = conditionLines(this.#conditions, now).filter(one => !/^nothing | is a fence device$/.test(one))
      for (const text of lines) this.#add(step, text)
      this.#conditions = now
    }
    // Lines that begin so repeat a failed action.
    const lines = decisionLines(plan).filter(line => !line.startsWith('on '))
    const { ring } = plan.place
    const previous = this.#previous.get(ring.rep)
    this.#previous.set(ring.rep, { ring: ring.canonical, lines: new Set(lines) })
    this.#general = lines.filter(line => /^decided to fence |^the transition changes /.test(line)).slice(0, mostReasons)
    for (const text of lines) {
      const subject = decided.exec(text)?.[2] ?? /^no other node can run ([^\s:]+)/.exec(text)?.[1]
      const earlier = (this.#reasons.get(subject ?? '') ?? []).filter(one => one !== text)
      if (subject !== undefined) this.#reasons.set(subject, [...earlier, text].slice(-mostReasons))
      if (previous?.ring !== ring.canonical || !previous.lines.has(text)) this.#add(step, text)
    }
  }

  reasonsFor(resource: string): readonly string[] {
    return this.#reasons.get(resource) ?? this.#general
  }

  carriedOut(resource: string): void {
    const promotions = this.#reasons.get(resource)?.filter(one => one.startsWith('decided to promote')) ?? []
    if (promotions.length > 0) this.#reasons.set(resource, promotions)
    else this.#reasons.delete(resource)
  }

  #add(step: Step, text: string): void {
    const [, verb, subject, why] = decided.exec(text) ?? []
    this.#journal.add(step, { kind: 'decision', text, verb, subject, why })
  }
}
