import { duration } from '../duration.ts'
import { nodeList } from '../facts/describe.ts'
import { type Fact, isOfFenceDevice, minute, second, skew, unnamedHost } from '../facts/fact.ts'
import type { Claim } from '../state/claims.ts'
import { factOf, type Period } from '../state/periods.ts'
import type { State } from '../state/state.ts'
import type { Draft, Narrator } from './account.ts'
import { commandsFor, ofProxmox } from './commands.ts'
import { resumptionAfter, strandedOn, takeoverAfter } from './recovery.ts'
import { claim, lasting, say, timed } from './sentences.ts'

/** Pacemaker respawns these on a node that keeps running. */
const subdaemon = /^(?:pacemaker-\w+|crmd|pengine|lrmd|cib|attrd|stonith-ng)$/

const forced: Draft = {
  reasons: [
    'It had waited for all nodes (wait_for_all), and no new ring is logged. Unless lines are missing, an operator ended the wait or lowered the expected votes, or a quorum device voted.',
  ],
  advice: ['Make sure that the absent nodes were down at that time, or check any shared data for damage.'],
}

/** Tells a loss of quorum from a start without it, which is normal until enough nodes have joined. */
export const quorumAccount: Narrator = (period, state, { cause, outcome: unknown }) => {
  const { node, first, last, end } = period
  const commands = commandsFor(first, state)
  const advice = [lasting(period, `See ${commands.votes} for the missing votes, and start or reconnect those nodes.`)]
  const meaning = [lasting(period, commands.inquorate)]
  // The log of a peer may continue after that of this node has ended.
  const joins = end ? [] : state.all('node-joined', { node }, last.at + (factOf(period, 'quorum-lost') ? skew : 0))
  const joined = joins.find(({ host, program }) => host !== node && program !== 'status')
  const met = `${joined?.host} saw ${node} as a member${timed('at', joined)}`
  const isRegained = joined && hasQuorum(joined, state)
  const quorate = state.all(['node-joined', 'quorum-gained'], { node, program: 'status' }).find(({ why }) => why)
  const well = !end && say`Yes, if the status is newer: ${quorate}.`
  const likely = isRegained && claim(`Most likely: ${met}, and had quorum.`, joined)
  const outcome = [[well, likely, ...unknown], !likely && claim(`But ${met}.`, joined)]
  // A start ends the shutdown before it.
  const isAsked = cause?.aspect === 'shutdown' && (cause.end?.order ?? Infinity) > first.order
  const common = { cause, isAsked, advice, meaning, outcome }
  return factOf(period, 'quorum-lost') ? lossOfQuorum(period, state, common) : startWithoutQuorum(period, state, common)
}

/** The parts that both accounts share. */
interface Common extends Required<Pick<Draft, 'cause' | 'advice' | 'meaning' | 'outcome'>> {
  /** The cause is a shutdown that was still in progress. */
  readonly isAsked: boolean
}

function lossOfQuorum(period: Period, state: State, { cause, isAsked, advice, meaning, outcome }: Common): Draft {
  const { node, first, end } = period
  // The last nodes of a cluster that is stopped one by one lose quorum before their turn.
  const isLastToStop =
    cause?.aspect === 'membership' &&
    state.causeAmong('shutdown', cause.first.node, first.at) &&
    state.first('node-shutdown', { node }, first.at, Math.min(first.at + minute, end?.at ?? Infinity))
  const device = state.causeAmong('qnetd', node, first.at, 10 * minute)
  const reload = cause ? undefined : state.first('reloaded', { host: node }, first.at - 2 * second, first.at)
  const others = state
    .all('quorum-lost', {}, first.at - skew, first.at + skew)
    .filter(({ host }) => host !== node && ![host, node].includes(unnamedHost))
  const isSilent =
    state.first('operation-done') && state.all('planned', { node }, first.at - 10 * second).every(isOfFenceDevice)
  const added = `It came with a reload of corosync.conf, which may have added a node${end ? ': quorum then waits until that has joined' : ' that has not joined'}.`
  return {
    advice,
    outcome: [
      ...outcome,
      takeoverAfter(period, state),
      end?.program !== 'status' && resumptionAfter(end, state),
      cause?.aspect === 'membership' && strandedOn(cause.first.node, period, state),
    ],
    // The other stacks log what they stop, unless it ran on the lost nodes.
    meaning: [
      claim(`So did ${nodeList(others.map(({ host }) => host))}.`, ...others),
      earlierLosses(period, cause, state),
      ...(commandsFor(first, state) === ofProxmox || isSilent ? meaning : []),
    ],
    reasons: [device !== cause && say`At that time ${device?.first}.`, claim(added, reload)],
    covers: device ? [device] : [],
    ...((isAsked || isLastToStop) && !device && { severity: 'note' }),
    ...(reload && end && { severity: 'change' }),
  }
}

function startWithoutQuorum(period: Period, state: State, { cause, isAsked, advice, meaning, outcome }: Common): Draft {
  const { node, first, end } = period
  const starts = state.all(['started', 'daemon-started', 'boot'], { host: node }, first.at - 2 * minute, first.at)
  const start =
    starts.findLast(({ kind }) => kind === 'started') ?? starts.find(({ name = '' }) => !subdaemon.test(name))
  const how = end ? ` for ${duration(end.at - first.at)}` : ''
  const event = claim(`${node} started, and had no quorum${how}`, first, start)
  const shown = state.all('reported').find(one => !one.outdated && one.topic === 'no-quorum')
  const loopback = state.all('reported').find(one => one.problem?.kind === 'loopback')
  const waits = factOf(period, 'waits-for-all')
  const isOrdinary = end ? start || waits || isAsked || end.at - first.at < minute : isAsked
  const reason = [
    !end && claim(`${loopback?.reason}`, loopback),
    waits?.name && say`${waits}.`,
    claim('After a start, wait_for_all withholds quorum until all nodes have been members at once.', waits),
    claim('A node that starts has no quorum until enough others have joined it.', start),
    !end && !cause && claim(`In the status, ${shown?.problem?.detail}`, shown),
  ]
  const foreign = end ? undefined : state.causeAmong(['foreign', 'no-ring'], node, first.at + 10 * second)
  const account = { meaning, reasons: [reason], outcome, advice, ...(start && { event, cause: foreign }) }
  const ring =
    waits && end?.program === 'corosync' && state.all('ring', { host: node }, first.at - skew, end.at + skew).at(-1)
  if (ring && ring.ring?.members?.length === 1 && ring.at < end.at - 5 * second)
    return { ...account, event: claim(`${node} became quorate alone`, end, ring), severity: 'possible', ...forced }
  return isOrdinary ? { ...account, severity: 'note' } : account
}

/** Names the nodes whose votes were missing already when the last one was lost. */
function earlierLosses({ node, first }: Period, cause: Period | undefined, state: State): Claim {
  const before = cause?.aspect === 'membership' ? cause.first.at - skew : -Infinity
  const absent = state.current('membership', first.at, Infinity, node)
  const losses = absent
    .filter(one => one.first.at < before && !one.end && one.first.node !== cause?.first.node)
    .map(one => one.first)
  const isOrderly = losses.every(one => state.causeAmong('shutdown', one.node, one.at, 10 * minute))
  const names = nodeList(losses.map(one => one.node))
  return claim(
    `${names} had ${isOrderly ? 'been shut down' : 'left'} before${timed('at', losses.at(-1)).replace(' at', ', at')}.`,
    ...losses,
  )
}

/** Whether the host that saw a node join then gained quorum, or logged no lack of it and had all the nodes that were ever lost. */
function hasQuorum({ host, at }: Fact, state: State): boolean {
  if (state.first('quorum-gained', { host }, at, at)) return true
  const members = state.first('ring', { host }, at, at)?.ring?.members ?? []
  const named = state.all('ring').flatMap(({ ring }) => [...(ring?.members ?? []), ...(ring?.left ?? [])])
  return (
    members.length > 2 && named.every(id => members.includes(id)) && !state.causeAmong('quorum', host, at, Infinity)
  )
}
