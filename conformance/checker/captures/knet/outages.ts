import type { NodeId } from '../../../../src/core/machine.ts'
import type { Frame, Ping } from '../../../../src/formats/knet/frame.ts'
import type { Datagram, Endpoint } from '../../../../src/formats/pcap.ts'
import { type Survey, socketOf } from './survey.ts'

/** A time in which `node` got no pongs from `peer` on one link. Times are microseconds since the first datagram. */
export interface Outage {
  readonly link: number
  readonly node: NodeId
  /** Its address, if it says nothing in the whole capture. */
  readonly peer: NodeId | string
  /** Of the last pong before; absent if there was none. */
  readonly answered?: number | undefined
  /** When the first ping without an answer was sent, or was due. */
  readonly from: number
  /** Of the next pong if it `ended`, else of the last ping to that peer. */
  readonly until: number
  readonly ended: boolean
  /** When the node stopped using this link for its messages, and which one it took. */
  readonly moved?: Move | undefined
}

interface Move {
  readonly after: number
  readonly link: number
}

/** One link as one of its ends sees it. */
interface Way extends Pick<Outage, 'link' | 'node' | 'peer'> {
  /** All ways from this node to this peer. */
  readonly siblings: Way[]
  /** The last ping: its own stamp, its time, and the time since the one before. */
  stamp?: Uint8Array
  pinged: number
  interval: number
  answered?: number
  /** Since the last pong: pings on this link, the time of the first, and pings on the other links. */
  open: number
  since: number
  elsewhere: number
  inUse: boolean
  moved?: Move | undefined
}

/** By default a link is down after two intervals without a pong; a third ping shows that they have passed. */
const leastPings = 3
const mostWays = 16_384
const mostSiblings = 8
export const mostOutages = 4_096

/** Follows the pings of a capture. `after` is the time of a datagram since the first. */
export function outageFinder({ nodes }: Survey) {
  const ways = new Map<string, Way>()
  const pairs = new Map<string, Way[]>()
  const found: Outage[] = []
  const pongs = { all: 0, matched: 0 }

  function begin({ node, link }: Ping, { from, to }: Datagram): Way | undefined {
    const peer = nodes.get(socketOf(to)) ?? to.address
    const siblings = pairs.get(`${node} ${peer}`) ?? []
    if (ways.size >= mostWays || siblings.length >= mostSiblings) return undefined
    const way = { link, node, peer, siblings, pinged: 0, interval: 0, open: 0, since: 0, elsewhere: 0, inUse: false }
    siblings.push(way)
    pairs.set(`${node} ${peer}`, siblings)
    ways.set(between(from, to), way)
    return way
  }

  function answer(way: Way | undefined, after: number): void {
    pongs.all++
    if (!way) return
    pongs.matched++
    if (found.length < mostOutages) found.push(...outageOf(way, after, true))
    Object.assign(way, { answered: after, open: 0, elsewhere: 0, moved: undefined })
  }

  function take(frame: Frame, datagram: Datagram, after: number): void {
    const { from, to } = datagram
    if (frame.kind === 'pong') answer(ways.get(between(to, from)), after)
    const pings = frame.kind === 'ping' && frame.timed
    const way = ways.get(between(from, to)) ?? (pings ? begin(frame, datagram) : undefined)
    if (way && pings) ping(way, frame, after)
    if (way && frame.kind === 'data') use(way, after)
  }

  function end(): Outage[] {
    // A capture of one direction has pings and pongs, but never those that belong together.
    if (pongs.all > 0 && pongs.matched === 0) return []
    const open = [...ways.values()].flatMap(way =>
      outageOf(way, Math.max(...way.siblings.map(one => one.pinged)), false),
    )
    return [...found, ...open].sort((a, b) => a.from - b.from).slice(0, mostOutages)
  }
  return { take, end }
}

const between = (from: Endpoint, to: Endpoint) => `${socketOf(from)} ${socketOf(to)}`

function ping(way: Way, { time }: Ping, after: number): void {
  // A router shows each ping twice.
  if (way.stamp && Buffer.compare(way.stamp, time) === 0) return
  if (way.stamp && !isSilent(way, after)) way.interval = after - way.pinged
  if (way.open++ === 0) way.since = isSilent(way, after) ? way.pinged + way.interval : after
  way.stamp = time
  way.pinged = after
  for (const other of way.siblings) if (other !== way) other.elsewhere++
}

function use(way: Way, after: number): void {
  for (const other of way.siblings) {
    if (other.inUse) other.moved = { after, link: way.link }
    other.inUse = other === way
  }
  way.moved = undefined
}

/** Where an interface is down, or the cut lies before the sniffer, the pings are missing too. Those on other links show that the node lives. */
function isSilent({ elsewhere, siblings, interval, answered }: Way, now: number): boolean {
  const lives = elsewhere >= leastPings * Math.max(1, siblings.length - 1)
  return lives && interval > 0 && now - (answered ?? now) > leastPings * interval
}

function outageOf(way: Way, until: number, ended: boolean): Outage[] {
  if (way.open < leastPings && !isSilent(way, until)) return []
  const { link, node, peer, answered } = way
  const from = way.open > 0 ? way.since : way.pinged + way.interval
  // A link fails between two pings, and messages may miss it before the second does.
  const moved = way.moved && { ...way.moved, after: Math.max(from, way.moved.after) }
  return [{ link, node, peer, answered, from, until, ended, moved }]
}
