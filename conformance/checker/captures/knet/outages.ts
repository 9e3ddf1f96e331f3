import type { NodeId } from '../../../../src/core/machine.ts'
import type { Frame, Ping } from '../../../../src/formats/knet/frame.ts'
import type { Datagram, Endpoint } from '../../../../src/formats/pcap.ts'
import { type Survey, socketOf } from './survey.ts'

/** A time in which `node` got no pongs from `peer` on one link. Times are microseconds since the first datagram. */
export interface Outage {
  readonly link: number
  readonly node: NodeId
  /** The peer's id, or its address if it sends nothing in the whole capture. */
  readonly peer: NodeId | string
  /** The time of the last pong before the outage, if there was one. */
  readonly answered?: number | undefined
  /** When the first ping without an answer was sent, or was due. */
  readonly from: number
  /** The time of the next pong if the outage `ended`, or else of the last ping to that peer. */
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
interface LinkState extends Pick<Outage, 'link' | 'node' | 'peer'> {
  /** All links from this node to this peer, including this one. */
  readonly siblings: LinkState[]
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
const minPings = 3
const maxLinkStates = 16_384
const maxLinks = 8
export const maxOutages = 4_096

/** Follows the pings of a capture. `after` is the time of a datagram since the first. */
export function outageFinder({ nodes }: Survey) {
  const states = new Map<string, LinkState>()
  const pairs = new Map<string, LinkState[]>()
  const found: Outage[] = []
  const pongs = { all: 0, matched: 0 }

  function begin({ node, link }: Ping, { from, to }: Datagram): LinkState | undefined {
    const peer = nodes.get(socketOf(to)) ?? to.address
    const siblings = pairs.get(`${node} ${peer}`) ?? []
    if (states.size >= maxLinkStates || siblings.length >= maxLinks) return undefined
    const state = { link, node, peer, siblings, pinged: 0, interval: 0, open: 0, since: 0, elsewhere: 0, inUse: false }
    siblings.push(state)
    pairs.set(`${node} ${peer}`, siblings)
    states.set(between(from, to), state)
    return state
  }

  function answer(state: LinkState | undefined, after: number): void {
    pongs.all++
    if (!state) return
    pongs.matched++
    if (found.length < maxOutages) found.push(...outageOf(state, after, true))
    Object.assign(state, { answered: after, open: 0, elsewhere: 0, moved: undefined })
  }

  function take(frame: Frame, datagram: Datagram, after: number): void {
    const { from, to } = datagram
    if (frame.kind === 'pong') answer(states.get(between(to, from)), after)
    const pings = frame.kind === 'ping' && frame.timed
    const state = states.get(between(from, to)) ?? (pings ? begin(frame, datagram) : undefined)
    if (state && pings) ping(state, frame, after)
    if (state && frame.kind === 'data') use(state, after)
  }

  function end(): Outage[] {
    // A capture of one direction has pings and pongs, but never those that belong together.
    if (pongs.all > 0 && pongs.matched === 0) return []
    const open = [...states.values()].flatMap(state =>
      outageOf(state, Math.max(...state.siblings.map(one => one.pinged)), false),
    )
    return [...found, ...open].sort((a, b) => a.from - b.from).slice(0, maxOutages)
  }
  return { take, end }
}

const between = (from: Endpoint, to: Endpoint) => `${socketOf(from)} ${socketOf(to)}`

function ping(state: LinkState, { time }: Ping, after: number): void {
  // A router shows each ping twice.
  if (state.stamp && Buffer.compare(state.stamp, time) === 0) return
  if (state.stamp && !isSilent(state, after)) state.interval = after - state.pinged
  if (state.open++ === 0) state.since = isSilent(state, after) ? state.pinged + state.interval : after
  state.stamp = time
  state.pinged = after
  for (const other of state.siblings) if (other !== state) other.elsewhere++
}

function use(state: LinkState, after: number): void {
  for (const other of state.siblings) {
    if (other.inUse) other.moved = { after, link: state.link }
    other.inUse = other === state
  }
  state.moved = undefined
}

/** Detects an outage whose pings are missing too, as when an interface is down. Pings on other links show that the node is alive. */
function isSilent({ elsewhere, siblings, interval, answered }: LinkState, now: number): boolean {
  const alive = elsewhere >= minPings * Math.max(1, siblings.length - 1)
  return alive && interval > 0 && now - (answered ?? now) > minPings * interval
}

function outageOf(state: LinkState, until: number, ended: boolean): Outage[] {
  if (state.open < minPings && !isSilent(state, until)) return []
  const { link, node, peer, answered } = state
  const from = state.open > 0 ? state.since : state.pinged + state.interval
  // A link fails between two pings, and messages may miss it before the second does.
  const moved = state.moved && { ...state.moved, after: Math.max(from, state.moved.after) }
  return [{ link, node, peer, answered, from, until, ended, moved }]
}
