import { promoted } from '../../../gen/policy/state.ts'
import { surveyOf } from '../../../gen/survival/survey.ts'
import type { Subject } from '../../advise/cib/subject.ts'
import { unmetColocations } from '../../advise/cib/unmet-colocations.ts'
import { stepsOf } from '../../policy/crm-simulate/transition-summary.ts'
import { type Decision, decide } from '../../policy/decide.ts'
import type { Edit } from '../../policy/edits/tree.ts'
import { allPrimitives, resourceAt } from '../../policy/lookup.ts'
import { nodeChanges } from '../../policy/summary.ts'
import { WrongRequest } from '../../policy/wrong-request.ts'
import { disruptionsOf } from './disruptions.ts'

/** A change to the CIB. Variations with equal texts must have equal edits, since the text is the cache key. */
export interface Variation {
  readonly text: string
  readonly edit: Edit
}

/** The budget for one input, in replays times resources times nodes. It amounts to a few seconds. */
const mostEffort = 200_000
const mostReplays = 40

/** Replays of one decision with a changed input. */
export class Trials {
  /** A replay was wanted after the limit was reached. */
  exhausted = false
  readonly #before: Decision
  readonly #subject: Subject
  readonly #known = new Map<string, Decision | undefined>()

  constructor(before: Decision, subject: Subject) {
    this.#before = before
    this.#subject = subject
  }

  /** Replays with the changes applied. Returns `undefined` if the limit is reached or an edit does not apply. */
  with(...variations: readonly Variation[]): Decision | undefined {
    const key = variations.map(one => one.text).join('\n')
    if (this.#known.has(key)) return this.#known.get(key)
    const { work, input } = this.#before
    const { root, now } = input.document
    this.exhausted ||= this.#known.size >= Math.min(mostReplays, mostEffort / (work.resources.size * work.hosts.size))
    if (this.exhausted) return undefined
    try {
      const changed = variations.reduce((cib, { edit }) => edit(cib), root)
      this.#known.set(key, decide(changed, now))
    } catch (error) {
      if (!(error instanceof WrongRequest)) throw error
      this.#known.set(key, undefined)
    }
    return this.#known.get(key)
  }

  /** Whether `after` fences other nodes, disrupts or blocks another resource, runs fewer, or violates a colocation that held. */
  isWorse(after: Decision): boolean {
    const before = this.#before
    const unmet = ({ work }: Decision) => unmetColocations(surveyOf(work, false), this.#subject)
    const disrupted = (one: Decision) => disruptionsOf(one).map(({ name, from }) => `${name} ${from}`)
    return (
      JSON.stringify(nodeChanges(before)) !== JSON.stringify(nodeChanges(after)) ||
      exceeds(disrupted(after), disrupted(before)) ||
      exceeds(servicesOf(before), servicesOf(after)) ||
      exceeds(unmet(after), unmet(before))
    )
  }
}

/** One name for each instance that is to run, and another for each that is to be promoted. */
function servicesOf(decision: Decision): readonly string[] {
  return allPrimitives(decision.work).flatMap(id => {
    const { name, place, next } = resourceAt(decision.work, id)
    if (place === null || stepsOf(decision, id).some(({ what, blocked }) => blocked || what === 'Stop')) return []
    return next === promoted ? [name, `${name} promoted`] : name
  })
}

/** Whether some value occurs more often in `these`. */
function exceeds(these: readonly string[], those: readonly string[]): boolean {
  const counts = new Map<string, number>()
  for (const one of those) counts.set(one, (counts.get(one) ?? 0) + 1)
  for (const one of these) counts.set(one, (counts.get(one) ?? 0) - 1)
  return [...counts.values()].some(count => count < 0)
}
