import { duration } from '../duration.ts'
import { nodeList } from '../facts/describe.ts'
import { type Fact, minute, second, skew } from '../facts/fact.ts'
import type { Candidate } from '../state/claims.ts'
import type { State } from '../state/state.ts'
import { claim, unless } from './sentences.ts'

/** What a host noticed before it lost other nodes. */
export interface Symptoms {
  /** The time of the previous change of the membership. */
  readonly since: number
  /** The links to those nodes that were down when the token was missed. */
  readonly links: readonly Fact[]
  /** The first line about a late or lost token. */
  readonly token: Fact | undefined
  readonly first: Fact | undefined
}

export function symptomsOf(host: string, losses: readonly Fact[], state: State): Symptoms {
  const at = Math.min(...losses.map(one => one.at))
  const order = Math.min(...losses.map(one => one.order))
  const earlier = state.all('any', { host }, at - 2 * minute, at).filter(one => one.order < order)
  // Symptoms before an earlier ring belong to an earlier change. The ring that reports this loss is none, nor are its joins.
  const isEarlierLoss = (one: Fact) => one.kind === 'node-lost' && one.program === 'muster' && one.at < at - skew
  const changes = earlier.filter(one => /^(?:ring|reformed|node-joined)$/.test(one.kind) || isEarlierLoss(one))
  const own = changes.findLastIndex(one => (one.ring || one.kind === 'reformed') && one.at >= at - 2 * second)
  const ring = own < 0 ? changes.at(-1) : changes[own - 1]
  const recent = earlier.filter(one => one.order > (ring?.order ?? -1))
  const timeout = recent.findLast(({ kind }) => kind === 'contact-lost')
  const token = recent.findLast(one => one.kind === 'token-late' && one.order < (timeout?.order ?? order)) ?? timeout
  const ups = recent.filter(one => one.kind === 'link-up' && one.order < (token?.order ?? order))
  const links = recent
    .filter(one => one.kind === 'link-down' && losses.some(({ node }) => node === one.node))
    .filter(down => !ups.some(up => up.node === down.node && up.name === down.name && up.order > down.order))
  const first = recent.find(one => one === token || links.includes(one))
  return { since: ring?.at ?? at - 2 * minute, links, token, first }
}

/** Returns what the links and the token show about a loss, the strongest evidence first. */
export function linkEvidence({ host, at }: Fact, lost: string[], symptoms: Symptoms, state: State): Candidate[] {
  const { since, links, token } = symptoms
  const count = new Set(links.map(({ name }) => name)).size
  const which = `${count > 1 ? `${count} links` : links.length > 1 ? 'The links' : 'The link'} to ${nodeList(links.map(({ node }) => node))}`
  const lead = token && links[0] ? token.at - links[0].at : 0
  const ahead = lead > 0 ? ` ${duration(lead)} before the token was missed` : ''
  const rings = state.all('ring', { host }, at - second, at)
  const downs = new Set(
    state.all(['link-down', 'unlinked'], { host }, symptoms.first?.at ?? at, at + 10 * second).map(one => one.node),
  )
  const isAlone = lost.length > 1 && downs.size !== 1 && rings.some(({ ring }) => ring?.members?.length === 1)
  const there = lost.length > 1 && downs.size !== 1 ? 'to them failed, or the hosts' : 'to it failed, or the host'
  const where = `the network ${isAlone ? `of ${host} itself failed, or all the others at once` : `${there} or daemon there`}`
  // Totem may detect a dead host before knet does.
  const after = state.all('link-down', { host }, at, at + 10 * second).find(({ node }) => lost.includes(node))
  const logsLinks = state.first(['link-up', 'link-down', 'unlinked'], { host }, -Infinity, at)
  // An excerpt may begin after the line about the link itself.
  const unlinked = unlinkedFrom(host, since, at, state).findLast(({ node }) => lost.includes(node))
  const unclean = rings.find(({ ring }) => ring?.failed?.length)
  const stopped = `The token was missed before the loss of ${nodeList(lost)}.`
  const hung = `${stopped} No link is logged as down: unless lines are missing, a hung host or daemon is more likely than the network.`
  const died = `No leave message came from ${nodeList(lost)}. Usually the host or its corosync has failed, or the network to it.`
  return [
    links.length > 0 && claim(`${which} went down${ahead}: ${where}.`, ...links, token),
    claim(
      `The link to ${after?.node} went down right after: ${token || unclean ? '' : 'it was stopped, or '}${where}.`,
      after,
    ),
    claim(`No link to ${unlinked?.node} was left: ${where}.`, unlinked),
    logsLinks && unless([['link-down', 'unlinked'], { host }, at - 2 * minute, at + 10 * second], hung, token),
    isAlone && claim(`${stopped} It was left alone, so ${where}.`, token),
    claim(`${stopped} No recognised line shows whether the network or the host failed.`, token),
    claim(died, unclean),
  ]
}

/** Finds the nodes to which a host still had no link at `until`. knet also logs that before a link first comes up. */
export function unlinkedFrom(host: string, from: number, until: number, state: State): Fact[] {
  const isCured = ({ node, at, order }: Fact) =>
    state.all('link-up', { host, node }, at, until).some(up => up.order > order)
  return state.all('unlinked', { host }, from, until).filter(one => !isCured(one))
}
