import { reasonsOf } from '../../../gen/policy/assign/node-scores.ts'
import { thisWithColocations } from '../../../gen/policy/constraints/colocations.ts'
import { infinity } from '../../../gen/policy/scores.ts'
import type { SchedulerState } from '../../../gen/policy/state.ts'
import { tags } from '../../../gen/tags.ts'
import { grouped, hostAt, lineage, memoised, primitivesOf, resourceAt } from '../lookup.ts'

import { scoreText } from '../scores.ts'
import { type Contribution, contributionReason, listText, type Reason, unavailability } from './reasons.ts'

/** Why a primitive is not on a node. */
export interface Rejection extends Reason {
  readonly host: number
  /** The higher the rank, the closer the node came to being chosen. */
  readonly rank: number
}

interface NodeScore {
  readonly host: number
  readonly score: number | null
  readonly shares: readonly Contribution[]
}

/** Ranks below every score. Unavailable nodes, and those taken by another instance, explain little about a choice. */
export const ranks = { taken: -2 * infinity, unavailable: -3 * infinity }

/** The deciding reason against each node that was not chosen, the runner-up first. */
export function rejectionsOf(work: SchedulerState, id: number): readonly Rejection[] {
  const { place, scores, device, connects } = resourceAt(work, id)
  const sharesOf = memoised((owner: number) =>
    grouped(reasonsOf(work, owner).items.map(one => [one.host, one] as const)),
  )
  const nodeScores = scores.items.map((score, host) => ({ host, score, shares: sharesOf(id).get(host) ?? [] }))
  // An instance inherits the bans of its clone.
  const inherited = ({ host }: NodeScore) => lineage(work, id).flatMap(owner => sharesOf(owner).get(host) ?? [])
  const siblings = siblingsOf(work, id)
  const reject = (one: NodeScore): Omit<Rejection, 'host'> => {
    const down = unavailability(hostAt(work, one.host))
    if (down !== undefined) return { text: down, rank: ranks.unavailable }
    if (hostAt(work, one.host).reach !== tags.ClusterMember && (device || connects !== null))
      return { text: 'it runs on cluster nodes only', rank: ranks.unavailable }
    if (one.score === null)
      return { text: 'no location constraint allows it there, and symmetric-cluster is false', rank: -infinity - 1 }
    if (one.score < 0 && siblings.has(one.host)) return { text: 'another instance is there', rank: ranks.taken }
    const winner = nodeScores[place ?? -1]
    return {
      ...(winner && one.score >= 0
        ? outscored(work, id, winner, one)
        : excluded(work, id, { ...one, shares: inherited(one) })),
      rank: one.score,
    }
  }
  return nodeScores
    .filter(({ host }) => host !== place && !hostAt(work, host).closed)
    .map(one => ({ host: one.host, ...reject(one) }))
    .sort((a, b) => b.rank - a.rank)
}

/** The nodes of the other instances of its clone, or the other containers of its bundle. */
function siblingsOf(work: SchedulerState, id: number): ReadonlySet<number | null> {
  const { bundle, name } = resourceAt(work, id)
  const containers = bundle === null ? [] : resourceAt(work, bundle).replicas.items.map(one => one.container)
  const clone = lineage(work, id).find(one => resourceAt(work, one).sort === 'Clone')
  const all = containers.includes(id)
    ? containers
    : primitivesOf(work, clone ?? id).filter(one => resourceAt(work, one).name === name)
  return new Set(all.map(one => resourceAt(work, one).place))
}

function excluded(work: SchedulerState, id: number, { score, shares }: NodeScore): Reason {
  const [worst] = shares.filter(one => one.score < 0).sort((a, b) => a.score - b.score)
  if (!worst || (score ?? 0) >= 0) return { text: unrecorded(work, id, score ?? 0) }
  const reason = contributionReason(work, id, worst)
  return worst.score <= -infinity ? reason : { ...reason, text: `${reason.text}, and a total below 0 rules a node out` }
}

/** Explains a rejection for which the scheduler recorded no reason. */
function unrecorded(work: SchedulerState, id: number, score: number): string {
  if (score < 0) return `its score is ${scoreText(score)}`
  const mandatory = thisWithColocations(work, id)
    .items.flatMap(at => work.colocations.at(at) ?? [])
    .filter(one => one.score >= infinity)
  if (mandatory.length === 0) return 'the rest of its instance has no node'
  return `colocation ${listText(mandatory.map(one => one.name))} finds no instance for it to run with`
}

/** Names the contribution that accounts for most of the difference between two nodes' scores. */
function outscored(work: SchedulerState, id: number, winner: NodeScore, loser: NodeScore): Reason {
  const [high, low] = [winner.score ?? 0, loser.score ?? 0]
  const { name } = hostAt(work, winner.host)
  if (high <= low) return { text: tieText(work, id, winner.host, high, low) }
  const sum = ({ shares }: NodeScore, because?: string) =>
    shares.reduce((total, one) => total + ((because ?? one.because) === one.because ? one.score : 0), 0)
  const [best] = [...winner.shares, ...loser.shares]
    .map(share => ({ share, gain: sum(winner, share.because) - sum(loser, share.because) }))
    .sort((a, b) => b.gain - a.gain)
  const result = `${name} wins by ${scoreText(high)} to ${scoreText(low)}`
  if (best && best.gain > 0 && best.gain >= high - low - sum(winner) + sum(loser)) {
    const reason = contributionReason(work, id, best.share)
    return { ...reason, text: `${reason.text}; ${result}` }
  }
  return { text: resourceAt(work, id).promotable ? `${result} through its promotion score` : result }
}

function tieText(work: SchedulerState, id: number, host: number, high: number, low: number): string {
  const { name } = hostAt(work, host)
  if (high < low) return `it is held on ${name} although it scores ${scoreText(high)} there against ${scoreText(low)}`
  const tie = `the scores are equal (${scoreText(high)}), and`
  if (resourceAt(work, id).active.items.includes(host)) return `${tie} it runs on ${name} already`
  const { placement } = work.options
  const measure = placement === 'Minimal' ? '' : placement === 'Balanced' ? 'free capacity, load and ' : 'load and '
  return `${tie} ${name} comes first by ${measure}name`
}
