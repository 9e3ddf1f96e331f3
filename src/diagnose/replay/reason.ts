import { infinity } from '../../../gen/policy/scores.ts'
import { setResourceDefault } from '../../advise/cib/changes.ts'
import { steeredResources } from '../../advise/cib/designs.ts'
import type { Subject } from '../../advise/cib/subject.ts'
import type { Decision } from '../../policy/decide.ts'
import { withValue } from '../../policy/edits/values.ts'
import { lineage, resourceAt } from '../../policy/lookup.ts'
import { scoreText } from '../../policy/scores.ts'
import type { Disruption } from './disruptions.ts'
import type { Cause } from './replay.ts'
import type { Trials, Variation } from './trials.ts'

/** One transition under examination. */
export interface Inquiry {
  readonly decision: Decision
  readonly subject: Subject
  readonly disruptions: readonly Disruption[]
  readonly trials: Trials
}

/** A cause, before its remedies are tried. */
export interface Reason extends Pick<Cause, 'kind' | 'ids' | 'text'> {
  /** The candidate changes, the smallest first. */
  readonly remedies?: readonly Variation[]
  /** The explanation of why no remedy is offered. */
  readonly guard?: string
}

export function topOf({ decision: { work } }: Inquiry, id: number): string {
  return resourceAt(work, lineage(work, id).at(-1) ?? id).name
}

export function settingMeta(resource: string, name: string, value: string): Variation {
  return {
    text: `set ${name}=${value} for ${resource}`,
    edit: root => withValue(root, resource, 'meta_attributes', { name, value }),
  }
}

/** Whether an agent controls the resource's placement, through node attributes or promotion scores. No remedy may override it. */
export function isSteered(inquiry: Inquiry, id: number): boolean {
  const { decision, subject } = inquiry
  const top = topOf(inquiry, id)
  const bound = subject.boundTo(top)
  return (
    steeredResources(subject).has(top) ||
    decision.work.resources.items.some(
      ({ promotable, name }, other) =>
        bound.has(topOf(inquiry, other)) &&
        (promotable || /^SAP/.test(subject.resources.get(name)?.element.attributes.type ?? '')),
    )
  )
}

/** Proposes increasing values of resource-stickiness, and then a default, since another resource may move instead. */
export function stickier(inquiry: Inquiry, id: number): readonly Variation[] {
  const { stickiness } = resourceAt(inquiry.decision.work, id)
  if (isSteered(inquiry, id)) return []
  const values = [1, 10, 100, 1_000, 10_000, 100_000, infinity].filter(one => one > stickiness).map(scoreText)
  const forAll = stickiness === 0 && steeredResources(inquiry.subject).size === 0 ? ['1', '100'] : []
  return [
    ...values.map(one => settingMeta(topOf(inquiry, id), 'resource-stickiness', one)),
    ...forAll.map(one => setResourceDefault('resource-stickiness', one)),
  ]
}
