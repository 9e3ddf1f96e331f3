import type { Planned } from '../../../../gen/cluster/messages.ts'
import type { Job } from '../../../../gen/cluster/outcomes.ts'
import { infinity } from '../../../../gen/policy/scores.ts'
import { type SchedulerState, stopped, type Task } from '../../../../gen/policy/state.ts'
import { failCountOn, historyOn } from '../../../../gen/policy/unpack/failures.ts'
import { causeText } from '../../../policy/causes.ts'
import { actionAt, actionsFor, hostName, resourceAt } from '../../../policy/lookup.ts'
import { longName } from '../../../policy/names.ts'
import { changeOf } from '../../../policy/summary.ts'
import { rejectionsOf } from '../../../policy/why/comparison.ts'
import { resultText } from './log-texts.ts'

/** Limits the log lines of one transition, since the token waits while they are formatted. */
const maxExplained = 50
const maxObstacles = 3
const changing: readonly Task[] = ['Start', 'Stop', 'Promote', 'Demote', 'MigrateFrom']

/** A line of the log, with what it says. A `failure` repeats a failed action, and a `summary` counts the omitted changes. */
export interface DecisionLine {
  readonly text: string
  readonly kind: 'failure' | 'note' | 'fencing' | 'change' | 'obstacle' | 'summary'
  /** `subject` is the name of the resource or node that `verb` applies to. */
  readonly verb?: string
  readonly subject?: string | undefined
  readonly why?: string | undefined
  /** The configuration asks for this stop. */
  readonly isIntended?: boolean
}

/** Log lines for the decisions of a transition, with their reasons and the failures that caused them. */
export function decisionLines({ transition: { work, synapses }, host, deferred }: Planned): DecisionLine[] {
  const actions = synapses.items.flatMap(({ action }) => (deferred.has(action) ? [] : actionAt(work, action)))
  const fencings = actions.flatMap(({ task, key, host: target, reason }): DecisionLine[] => {
    if (task !== 'Fence' || key.moment === 'on') return []
    const [subject, why] = [hostName(work, target), reason ? causeText(reason, { work }) : undefined]
    return [
      { kind: 'fencing', verb: 'fence', subject, why, text: `decided to fence ${subject}${why ? `: ${why}` : ''}` },
    ]
  })
  const changed = [
    ...new Set(actions.flatMap(({ task, resource }) => (resource !== null && changing.includes(task) ? resource : []))),
  ].filter(id => resourceAt(work, id).sort === 'Primitive')
  // Active resources come first, since a plain start needs the least explanation.
  const isNew = (id: number): number => Number(resourceAt(work, id).active.size === 0)
  const explained = changed.sort((a, b) => isNew(a) - isNew(b) || a - b).slice(0, maxExplained)
  const more = changed.length - explained.length
  const untouched = work.resources.items
    .flatMap(({ sort, blocked, ignoresFailures }, id) =>
      sort === 'Primitive' && (blocked || ignoresFailures) ? id : [],
    )
    .slice(0, maxExplained)
  return [
    ...[...new Set([...explained, ...untouched])].flatMap(id => failureLines(work, id, host)),
    ...untouched.flatMap(id => lineOf('note', inactionLine(work, id))),
    ...fencings,
    ...explained.flatMap(id => changeLine(work, id) ?? []),
    ...explained.flatMap(id => lineOf('obstacle', obstacleLine(work, id), resourceAt(work, id).name)),
    ...(more > 0 ? lineOf('summary', `the transition changes ${more} more resources`) : []),
  ]
}

function lineOf(kind: DecisionLine['kind'], text: string | undefined, subject?: string): DecisionLine[] {
  return text === undefined ? [] : [{ kind, text, subject }]
}

/** A failure on this node is omitted, because it was logged when the operation ended. */
function failureLines(work: SchedulerState, id: number, here: number): DecisionLine[] {
  const { name, failed, ignoresFailures, active, threshold } = resourceAt(work, id)
  if (!failed && !ignoresFailures) return []
  return active.items.flatMap(host => {
    const node = hostName(work, host)
    const last = historyOn(work, id, host).items.findLast(one => one.latest)
    if (!last) return []
    const { task, interval, expected, status, code } = last
    const counted = work.cib.nodes.at(host)?.failures.items
    const reason = counted?.find(one => one.name === name && one.task === task && one.interval === interval)?.reason
    const { count } = failCountOn(work, id, host)
    const text = resultText({ name, task, interval, expected } as Job, { status, code, ...(reason && { reason }) })
    const limit = threshold < infinity ? ` of ${threshold}` : ''
    return [
      ...(host === here || text === undefined ? [] : lineOf('failure', `on ${node}, ${text}`)),
      ...(threshold > 0 && count >= threshold && task !== 'stop' && !ignoresFailures
        ? lineOf('note', `${name} has reached its migration threshold${limit} on ${node}`)
        : []),
    ]
  })
}

/** Says why the cluster does nothing about a resource. */
function inactionLine(work: SchedulerState, id: number): string | undefined {
  const { name, blocked, failed, active } = resourceAt(work, id)
  if (active.size === 0) return undefined
  if (!blocked) return `the failure of ${name} is ignored`
  const why = active.size > 1 ? `: it is active on ${active.size} nodes` : failed ? ' until a cleanup' : ''
  return `${name} is blocked on ${active.items.map(host => hostName(work, host)).join(' and ')}${why}`
}

function changeLine(work: SchedulerState, id: number): DecisionLine | undefined {
  const what = changeOf(work, id)
  if (what === undefined) return undefined
  const resource = resourceAt(work, id)
  const verb = what.toLowerCase()
  const isIntended =
    resource.place === null && (resource.removed || resource.target === stopped || work.options.stopAll)
  const decided = (where: string, why: string | undefined): DecisionLine => {
    const text = `decided to ${verb} ${longName(resource)} ${where}${why ? `: ${why}` : ''}`
    return { kind: 'change', verb, subject: resource.name, why, isIntended, text }
  }
  const source = what === 'Stop' ? resource.dangling.at(0) : undefined
  if (source !== undefined && resource.place !== null)
    return decided(`on ${hostName(work, source)}`, 'it has migrated from there')
  const from = resource.active.at(0)
  const [old, next] = [hostName(work, from), hostName(work, resource.place)]
  const where = what !== 'Stop' && old && next && old !== next ? `from ${old} to ${next}` : `on ${old ?? next}`
  return decided(where, from === undefined ? undefined : reasonFor(work, id, from))
}

/** Says why a resource is stopped rather than moved, unless the reason for its stop holds on the other nodes too. */
function obstacleLine(work: SchedulerState, id: number): string | undefined {
  const resource = resourceAt(work, id)
  const { name, place, active, device, removed, target } = resource
  if (place !== null || active.size === 0 || device || longName(resource) !== name) return undefined
  if (removed || target === stopped || work.options.stopAll || !work.cib.quorate) return undefined
  const all = rejectionsOf(work, id)
  const others = all.filter(({ host }) => !active.items.includes(host))
  if (others.length === 0 || all.every(({ text }) => text === all[0]?.text && !text.startsWith('the node')))
    return undefined
  const reasons = others.slice(0, maxObstacles).map(({ host, text }) => {
    const node = hostName(work, host)
    return text.startsWith('the node') ? node + text.slice('the node'.length) : `on ${node}, ${text}`
  })
  return `no other node can run ${name}: ${reasons.join('; ')}${others.length > maxObstacles ? '; …' : ''}`
}

function reasonFor(work: SchedulerState, id: number, from: number): string | undefined {
  const { place, target, removed, failed, active, device } = resourceAt(work, id)
  const cause = actionsFor(work, id).find(one => changing.includes(one.task) && !one.optional && one.reason)?.reason
  if (cause?.kind === 'NoQuorum') return 'the partition has no quorum'
  const migrates = actionsFor(work, id).some(one => one.task === 'MigrateFrom')
  if (active.size > 1 && place !== null && !failed && !migrates)
    return `${device ? 'this fence device' : 'it'} is active on ${active.items.map(host => hostName(work, host)).join(' and ')}`
  if (place === from) return failed ? 'it has failed' : cause ? causeText(cause, { work }) : undefined
  if (removed) return 'it is no longer configured'
  if (target === stopped) return 'its target-role is Stopped'
  if (work.options.stopAll) return 'stop-all-resources is set'
  return rejectionsOf(work, id)
    .find(one => one.host === from)
    ?.text.replace(/^the node/, () => hostName(work, from) ?? '')
}
