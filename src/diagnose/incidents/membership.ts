import { daemon, nodeList } from '../facts/describe.ts'
import { type Fact, type FactKind, isMarker, minute, second, skew, upAgain } from '../facts/fact.ts'
import { pacemaker } from '../facts/wordings/pacemaker.ts'
import { peerIsGone } from '../meanings/reasons.ts'
import { type Claim, supports } from '../state/claims.ts'
import { factOf, type Period } from '../state/periods.ts'
import type { State } from '../state/state.ts'
import type { Draft, Narrator } from './account.ts'
import { mayBeFenced, orderIn, reasonIn } from './fencing.ts'
import { recoveryOf } from './recovery.ts'
import { claim, open, timed, unless } from './sentences.ts'
import { linkEvidence, type Symptoms, symptomsOf } from './symptoms.ts'

/** What the logs of a lost node, or the events before its loss, show. Losses with an equal `fate` are reported together. */
type Fate = Draft & { readonly fate: string }

const signs: readonly FactKind[] = ['contact-lost', 'token-late', 'link-down']

/** Explains why a host lost other nodes: from their own logs if possible, and otherwise from its symptoms. */
export const membershipAccount: Narrator = (period, state) => {
  const { node: host, first } = period
  const fates = new Map(state.near('membership', first.at, skew, host).map(one => [one, fateOf(one.first, state)]))
  // The nodes without a log are taken to be on the other side of a partition, if there is one.
  const split = [...fates.values()].find(one => one.fate === 'partitioned')
  for (const [one, { fate }] of fates) if (split && fate === 'unknown') fates.set(one, split)
  const { fate, ...found } = fates.get(period) ?? { fate: 'unknown' }
  const together = [...fates.keys()].filter(one => fates.get(one)?.fate === fate)
  const losses = together.map(one => one.first)
  // Corosync's ids and the cluster manager's names may not have been connected.
  const numbered = losses.filter(({ node }) => /^node \d+$/.test(node))
  const isDoubled = losses.filter(({ value }) => value === undefined).length >= numbered.length
  const lost = losses.filter(one => !(isDoubled && numbered.includes(one))).map(({ node }) => node)
  const symptoms = symptomsOf(host, losses, state)
  const isSameChange = ({ node, first: loss, end }: Period) =>
    (end?.at ?? Infinity) >= (symptoms.first ?? first).at - skew &&
    loss.at <= (period.end?.at ?? Infinity) + skew &&
    (lost.includes(loss.node) || (lost.includes(node) && (loss.node === host || fate === 'partitioned')))
  const views = [...together, ...state.near('membership', first.at, minute / 2).filter(isSameChange)]
  const effects = state
    .near(['link', 'restart'], first.at, 2 * minute)
    .filter(one => !one.relapses && isSameChange(one))
  const plans = state.all('planned', { node: first.node }, first.at, first.at + minute / 2)
  const recovery = recoveryOf(first, plans, state, first.node)
  const seen = fate === 'unknown' ? fromSymptoms(first, lost, symptoms, state) : {}
  const own = (fate === 'silent' ? together.slice(0, 3) : [period]).flatMap(one => fates.get(one)?.reasons ?? [])
  const isPlanned = found.cause?.aspect === 'shutdown' || seen.severity === 'change'
  const text = isPlanned ? `${nodeList(lost)} left the cluster` : `${host} lost contact with ${nodeList(lost)}`
  return {
    event: claim(text, ...losses),
    onset: symptoms.first ?? first,
    meaning: [quorumAfter(first, state), fate === 'unknown' && !symptoms.first && mayBeOrderly(first, state)],
    ...recovery,
    ...seen,
    ...found,
    ...(fate === host && { outcome: [...recovery.outcome, mayBeFenced(first, state)] }),
    reasons: [...(seen.reasons ?? []), ...own],
    covers: [...views, ...effects, ...views.flatMap(one => state.current('token', one.first.at, 2 * minute, one.node))],
    evidence: [...symptoms.links, symptoms.token, ...recovery.evidence],
  }
}

function fateOf(loss: Fact, state: State): Fate {
  const { node, host, at } = loss
  const { first: onset = loss, since } = symptomsOf(host, [loss], state)
  const fencing = state.near('fencing', at, Infinity, node).findLast(one => precedes(one, onset, loss))
  const follows = claim(`The loss of ${node} follows from its fencing, and is not the cause of it.`, fencing?.first)
  if (fencing) return { fate: node, cause: fencing, reasons: [follows] }
  const own = state.causeAmong(['corosync', 'reset'], node, Math.min(at, onset.at + skew), minute)
  if (own) return { fate: node, cause: own, stated: true }
  const shutdown = state.causeAmong('shutdown', node, at, 10 * minute)
  if (shutdown && (!shutdown.end || shutdown.end.at >= onset.at)) return { fate: node, cause: shutdown, stated: true }
  // A pause is logged at its end, and must overlap the time between the first symptom and the loss.
  const overlaps = ({ at: end, span = '' }: Fact) =>
    end > since && end >= onset.at - minute / 4 && end - Number.parseFloat(span) <= at
  const stall = state.periods('stall').find(one => [node, host].includes(one.node) && one.facts.some(overlaps))
  return stall ? { fate: stall.node, cause: stall } : ownFate(loss, onset, since, state)
}

/** Reads the lost node's own log from the previous change of the membership, at `since`, until its next start. */
function ownFate(loss: Fact, onset: Fact, since: number, state: State): Fate {
  const { node, host, at } = loss
  const all = state.all('any', { host: node }, onset.at - 60 * minute)
  const lines = all.filter(({ kind }) => kind !== 'error' && kind !== 'node-id' && kind !== 'agent-type')
  const isBoot = (one: Fact) => /^(?:boot|zeros)$/.test(one.kind) && upAgain(one) > since
  // pacemaker.log lacks the start of corosync.
  const isStart = (one: Fact) =>
    (one.kind === 'started' || (one.kind === 'daemon-started' && one.name === 'Pacemaker')) &&
    one.at > Math.max(since, onset.at - 10 * second)
  const restart = lines.find(one => isBoot(one) || isStart(one))
  const before = restart ? lines.slice(0, lines.indexOf(restart)) : lines
  const recent = before.filter(one => one.at > since && one.at > onset.at - minute / 4 && one.at < at + minute / 2)
  const mirror = recent.find(one => one.kind === 'node-lost' && one.node === host)
  // A stalled host has its symptoms only when it runs again, and so later than the other side.
  const isShared = (one: Fact) => signs.includes(one.kind) && state.first(signs, { host }, one.at - skew, one.at + skew)
  // A link that both hosts have lost shows only the trouble of a third node.
  const isOfThird = (one: Fact) =>
    one.kind === 'link-down' && state.first(one.kind, { host, node: one.node }, at - 2 * minute, at)
  // A timestamp without a fraction may stand for the end of its second.
  const sign = recent.find(one => isShared(one) && !isOfThird(one) && one.at + (one.at % second ? 0 : second) <= at)
  if (sign || mirror) return partition(loss, sign, mirror, state)
  const last = before.at(-1)
  const alive = before.find(
    one => one.at > (one.program.endsWith(')') ? onset.at : at) + skew && one.at < at + minute / 2,
  )
  const running = `${node} was still logging${timed('at', alive)}: unless its clock differs or lines are missing, its host kept running, and the network or its corosync failed.`
  if (alive && (!restart || alive.at <= at + skew)) return { fate: 'unknown', reasons: [claim(running, alive)] }
  // The last line of a file may lack the fraction that those before it have.
  const isAtEnd = last && before.some(one => isMarker(one) && one.at >= last.at - (last.at % second))
  if (!last || last.at > onset.at + second || !(restart ?? isAtEnd)) return { fate: 'unknown' }
  // Other programs would have reported the end of corosync.
  const isOfDaemon =
    before.every(({ program }) => program === last.program) && /^(?:muster|corosync)$/.test(last.program)
  const text = `The log of ${node} breaks off before that: unless lines are missing, it was reset, lost power, crashed or hung${isOfDaemon ? `, or ${daemon(last)} was killed there` : ''}.`
  const advice = `Read ${isOfDaemon ? `the journal of ${node}. If that breaks off too, read ` : ''}the event log of the management controller or hypervisor of ${node}, and look for a crash dump.`
  return { fate: 'silent', reasons: [claim(text, last)], advice: [claim(advice, last)] }
}

/** Whether a fencing was in progress before the first symptom of a loss, and so explains it. */
function precedes(fencing: Period, onset: Fact, loss: Fact): boolean {
  const given = reasonIn(fencing)
  const hasOwnReason = orderIn(fencing) || (given && !peerIsGone.test(given.why ?? given.reason ?? ''))
  // Another host's clock may differ, so its lines count only if the fencing has a reason other than a loss.
  const last = fencing.facts.findLast(one => one.order < onset.order && (hasOwnReason || one.host === loss.host))
  if (!last || !/^fence(?:d|-(?:wanted|requested|delayed|awaited|written|received))$/.test(last.kind)) return false
  if (onset.at - last.at > (last.kind === 'fenced' ? minute / 2 : 3 * minute)) return false
  return factOf(fencing, 'fenced', 'fence-requested', 'fence-written', 'fence-received') !== undefined
}

/** The lost node kept running. One that was stalled loses the others too, but has no symptom until it runs again. */
function partition(loss: Fact, sign: Fact | undefined, mirror: Fact | undefined, state: State): Fate {
  const { node, host, at } = loss
  const reason = !sign
    ? 'Both sides kept running and lost each other: the network failed, or one side was stalled.'
    : mirror
      ? 'The nodes were partitioned: both sides kept running and lost each other, which points to the network.'
      : `${node} kept running and lost contact at the same time, which points to the network.`
  // If only the path to a third node has failed, Totem may drop this one too.
  const downs = state.all('link-down', { host }, at - minute / 2, at + 10 * second)
  const down = downs.find(one => one.node === node) ?? downs.findLast(one => one.node !== host)
  const advice = `Check the switches and firewalls between ${nodeList([host, down?.node ?? node])}${timed('around', sign ?? loss)}. A further link on another network (\`ring1_addr\`) survives the failure of one.`
  const cause = state.causeAmong('card', node, at) ?? state.causeAmong('card', host, at)
  return { fate: 'partitioned', cause, reasons: [claim(reason, sign, mirror)], advice: [claim(advice, sign, mirror)] }
}

/** Explains a loss from the view of one remaining node. */
function fromSymptoms(loss: Fact, lost: string[], symptoms: Symptoms, state: State): Draft {
  const { host, node, at } = loss
  const { first = loss, since, links } = symptoms
  const who = nodeList(lost)
  const change = state.all('ring', { host }, at - skew, at).find(({ ring }) => ring?.left?.length)
  const { id, synced, failed } = change?.ring ?? {}
  const text = `No token timeout and no missed leave message is logged: unless lines are missing, corosync on ${who} was stopped in an orderly way.`
  const from = Math.max(at - minute / 2, since + second)
  const left = unless([['gap', 'unlinked'], { host }, from, at - second], text, change)
  if (id && synced && !failed && !symptoms.first && supports(state, left))
    return { severity: 'change', reasons: [left] }
  const names = new Set(state.all(['link-down', 'link-up'], { host }).map(({ name }) => name))
  const card = state.causeAmong('card', host, first.at, minute)
  const packets = state.causeAmong('packets', host, at, minute)
  const readLog = `Read the log of ${who}${timed('around', first)}: it shows whether the network or the host failed.`
  const unread: Claim = { ...unless(['any', { host: node }, at - minute, at + minute], readLog, loss), open: true }
  const addLink = `Only link ${links[0]?.name} is logged: a second one on another network (\`ring1_addr\`) survives the failure of one.`
  return {
    cause: card ?? (packets?.main.kind === 'receive-failed' ? packets : undefined),
    reasons: [packets?.main.kind === 'receive-failed' ? [] : linkEvidence(loss, lost, symptoms, state)],
    advice: [
      !card && [
        supports(state, unread) && uselessLog(loss, first, state),
        unread,
        `Check the network and the load of ${who} then.`,
      ],
      names.size === 1 && claim(addLink, links[0]),
    ],
  }
}

/** Says why a log that was given does not show what happened to a lost node. */
function uselessLog({ node, host, at }: Fact, onset: Fact, state: State): Claim {
  const own = state.all('any', { host: node })
  const nearest = own.find(one => one.at > at) ?? own.at(-1)
  const when = timed('around', onset) || ' of that time'
  if (nearest)
    return open(
      `The log of ${node} was given, but has no recognised line${when}: check its clock, and add its whole journal for that time.`,
      nearest,
    )
  const nameless = state
    .all('last-line')
    .find(one => one.host !== host && /^(?:localhost\b|the node of )/.test(one.host))
  return open(
    `${nameless?.told.file} does not name its host. If it is the log of ${node}, put that name into the file's name.`,
    nameless,
  )
}

/** Pacemaker calls every node that leaves "lost". Only corosync's ring, or a fencing, tells how it left. */
function mayBeOrderly(loss: Fact, state: State): Claim | undefined {
  if (!pacemaker.programs.test(loss.program) || state.periods('fencing', loss.node).length > 0) return undefined
  if (state.all('node-lost', { node: loss.node }, loss.at, loss.at + skew).some(({ why }) => why)) return undefined
  const text = 'Pacemaker reports a node as lost also after an orderly stop.'
  return unless([['ring', 'unfenceable'], {}, loss.at - skew, loss.at + skew], text, loss)
}

/** corosync logs only changes of quorum, so a minority may have lost it before the log begins. */
function quorumAfter({ host, at }: Fact, state: State): Claim | undefined {
  const change = state.all('ring', { host }, at - skew, at).findLast(({ ring }) => ring?.left?.length)
  const { members = [], left = [], synced } = change?.ring ?? {}
  const all = new Set([...members, ...left]).size
  if (!synced || members.length === all || 2 * members.length < all) return undefined
  if (state.causeAmong('quorum', host, at, Infinity)) return undefined
  const text = `${members.length} of ${all} nodes remained, and no loss of quorum is logged.`
  return unless(['quorum-lost', { host }, at, at + minute], text, change)
}
