import type { ApplyRequest, ClusterRequest, Planned } from '../../gen/cluster/messages.ts'
import type { Revised } from '../../gen/cluster/properties.ts'
import type { ReplicatorState } from '../../gen/cluster/replication.ts'
import { tags } from '../../gen/tags.ts'
import type { NodeId } from '../core/machine.ts'
import type { Entry } from './entries.ts'
import { type Journal, type Step, stateAfter, type Watcher } from './step.ts'
import { firstOfRing } from './watch-fencing.ts'

const longestCommand = 80
/** A floating member keeps its settings in the CIB. */
const ofTicketMember = /^(?:set|delete) ticket-\S+ in crm_config$/

/** Follows the changes of the CIB, and the other commands that can stop a resource. */
export function watchCommands(journal: Journal): Watcher {
  const isFirst = firstOfRing()
  const unanswered: Entry<'command'>[] = []

  function add(step: Step, origin: NodeId, text: string | undefined): void {
    const node = journal.keyOf(origin)
    if (text) unanswered.push(journal.add(step, { kind: 'command', node, text: text.slice(0, longestCommand) }))
  }

  function textOf(order: ClusterRequest): string | undefined {
    const nameOf = (node: NodeId): string => journal.machine(node).name
    if (order.kind === 'Fence' || order.kind === 'FenceAtOnce') return `fence ${order.action} ${nameOf(order.node)}`
    if (order.kind === 'FailResource') return `fail ${order.resource} on ${nameOf(order.node)}`
    if (order.kind === 'CleanUp') return `cleanup ${order.cleanup.resource ?? ''}`.trim()
    return undefined
  }

  return {
    signals: {
      Revised: (step, { revision, parent }: Revised) => {
        if (revision.epoch <= parent.epoch || !isFirst(revision.canonical, step)) return
        journal.add(step, { kind: 'cib', epoch: revision.epoch })
        const replicator = stateAfter<ReplicatorState>(step, 'Replicator')
        const edit = replicator?.loaded.at(0)?.edits?.history.items.find(one => one.epoch === revision.epoch)
        if (edit && !ofTicketMember.test(edit.remark.summary)) add(step, edit.origin, edit.remark.summary)
      },
      [tags.ApplyRequest]: (step, { order, from }: ApplyRequest) => {
        const text = textOf(order)
        if (text && isFirst(`${from} ${order.canonical}`, step)) add(step, from, text)
      },
      Planned: (step, { place }: Planned) => {
        if (isFirst(place.canonical, step)) for (const one of unanswered.splice(0)) one.answered = step.time
      },
      RevokeTicket: step => add(step, step.node.self, 'ticket revoke'),
      ReleaseTicket: step => add(step, step.node.self, 'ticket release'),
    },
  }
}
