/*
 * Validates a packet capture against the Totem reducer (`Evs`), although timers, application messages and losses are not captured. Each
 * node has a shadow: a copy of the reducer that receives the node's captured arrivals. A packet is explained if some sequence of hidden
 * steps makes the shadow send it too. Read `shadow` (hypotheses and steps), `search` (one packet), then `node` (one node).
 */
import type { AnyMachine, NodeId } from '../../../src/core/machine.ts'
import type { CaptureFault, Datagram } from '../../../src/formats/pcap.ts'
import { type Decoded, decoder } from '../captures/decode.ts'
import { type Explainer, type Explanation, explainer, type Stop } from './node.ts'
import type { Arrival, Implementation } from './shadow.ts'

/** The extent to which the nodes of a capture behave as the spec's machine does. */
export interface CaptureExplanation {
  /** `partly explained`: a node sent a packet that its shadow cannot send. `undetermined`: no packet was explained. */
  readonly judgement: 'explained' | 'partly explained' | 'undetermined'
  /** When the first datagram came, in microseconds since 1970. */
  readonly begin: number
  /** In ascending order of their ids. */
  readonly nodes: readonly Explanation[]
  /** Datagrams of corosync, each of its copies counted. */
  readonly datagrams: number
  readonly notes: readonly string[]
}

/** The maximum size of a ring. */
const maxNodes = 384
/** The number of arrivals that are retained for an address whose node is still unknown. */
const maxEarly = 64
/** The number of datagrams that are buffered to detect whether the capture shows each twice, inbound and outbound. */
const maxHeld = 256

/**
 * Explains the nodes as corosync nodes. If that fails for any, a second pass tries them as Muster nodes, and each node gets the better of
 * its two results.
 */
export function explainCapture(
  read: () => Iterable<Datagram | CaptureFault>,
  evs: AnyMachine,
  enough: (stop: Stop) => boolean = () => false,
): CaptureExplanation {
  const first = explainAs('corosync', read(), evs, enough)
  if (first.nodes.every(({ stopped }) => stopped === 0)) return first
  let ended = false
  const second = explainAs('Muster', read(), evs, stop => {
    ended ||= enough(stop)
    return ended
  })
  if (ended) return first
  const other = new Map(second.nodes.map(one => [one.node, one]))
  const nodes = first.nodes.map(one => further(one, other.get(one.node) ?? one))
  return { ...first, judgement: verdictOf(nodes), nodes }
}

function further(one: Explanation, other: Explanation): Explanation {
  const better = one.stopped - other.stopped || other.explained - one.explained
  return better > 0 ? other : one
}

/** Explains all nodes as one implementation, until `enough` accepts a stop. Memory is bounded for each node. */
function explainAs(
  implementation: Implementation,
  datagrams: Iterable<Datagram | CaptureFault>,
  evs: AnyMachine,
  enough: (stop: Stop) => boolean,
): CaptureExplanation {
  const { take, tally } = decoder(evs)
  const nodes = new Map<NodeId, Explainer>()
  const held: Decoded[] = []
  const addresses = new Map<string, NodeId>()
  /** The arrivals at addresses whose node is still unknown. */
  const unassigned = new Map<string, Arrival[]>()
  let begin: number | undefined
  let ended = false
  let twice: boolean | undefined
  const notes: string[] = []

  for (const datagram of datagrams) {
    if ('error' in datagram) {
      const { error, offset, cutOff } = datagram
      notes.push(`the rest: the file is ${cutOff ? error : `damaged: ${error}`}, at offset ${offset}`)
      break
    }
    begin ??= datagram.time
    const packet = take(datagram)
    if (!packet) continue
    if (ended) break
    if (twice !== undefined) {
      dispatch(packet, twice)
      continue
    }
    held.push(packet)
    if (packet.arrived || held.length >= maxHeld) release(packet.arrived)
  }
  if (twice === undefined) release(false)

  function release(showsArrivals: boolean): void {
    twice = showsArrivals
    for (const one of held) dispatch(one, showsArrivals)
    held.length = 0
  }

  function dispatch({ message, sender, receiver, arrived, datagram }: Decoded, showsArrivals: boolean): void {
    if (sender !== undefined && !arrived && !addresses.has(datagram.from.address))
      introduce(sender, datagram.from.address)
    if (!arrived && sender !== undefined) nodeOf(sender)?.sends(message, receiver, datagram)
    // If the capture shows no arrivals, a message is assumed to arrive when it is sent. The search may still drop it.
    if (arrived !== showsArrivals) return
    const arrival = {
      message,
      from: sender ?? 0,
      via: datagram.receiver === undefined ? undefined : datagram.to.address,
    }
    const known = datagram.receiver ?? addresses.get(datagram.to.address)
    if (known !== undefined) nodeOf(known)?.receives(arrival)
    else {
      const early = unassigned.get(datagram.to.address) ?? []
      early.push(arrival)
      if (early.length > maxEarly) early.shift()
      if (unassigned.size < maxNodes || early.length > 1) unassigned.set(datagram.to.address, early)
    }
  }

  /** Assigns an address to a node, and passes on the arrivals that were retained for it. */
  function introduce(node: NodeId, address: string): void {
    addresses.set(address, node)
    for (const one of unassigned.get(address) ?? []) nodeOf(node)?.receives(one)
    unassigned.delete(address)
  }

  function nodeOf(id: NodeId): Explainer | undefined {
    const known = nodes.get(id)
    if (known || nodes.size >= maxNodes) return known
    const made = explainer(evs, id, implementation, stop => {
      ended ||= enough(stop)
    })
    nodes.set(id, made)
    return made
  }

  const all = [...nodes.entries()].sort(([a], [b]) => a - b).map(([, one]) => one.end())
  if (tally.unknownSender > 0) notes.push(`multicasts with an unknown sender: ${tally.unknownSender}`)
  return { judgement: verdictOf(all), begin: begin ?? 0, nodes: all, datagrams: tally.read, notes }
}

function verdictOf(nodes: readonly Explanation[]): CaptureExplanation['judgement'] {
  if (nodes.every(node => node.explained === 0)) return 'undetermined'
  return nodes.some(node => node.stopped > 0) ? 'partly explained' : 'explained'
}
