import { isIPv6 } from 'node:net'
import type { CfgState } from '../../../../gen/corosync/cfg.ts'
import type { NodeId } from '../../../core/machine.ts'
import type { Host } from '../../host/host.ts'
import { sockaddrOf } from '../../ring/sockaddr.ts'
import type { RingContext } from '../library.ts'
import { type Field, message } from '../wire.ts'

/** One link to one node, as libcfg reports it. */
interface Link {
  readonly link: number
  readonly address: string
  readonly connected: boolean
  /** The largest payload of one datagram. */
  readonly mtu: number
}

/** The links to all configured nodes, this one included. */
interface RingView {
  readonly self: NodeId
  readonly knet: boolean
  readonly links: ReadonlyMap<NodeId, readonly Link[]>
}

const responses = { ringStatus: 0, addresses: 11, nodeStatus: 16 } as const
const [inet, inet6] = [2, 10]
/** The MTU of libknet's link from a node to itself. */
const loopbackMtu = 65_535
/** Over udpu corosync also subtracts two headers of a multicast, which recovery nests. */
const totemHeaders = 62

export function ringView(
  { node, state }: Pick<Host, 'node' | 'state'>,
  ring: Pick<RingContext, 'transport' | 'conf' | 'addresses'> | undefined,
): RingView {
  const { self } = node
  if (!ring) return { self, knet: false, links: new Map() }
  const { joined } = state()[node.stack.machines.findIndex(one => one.name === 'Cfg')] as CfgState
  const { knet } = ring.transport
  if (!knet) {
    // udpu has no pings: a node is connected while it is a member.
    const links = [...ring.addresses()].map(([id, address]): [NodeId, Link[]] => {
      const headers = (isIPv6(address) ? 48 : 28) + totemHeaders
      return [id, [{ link: 0, address, connected: joined.has(id), mtu: ring.conf().totem.netmtu - headers }]]
    })
    return { self, knet: false, links: new Map(links) }
  }
  const own = [...knet.local()].map(([link, address]) => ({ link, address, connected: true, mtu: loopbackMtu }))
  const links = new Map<NodeId, Link[]>([[self, own]])
  for (const { node: id, link, address, up: connected } of knet.links()) {
    links.set(id, [...(links.get(id) ?? []), { link, address, connected, mtu: knet.dataMtu(id, link) }])
  }
  return { self, knet: true, links }
}

/** corosync_cfg_node_status_v1. */
export function nodeStatus({ self, knet, links }: RingView, node: NodeId, version: number): Buffer {
  const all = links.get(node)
  if (knet && !all) return message(responses.nodeStatus, 'FailedOperation', 32)
  if (version !== 1) return message(responses.nodeStatus, 'NotSupported', 32)
  const fields: Record<number, Field> = { 24: version, 28: node, 32: all?.some(one => one.connected) ?? false }
  for (const { link, address, connected, mtu } of all ?? []) {
    if (node === self && link !== 0) continue
    const at = 40 + 520 * link
    // Over udpu corosync gives the other node's address as the source, and no destination.
    const source = knet ? links.get(self)?.find(one => one.link === link)?.address : address
    Object.assign(fields, { [at]: Uint8Array.of(1, Number(connected)), [at + 4]: mtu, [at + 8]: source ?? '' })
    if (knet) fields[at + 264] = address
  }
  return message(responses.nodeStatus, 'Ok', 4200, fields)
}

/** The response has one family for all addresses: those of another family than the first link's are left out. */
export function nodeAddresses({ links }: RingView, node: NodeId): Buffer {
  // A satellite knows no addresses, and corosync-quorumtool would print an error for each node.
  if (links.size === 0) return message(responses.addresses, 'Ok', 32, { 24: inet })
  const all = links.get(node)?.map(one => one.address) ?? []
  if (all.length === 0) return message(responses.addresses, 'NotExist', 32)
  const six = isIPv6(all[0] as string)
  const addresses = all.filter(one => isIPv6(one) === six)
  const fields: Record<number, Field> = { 24: six ? inet6 : inet, 28: addresses.length }
  for (const [i, address] of addresses.entries())
    fields[32 + 16 * i] = sockaddrOf(address.replace(/%.*/, ''), 0).subarray(...(six ? [8, 24] : [4, 8]))
  return message(responses.addresses, 'Ok', 32 + 16 * addresses.length, fields)
}

/** Answers corosync_cfg_ring_status_get, the older call: each link has a name, and a status character for each node. */
export function ringStatus({ self, knet, links }: RingView): Buffer {
  const [most, nameSize, statusSize] = [16, 128, 512]
  const [names, statuses] = [32, 32 + most * nameSize]
  const own = links.get(self) ?? []
  const nodes = [...links.keys()].sort((a, b) => a - b)
  const fields: Record<number, Field> = { 24: own.length }
  for (const [i, { link, address }] of own.entries()) {
    const connected = (id: NodeId): boolean => links.get(id)?.some(one => one.link === link && one.connected) ?? false
    const status = nodes.map(id => (id === self ? 'n' : connected(id) ? '3' : '1')).join('')
    fields[names + i * nameSize] = `${link} ${address}`
    fields[statuses + i * statusSize] = knet ? status.slice(0, statusSize - 1) : 'OK'
  }
  return message(responses.ringStatus, 'Ok', statuses + most * statusSize, fields)
}
