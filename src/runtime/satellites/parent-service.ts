/*
 * The parent's side of satellites; `satellite-live.ts` is the satellite's side. The machines `Parent` and `Satellite` make all decisions.
 * This folder carries their messages: a parent connects to a satellite over TCP (`parent-links.ts`, `satellite-server.ts`), both prove
 * that they have the key (`handshake.ts`), and then they exchange encrypted frames (`link.ts`).
 */

import type { ParentState } from '../../../gen/satellite/parent.ts'
import type { NodeId } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import { List, mapOf, rec } from '../../core/value.ts'
import type { NodeConf } from '../../formats/corosync-conf.ts'
import { maxSatellites } from '../../formats/satellite-options.ts'
import { parentEnd, type Receiver, receiverIn } from '../../spec-loader/stacks.ts'
import type { MachineConfig } from '../control/configure.ts'
import type { Service } from '../daemon/service.ts'
import type { Host } from '../host/host.ts'
import type { Log } from '../host/log.ts'
import type { Ports } from '../host/ports.ts'
import type { Counters } from '../ring/counters.ts'
import { codecOf } from './codec.ts'
import { closeReasons } from './link.ts'
import type { Listing } from './listing.ts'
import { parentMetrics } from './metrics.ts'
import { createParentLinks, type ParentLinks } from './parent-links.ts'
import { parentsNow, reportOf } from './report.ts'
import type { SatellitesFile } from './satellites-file.ts'

/** Converts the list of satellites to the configuration of the machine `Parent`. */
export function parentConfig({ satellites, capacities, ring }: SatellitesFile): MachineConfig {
  const all = capacities.size === 0 ? [] : ring.map(id => [id, capacities.get(id) ?? maxSatellites] as const)
  // Only the listed parents are waited for, so other nodes need not run Muster. An empty list would mean all nodes.
  const parents = all.filter(([, capacity]) => capacity > 0)
  return {
    satellites: mapOf([...satellites.values()].map(({ id, parents }) => [id, new List(parents)] as const)),
    parents: mapOf(parents.length > 0 ? parents : all),
  }
}

/** The start options of a ring node that has satellites. */
export interface ParentOptions {
  readonly listing: Listing
  /** The machine at the other end. */
  readonly satellite: Receiver
}

interface ParentPorts {
  /** Returns `undefined` while the node starts. */
  readonly host: () => (Host & Pick<Ports, 'witness'>) | undefined
  readonly counters: Counters
  readonly log: Log
}

/** A ring node's connections to its satellites, with their status and metrics. */
export interface ParentService {
  readonly links: ParentLinks
  readonly listing: () => Listing
  readonly relist: (listing: Listing) => void
  /** `ring`: the nodelist in force. */
  readonly service: (ring: () => readonly NodeConf[]) => Service
}

export function parentService(node: Node, parenthood: ParentOptions, ports: ParentPorts): ParentService {
  const { host, counters, log } = ports
  const index = node.stack.machines.findIndex(machine => machine.name === 'Parent')
  const parent = node.stack.machines[index]
  if (!parent) throw new TypeError(`${node.stack.name} has no satellites`)
  let { listing } = parenthood
  const links = createParentLinks({
    self: node.self,
    key: () => listing.key,
    satellites: () => listing.file.satellites,
    counters,
    codecs: { out: codecOf(parenthood.satellite), into: codecOf(receiverIn(node.stack, parentEnd)) },
    deliver: (from, message) => void host()?.deliver(from, message),
    onClose: peer => host()?.witness?.closed(peer),
    lost: (peer: NodeId, why) => {
      if (why && state().open.has(peer)) log('disconnected', `satellite ${peer} is disconnected: ${closeReasons[why]}`)
      host()?.sendSignal(rec({ kind: 'Lost', peer }))
    },
  })
  const state = () => (host() as Host).state()[index] as unknown as ParentState

  function relist(next: Listing): void {
    listing = next
    const config = parentConfig(next.file)
    host()?.configure('Parent', config)
    host()?.sendSignal(rec({ kind: 'SatellitesReloaded', satellites: config.satellites }))
  }

  function service(ring: () => readonly NodeConf[]): Service {
    const report = () => reportOf(state(), listing.file, ring())
    return {
      status: () => ({ satellites: parentsNow(state()) }),
      metrics: () => parentMetrics(report(), counters.all()),
      requests: { satellites: report },
    }
  }

  return { links, listing: () => listing, relist, service }
}
