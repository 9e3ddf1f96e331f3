import { hostname } from 'node:os'
import type { NodeId } from '../../core/machine.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { resolveAddresses } from '../../runtime/ring/resolve.ts'
import { localNodeOf } from '../shared/daemon.ts'

/** Finds this machine in the nodelist by its address on the `first` link. That network may be down, so it then tries the others. */
export async function findLocalNode(
  conf: CorosyncConf,
  first: ReadonlyMap<NodeId, string>,
): Promise<NodeId | undefined> {
  let found = localNodeOf(first)
  for (const { addresses } of conf.knet?.links.slice(1) ?? [])
    found ??= localNodeOf(await resolveAddresses(addresses, conf.families).catch(() => []))
  return found ?? namedAsHost(conf)
}

function namedAsHost({ nodes }: CorosyncConf): NodeId | undefined {
  const short = (name = ''): string | undefined => name.toLowerCase().split('.')[0]
  const named = nodes.filter(node => short(node.name) === short(hostname()))
  return named.length === 1 ? named[0]?.id : undefined
}
