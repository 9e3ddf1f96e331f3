import type { FencingOver } from '../../../../gen/cluster/fencer.ts'
import type { Planned } from '../../../../gen/cluster/messages.ts'
import { isClean } from '../../../../gen/cluster/peers.ts'
import { tags } from '../../../../gen/tags.ts'
import type { WriteTicket } from '../../../../gen/ticket/messages.ts'
import type { Regular } from '../../../../gen/totem/types.ts'
import type { NodeId } from '../../../core/machine.ts'
import { ringName } from '../../../runtime/ring/ring-name.ts'
import { isIsolated } from '../fabric.ts'
import { type Machine, type Process, violate, type World } from '../world.ts'

/**
 * Checks what daemons conclude about each other against what the others really do. A wrong conclusion makes a resource active twice only
 * if further faults follow at the right moments, so it is a violation by itself.
 */
export function watchBeliefs(world: World): void {
  const rings = new WeakMap<Process, Regular>()
  /** For each daemon, the rings that it has installed, and those on which it has planned a transition. */
  const [installed, acted] = [new WeakMap<Process, Set<string>>(), new WeakMap<Process, Set<string>>()]
  const fenceTargets = new Set<Machine | undefined>()
  const peerOf = ({ machine }: Process, node: NodeId): Machine | undefined =>
    machine.site?.machines.find(one => one.nodeid === node)

  function ringOf(process: Process | undefined): string | undefined {
    const regular = process && rings.get(process)
    return regular && ringName(regular.ring)
  }

  function note(known: typeof installed, process: Process): void {
    known.set(process, (known.get(process) ?? new Set<string>()).add(ringOf(process) ?? ''))
  }

  function checkFenced(process: Process, { node, action, done }: FencingOver): void {
    const target = peerOf(process, node)
    if (
      done &&
      action !== 'on' &&
      target &&
      !isIsolated(target) &&
      ringOf(target.processes.get('node')) === ringOf(process)
    )
      violate(world, 'fencedIsGone', `${process.machine.name} reports ${target.name} as fenced, which runs in its ring`)
  }

  /** A target of fencing is exempt, because its reboot may count after it has rejoined and left. */
  function checkAbsent(process: Process, { cluster }: Planned): void {
    for (const [node, host] of cluster.hosts) {
      const peer = peerOf(process, node)
      const daemon = peer?.processes.get('node')
      if (!daemon || daemon.terminating || fenceTargets.has(peer) || rings.get(process)?.members.has(node)) continue
      const entry = cluster.cib.nodes.items[host]
      if (entry && isClean(entry) && [...(acted.get(daemon) ?? [])].some(ring => installed.get(process)?.has(ring)))
        violate(world, 'cleanIsDown', `${process.machine.name} takes ${peer?.name} for shut down after its return`)
    }
  }

  function checkGrant({ machine }: Process, { granted, validFor }: WriteTicket): void {
    if (granted && validFor <= 0 && !world.setup.booth?.manual)
      violate(world, 'grantHasLease', `${machine.name} grants the ticket without a lease`)
  }

  world.observers.push({
    handlerFor: (process, kind) => {
      if (kind === 'WriteTicket') return signal => checkGrant(process, signal as WriteTicket)
      if (world.satellites.includes(process.machine)) return undefined
      switch (kind) {
        case 'Regular':
          return signal => {
            rings.set(process, signal as Regular)
            note(installed, process)
          }
        case 'Planned':
          return signal => {
            note(acted, process)
            checkAbsent(process, signal as Planned)
          }
        case tags.CallFenceAgent:
          return signal => void fenceTargets.add(peerOf(process, (signal as { node?: NodeId }).node ?? 0))
        case 'FencingOver':
          return signal => checkFenced(process, signal as FencingOver)
        default:
          return undefined
      }
    },
  })
}
