import { type DisabledReason, deadlineOf, fits } from '../../../../gen/cluster/watchdog.ts'
import { optionsOf } from '../../../../gen/policy/unpack/options.ts'
import type { Node, NodeState } from '../../../core/stack.ts'
import { nameIn } from '../cluster.ts'
import { machineState } from '../machines.ts'

const hindrances: Readonly<Record<DisabledReason, string>> = {
  NoTimeout: 'stonith-watchdog-timeout is not set',
  NoFencing: 'fencing is disabled',
  QuorumIgnored: 'no-quorum-policy is ignore',
  TwoNodes: 'neither of two nodes has a majority alone',
  Maintenance: 'maintenance-mode is on',
}

/** Status notes for watchdog fencing that the CIB or `--watchdog` requests, but that is not in effect. */
export function watchdogNotes(node: Node, state: NodeState): string[] {
  const controller = machineState(node, state, 'Controller')
  const witness = machineState(node, state, 'WatchdogWitness')
  if (controller?.phase !== 'Acting' || !witness) return []
  const { rules, deadlines } = witness
  const deadline = ownDeadline(node)
  if (rules.hindrance === 'NoTimeout' && deadline === undefined) return []
  if (rules.hindrance !== null) return [`Watchdog fencing is off: ${hindrances[rules.hindrance]}`]
  const { cluster } = controller.replica
  const unarmed = [...new Set([...controller.members, ...controller.fencing.keys])].filter(id => !deadlines.has(id))
  return [
    ...(deadline === undefined || fits(rules, deadline)
      ? []
      : [`This node's watchdog needs a stonith-watchdog-timeout of at least ${Math.ceil(deadline / 1000)}s`]),
    ...(unarmed.length === 0
      ? []
      : [`No watchdog is known to be armed on ${unarmed.map(id => nameIn(cluster, id)).join(', ')}`]),
    ...(optionsOf(cluster.cib).devices ? [] : ['To fence by watchdogs alone, set have-watchdog=true']),
  ]
}

function ownDeadline({ stack, contexts }: Node): number | undefined {
  const config = contexts[stack.machines.findIndex(one => one.name === 'Watchdog')]?.config as
    | { readonly lease: number; readonly device: number }
    | undefined
  return config && deadlineOf(config.lease, config.device)
}
