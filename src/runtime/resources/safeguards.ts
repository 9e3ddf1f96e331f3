import { match } from 'ts-pattern'
import { instanceOf as instanceOfHistory } from '../../../gen/cluster/cleanup.ts'
import type { ControllerState } from '../../../gen/cluster/controller.ts'
import { holdersOfTicket, unprovenHolders, unprovenRoles } from '../../../gen/cluster/gate/unproven.ts'
import type { ActivationRefused, Refusal, TicketHeldBack } from '../../../gen/cluster/gate.ts'
import type { Cluster, PlansDiffer } from '../../../gen/cluster/messages.ts'
import { type Job, mayRun, nodeHistoryOf, showsFailure } from '../../../gen/cluster/outcomes.ts'
import type { NodeEntry } from '../../../gen/policy/cib.ts'
import { taskPromote, taskStart } from '../../../gen/policy/ocf.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import { shellWord } from '../../core/shell.ts'
import { counter, printMetrics } from '../control/metrics.ts'
import type { Listener } from '../groups/listeners.ts'
import { printable } from './agents/results.ts'
import { entryIn, nameIn } from './cluster.ts'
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
    TicketHeldBack: signal => log('gate', `the gate ${heldBackText(cluster(), signal as TicketHeldBack)}`, 'error'),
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
export function safeguardNotes(controller: ControllerState): string[] {
  const { refusals, dissenter } = controller
  const { cluster } = controller.replica
  return [
    ...refusals.items.slice(0, maxNotes).map(one => `The gate ${refusalText(cluster, one)}`),
    ...(refusals.size > maxNotes ? [`The gate has refused ${refusals.size - maxNotes} more actions`] : []),
    ...heldBackNotes(controller).slice(0, maxNotes),
    ...(dissenter === null ? [] : [mismatchText(cluster, dissenter)]),
  ]
}

function heldBackNotes({ vacant, roles, replica: { cluster } }: ControllerState): string[] {
  return [...vacant]
    .filter(([, done]) => !done)
    .flatMap(([ticket]) =>
      [...holdersOfTicket(cluster, unprovenRoles(cluster, roles), ticket)].map(
        ([resource, nodes]) => `The gate ${heldBackText(cluster, { ticket, resource, nodes })}`,
      ),
    )
}

function heldBackText(
  cluster: Cluster,
  { ticket, resource, nodes }: Pick<TicketHeldBack, 'ticket' | 'resource' | 'nodes'>,
): string {
  const names = nodes.items.map(id => nameIn(cluster, id))
  const finding = `holds back the ticket ${ticket}: ${resource} may still be active on ${abridgedList(names)}`
  return printable(finding + adviceText(resource, names, 'stopped'))
}

/** Warns of the resources that `next` deletes while they have a role that the cluster may never lower. */
export function deletionWarnings(controller: ControllerState | undefined, next: Cluster): string[] {
  if (!controller) return []
  const { cluster } = controller.replica
  const deleted = new Set(cluster.cib.resources.items.map(one => one.name))
  for (const { name } of next.cib.resources) deleted.delete(name)
  if (deleted.size === 0) return []
  return [...unprovenHolders(cluster, controller.roles)]
    .filter(([name]) => deleted.has(name))
    .map(([name, nodes]) => {
      const names = abridgedList(nodes.items.map(id => nameIn(cluster, id)))
      return printable(`${name} may still be active on ${names}, and its deletion may not stop it there`)
    })
}

/** Names the instances that no probe has been able to find, if `isChanged` says that the next probe would look for another. */
export function unfindableInstances(
  controller: ControllerState | undefined,
  isChanged: (name: string) => boolean,
): string[] {
  if (!controller) return []
  const { cluster } = controller.replica
  return [...unprovenRoles(cluster, controller.roles)].flatMap(([id, roles]) => {
    const { histories } = nodeHistoryOf(entryIn(cluster, id) as NodeEntry)
    const node = nameIn(cluster, id)
    return histories.items
      .filter(one => roles.has(instanceOfHistory(one)) && isChanged(one.name))
      .filter(({ outcomes }) => !mayRun(outcomes) && outcomes.items.some(showsFailure))
      .map(({ name }) =>
        printable(
          `${name} may still be active on ${node}, and a probe with another agent or other parameters could miss it${adviceText(name, [node], 'stopped')}`,
        ),
      )
  })
}

function refusalText(
  cluster: Cluster,
  { node, job, refusal }: Pick<ActivationRefused, 'node' | 'job' | 'refusal'>,
): string {
  const name = nameIn(cluster, node)
  const action =
    refusal.kind === 'ActiveWhileIsolated'
      ? `to unfence ${name} before a stop of ${instanceOf(job)}`
      : `${job.task} of ${instanceOf(job)} on ${name}`
  return printable(`has refused ${action}: ${reasonText(cluster, refusal)}${adviceFor(cluster, node, job, refusal)}`)
}

/** Names the confirmation that would end a refusal. */
function adviceFor(cluster: Cluster, node: NodeId, job: Job, refusal: Refusal): string {
  if (refusal.kind === 'OppositeMayBeActive') return adviceText(refusal.resource, [], 'stopped')
  if (refusal.kind === 'ActiveWhileIsolated') return adviceText(instanceOf(job), [nameIn(cluster, node)], 'stopped')
  if (refusal.kind === 'WrongRole' && job.task === taskStart)
    return adviceText(instanceOf(job), [nameIn(cluster, node)], 'unpromoted')
  if (refusal.kind !== 'MayBeActiveOn') return ''
  const names = refusal.nodes.items.map(id => nameIn(cluster, id))
  return job.task === taskPromote
    ? adviceText(job.name, names, 'unpromoted')
    : adviceText(instanceOf(job), names, 'stopped')
}

function adviceText(resource: string, nodes: readonly string[], role: string): string {
  const node = nodes.length === 1 ? shellWord(nodes[0] as string) : 'NODE'
  return `. Repair it and clean it up, or make sure that it is ${role} and run: muster resource confirm ${shellWord(resource)} ${node} ${role}`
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
    .with({ kind: 'ActiveWhileIsolated' }, () => 'it may still be active there')
    .exhaustive()
}

function mismatchText(cluster: Cluster, node: NodeId): string {
  return `${nameIn(cluster, node)} has computed another plan than this node. Nothing more begins until a new ring has exchanged the status`
}
