import { listed, plural } from '../../../../src/core/lists.ts'
import type { Outage } from './outages.ts'
import type { KnetTimeline, LinkFailure } from './timeline.ts'

interface Event {
  readonly after: number
  readonly lines: readonly string[]
}

const maxReported = 60

/** Formats the link and ring events of a capture in chronological order. */
export function reportKnet(story: KnetTimeline): string[] {
  const { links, crypto, compression, begin } = story
  const setup = [
    ...(links.length > 0 ? [named('link', links)] : []),
    crypto[0]?.name,
    ...(compression.length > 0 ? [`compressed with ${sortedList(compression)}`] : []),
  ]
  const events = eventsOf(story).sort((a, b) => a.after - b.after)
  return [
    `knet: ${setup.join(', ')}`,
    ...(events.length > 0 ? [`timeline from ${new Date(begin / 1000).toJSON()}:`] : []),
    ...events
      .slice(0, maxReported)
      .flatMap(({ after, lines }) => lines.map((line, i) => `${(i === 0 ? at(after) : '').padStart(10)}  ${line}`)),
    ...(events.length > maxReported ? [`and ${events.length - maxReported} more events, which --json lists`] : []),
    ...(story.truncated ? ['there were more rings or outages than can be listed'] : []),
  ]
}

function eventsOf(story: KnetTimeline): Event[] {
  const { crypto, rings, leaves, failures } = story
  const event = (after: number, ...lines: string[]) => ({ after, lines })
  return [
    ...crypto.slice(1).map(({ name, after }) => event(after, `the first packet that is ${name}`)),
    ...rings.flatMap(({ ring, members, from }) =>
      members ? [event(from, `ring ${ring} forms with ${named('node', members)}`)] : [],
    ),
    ...leaves.map(({ node, after }) => event(after, `node ${node} sends a leave message`)),
    ...failures.map(one =>
      event(one.from, describeFailure(one), ...describeMoves(one.outages), ...describeEffect(one, story)),
    ),
    ...failures
      .filter(one => one.ended)
      .map(one => event(one.until, `link ${one.link} is up, after ${span(one.until - one.from)}`)),
  ]
}

function describeFailure({ link, outages, ended }: LinkFailure): string {
  const what = outages.some(one => one.answered !== undefined) ? 'goes down' : 'is down'
  return `link ${link} ${what}${ended ? '' : ' and stays down'}: ${describeViews(outages)}`
}

/** Nodes that miss the same peers are named together. */
function describeViews(outages: readonly Outage[]): string {
  const byPeers = new Map<string, number[]>()
  for (const node of sorted(outages.map(one => one.node))) {
    const peers = sortedList(outages.filter(one => one.node === node).map(one => one.peer))
    byPeers.set(peers, [...(byPeers.get(peers) ?? []), node])
  }
  const views = [...byPeers].map(([peers, nodes], i) => {
    const verb = i > 0 ? 'none' : `${nodes.length > 1 ? 'get' : 'gets'} no answer`
    return `${named('node', nodes)} ${verb} from ${peers}`
  })
  return views.join('; ')
}

function describeMoves(outages: readonly Outage[]): string[] {
  const moves = outages.flatMap(({ node, moved }) => (moved ? [{ node, ...moved }] : []))
  if (moves.length === 0) return []
  const [nodes, links] = [moves.map(one => one.node), moves.map(one => one.link)]
  return [
    `messages of ${named('node', nodes)} move to ${named('link', links)}, the first at ${at(Math.min(...moves.map(one => one.after)))}`,
  ]
}

function describeEffect({ kept, formed, from, until }: LinkFailure, { rings }: KnetTimeline): string[] {
  if (kept !== undefined) return [`ring ${kept} continues: no membership change`]
  if (formed.length > 0) return [`the membership changes meanwhile: ${named('ring', formed)}`]
  const before = rings.findLast(one => one.from <= from && one.until < until)
  return before ? [`the token of ring ${before.ring} is last forwarded at ${at(before.until)}`] : []
}

const span = (microseconds: number) => `${(microseconds / 1e6).toFixed(1)} s`
const at = (microseconds: number) => `+${span(microseconds)}`

/** Removes duplicates, and returns the numbers in ascending order before the names. */
function sorted<T extends number | string>(all: readonly T[]): T[] {
  const once = [...new Set(all)]
  const numbers = once.filter(one => typeof one === 'number').sort((a, b) => Number(a) - Number(b))
  return [...numbers, ...once.filter(one => typeof one === 'string')]
}

function sortedList(all: readonly (number | string)[]): string {
  return listed(sorted(all))
}

function named(noun: string, all: readonly (number | string)[]): string {
  return `${plural(new Set(all).size, noun)} ${sortedList(all)}`
}
