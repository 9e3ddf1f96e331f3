import { infinity } from '../../../gen/policy/scores.ts'
import { type LocationScores, promoted, type ResolvedColocation } from '../../../gen/policy/state.ts'
import { failCountOn, reachedThreshold } from '../../../gen/policy/unpack/failures.ts'
import { agentManaged } from '../../advise/cib/agent-managed.ts'
import { clearAdvice } from '../../advise/cib/leftovers.ts'
import { shellWord } from '../../core/shell.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { isManual, manualEffect, withoutConstraints } from '../../policy/edits/placement.ts'
import { idOf, withSection } from '../../policy/edits/tree.ts'
import { allPrimitives, hostAt, resourceAt } from '../../policy/lookup.ts'
import { scoreText } from '../../policy/scores.ts'
import { descendants } from '../../policy/support/limitation.ts'
import { failureText } from '../../policy/why/reasons.ts'
import { type Disruption, stays } from './disruptions.ts'
import { type Inquiry, isSteered, type Reason, settingMeta, stickier, topOf } from './reason.ts'
import type { Variation } from './trials.ts'

/** A possible reason why a resource leaves a node. `undo` only tests whether it was decisive, and is never recommended. */
interface Suspect extends Reason {
  readonly undo: Variation
}

const mostSuspects = 8

/** The ban, preference or fail count without which the resource would have kept its node and role. */
export function provenReason(inquiry: Inquiry, disruption: Disruption): Reason | undefined {
  const { decision, trials } = inquiry
  const suffices = (some: readonly Suspect[]) => {
    const after = some.length > 0 && trials.with(...some.map(one => one.undo))
    return after ? stays(decision, after, disruption) : false
  }
  const suspects = suspectsOf(inquiry, disruption).slice(0, mostSuspects)
  const single = suspects.find(one => suffices([one]))
  if (single || !suffices(suspects)) return single
  let needed = suspects
  for (const one of suspects)
    if (suffices(needed.filter(other => other !== one))) needed = needed.filter(other => other !== one)
  return joint(needed)
}

/** Combines reasons of which each alone would have moved the resource. */
function joint(all: readonly Suspect[]): Reason {
  const reason = {
    kind: all[0]?.kind ?? 'other',
    ids: all.flatMap(one => one.ids),
    text: all.map(one => one.text).join('; also, '),
  }
  const guard = all.find(one => one.guard)?.guard
  if (guard) return { ...reason, guard }
  const firsts = all.flatMap(one => one.remedies?.[0] ?? [])
  const together: Variation = {
    text: [...new Set(firsts.map(one => one.text))].join(', and '),
    edit: root => firsts.reduce((cib, { edit }) => edit(cib), root),
  }
  return { ...reason, remedies: [...all.flatMap(one => one.remedies ?? []), together] }
}

/** Collects the suspects for the resource and for those that are colocated with it. */
function suspectsOf(inquiry: Inquiry, disruption: Disruption): readonly Suspect[] {
  const { work } = inquiry.decision
  const { id, from } = disruption
  const top = topOf(inquiry, id)
  const bound = inquiry.subject.boundTo(top)
  const isBound = (one: number) => bound.has(topOf(inquiry, one))
  const tired = allPrimitives(work).filter(one => isBound(one) && reachedThreshold(work, one, from))
  const spots = work.locations.items
    .filter(one => isBound(one.resource) && margin(one, from) > 0)
    .sort((a, b) => margin(b, from) - margin(a, from))
  const tickets = work.tickets.items.filter(one => isBound(one.resource) && work.cib.tickets.get(one.ticket) !== false)
  // Scores name the colocation behind a placement, but not the one behind a promotion.
  const pulls = work.colocations.items.filter(
    one => disruption.what === 'Demote' && one.explicit && topOf(inquiry, one.dependent) === top,
  )
  const all = [
    ...tired.map(one => threshold(inquiry, one, from)),
    ...tickets.map(one => ticket(one.ticket, work.cib.tickets.has(one.ticket))),
    ...spots.flatMap(one => location(inquiry, one, disruption) ?? []),
    ...pulls.map(one => colocation(inquiry, one)),
  ]
  return [...new Map(all.toReversed().map(one => [one.undo.text, one])).values()].reverse()
}

/** By how much a location constraint prefers another node to this one. */
function margin({ scores }: LocationScores, from: number): number {
  const own = scores.at(from) ?? 0
  return Math.max(0, ...scores.items.map(one => one ?? 0)) - own
}

function threshold(inquiry: Inquiry, id: number, from: number): Suspect {
  const { work } = inquiry.decision
  const { name } = resourceAt(work, id)
  const { count } = failCountOn(work, id, from)
  const node = hostAt(work, from).name
  const reason = {
    kind: 'migration-threshold' as const,
    ids: [name],
    undo: settingMeta(name, 'migration-threshold', '0'),
    text: `${name} reached its migration-threshold on ${node}${failureText(work, id, from)}`,
  }
  const cleanup = `Repair ${name}, then run pcs resource cleanup ${shellWord(name)} (or crm resource cleanup)`
  if (count >= infinity)
    return {
      ...reason,
      guard: `a failed start or stop sets the fail count to INFINITY, which reaches any threshold. ${cleanup}`,
    }
  if (isSteered(inquiry, id)) return { ...reason, guard: `a replicated service may rely on this failover. ${cleanup}` }
  return { ...reason, remedies: [settingMeta(name, 'migration-threshold', String(count + 1))] }
}

function colocation({ decision: { work } }: Inquiry, { name, dependent, primary, score }: ResolvedColocation): Suspect {
  const [own, other] = [resourceAt(work, dependent).name, resourceAt(work, primary).name]
  return {
    kind: 'colocation',
    ids: [name],
    guard: 'the configuration asks for it',
    text: `colocation ${name} (score ${scoreText(score)}) promotes ${own} ${score > 0 ? 'with' : 'away from'} ${other}`,
    undo: { text: `remove ${name}`, edit: root => withoutConstraints(root, one => idOf(one) === name) },
  }
}

function ticket(name: string, standby: boolean): Suspect {
  return {
    kind: 'ticket',
    ids: [name],
    text: `ticket ${name} is ${standby ? 'in standby' : 'not granted'}`,
    guard: 'the ticket keeps two sites from running the same resource',
    undo: {
      text: `no ticket ${name}`,
      edit: root => withoutConstraints(root, one => one.attributes.ticket === name),
    },
  }
}

function location(inquiry: Inquiry, spot: LocationScores, { id: primitive, from }: Disruption): Suspect | undefined {
  const { decision, subject } = inquiry
  const { work } = decision
  const node = hostAt(work, from).name
  if (spot.name === 'node health') return health(node, spot.scores.at(from) ?? 0)
  const element = subject.constraints.find(one => idOf(one) === spot.name)
  if (!element) return undefined
  const id = idOf(element)
  const undo: Variation = { text: `remove ${id}`, edit: root => withoutConstraints(root, one => idOf(one) === id) }
  const resource = resourceAt(work, spot.resource).name
  if (isManual(element)) {
    const rsc = element.attributes.rsc ?? resource
    const isLeft = (one: Element) => isManual(one) && one.attributes.rsc === rsc
    return {
      kind: 'move-or-ban',
      ids: [id],
      undo,
      text: `${rsc} ${manualEffect(element)}; a move or ban command wrote this constraint, and it stays until it is cleared`,
      remedies: [{ text: clearAdvice(rsc), edit: root => withoutConstraints(root, isLeft) }],
    }
  }
  const own = spot.scores.at(from) ?? 0
  const best = spot.scores.items.findIndex(one => one === own + margin(spot, from))
  const whom = spot.role === promoted ? `the promoted role of ${resource}` : resource
  const banned = own <= -infinity
  const [scored, score] = own < 0 ? [node, own] : [hostAt(work, best).name, own + margin(spot, from)]
  const stickiness = scoreText(resourceAt(work, primitive).stickiness)
  const text = banned
    ? `location ${id} bans ${whom} from ${node}`
    : `location ${id} gives ${whom} a score of ${scoreText(score)} on ${scored}, which outweighs a resource-stickiness of ${stickiness} on ${node}`
  const reason = { kind: 'location' as const, ids: [id], text, undo }
  const managed = agentManaged(id, subject)
  if (managed) return { ...reason, text: `${text}. ${managed.explanation.slice(0, -1)}`, guard: managed.advice }
  // The program that sets the attribute may know that the node is unfit.
  const attribute = descendants(element)
    .map(({ attributes }) => attributes.attribute ?? attributes['score-attribute'])
    .find(one => one !== undefined && !one.startsWith('#'))
  if (attribute) return { ...reason, guard: `${id} follows the node attribute ${attribute}: find out what set it` }
  // A replication handler may have written it, under any id.
  if (banned && spot.role === promoted)
    return { ...reason, guard: `a ban on promotion may protect against stale data: find out what wrote ${id}` }
  const lifted = { ...undo, text: `remove ${id}, if ${resource} may run on ${node}` }
  return { ...reason, remedies: banned ? [lifted] : stickier(inquiry, primitive) }
}

function health(node: string, score: number): Suspect {
  const without = (set: Element): Element => ({
    ...set,
    children: set.children.filter(one => one.attributes.name !== 'node-health-strategy'),
  })
  return {
    kind: 'node-health',
    ids: [node],
    text: `the #health attributes give ${node} a score of ${scoreText(score)}`,
    guard: 'node-health-strategy moves resources off a failing node; crm_mon -A shows the attributes',
    undo: { text: 'no node health', edit: root => withSection(root, 'crm_config', all => all.map(without)) },
  }
}
