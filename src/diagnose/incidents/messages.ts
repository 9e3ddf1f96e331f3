import { daemon } from '../facts/describe.ts'
import {
  type Fact,
  type FactKind,
  followsInLog,
  lastTime,
  minute,
  resultOf,
  second,
  unnamedHost,
} from '../facts/fact.ts'
import { isOfCluster } from '../facts/match.ts'
import { aspects } from '../state/aspects.ts'
import type { Claim } from '../state/claims.ts'
import type { State } from '../state/state.ts'
import type { Account, Narrator } from './account.ts'
import { isOfProxmox } from './commands.ts'
import { orderIn } from './fencing.ts'
import { claim, essential, isKnownFault, overSince, quoting, say, timed } from './sentences.ts'

// Errors and warnings that change no aspect of the state. They are incidents of their own, or are quoted beside another.

/** Presents the messages of one host within a minute. The first of the gravest leads, since the others usually follow from it. */
export const messageAccount: Narrator = ({ first, last, facts }, state) => {
  const known = facts.find(isKnownFault) ?? facts.find(one => one.explanation)
  const isHarmless = facts.every(one => successAfter(one, state))
  const passed = isHarmless && ({ severity: 'note', end: successAfter(known ?? first, state) } as const)
  if (known?.explanation) {
    const { text, severity } = known.explanation
    const later = facts.findLast(one => isKnownFault(one) && one.explanation?.text !== text)
    const unknown = facts.filter(one => !one.explanation)
    const meaning = [[faultOf('The log also has', later), quoting('At that time the log also has', unknown)]]
    const [, placed] = /placed (constraint '.*')/.exec(known.reason ?? '') ?? []
    const end = placed && state.all('remark', {}, lastTime(last)).find(one => one.reason?.endsWith(`Removed ${placed}`))
    const removed = end && { end, outcome: [say`${overSince(end, first)} ${end}.`] }
    return { event: say`${known}`, severity, meaning, ...passed, ...removed }
  }
  const what = first.kind === 'error' ? 'an error' : 'a warning'
  const event = claim(`${daemon(first)} on ${first.host} logged ${what} that Muster does not know`, first)
  const advice = ['If something went wrong at that time, look this message up, and add the logs of the other nodes.']
  return { event, reasons: [essential(quoting('The log has', facts))], advice, ...passed }
}

/** Agents warn during a probe, and while they wait for their service. A start or promotion that succeeds shows that it was harmless. */
function successAfter({ kind, resource, node, at }: Fact, state: State): Fact | undefined {
  const done = kind === 'agent-warning' ? state.all('operation-done', { resource, node }, at, at + minute) : []
  return done.find(({ action }) => action === 'start' || action === 'promote')
}

/** Quotes the errors around the onset of an incident, and the warnings that name its subject. They may have the cause that was not found. */
export function messagesBefore(head: Account, state: State): Claim {
  const { onset, period } = head
  const isOfHost = ({ kind, host, program }: Fact) =>
    kind === 'error' || (host === onset.host && !program.endsWith(')'))
  const recent = state.all(['error', 'warning'], {}, onset.at - 10 * minute, period.first.at + 5 * second)
  const concerns = (one: Fact) => mentions(one, head) || (isOfCluster(one.program) && isOfHost(one))
  const isEffect = (one: Fact) => (onset.kind === 'cannot-start' ? one.order > onset.order : followsInLog(one, onset))
  const isOfLastRun = (one: Fact) =>
    state.first('started', { host: one.host }, lastTime(one) + second, onset.at - 5 * second)
  const near = recent.filter(one => lastTime(one) >= onset.at - minute && !isEffect(one) && !isOfLastRun(one))
  return quoted(
    onset.told.time ? 'At about that time, the logs have' : 'Perhaps unrelated, the logs also have',
    near.filter(concerns),
  )
}

/** Quotes the last error or warning that names the subject after an incident. After its end, only a known fault is quoted. */
export function messageAfter(head: Account, state: State): Claim {
  const { last, end } = head.period
  if (head.outcome.some(({ open }) => open)) {
    const later = state.all(['error', 'warning'], {}, last.at + 6 * second, lastTime(last) + 10 * minute)
    return quoted('Later, the logs have', later.filter(one => mentions(one, head)).slice(-1))
  }
  const errors = end ? state.all('error', {}, end.at, end.at + minute).filter(({ order }) => order > end.order) : []
  const fault = errors.find(one => isKnownFault(one) && mentions(one, head))
  return faultOf('But then the log has', fault)
}

function faultOf(lead: string, fact: Fact | undefined): Claim {
  return claim(`${lead} "${fact?.reason}". ${fact?.explanation?.text}`, fact)
}

function quoted(lead: string, facts: readonly Fact[]): Claim {
  const { text, from } = quoting(lead, facts)
  return { text: from.some(one => one.explanation) ? text : text.replace(/\.$/, ', which Muster does not know.'), from }
}

function mentions({ reason = '' }: Fact, { period: { first } }: Account): boolean {
  const replica = first.kind === 'peer-disconnected' ? first.name?.replace(/^drbd |\/\d+$/g, '') : undefined
  return reason.split(/[^\w.-]+|\.(?!\w)/).includes(first.resource ?? replica ?? first.node)
}

const ofHost = (['memory', 'storage', 'kernel', 'card'] as const).flatMap(aspect => aspects[aspect].bad)
export const hostTroubles: readonly FactKind[] = ['administered', ...ofHost, 'clock-stepped', 'backup', 'load']

/** Whether an error is only the output of an agent that the result of its operation repeats. */
function isReasonOfFailure({ reason = '', host, at }: Fact, state: State): boolean {
  const failures = state.all('operation-failed', { host }, at, at + second).map(resultOf)
  return failures.some(({ resource, action, why }) => reason === `${resource} ${action}: ${why}`)
}

/** Finds trouble of the host, or else an error, shortly before the first event of an incident. */
export function possibleCause(path: readonly [Account, ...Account[]], state: State): Claim | undefined {
  const { period, onset } = path.at(-1) ?? path[0]
  const { aspect, first, facts } = period
  const { at } = onset
  // Errors around these are their effects.
  if (/^(?:memory|foreign|error|warning|status)$/.test(aspect)) return undefined
  const cited = path.flatMap(one => [
    ...one.period.facts,
    ...one.event.from,
    ...one.reasons.flatMap(({ from }) => from),
  ])
  const earliest = cited.find(one => one.kind === 'peer-disconnected' && followsInLog(onset, one)) ?? onset
  const said = new Set(cited.flatMap(({ kind, reason }) => (kind.startsWith('agent-') && reason) || []))
  const isNew = (one: Fact) => !cited.includes(one) && !said.has(one.reason ?? '') && !followsInLog(one, earliest)
  const hasTimedOut = facts.some(({ kind }) => kind === 'operation-timeout')
  // Load explains neither a request nor an error that the agent gives a reason for.
  const isExplained =
    /^(?:shutdown|plan)$/.test(aspect) ||
    orderIn(period) ||
    (!hasTimedOut && facts.some(one => resultOf(one).why && aspect === 'operation'))
  const hostsFor = (kind: FactKind) =>
    kind === 'load' && isExplained ? [] : [kind !== 'load' && period.node, first.node, unnamedHost]
  const earlier = (kind: FactKind) =>
    state.all(kind, {}, at - 60 * minute, at).filter(one => hostsFor(kind).includes(one.host) && isNew(one))
  const [trouble] = hostTroubles.flatMap(kind => earlier(kind).findLast(one => lastTime(one) >= at - 2 * minute) ?? [])
  // By default the kernel reports a task two to four minutes after it began to hang.
  const related =
    (aspect !== 'storage' && trouble) ||
    (hasTimedOut && state.first('task-hung', { host: first.node }, at, at + 4 * minute))
  if (related) return say`Possibly related: ${related}${related.at < at - 2 * minute ? timed('since', related) : ''}.`
  // An error is unlikely to be the cause if the host logged it before its cluster started, or already long before.
  const start = state.all('started', { host: first.node }, -Infinity, at - 5 * second).at(-1)
  const errors = earlier('error')
    .filter(
      one =>
        [first.node, unnamedHost].includes(one.host) && one.order > (start?.order ?? -1) && one.order < first.order,
    )
    .filter(one => !(aspect === 'quorum' && isOfProxmox(one)) && !isReasonOfFailure(one, state))
  const wording = ({ reason = '' }: Fact) => reason.replace(/\d+/g, '')
  const chronic = new Set(errors.filter(one => one.at < at - 10 * minute).map(wording))
  const spans = facts.map(({ span = '' }) => Number.parseInt(span, 10) * (/\ds$/.test(span) ? second : 1) || 0)
  const since = at - 30 * second - Math.max(0, ...spans)
  const fresh = errors.filter(one => lastTime(one) >= since && !chronic.has(wording(one)))
  const ranked = [...fresh.filter(isKnownFault), ...(aspect === 'storage' || cited.some(one => one.unit) ? [] : fresh)]
  const error = ranked.find(({ reason }) => reason?.includes(first.resource ?? '')) ?? ranked[0]
  return error && say`Possible cause${error.explanation ? '' : ', in a message that Muster does not know'}: ${error}.`
}
