import { thisWithColocations, withThisColocations } from '../../../gen/policy/constraints/colocations.ts'
import { infinity } from '../../../gen/policy/scores.ts'
import {
  type ResolvedColocation,
  type SchedulerNode,
  type SchedulerState,
  stopped,
  unknown_,
} from '../../../gen/policy/state.ts'
import { failCountOn, historyOn } from '../../../gen/policy/unpack/failures.ts'
import { listed } from '../../core/lists.ts'
import { exitText } from '../exit-codes.ts'
import { hostAt, lineage, primitivesOf, resourceAt, roleName } from '../lookup.ts'
import { longName } from '../names.ts'
import { scoreText } from '../scores.ts'

/** A reason for a placement. For a colocation, `leader` is the index of the primary's primitive, whose placement is explained next. */
export interface Reason {
  readonly text: string
  readonly leader?: number | undefined
}

/** The contribution of one constraint, or one rule of the scheduler, to a resource's score on a node. */
export interface Contribution {
  readonly because: string
  readonly host: number
  readonly score: number
}

/** `a, b and c`; a long list is cut short. */
export function listText(names: readonly string[]): string {
  return listed(names, 6)
}

/** Why nothing can run on a node. */
export function unavailability(host: SchedulerNode): string | undefined {
  if (host.unclean) return host.online ? 'the node has to be fenced' : 'the node is lost'
  if (host.pending) return 'the node is still joining'
  if (!host.online) return 'the node is offline'
  if (host.shutdown) return 'the node is shutting down'
  if (host.standby) return `the node is in standby${host.failStandby ? ' after a failure (on-fail=standby)' : ''}`
  return host.maintenance ? 'the node is in maintenance' : undefined
}

/** Describes a contribution. Its `because` is the id of a constraint or ticket, or else a phrase of the scheduler. */
export function contributionReason(work: SchedulerState, id: number, contribution: Contribution): Reason {
  const { because, host, score } = contribution
  const node = hostAt(work, host).name
  const withAncestors = lineage(work, id)
  const among = (some: readonly number[]) => some.map(at => work.colocations.at(at)).find(one => one?.name === because)
  // `wishes` lists, for each resource, the colocations in which it is the dependent.
  const colocation = among([
    ...thisWithColocations(work, id).items,
    ...withAncestors.flatMap(one => work.wishes.at(one)?.items ?? []),
  ])
  if (colocation) return colocationReason(work, colocation)
  const follower = among(withThisColocations(work, id).items)
  if (follower)
    return {
      text: `the preferences of ${resourceAt(work, follower.dependent).name}, which is colocated with it, contribute ${scoreText(score)} for ${node}`,
    }
  if (because === 'shutdown-lock') return { text: 'shutdown-lock holds it for the node that was shut down' }
  // The scheduler records `target-role` whenever the next role is Stopped, even if a failure is the cause.
  if (because === 'target-role' && resourceAt(work, id).target !== stopped)
    return {
      text: `it is kept stopped after a failure${work.hosts.items.map((_, at) => failureText(work, id, at)).find(Boolean) ?? ''}`,
    }
  if (because === 'stickiness') return { text: `it runs on ${node} already, with a stickiness of ${scoreText(score)}` }
  if (because === 'node health') return { text: `the health of ${node} contributes ${scoreText(score)}` }
  if (work.locations.items.some(one => one.name === because)) return { text: locationText(contribution, node) }
  if (work.tickets.items.some(one => one.ticket === because))
    return {
      text: `it needs ticket ${because}, which is ${work.cib.tickets.has(because) ? 'in standby' : 'not granted'}`,
    }
  return { text: because + (failurePhrases.test(because) ? failureText(work, id, host) : '') }
}

const failurePhrases = /failed there|cannot work|configured wrongly|probe could not/

function locationText({ because, score }: Contribution, node: string): string {
  const origin = /^cli-(ban|prefer)-/.test(because) ? ', left by a move or ban command,' : ''
  return `location ${because}${origin} ${score <= -infinity ? 'bans it' : `gives ${node} a score of ${scoreText(score)}`}`
}

/** Describes a colocation (a `Pull`) from the side of its dependent, and says where the primary is placed. */
function colocationReason(
  work: SchedulerState,
  { name, dependent, primary, primaryRole, score }: ResolvedColocation,
): Reason {
  const other = resourceAt(work, primary)
  const parts = primitivesOf(work, primary)
  // A group counts as placed where its last member is, since that member needs all the others.
  const candidates = other.sort === 'Group' && score >= infinity ? parts.slice(-1) : parts
  const placed = candidates.filter(
    id =>
      resourceAt(work, id).place !== null && (primaryRole === unknown_ || resourceAt(work, id).next === primaryRole),
  )
  const nodes = [...new Set(placed.map(id => hostAt(work, resourceAt(work, id).place ?? 0).name))]
  const state = primaryRole === unknown_ ? 'is placed' : `is ${roleName(primaryRole).toLowerCase()}`
  const primaryText = `${longName(other)}, which ${state} ${nodes.length === 0 ? 'nowhere' : `on ${listText(nodes)}`}`
  const leader =
    placed.length > 1
      ? undefined
      : (placed[0] ?? candidates.find(id => resourceAt(work, id).place !== null) ?? candidates[0])
  // Members of a group or bundle have implicit colocations, whose names would mean nothing to an operator.
  const whole = other.bundle ?? other.parent
  if (whole !== null && lineage(work, dependent).includes(whole))
    return { text: `as a part of ${resourceAt(work, whole).name} it follows ${primaryText}`, leader }
  if (resourceAt(work, dependent).container === primary) return { text: `it belongs to ${primaryText}`, leader }
  const force = Math.abs(score) >= infinity ? 'keeps it' : `(score ${score}) prefers it`
  return { text: `colocation ${name} ${force} ${score > 0 ? 'with' : 'away from'} ${primaryText}`, leader }
}

/** The last failure on a node and the fail count, in brackets. The result is empty if there is neither. */
export function failureText(work: SchedulerState, id: number, host: number): string {
  const last = historyOn(work, id, host).items.findLast(one => one.latest)
  const { count } = failCountOn(work, id, host)
  const ending =
    last && (last.status === timedOut ? 'timed out' : `returned ${last.code}, ${exitText(last.code).toLowerCase()}`)
  const facts = [
    ...(last ? [`${last.task} ${ending}`] : []),
    ...(count > 0
      ? [`fail count ${scoreText(count)}, migration-threshold ${scoreText(resourceAt(work, id).threshold)}`]
      : []),
  ]
  return facts.length === 0 ? '' : ` (${facts.join('; ')})`
}

/** The executor's status code for a timeout. */
const timedOut = 2
