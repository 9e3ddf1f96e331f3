import { thisWithColocations } from '../../../gen/policy/constraints/colocations.ts'
import { infinity } from '../../../gen/policy/scores.ts'
import { relaxOrder } from '../../advise/cib/candidates.ts'
import { isEssential } from '../../advise/cib/designs.ts'
import { Subject } from '../../advise/cib/subject.ts'
import { causeText } from '../../policy/causes.ts'
import type { Decision } from '../../policy/decide.ts'
import { fenceAction } from '../../policy/graph/fencing.ts'
import { actionAt, actionsFor, hostAt, lineage, memoised, primitivesOf, resourceAt } from '../../policy/lookup.ts'
import { scoreText } from '../../policy/scores.ts'
import { rejectionsOf } from '../../policy/why/comparison.ts'
import { listText } from '../../policy/why/reasons.ts'
import { avoids, type Disruption, disruptionsOf, notReturning, stays } from './disruptions.ts'
import { evidentReason, fencingReason } from './evident.ts'
import { type Inquiry, type Reason, stickier, topOf } from './reason.ts'
import type { Cause } from './replay.ts'
import { provenReason } from './suspects.ts'
import { Trials } from './trials.ts'

/** The resource and node that an answer is about. Their cause is listed first. */
export interface Focus {
  readonly resource?: string | undefined
  readonly node: string
}

/** The disruptions that have one reason. */
interface Group {
  readonly reason: Reason
  readonly fencings: string[]
  readonly disruptions: Disruption[]
  /** Sentences on how the indirect disruptions follow from the direct ones. */
  readonly links: string[]
}

/** Explains why a transition fences nodes or stops, moves or restarts resources, and which changes would avoid that. */
export function causesOf(decision: Decision, { resource, node }: Focus): readonly Cause[] {
  const { work, input } = decision
  const subject = new Subject(input.document)
  const isAsked = ({ id }: Disruption) => lineage(work, id).some(one => resourceAt(work, one).name === resource)
  const planned = disruptionsOf(decision)
  const asked = planned.some(isAsked) ? planned.filter(isAsked) : notReturning(decision, resource ?? '', node)
  const disruptions = [...asked, ...planned.filter(one => !isAsked(one))]
  const inquiry: Inquiry = { decision, subject, disruptions, trials: new Trials(decision, subject) }
  const groups = new Map<string, Group>()
  const groupOf = (reason: Reason): Group => {
    const key = reason.ids.length > 0 && reason.kind !== 'other' ? `${reason.kind} ${reason.ids}` : reason.text
    const group = groups.get(key) ?? { reason, fencings: [], disruptions: [], links: [] }
    groups.set(key, group)
    return group
  }
  for (const action of work.actions.items)
    if (action.task === 'Fence' && !action.optional && action.host !== null && fenceAction(work, action) !== 'on')
      groupOf(fencingReason(decision, action.host)).fencings.push(
        `Fence (${fenceAction(work, action)}) ${hostAt(work, action.host).name}`,
      )
  const ownReason = memoised((one: Disruption) => reasonOf(inquiry, one))
  for (const disruption of disruptions) {
    const chain = new Set([disruption])
    for (const one of chain) chain.add(ownReason(one).after ?? one)
    const group = groupOf(ownReason([...chain].at(-1) ?? disruption))
    group.disruptions.push(disruption)
    if (chain.size > 1) group.links.push(ownReason(disruption).text)
  }
  return [...groups.values()].map(group => causeOf(inquiry, group))
}

/** The reason for one disruption. With `after`, it is only a consequence of that other disruption. */
type Link = Reason & { readonly after?: Disruption | undefined }

function reasonOf(inquiry: Inquiry, disruption: Disruption): Link {
  const { id, from } = disruption
  const { place } = resourceAt(inquiry.decision.work, id)
  const evident = evidentReason(inquiry, disruption)
  if (evident) return evident
  if (place === from && disruption.what !== 'Demote') return ordered(inquiry, disruption)
  return provenReason(inquiry, disruption) ?? (place === from ? outranked : outscored)(inquiry, disruption)
}

/** The disruption of a resource, else of another primitive of its group or clone. */
function disruptionNear(inquiry: Inquiry, id: number, but: Disruption): Disruption | undefined {
  const { work } = inquiry.decision
  const among = (whole: number) => {
    const parts = new Set(primitivesOf(work, whole))
    return inquiry.disruptions.find(one => one !== but && parts.has(one.id))
  }
  const family = lineage(work, id)
  const isSibling = topOf(inquiry, id) === topOf(inquiry, but.id)
  return among(id) ?? (isSibling ? undefined : among(family.at(-1) ?? id))
}

/** The reason for a resource that keeps its node, but restarts or stops because of another action. */
function ordered(inquiry: Inquiry, disruption: Disruption): Link {
  const { decision, subject, trials } = inquiry
  const { work } = decision
  const { id, name, what } = disruption
  const causes = actionsFor(work, id).flatMap(({ reason, optional }) => (optional ? [] : (reason ?? [])))
  const awaited = causes.map(one => ({ one, first: 'action' in one ? actionAt(work, one.action).resource : null }))
  const { one: cause, first = null } =
    awaited.find(each => each.first !== null && each.first !== id) ?? awaited[0] ?? {}
  const due = cause ? ` due to ${causeText(cause, decision)}` : ''
  if (first === null || first === id) return { kind: 'other', ids: [name], text: `${what} of ${name}${due}` }
  const [earlier, later] = [topOf(inquiry, first), topOf(inquiry, id)]
  const orders = subject.orders.filter(
    one => one.strength === 'Mandatory' && String(subject.ends(one)) === String([earlier, later]),
  )
  const ids = orders.map(one => one.name)
  const rule = ids.length > 0 ? `order ${listText(ids)}` : earlier === later ? `the order within ${later}` : 'an order'
  const remedies = orders.flatMap(one => (isEssential(one.name, subject) ? [] : relaxOrder(one, subject)))
  const reason = {
    kind: 'order' as const,
    ids,
    text: `${rule} ${what === 'Stop' ? 'stops' : 'restarts'} ${name}${due}`,
    remedies,
  }
  // A restart that can be avoided by itself is a cause of its own.
  const avoidable = remedies.some(one => {
    const after = what !== 'Stop' && trials.with(one)
    return after && avoids(decision, after, disruption)
  })
  return avoidable ? reason : { ...reason, remedies: [], after: disruptionNear(inquiry, first, disruption) }
}

function outscored(inquiry: Inquiry, disruption: Disruption): Link {
  const { work } = inquiry.decision
  const { id, name, from } = disruption
  const { text = 'it has no score', leader, rank = -1 } = rejectionsOf(work, id).find(one => one.host === from) ?? {}
  const said = `${name} leaves ${hostAt(work, from).name}: ${text}`
  const ids = [...new Set(work.colocations.items.map(one => one.name))].filter(one =>
    text.includes(`colocation ${one} `),
  )
  const { place, stickiness } = resourceAt(work, id)
  const lost = place !== null && rank >= 0
  const remedies = lost ? stickier(inquiry, id) : []
  // A clone has no single leader.
  const primaries = thisWithColocations(work, id).items.flatMap(at => {
    const pull = work.colocations.at(at)
    return pull && place === null && pull.score >= infinity ? pull.primary : []
  })
  const after = (leader === undefined ? primaries : [leader])
    .map(one => disruptionNear(inquiry, one, disruption))
    .find(Boolean)
  if (after || ids.length > 0) return { kind: 'colocation', ids, text: said, remedies, after }
  if (!lost) return { kind: 'other', ids: [name], text: said }
  return {
    kind: 'stickiness',
    ids: [topOf(inquiry, id)],
    text: `${said}; its resource-stickiness is ${scoreText(stickiness)}`,
    remedies,
  }
}

/** The reason for a resource that keeps its node, but loses the promoted role. */
function outranked(inquiry: Inquiry, { id, from }: Disruption): Link {
  const { work } = inquiry.decision
  const top = topOf(inquiry, id)
  const scores = work.chosen.items.flatMap(({ resource, host, score }) =>
    host !== null && topOf(inquiry, resource) === top ? `${scoreText(score)} on ${hostAt(work, host).name}` : [],
  )
  return {
    kind: 'promotion-score',
    ids: [top],
    text: `${top} is demoted on ${hostAt(work, from).name}; its promotion scores are ${listText([...new Set(scores)])}`,
    guard: 'the agent sets promotion scores from the state of the data, and its log says why; constraints add to them',
  }
}

function causeOf({ decision, trials }: Inquiry, { reason, fencings, disruptions, links }: Group): Cause {
  const { kind, ids, guard, remedies = [] } = reason
  const cause = {
    kind,
    ids,
    steps: [...fencings, ...disruptions.map(one => one.step)],
    text: reason.text,
    consequences: [...new Set(links)],
  }
  const [first] = disruptions
  for (const remedy of remedies) {
    const after = trials.with(remedy)
    if (!after || trials.isWorse(after)) continue
    // A dependent of a failed resource restarts with it, but need not move.
    const remaining = new Set(disruptionsOf(after).map(one => one.step))
    const isKept = (one: Disruption) =>
      !remaining.has(one.step) &&
      (avoids(decision, after, one) ||
        (resourceAt(decision.work, one.id).place !== one.from && stays(decision, after, one)))
    if (!first || !isKept(first)) continue
    const kept = disruptions.filter(isKept)
    return {
      ...cause,
      change: { text: remedy.text, avoids: kept.map(one => one.step), effect: effectOf(decision, after, kept) },
    }
  }
  const none = trials.exhausted ? 'the limit of replays was reached' : 'no safe change was found that avoids it'
  return { ...cause, noChange: guard ?? none }
}

function effectOf(before: Decision, after: Decision, kept: readonly Disruption[]): string {
  const restarting = new Set(disruptionsOf(after).map(one => `${one.name} ${one.from}`))
  const restarts = (one: Disruption) => one.what === 'Start' || restarting.has(`${one.name} ${one.from}`)
  const say = (some: readonly Disruption[], verb: string) => {
    const names = [...new Set(some.map(one => one.name))]
    const nodes = listText([...new Set(some.map(one => hostAt(before.work, one.from).name))])
    return names.length === 0 ? [] : `${listText(names)} ${verb}${names.length === 1 ? 's' : ''} on ${nodes}`
  }
  const staying = kept.filter(one => !restarts(one))
  return `${[say(staying, 'stay'), say(kept.filter(restarts), 'restart')].flat().join(', ')}, and no other resource is worse off`
}
