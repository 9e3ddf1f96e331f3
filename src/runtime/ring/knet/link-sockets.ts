import type { NodeId } from '../../../core/machine.ts'
import { type bindEndpoint, type Endpoint, endpoint } from '../sockets.ts'
import { forEachLink, type KnetSettings, type Log } from './settings.ts'

/** The socket buffer size of libknet. One visit of the token may bring more than a megabyte. */
const bufferBytes = 8 * 2 ** 20

/** The endpoints by link number. */
export type LinkEndpoints = Map<number, Endpoint>

/** Binds these links. If a link that is not `optional` cannot be bound, closes all of them and rejects. */
export async function bindLinks(
  bind: typeof bindEndpoint,
  self: NodeId,
  links: KnetSettings['links'],
  optional: (link: number) => boolean,
  log: Log,
): Promise<LinkEndpoints> {
  const endpoints: LinkEndpoints = new Map()
  try {
    await forEachLink(links, optional, log, async one => endpoints.set(one.link, await bind(self, one, bufferBytes)))
  } catch (error) {
    await closeLinks(endpoints)
    throw error
  }
  const granted = [...endpoints.values()][0]?.socket?.getRecvBufferSize() ?? bufferBytes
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
