import type { AnyMachine, NodeId } from '../../../src/core/machine.ts'
import { rec } from '../../../src/core/value.ts'
import type { BoothConf } from '../../../src/formats/booth/booth-conf.ts'
import type { CaptureFault, Datagram } from '../../../src/formats/pcap.ts'
import { decodeDatagram, type Datagram as Message } from '../../../src/runtime/tickets/wire.ts'
import type { CaptureJudgement } from '../captures/check.ts'

interface BoothPacket {
  readonly datagram: Datagram
  readonly message: Message
}

/** Decodes the booth packets of a capture. If there are any, the capture is checked against the ticket monitor. */
export function boothIn(datagrams: Iterable<Datagram | CaptureFault>): readonly BoothPacket[] {
  const packets: BoothPacket[] = []
  for (const datagram of datagrams) {
    if ('error' in datagram) break
    const read = decodeDatagram(datagram.payload)
    if (!('refused' in read)) packets.push({ datagram, message: read.message })
  }
  return packets
}

/** Checks that no ticket has two owners at once. Without `conf`, the members and leases are inferred from the packets. */
export function checkTickets(all: readonly BoothPacket[], monitor: AnyMachine, conf?: BoothConf): CaptureJudgement {
  const made = monitor.configure(0, {})
  if ('refused' in made) throw new TypeError(`the monitor ${monitor.name} has a configuration`)
  const context = { self: 0, config: made.config }
  const packets = all.filter(({ message }) => !conf || isConfigured(message, conf))
  const members = new Set<NodeId>(packets.map(one => one.message.from))
  const addresses: Record<NodeId, string> = Object.fromEntries(
    conf?.members.map(one => [one.id, one.address]) ??
      packets.map(one => [one.message.from, one.datagram.from.address]),
  )
  const leases = conf ? new Map(conf.tickets.map(one => [one.name, one.manual ? 0 : one.expire])) : leasesIn(packets)
  const foreign = all.length - packets.length
  const notes = foreign > 0 ? [`${foreign} datagrams whose sender or ticket is not in ${conf?.file}`] : []
  const begin = packets[0]?.datagram.time ?? 0
  const states = new Map<string, ReturnType<AnyMachine['initial']>>()
  const coverage = (datagrams: number) => ({
    datagrams,
    nodes: [...members].sort((a, b) => a - b),
    laws: monitor.name,
    notes,
    addresses,
  })
  if (packets.length === 0)
    return { judgement: 'undetermined', reasons: ['it contains no traffic of these booth members'], ...coverage(0) }

  for (const [i, { datagram, message }] of packets.entries()) {
    const { ticket, from, leader } = message
    const after = datagram.time - begin
    const step = (signal: object) => {
      const state = states.get(ticket) ?? monitor.initial(context)
      const next = monitor.step(context, state, { kind: 'signal', signal: rec(signal) as never, at: from })
      states.set(ticket, next.state)
      return next.effects.find(effect => effect.kind === 'failed')
    }
    if (!states.has(ticket))
      step({ kind: 'TicketWatched', members: conf?.members.length ?? members.size, lease: leases.get(ticket) || null })
    const signal = signalOf(message, Math.floor(after / 1000))
    const broken = signal && step(signal)
    if (!broken) continue
    const site = monitor.sites[broken.site]
    const rejection = {
      packet: datagram.index,
      time: datagram.time,
      after,
      node: leader,
      kind: 'Heartbeat acknowledged',
      led: [],
      way: `${datagram.from.address} to ${datagram.to.address}`,
      what: `the ticket ${ticket} has two owners: ${addresses[leader] ?? datagram.to.address} owns it now, and the lease of another site is still valid`,
      law: broken.property,
      ...(site && { site }),
    }
    return { judgement: 'rejected', rejection, ...coverage(i) }
  }
  return { judgement: 'accepted', ...coverage(packets.length) }
}

function isConfigured({ from, ticket }: Message, { members, tickets }: BoothConf): boolean {
  return members.some(one => one.id === from) && tickets.some(one => one.name === ticket)
}

/** Infers each lease. If all values are below 1000 they are seconds; a longer lease is underestimated, which rejects nothing wrongly. */
function leasesIn(packets: readonly BoothPacket[]): ReadonlyMap<string, number> {
  const unit = packets.every(one => one.message.validFor < 1000) ? 1000 : 1
  const leases = new Map<string, number>()
  for (const { message } of packets)
    leases.set(message.ticket, Math.max(leases.get(message.ticket) ?? 0, message.validFor * unit))
  return leases
}

function signalOf({ cmd, request, leader }: Message, time: number): object | undefined {
  if (cmd === 'HrtB') return { kind: 'HeartbeatSent' }
  if (cmd === 'Ack.' && request === 'HrtB') return { kind: 'HeartbeatAcked', owner: leader, time }
  if (cmd === 'Revk' || (cmd === 'VtFr' && request === '')) return { kind: 'TicketGivenBack' }
  return undefined
}
