import type { NodeId } from '../../../core/machine.ts'
import { isMissingAddress, lateEndpoint, type Waiting } from '../late-address.ts'
import { type bindEndpoint, type Endpoint, endpoint } from '../sockets.ts'
import { forEachLink, type KnetSettings } from './settings.ts'

/** The socket buffer size of libknet. One visit of the token may bring more than a megabyte. */
const bufferBytes = 8 * 2 ** 20

/** The endpoints by link number. */
export type LinkEndpoints = Map<number, Endpoint>

export interface LinkBinder extends Pick<Waiting, 'clock' | 'log'> {
  readonly self: NodeId
  readonly bind: typeof bindEndpoint
  /** Whether the node does without this link if it cannot be bound. */
  readonly optional: (link: number) => boolean
  /** Whether this link waits for an address that the machine lacks. */
  readonly waits: (link: number) => boolean
  /** Called when a link that has waited is bound. */
  readonly onLate: () => void
}

/** Binds these links. If one cannot be bound, and neither waits nor is optional, closes all of them and rejects. */
export async function bindLinks(links: KnetSettings['links'], binder: LinkBinder): Promise<LinkEndpoints> {
  const { self, optional, waits, onLate, clock, log } = binder
  const endpoints: LinkEndpoints = new Map()
  let waiting = 0
  async function open(settings: KnetSettings['links'][number]): Promise<Endpoint> {
    const { link, addresses } = settings
    const bind = (): Promise<Endpoint> => binder.bind(self, { ...settings, urgent: true }, bufferBytes)
    async function bindLate(): Promise<Endpoint> {
      const bound = await bind()
      onLate()
      return bound
    }
    try {
      return await bind()
    } catch (error) {
      if (!waits(link) || !isMissingAddress(error)) throw error
      waiting++
      return lateEndpoint(bindLate, addresses, { what: `link ${link}`, address: addresses.get(self), clock, log })
    }
  }
  // The first link that has its address must be bound: a port in use means that corosync or another node runs here.
  const dispensable = (link: number): boolean => optional(link) && (waiting === 0 || waiting < endpoints.size)
  try {
    await forEachLink(links, dispensable, log, async one => endpoints.set(one.link, await open(one)))
  } catch (error) {
    await closeLinks(endpoints)
    throw error
  }
  const granted = [...endpoints.values()].find(one => one.socket)?.socket?.getRecvBufferSize() ?? bufferBytes
  if (granted < bufferBytes / 2)
    log(
      'link',
      `socket buffers hold only ${granted} bytes, so bursts are lost and retransmitted: set net.core.rmem_max to ${bufferBytes}`,
      'warning',
    )
  return endpoints
}

export async function closeLinks(endpoints: LinkEndpoints): Promise<void> {
  await Promise.all([...endpoints.values()].map(end => end.datagrams.close()))
}

/** Restricts each link's addresses to these nodes, and adds missing ones. A node that has an address on a link keeps it. */
export function addressLinks(endpoints: LinkEndpoints, { links }: KnetSettings, nodes: Endpoint['addresses']): void {
  for (const [link, end] of endpoints) {
    const listed = links.find(one => one.link === link)?.addresses ?? []
    const all = [...(link === 0 ? nodes : []), ...listed, ...end.addresses]
    endpoints.set(link, endpoint(end, new Map(all.filter(([node]) => nodes.has(node)))))
  }
}
