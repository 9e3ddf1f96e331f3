import { activeNodeOf, promoted, type SchedulerState, stopped, unpromoted } from '../../../gen/policy/state.ts'
import { lacksFenceDevice } from '../../../gen/policy/unpack/options.ts'
import { causeText } from '../causes.ts'
import { stepsOf } from '../crm-simulate/transition-summary.ts'
import type { Decision } from '../decide.ts'
import { actionsFor, grouped, hostAt, hostName, launcherOf, lineage, memoised, resourceAt } from '../lookup.ts'
import { longName } from '../names.ts'
import { type Placement, placementsOf, scoreText } from '../scores.ts'
import { unknownName } from '../wrong-request.ts'
import { type Rejection, ranks, rejectionsOf } from './comparison.ts'
import { failureText, listText, type Reason } from './reasons.ts'

/** A placement, with its explanation. */
interface Explanation extends Placement {
  /** The first sentence is about the resource; those after it are about the resources that it follows. */
  readonly explanation: readonly string[]
  /** The reason against each other node. */
  readonly rejected: Readonly<Record<string, string>>
  /** The resource's lines in the transition summary. */
  readonly steps: readonly string[]
}

/** How far a chain of colocations is followed. */
const longestChain = 12

/** Explains the placement of each primitive of a resource. Throws `WrongRequest` if there is no such resource. */
export function explanationsOf(decision: Decision, name: string): readonly Explanation[] {
  const { work } = decision
  const ids = new Map(work.resources.items.map((one, id) => [longName(one), id]))
  const placements = placementsOf(decision, name)
  if (placements.length === 0)
    unknownName(
      'resource',
      name,
      work.resources.items.map(one => one.name),
    )
  const verdict = memoised((id: number) => {
    const fixed = overriding(work, id)
    const rejections = fixed ? [] : rejectionsOf(work, id)
    return { rejections, ...sentenceOf(decision, id, fixed ?? deciding(work, id, rejections)) }
  })
  return placements.map(placement => {
    const id = ids.get(placement.resource) as number
    const chain = new Set([id])
    for (const one of chain) if (chain.size < longestChain) chain.add(verdict(one).leader ?? id)
    return {
      ...placement,
      explanation: [...chain].map(one => verdict(one).text),
      rejected: Object.fromEntries(verdict(id).rejections.map(({ host, text }) => [hostAt(work, host).name, text])),
      steps: stepsOf(decision, id).map(({ what, where, why }) => `${what} ( ${where} ) ${why}`.trimEnd()),
    }
  })
}

export function explanationText({ explanation, rejected, steps, scores, reasons }: Explanation): string {
  const alike = grouped(Object.entries(rejected).map(([node, text]) => [text, node] as const))
  const table = Object.entries(scores).flatMap(([node, score]) => [
    `  ${node}: ${score}`,
    ...reasons.filter(one => one.node === node).map(one => `    ${one.score.padStart(9)}  ${one.because}`),
  ])
  const lines = [
    ...explanation,
    ...[...alike].map(([text, nodes]) => `Not on ${listText(nodes)}: ${text}.`),
    ...steps.map(step => `Next: ${step}`),
    ...(table.length === 0 ? [] : ['Scores:', ...table]),
  ]
  return `${lines.join('\n  ')}\n`
}

/** The reason that decides the placement regardless of scores, if there is one. */
function overriding(work: SchedulerState, id: number): Reason | undefined {
  const { managed, target, removed, place, bundle, number, active, meta } = resourceAt(work, id)
  if (!managed) return { text: `${unmanagedText(work, id)}, so the cluster leaves it unchanged` }
  if (place === null && target === stopped) return { text: 'its target-role is Stopped' }
  if (place === null && active.size > 1 && meta.get('multiple-active')?.text === 'stop_only')
    return { text: 'it is active on several nodes, and multiple-active is stop_only' }
  if (work.options.stopAll) return { text: 'stop-all-resources is set' }
  if (removed && place === null)
    return {
      text: number === null ? 'it is an orphan (removed from the configuration)' : 'it is a surplus clone instance',
    }
  const container =
    bundle === null ? undefined : resourceAt(work, bundle).replicas.items.find(one => one.instance === id)?.container
  if (container !== undefined && (launcherOf(work, place) === container || resourceAt(work, container).place === null))
    return { text: `it belongs in container ${resourceAt(work, container).name}`, leader: container }
  return undefined
}

function unmanagedText(work: SchedulerState, id: number): string {
  const { blocked, failed, maintenance, active } = resourceAt(work, id)
  if (lacksFenceDevice(work.options)) return 'fencing is enabled and there is no fence device'
  if (maintenance) return work.options.maintenance ? 'maintenance-mode is set' : 'it or its node is in maintenance'
  if (!blocked) return 'it is unmanaged'
  if (active.size > 1) return 'it is blocked, being active on several nodes'
  return failed ? `it is blocked after a failure${failureText(work, id, active.at(0) ?? 0)}` : 'it is blocked'
}

/** For an assigned resource, the reasons against its current node and the runner-up. Otherwise, the reasons against each node. */
function deciding(work: SchedulerState, id: number, rejections: readonly Rejection[]): Reason {
  const [rival] = rejections
  const { place, number } = resourceAt(work, id)
  const left = rejections.find(one => one.host === activeNodeOf(work, id))
  if (place === null) {
    const relevant = rejections.filter(one => one.rank > ranks.unavailable || one === left || number !== null)
    return relevant.length === 0 ? { text: 'no node is available' } : joined(work, relevant)
  }
  const contest = rival !== undefined && rival.rank > ranks.taken
  if (left) return joined(work, contest && left !== rival ? [left, rival] : [left])
  if (contest) return joined(work, rival.rank >= 0 ? [rival] : rejections.filter(one => one.rank > ranks.taken))
  return {
    text: rival?.rank === ranks.taken ? 'all other available nodes have an instance' : 'no other node is available',
  }
}

function joined(work: SchedulerState, rejections: readonly Rejection[]): Reason {
  const texts = [...grouped(rejections.map(one => [one.text, one] as const))].map(([text, alike]) =>
    alike.some(one => one.rank >= 0 || one.leader !== undefined)
      ? text
      : `on ${listText(alike.map(one => hostAt(work, one.host).name))}, ${text}`,
  )
  return {
    text: [...texts.slice(0, 3), ...(texts.length > 3 ? ['other nodes have other reasons'] : [])].join('; '),
    leader: rejections.find(one => one.leader !== undefined)?.leader,
  }
}

function sentenceOf(decision: Decision, id: number, { text, leader }: Reason): Reason {
  const { work } = decision
  const resource = resourceAt(work, id)
  const [name, node] = [longName(resource), hostName(work, resource.place)]
  const now = currentLocationText(work, id)
  const runs = (where: string): string => (now ? `${name} is to run ${where} (now ${now})` : `${name} runs ${where}`)
  if (node === undefined) return { text: `${runs('nowhere')}: ${text}.`, leader }
  const start = actionsFor(work, id).find(one => one.task === 'Start' && !one.runnable && !one.optional)
  if (!start || !resource.managed) return { text: `${runs(`on ${node}`)}: ${text}.${promotionText(work, id)}`, leader }
  const awaited = start.reason && 'action' in start.reason ? work.actions.at(start.reason.action)?.resource : undefined
  return {
    text: `${name} cannot start on ${node}: it is blocked ${start.reason ? `due to ${causeText(start.reason, decision)}` : blockedText(work)}.`,
    leader: typeof awaited === 'number' && resourceAt(work, awaited).sort === 'Primitive' ? awaited : undefined,
  }
}

/** Describes the current location, unless the resource is already healthy where it is assigned. */
function currentLocationText(work: SchedulerState, id: number): string | undefined {
  const { active, place, failed } = resourceAt(work, id)
  const hosts = [...active].map(host => hostAt(work, host))
  if (hosts.length === 0) return place === null ? undefined : 'stopped'
  if (hosts.length === 1 && active.at(0) === place && !failed && !hosts[0]?.unclean) return undefined
  const names = listText(hosts.map(one => (one.unclean ? `unclean node ${one.name}` : one.name)))
  return `${failed ? 'failed ' : ''}on ${names}`
}

function blockedText(work: SchedulerState): string {
  const unclean = work.hosts.items.filter(one => one.unclean).map(one => one.name)
  return `by an unrunnable action${unclean.length === 0 ? '' : ` (not fenced yet: ${listText(unclean)})`}`
}

function promotionText(work: SchedulerState, id: number): string {
  const family = lineage(work, id)
  const chosen = work.chosen.items.findLast(one => family.includes(one.resource))
  if (!chosen) return ''
  const { next, target } = resourceAt(work, id)
  const score = `its promotion score is ${scoreText(chosen.score)}`
  if (next === promoted) return ` It is chosen for promotion: ${score}.`
  if (target === unpromoted) return ' It is not promoted: its target-role is Unpromoted.'
  return ` It is not promoted: ${score}${chosen.score < 0 ? ', and 0 or more is needed' : ''}.`
}
