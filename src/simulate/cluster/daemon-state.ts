import type { ControllerState } from '../../../gen/cluster/controller.ts'
import { type Cluster, withTransientAttributes } from '../../../gen/cluster/messages.ts'
import { isOnline } from '../../../gen/cluster/peers.ts'
import type { ReplicatorState } from '../../../gen/cluster/replication.ts'
import { optionsOf } from '../../../gen/policy/unpack/options.ts'
import { quorumInfo } from '../../runtime/groups/quorum-info.ts'
import { entryIn } from '../../runtime/resources/cluster.ts'
import { machineState } from '../../runtime/resources/machines.ts'
import { isIdle } from '../../runtime/resources/status/status.ts'
import type { MemberStatus } from '../../runtime/tickets/member.ts'
import type { TicketStatus } from '../../runtime/tickets/status.ts'
import { decrypted } from '../../trace/encrypted.ts'
import { maintenanceMark } from './cib.ts'
import { mainTicket } from './setup.ts'
import { isRunning, type Machine, type Site } from './world.ts'

/* These functions read the daemons' own state. The simulation never uses them to learn where a resource runs. */

export function controllerAt(machine: Machine): ControllerState | undefined {
  const host = machine.processes.get('node')?.host
  const at = host?.node.stack.machines.findIndex(one => one.name === 'Controller') ?? -1
  return host?.state()[at] as ControllerState | undefined
}

export function replicatorAt({ processes }: Machine): ReplicatorState | undefined {
  const host = processes.get('node')?.host
  return host && machineState(host.node, host.state(), 'Replicator')
}

export function wantsToFence({ processes }: Machine, target: Machine): boolean {
  const host = processes.get('node')?.host
  const rotations = host && machineState(host.node, host.state(), 'FenceScheduler')?.rotations.values
  return rotations?.some(({ request }) => request.name === target.name && request.action !== 'on') ?? false
}

/** Whether Totem is neither gathering nor recovering. The controller learns of a new ring only afterwards. */
export function isOperational({ processes }: Machine): boolean {
  const host = processes.get('node')?.host
  return host !== undefined && machineState(host.node, host.state(), 'Evs')?.phase === 'Operational'
}

export function clusterAt(machine: Machine): Cluster | undefined {
  const controller = controllerAt(machine)
  return controller && withTransientAttributes(controller.replica.cluster, controller.attributes)
}

export function membersAt(machine: Machine): ControllerState['members'] | undefined {
  return controllerAt(machine)?.members
}

/** Whether the controller of `machine` counts the other node as online. */
export function isOnlineAt(machine: Machine, other: Machine): boolean {
  const cluster = clusterAt(machine)
  const entry = cluster && entryIn(cluster, other.nodeid)
  return entry !== undefined && isOnline(entry)
}

/** Caches the result of `inMaintenance` for the latest CIB of each machine. */
const maintained = new WeakMap<Machine, { readonly source: string; readonly found: boolean }>()

export function inMaintenance(machine: Machine): boolean {
  const cluster = clusterAt(machine)
  if (!cluster) return false
  const { cib, source } = cluster
  const last = maintained.get(machine)
  const found =
    last?.source === source ? last.found : optionsOf(cib).maintenance || decrypted(source).includes(maintenanceMark)
  maintained.set(machine, { source, found })
  return found
}

export function isQuorate(machine: Machine): boolean {
  const host = machine.processes.get('node')?.host
  return host !== undefined && quorumInfo(host.node, host.state())?.quorate === true
}

/** Whether the node has quorum, but may neither act nor fence, because an absent node may have a newer CIB. */
export function waitsForCib(machine: Machine): boolean {
  return isQuorate(machine) && replicatorAt(machine)?.ringVerdict.hasNewest === false
}

/** Whether the node has no transition in progress. */
export function isSettled(machine: Machine): boolean {
  const controller = controllerAt(machine)
  return controller !== undefined && isIdle(controller)
}

/** Whether the scheduler has the current value of each public attribute of this node, and of no private one. */
export function attributesWritten({ processes, nodeid }: Machine): boolean {
  const host = processes.get('node')?.host
  if (!host) return false
  const current = machineState(host.node, host.state(), 'Attributes')?.table.get(nodeid) ?? []
  const seen = machineState(host.node, host.state(), 'Controller')?.attributes.get(nodeid)
  return [...current].every(([name, one]) => seen?.get(name)?.exact === (one.private ? undefined : one.current?.exact))
}

/** The value of a transient attribute that this node has for itself. */
export function attributeAt({ processes, nodeid }: Machine, name: string): string | null {
  const host = processes.get('node')?.host
  const table = host && machineState(host.node, host.state(), 'Attributes')?.table
  return table?.get(nodeid)?.get(name)?.current?.exact ?? null
}

/** The ticket's status at this site's member, if the member and a node both run on one machine. */
export function ticketAt({ machines }: Site, ticket: string = mainTicket): TicketStatus | undefined {
  const member = machines.find(one => isRunning(one, 'booth') && isRunning(one, 'node'))
  return member && ticketOn(member, ticket)
}

export function ticketOn({ processes }: Machine, ticket: string): TicketStatus | undefined {
  const status = processes.get('booth')?.daemon?.status() as MemberStatus | undefined
  return status?.tickets.find(one => one.ticket === ticket)
}

/** In the CIB's map of tickets, `true` means standby. */
export function hasGrant(machine: Machine, ticket: string = mainTicket): boolean {
  return clusterAt(machine)?.cib.tickets.get(ticket) === false
}

/** Whether its ring has no CIB, may lack the newest one, or has rivals. */
export function awaitsAuthority(machine: Machine): boolean {
  const { ringVerdict: verdict, wantsCib } = replicatorAt(machine) ?? {}
  if (wantsCib) return true
  return verdict !== undefined && (!verdict.hasNewest || (verdict.isContested && verdict.absentHeirs.size > 0))
}
