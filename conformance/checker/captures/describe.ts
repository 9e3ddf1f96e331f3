import type { Named, NodeId } from '../../../src/core/machine.ts'
import type { Datagram, Endpoint } from '../../../src/formats/pcap.ts'
import { ringName } from '../../../src/runtime/ring/ring-name.ts'
import type { WireEvent } from './signals.ts'

// biome-ignore lint/suspicious/noExplicitAny: signals of the spec, whose shapes the codec has checked by name
type Any = any

/** The sender, which is unknown for an arrival. */
export function sender({ signal, at }: WireEvent): NodeId | undefined {
  return signal.kind.endsWith('Arrived') ? undefined : at
}

export function describeEndpoints({ from, to }: Datagram): string {
  return `${describeEndpoint(from)} to ${describeEndpoint(to)}`
}

function describeEndpoint({ address, port }: Endpoint): string {
  return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`
}

/** A key that groups related datagrams: their ring, or for joins their sender. */
export function subjectOf({ signal, at }: WireEvent): string {
  const { kind, token, of, ring } = signal as Any
  const about = ring ?? token?.ring ?? of?.ring
  return about ? ringName(about) : `${kind} ${at}`
}

/** Describes an event in one line, with the fields that the monitor checks. */
export function describeEvent({ signal, at, datagram }: WireEvent): string {
  const one = signal as Any
  const dest = one.dest ? ` to ${one.dest}` : ''
  switch (signal.kind) {
    case 'TokenSent':
      return `node ${at} sends${dest} ${describeToken(one.token)}`
    case 'TokenArrived':
      return `node ${at} receives ${describeToken(one.token)}`
    case 'McastSent':
      return `node ${at} sends to ${datagram.to.address} ${describeMcast(one.of)}`
    case 'McastArrived':
      return `node ${at} receives ${describeMcast(one.of)}`
    case 'JoinSent':
      return `node ${at} sends ${describeJoin(one.join)}`
    case 'CommitTokenSent':
      return `node ${at} sends${dest} ${describeCommit(one.token)}`
    case 'MergeDetectSent':
      return `node ${at} sends merge detect of ring ${ringName(one.ring)}`
    default:
      return `node ${at} cancels the token hold of ring ${ringName(one.ring)}`
  }
}

function describeToken({ ring, seq, hop, aru, moreOld }: Any): string {
  return `the token of ring ${ringName(ring)}, hop ${hop}, seq ${seq}, aru ${aru}${moreOld ? ', retransmit flag set' : ''}`
}

function describeMcast({ ring, seq, from, body }: Any): string {
  const what = body.kind === 'Old' ? `seq ${body.of.seq} of ring ${ringName(body.of.ring)} as seq` : 'seq'
  return `${what} ${seq} of ring ${ringName(ring)}, originated by ${from}`
}

/** Describes an observed or predicted message in one line. */
export function describeMessage(message: Named): string {
  const one = message as Any
  switch (message.kind) {
    case 'Token':
      return `${describeToken(one)}, backlog ${one.backlog}, fcc ${one.fcc}, ${one.missing.size} retransmit requests`
    case 'Mcast':
      return describeMcast(one.of)
    case 'Join':
      return describeJoin(one)
    case 'CommitToken':
      return describeCommit(one)
    case 'MergeDetect':
      return `merge detect of ring ${ringName(one.ring)}`
    default:
      return `the token hold cancel of ring ${ringName(one.ring)}`
  }
}

function describeJoin({ leaving, ringSeq, proc, failed }: Any): string {
  return `${leaving ? 'a leave message' : 'a join'}, ring sequence ${ringSeq}, ${describeNodes(proc)} without ${describeNodes(failed)}`
}

function describeCommit({ ring, hop, index, members }: Any): string {
  return `the commit token of ring ${ringName(ring)}, hop ${hop}, ${index} of ${members.size} entries`
}

export function describeNodes(nodes: Iterable<NodeId>): string {
  return `{${[...nodes].join(', ')}}`
}
