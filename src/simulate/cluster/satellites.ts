import type { AnyMachine, NodeId } from '../../core/machine.ts'
import { List, mapOf, rec } from '../../core/value.ts'
import { configureNode, type MachineConfig } from '../../runtime/control/configure.ts'
import { type Daemon, type DaemonOptions, startDaemon } from '../../runtime/daemon/daemon.ts'
import type { System } from '../../runtime/daemon/system.ts'
import { createGroups } from '../../runtime/groups/groups.ts'
import { remoteService } from '../../runtime/resources/remote/service.ts'
import { remoteMachines, satelliteMachines } from '../../spec-loader/stacks.ts'
import { agentsOf } from './hosts/agents.ts'
import type { Connections } from './hosts/connections.ts'
import type { Machine, Process, World } from './world.ts'

/** With `preferring`, every third satellite prefers the last parent. */
export function parentConfigOf({ satellites, sites, setup }: World): MachineConfig {
  const ids = sites[0]?.machines.map(one => one.nodeid) ?? []
  const prefers = (i: number) => (setup.satellites?.preferring && i % 3 === 0 ? ids.slice(-1) : [])
  return {
    satellites: mapOf(satellites.map(({ nodeid }, i) => [nodeid, new List(prefers(i))] as const)),
    ...setup.satellites?.limits,
  }
}

/** Wraps a parent's system so that messages to satellites use connections instead of the ring's sockets. */
export function withSatellites(world: World, connections: Connections, process: Process, system: System): System {
  const satellites = new Map(world.satellites.map(one => [one.nodeid, one]))
  return {
    ...system,
    openUdp: async options => {
      const udp = await system.openUdp(options)
      const send: typeof udp.send = (to, message) => {
        const satellite = satellites.get(to)
        if (satellite) connections.send(process, satellite, message)
        else udp.send(to, message)
      }
      return { ...udp, send }
    },
  }
}

/** Starts the daemon of a satellite. On SIGTERM it leaves its parent before it exits. */
export function startSimulatedSatellite(
  world: World,
  spec: (name: string) => AnyMachine,
  connections: Connections,
  process: Process,
  options: DaemonOptions,
): Promise<Daemon> {
  const { site } = process.machine
  const stack = site
    ? { name: 'CorosyncRemote', machines: remoteMachines.map(spec) }
    : { name: 'CorosyncSatellite', machines: satelliteMachines.map(spec) }
  const result = configureNode(stack, process.machine.nodeid, {
    Cpg: { enabled: true },
  })
  if ('refused' in result) throw new Error(result.refused.join('; '))
  const parent = (id: NodeId) => world.sites[0]?.machines.find(one => one.nodeid === id) as Machine
  return startDaemon(
    options,
    () => ({ error: 'not simulated' }),
    async daemon => {
      const host = daemon.host(result.node, {
        saves: 'awaited',
        send: (to, message) => connections.send(process, parent(to), message),
      })
      let left = (): void => undefined
      const shutdown = () =>
        new Promise<void>(resolve => {
          left = resolve
          host.sendSignal(rec({ kind: 'LeaveParent' }))
        })
      host.serve([{ shutdown, handlerFor: kind => (kind === 'ParentLeft' ? () => left() : undefined) }])
      host.serve([createGroups({ sendSignal: host.sendSignal, sendLine: daemon.sendLine, deliver: daemon.deliver })])
      const agents = agentsOf(world, process, daemon.system.clock)
      if (site) host.serve([remoteService(daemon, host, { folder: options.folder, agents })])
    },
  )
}
