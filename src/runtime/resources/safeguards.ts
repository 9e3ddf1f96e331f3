import { match } from 'ts-pattern'
import type { ControllerState } from '../../../gen/cluster/controller.ts'
import type { ActivationRefused, Refusal } from '../../../gen/cluster/gate.ts'
import type { Cluster, PlansDiffer } from '../../../gen/cluster/messages.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import { counter, printMetrics } from '../control/metrics.ts'
import type { Listener } from '../groups/listeners.ts'
import { printable } from './agents/results.ts'
import { nameIn } from './cluster.ts'
import type { ResourceContext } from './context.ts'
import { instanceOf } from './operations.ts'
import { abridgedList } from './remote/dispatch.ts'

const maxNotes = 10

/** Logs and counts what the controller's checks of its own plans have found: refusals of the gate, and differing digests. */
export function safeguards({ cluster, log }: ResourceContext): Listener & { readonly metrics: () => string } {
  let [refusals, mismatches] = [0, 0]
  const handlers: Readonly<Record<string, (signal: Named) => void>> = {
    ActivationRefused: signal => {
      refusals++
      log('gate', `the gate ${refusalText(cluster(), signal as ActivationRefused)}`, 'error')
    },
    PlansDiffer: signal => {
      mismatches++
      log('plan', mismatchText(cluster(), (signal as PlansDiffer).node), 'error')
    },
  }
  return {
    handlerFor: kind => handlers[kind],
    metrics: () =>
      printMetrics([
        counter('muster_gate_refusals_total', 'Starts, promotions and migrations that the gate has refused.', [
          [{}, refusals],
        ]),
        counter('muster_plan_mismatches_total', 'Rings on which another member computed a different plan.', [
          [{}, mismatches],
        ]),
      ]),
  }
}

/** The same findings for the status, as long as they concern the current transition. */
export function safeguardNotes({ refusals, dissenter, replica: { cluster } }: ControllerState): string[] {
  return [
    ...refusals.items.slice(0, maxNotes).map(one => `The gate ${refusalText(cluster, one)}`),
    ...(refusals.size > maxNotes ? [`The gate has refused ${refusals.size - maxNotes} more actions`] : []),
    ...(dissenter === null ? [] : [mismatchText(cluster, dissenter)]),
  ]
}

function refusalText(
  cluster: Cluster,
  { node, job, refusal }: Pick<ActivationRefused, 'node' | 'job' | 'refusal'>,
): string {
  return printable(
    `has refused ${job.task} of ${instanceOf(job)} on ${nameIn(cluster, node)}: ${reasonText(cluster, refusal)}`,
  )
}

function reasonText(cluster: Cluster, refusal: Refusal): string {
  return match(refusal)
    .with({ kind: 'NotConfigured' }, () => 'the configuration has no such instance or role')
    .with({ kind: 'NotMigratable' }, () => 'it lacks allow-migrate, or depends on a ticket')
    .with({ kind: 'NoMigrationToComplete' }, () => 'no node has migrated it there')
    .with({ kind: 'NodeUnavailable' }, () => 'the node that would run it is offline, is being rebooted or is banned')
    .with({ kind: 'ActionPending' }, () => 'another of its actions has not ended there')
    .with({ kind: 'WrongRole' }, () => 'its present role there does not allow that')
    .with({ kind: 'WithoutQuorum' }, () => 'the partition has no quorum')
    .with({ kind: 'WithoutTicket' }, ({ ticket }) => `the ticket ${ticket} is revoked or on standby`)
    .with({ kind: 'TicketIsGranted' }, ({ ticket }) => `it needs the absence of the ticket ${ticket}`)
    .with(
      { kind: 'OppositeMayBeActive' },
      ({ resource }) => `${resource}, with the opposite ticket constraint, may be active`,
    )
    .with(
      { kind: 'MayBeActiveOn' },
      ({ nodes }) => `it may still have that role on ${abridgedList(nodes.items.map(id => nameIn(cluster, id)))}`,
    )
    .exhaustive()
}

function mismatchText(cluster: Cluster, node: NodeId): string {
  return `${nameIn(cluster, node)} has computed another plan than this node. Nothing more begins until a new ring has exchanged the status`
}
