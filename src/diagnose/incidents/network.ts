import { nodeList } from '../facts/describe.ts'
import { type Fact, minute, second, skew } from '../facts/fact.ts'
import { distinctBy, groupedBy } from '../grouped.ts'
import { factOf, type Period } from '../state/periods.ts'
import type { Narrator } from './account.ts'
import { claim, open, say, timed, unended, unless } from './sentences.ts'
import { unlinkedFrom } from './symptoms.ts'

/** Explains a late or lost token where no node is logged as lost. */
export const tokenAccount: Narrator = (period, state, general) => {
  const { node: host, first, end } = period
  const { at } = first
  const timeout = factOf(period, 'contact-lost')
  const link = state.causeAmong('link', host, at, minute)
  const unlinked = unlinkedFrom(host, at - minute, at, state).at(-1)
  const isDown = unlinked || state.first('link-down', { host }, at - minute, at)
  const cause = general.cause ?? link
  const { left, joined } = end?.ring ?? {}
  const isSame = end?.kind === 'reformed' && !state.first('node-lost', { host }, end.at, end.at)
  const intact =
    (isSame || (left?.length === 0 && joined?.length === 0)) && claim('A new ring formed, and no node left.', end)
  // A daemon that is back before the consensus timeout is in the next ring again.
  const [restart] = intact ? state.near('restart', at, 10 * second).filter(one => one.first.at <= (end?.at ?? at)) : []
  const isLoggedLater = state.first('any', { host }, at + 2 * second)
  const timeouts = ['contact-lost', { host }, at, at + 2 * minute] as const
  const noTimeout = unless(timeouts, 'No token timeout is logged after it.', first)
  const unknown = say`After that, ${end}. No recognised line shows whether a node is missing.`
  const cut = claim(`There was no link to ${unlinked?.node} then: the network to it failed, or the host.`, unlinked)
  const peers = distinctBy(state.all('link-down', { host }, at - 10 * second, at), ({ node }) => node)
  const isolated = `Its links to ${nodeList(peers.map(({ node }) => node))} went down together, which points to its own network connection, a shared switch, or a stall.`
  const late =
    intact && !isSame
      ? claim('The network or a host stalled for longer than the token timeout.', end)
      : 'A node did not pass the token on in time: it was down or stalled, or the network failed.'
  const advice = 'Look in the logs of the other nodes of that time for "not scheduled" and for links that go down.'
  return {
    // A token that is late but arrives before the timeout has no effect.
    ...(!timeout && !isDown && { severity: joined?.length ? 'note' : 'possible' }),
    ...(!timeout && !end && isLoggedLater && { outcome: [[noTimeout, ...general.outcome]] }),
    ...(timeout && end?.ring && !left && { end: undefined, outcome: [unknown] }),
    cause: cause ?? restart,
    covers: [...state.current('link', at, minute, host), ...(isSame ? state.near('token', at, skew) : [])],
    meaning: [[intact, timeout && unended(period, 'whether a node was lost', timeout)]],
    reasons: [
      [
        peers.length > 1 && cause === link && claim(isolated, ...peers),
        !link && cut,
        timeout && !cause && !restart && late,
      ],
    ],
    advice: [open(advice, first)],
  }
}

/** Explains a link that went down. One that does so repeatedly is flapping. */
export const linkAccount: Narrator = (period, state, { cause, outcome }) => {
  const { node: host, first, facts, relapses, end } = period
  const shutdown = state.causeAmong('shutdown', first.node, first.at)
  if (shutdown) return { cause: shutdown, severity: 'note' }
  const last = end ?? period.last
  const others = state.near('link', first.at, 60 * minute).filter(one => one.node !== host)
  const other = others.find(one => one.first.name === first.name && one.relapses > 0)
  // Two restarts of a peer take a link down twice too.
  const isFlapping = relapses > (other ? 0 : 1)
  const losses = [['node-lost', 'contact-lost'], { host }, first.at - 10 * second, last.at] as const
  const pings = 'knet takes a link down when its pings get no answer: packets were lost or late, or a node stalled.'
  const drops = (one: Period) => `went down at least ${one.relapses + 1} times.`
  const mayRelapse = isFlapping && say`For now: ${end}${timed('at', end)}. A link that flaps may fail again.`
  return {
    reasons: [relapses > 0 && first.node !== host && !cause && pings],
    outcome: [[mayRelapse, ...outcome], !end && relapses > 0 && 'After each earlier drop it did.'],
    meaning: [
      relapses > 0 && claim(`${isFlapping ? 'It is flapping: it' : 'It'} ${drops(period)}`, ...facts),
      other && claim(`On ${other.node}, link ${first.name} ${drops(other)}`, ...other.facts),
      (end || relapses > 0) && unless(losses, 'No loss of a node is logged meanwhile.', first, last),
    ],
  }
}

/** Tells a packet that never arrives from packets that are only late. */
export const packetsAccount: Narrator = period => {
  const failed = factOf(period, 'receive-failed')
  const lists = period.facts.filter(({ kind }) => kind === 'retransmitted')
  const timesOf = (some: readonly Fact[]) => some.reduce((sum, { repeats }) => sum + (repeats?.times ?? 1), 0)
  const [repeated] = [...groupedBy(lists, ({ name }) => name).values()].find(same => timesOf(same) > 4) ?? []
  const stuck = repeated ?? (failed && lists.findLast(({ at }) => at <= failed.at))
  const text = `${stuck ? `Packet ${stuck.name}` : 'A packet'} did not get through while the token did: that points to its size (MTU), to a fault on the path, as with multicast, or to a slow node.`
  if (failed || stuck) return { reasons: [claim(text, stuck ?? period.first)] }
  const times = timesOf(lists)
  if (times <= 5)
    return { severity: 'note', meaning: ['Occasional retransmissions are harmless by themselves.'], advice: [] }
  return {
    severity: times > 20 ? 'fault' : 'possible',
    meaning: [claim(`It did so at least ${times} times.`, ...lists)],
    reasons: ['Packets were lost on the network, or a node was too slow to take them.'],
    advice: ['Check the network for loss and saturation, as by backups or storage traffic, and look for a slow node.'],
  }
}
