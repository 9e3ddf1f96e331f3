import type { AnyMachine, NodeId } from '../../core/machine.ts'
import { readVerbatim } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { heldByRestart } from '../../policy/edits/roles.ts'
import { controlPath } from '../../runtime/control/control.ts'
import type { Service } from '../../runtime/daemon/service.ts'
import type { Member } from '../../runtime/tickets/member.ts'
import type { ConfigurationChannel } from '../../runtime/tickets/network.ts'
import { replicationService } from '../../runtime/tickets/replication/service.ts'
import { nodeSiteCib } from '../../runtime/tickets/replication/site-cib.ts'
import { viewOf } from '../../runtime/tickets/view.ts'
import { decrypted } from '../../trace/encrypted.ts'
import { clusterAt } from './daemon-state.ts'
import { folders, isRunning, type Machine, type Site, violate, type World } from './world.ts'

/** The replication service of a site's member. It accepts copies and sends each change. */
export function simulatedReplication(
  machineOf: (name: string) => AnyMachine,
  machine: Machine,
  self: NodeId,
  sites: ReadonlyMap<NodeId, string>,
): (member: Member) => readonly Service[] {
  return ({ daemon, configuration, hosts }) => [
    replicationService(daemon, {
      machineOf,
      self,
      sites: () => sites,
      channel: configuration as ConfigurationChannel,
      owners: () => new Map([...hosts].map(([ticket, host]) => [ticket, () => viewOf(host).owners[0] ?? null])),
      cib: nodeSiteCib(controlPath(folders.node), daemon.system.ask),
      readSettings: () => new Map([['shop', { accept: true, send: 'on-change', values: [] }]]),
      folder: folders.booth,
      trace: undefined,
      nonce: String(machine.r.next()),
    }),
  ]
}

/** A restart stops its resource by a change of the CIB, which must not reach another site. */
export function checkRestartHolds(world: World, restartedAt: (site: Site) => boolean): void {
  for (const site of world.setup.booth?.replicated ? world.sites : []) {
    const machine = site.machines.find(one => isRunning(one, 'node'))
    const source = machine && clusterAt(machine)?.source
    if (source === undefined || restartedAt(site)) continue
    const [held] = heldByRestart(readVerbatim(decrypted(source), 'CIB').root as Element)
    if (held !== undefined)
      violate(world, 'holdStaysAtSite', `${machine?.name} keeps ${held} stopped for a restart at another site`)
  }
}
