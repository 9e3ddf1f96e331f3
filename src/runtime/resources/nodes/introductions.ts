import { misnamed, type NodelistFile, type Rejection, renamedWhileActive } from '../../../../gen/cluster/identity.ts'
import { mappingOf, type StateSetAside } from '../../../../gen/cluster/messages.ts'
import type { NodesCorrected, TurnedAway } from '../../../../gen/cluster/replication/introductions.ts'
import { rosterOf } from '../../../../gen/cluster/roster.ts'
import type { Named, NodeId } from '../../../core/machine.ts'
import { shellWord } from '../../../core/shell.ts'
import type { Node, NodeState } from '../../../core/stack.ts'
import { setOf } from '../../../core/value.ts'
import type { Listener } from '../../groups/listeners.ts'
import type { Log } from '../../host/log.ts'
import { printable } from '../agents/results.ts'
import { nameIn } from '../cluster.ts'
import { machineState } from '../machines.ts'
import { discardedFile } from '../revisions.ts'
import { droppedText, renamedText } from './node-names.ts'

/* Reports the decisions of `spec/cluster/replication/introductions.mu` to the operator. */

export function introductionLog(node: Node, state: () => NodeState, log: Log): Listener {
  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    TurnedAway: signal => {
      const { node: id, why } = signal as TurnedAway
      const name = machineState(node, state(), 'Replicator')?.namings.get(id)?.file.names.get(id)?.name
      log('nodelist', `${name} cannot join as node ${id}, and stops: ${rejectionText(why)}`, 'error')
    },
    CibWanted: () => {
      for (const note of wantedCibNotes(node, state())) log('cib', note, 'warning')
    },
    StateSetAside: signal => {
      const file = discardedFile((signal as StateSetAside).revision)
      log('cib', `the stored state belongs to another cluster, and is set aside; its CIB is kept as ${file}`, 'error')
    },
    NodesCorrected: signal => {
      for (const line of correctionLines(signal as NodesCorrected)) log('nodelist', line, 'warning')
    },
  }
  return { handlerFor: kind => signalHandlers[kind] }
}

function rejectionText(why: Rejection): string {
  if (why.kind === 'IdInUse')
    return `that id belongs to ${why.name}, which may still run resources. Start it again once ${why.name} has been fenced`
  const cause =
    why.kind === 'NameInUse' ? `node ${why.node} has that name` : `a newer nodelist calls that node ${why.name}`
  return `${cause}. Give all nodes the same corosync.conf, and start it again`
}

function correctionLines({ before, after, dropped }: NodesCorrected): string[] {
  const changed = [...after].flatMap(([id, name]) => {
    const was = before.get(id)
    if (was === undefined) return `Node ${id} is added to the CIB as ${name}`
    return was === name ? [] : renamedText(id, was, name)
  })
  return [...changed, ...dropped.items.map(droppedText)]
}

/** Explains why the ring has no CIB, if it has none. */
export function wantedCibNotes(node: Node, state: NodeState): string[] {
  const replicator = machineState(node, state, 'Replicator')
  if (!replicator?.wantsCib) return []
  const nameOf = (id: NodeId): string | undefined => replicator.namings.get(id)?.file.names.get(id)?.name
  const { description: own, home, folders } = replicator
  if (own && home === null && folders.values.every(one => one.fit === 'Moved' && one.cluster === own.cluster))
    return [
      `Nothing is started, stopped or fenced until more nodes have joined: the stored CIB has the cluster-name ${printable(own.named)}, ` +
        `and corosync.conf has ${printable(own.home.name)}, so this node cannot tell alone that its state is of this cluster`,
    ]
  const causes = [...folders].flatMap(([id, { holding, fit }]) => {
    if (holding === 'LostCib')
      return `${nameOf(id)} has lost its stored CIB (see recovered-cib-*.xml in its state folder)`
    return fit === 'Moved' || fit === 'FarMoved'
      ? `the state of ${nameOf(id)} was stored under another cluster name or key`
      : []
  })
  return [
    `Nothing is started, stopped or fenced: ${causes.join('; ') || 'the members have the states of different clusters'}. ` +
      `Start a node that has this cluster's CIB, or load the right one with muster cib replace FILE --force`,
  ]
}

/** Names the nodes about which a member's corosync.conf and the CIB still disagree. */
export function namingNotes(node: Node, state: NodeState): string[] {
  const controller = machineState(node, state, 'Controller')
  if (controller?.phase !== 'Acting') return []
  const { cluster } = controller.replica
  const replicator = machineState(node, state, 'Replicator')
  const kept = [...(replicator?.keptNames ?? [])].map(
    ([id, listed]) =>
      `${nameIn(cluster, id)} keeps the name that the CIB gave it under an earlier release, although corosync.conf calls it ${listed}. ` +
      `To make them agree, set name: ${nameIn(cluster, id)} for node ${id} on all nodes, and reload`,
  )
  const disputed = [...(replicator?.namings ?? [])].flatMap(([member, { file }]) =>
    misnamed(mappingOf(cluster), file.names).items.map(
      id =>
        `Node ${id} is fenced as ${nameIn(cluster, id)}, but the corosync.conf of ${file.names.get(member)?.name} calls it ` +
        `${file.names.get(id)?.name}. Give all nodes the same file, and reload them while that node is stopped`,
    ),
  )
  return [...kept, ...disputed]
}

/** The reason why a reload cannot bring these names, if there is one. */
export function whyNotRenamed(node: Node, state: NodeState, next: NodelistFile['names']): string | undefined {
  const controller = machineState(node, state, 'Controller')
  const before = machineState(node, state, 'Replicator')?.description?.file.names
  if (!controller || !before) return undefined
  const { cluster } = controller.replica
  const roster = rosterOf(cluster.cib, cluster.hosts, setOf([node.self, ...controller.members]), true)
  const [id] = renamedWhileActive(mappingOf(cluster), roster, before, next)
  if (id === undefined) return undefined
  const name = nameIn(cluster, id)
  return (
    `node ${id} cannot become ${next.get(id)?.name} while ${name} may run resources: stop ${name} first. ` +
    `If it is lost and you have made sure that it is off: muster fence confirm ${shellWord(name)}`
  )
}
