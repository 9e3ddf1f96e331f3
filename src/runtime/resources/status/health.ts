import type { ControllerState } from '../../../../gen/cluster/controller.ts'
import type { Request } from '../../../../gen/cluster/fencer.ts'
import { dependencies, dependents, withoutTicket } from '../../../../gen/cluster/ticket-loss.ts'
import type { Cib } from '../../../../gen/policy/cib.ts'
import { promoted } from '../../../../gen/policy/state.ts'
import { optionsOf } from '../../../../gen/policy/unpack/options.ts'
import { shellWord } from '../../../core/shell.ts'
import type { Node, NodeState } from '../../../core/stack.ts'
import { outdatedNotes, rivalNotes } from '../authority.ts'
import { nameIn } from '../cluster.ts'
import { coverageNotes } from '../fence-coverage.ts'
import { type FencingEvent, fenceHistoryOf } from '../fencing/fence-history.ts'
import { failedPlanNotes } from '../log/failed-plans.ts'
import { machineState } from '../machines.ts'
import { wantedCibNotes } from '../nodes/introductions.ts'
import { versionNotes } from '../nodes/versions.ts'
import { abridgedList } from '../remote/dispatch.ts'
import { safeguardNotes } from '../safeguards.ts'
import { sickDisksOf, sickDiskText } from '../storage.ts'
import { type ResourceStatus, unsharedFailures } from './status-resources.ts'

/** These appear in JSON, in a metric and at the health URL. */
export const problemKinds = [
  'quorum',
  'authority',
  'membership',
  'fencing',
  'plan',
  'resource',
  'disk',
  'records',
] as const

/** A reason why the cluster cannot do its job now, or why this node cannot know that it does. */
export interface Problem {
  readonly kind: (typeof problemKinds)[number]
  readonly text: string
}

/** What only the runtime of this node knows. */
export interface LocalConditions {
  /** The milliseconds for which a slow plan has held up the controller. */
  readonly controllerLag?: number | undefined
  /** The members learn of this only while they work together. */
  readonly disk?: 'full' | 'failing' | undefined
  /** Why the memory-backed storage takes no records. */
  readonly recordsFailure?: string | undefined
}

/** The fields of `ResourcesStatus` that show problems. */
interface ShownStatus {
  readonly quorate: boolean
  readonly waitsFor: readonly string[]
  readonly nodes: readonly { readonly name: string; readonly is: string }[]
  readonly resources: readonly ResourceStatus[]
}

const outdated = 'the states shown may be outdated'

/** The one answer to the question whether the cluster is well, which every status, exit code, metric and health URL shows. */
export function problemsOf(node: Node, state: NodeState, status: ShownStatus, local: LocalConditions): Problem[] {
  const controller = machineState(node, state, 'Controller') as ControllerState
  const { cluster } = controller.replica
  const self = nameIn(cluster, node.self)
  const waits = outdatedNotes(node, state)
  const lacksQuorum = !status.quorate && waits.length === 0 && optionsOf(cluster.cib).policy !== 'Ignore'
  const disks = new Map(sickDisksOf(node, state))
  if (local.disk) disks.set(node.self, local.disk)
  const lag = local.controllerLag
  const texts: Readonly<Record<Problem['kind'], readonly string[]>> = {
    quorum: lacksQuorum ? ['This partition has no quorum'] : [],
    authority: [...waits, ...rivalNotes(node, state)],
    membership: membershipTexts(node, state, controller, status),
    fencing: fencingTexts(node, state, controller, status),
    plan: [
      ...failedPlanNotes(controller),
      ...safeguardNotes(controller),
      ...(lag === undefined ? [] : [`A plan has held up ${self} for ${Math.floor(lag / 1000)} s, so ${outdated}`]),
    ],
    resource: [
      ...listed(
        `Failed on ${self}, and not yet known to the cluster`,
        unsharedFailures(controller, node.self).map(one => one.name),
      ),
      ...resourceTexts(status),
      ...(optionsOf(cluster.cib).stopAll ? [stopAllText] : []),
      ...listed('Stopped, while a fenced node has not returned', stoppedAfterLoss(node, state, cluster.cib, status)),
      ...listed('Active without their tickets, perhaps beside another site', frozenIn(cluster.cib, status)),
    ],
    disk: [...disks].flatMap(([id, condition]) =>
      condition === 'slow' ? [] : sickDiskText(nameIn(cluster, id), condition),
    ),
    records: local.recordsFailure
      ? [
          `${self} has no space for its records in memory: ${local.recordsFailure}. Free some there, because it starts nothing once its reserve is used up`,
        ]
      : [],
  }
  return problemKinds.flatMap(kind => texts[kind].map(text => ({ kind, text })))
}

function membershipTexts(
  node: Node,
  state: NodeState,
  { phase, waits, ring }: ControllerState,
  { waitsFor, nodes }: ShownStatus,
): readonly string[] {
  const explained = [...versionNotes(node, state), ...wantedCibNotes(node, state)]
  if (explained.length > 0) return explained
  const evs = machineState(node, state, 'Evs')
  if (evs && evs.phase !== 'Operational') return [`A new ring is forming, so ${outdated}`]
  if (waitsFor.length > 0)
    return [
      `Nothing is recovered, and ${outdated}, until these members of the ring take part or leave: ${abridgedList(waitsFor)}. ` +
        'Such a node is starting, runs corosync, or runs Muster without --cib',
    ]
  if (phase === 'Waiting') return [`The members are exchanging their status, so ${outdated}`]
  if (evs && evs.ring.seq !== ring.seq) return [`The controller has not learnt of the new ring yet, so ${outdated}`]
  if (waits) return ['The cluster has just started, and starts nothing while it waits for its other nodes']
  return listed(
    'Not reported their resources yet',
    nodes.flatMap(one => (one.is === 'pending' ? one.name : [])),
  )
}

function fencingTexts(
  node: Node,
  state: NodeState,
  { replica }: ControllerState,
  { nodes, resources }: ShownStatus,
): readonly string[] {
  const { fencing, devices } = optionsOf(replica.cluster.cib)
  return [
    ...listed(
      'Unclean nodes, whose resources may still be active',
      nodes.flatMap(one => (one.is === 'unclean' ? one.name : [])),
    ),
    ...fencingFailures(node, state),
    ...(resources.some(one => one.on.length > 0) ? coverageNotes(node, state, replica.cluster, resources) : []),
    ...(fencing && !devices && resources.some(one => !one.disabled) ? [noDeviceText] : []),
  ]
}

export const noDeviceText =
  'Nothing starts: fencing is enabled, and there is no fence device. Configure one, or stonith-enabled=false'

export const stopAllText =
  'Everything is stopped: stop-all-resources is on. To end that: muster property set stop-all-resources='

export function fencingFailures(node: Node, state: NodeState): string[] {
  const rotations = machineState(node, state, 'FenceScheduler')?.rotations.values ?? []
  return rotations.flatMap(({ failed, request }) => (failed ? fencingFailure(request) : []))
}

function fencingFailure({ name, action }: Request): string {
  if (action === 'on') return `Unfencing of ${name} failed, and is being retried; its log has the reason`
  return `Fencing of ${name} failed on every member, and is being retried; their logs have the reason. If you have made sure that it is off: muster fence confirm ${shellWord(name)}`
}

/** A failure that has been recovered is no problem, and neither is a resource that the configuration keeps stopped. */
function resourceTexts({ resources }: ShownStatus): readonly string[] {
  const hasFailed = resources.filter(one => one.failures.length > 0 && !one.disabled && !one.removed)
  const names = (all: typeof resources): string[] => all.map(one => one.name)
  return [
    ...listed('Blocked until a cleanup', names(resources.filter(one => one.blocked))),
    ...listed('Failed, and not recovered yet', names(resources.filter(one => one.failedOn && !one.blocked))),
    ...listed('Stopped after a failure', names(hasFailed.filter(one => one.on.length === 0))),
    ...listed(
      'Not promoted after a failure',
      names(hasFailed.filter(one => one.promotable && one.on.length > 0 && !one.promoted)),
    ),
  ]
}

/** Such a resource has no failure of its own, but may have had no other node to run on. */
function stoppedAfterLoss(
  node: Node,
  state: NodeState,
  cib: Cib,
  { nodes, resources }: ShownStatus,
): readonly string[] {
  const offline = nodes.flatMap(one => (one.is === 'offline' ? one.name : []))
  const isLoss = ({ target, action, status }: FencingEvent): boolean =>
    offline.includes(target) && action !== 'on' && status === 'success'
  if (offline.length === 0 || optionsOf(cib).stopAll || !fenceHistoryOf(node, state).some(isLoss)) return []
  const waiting = withoutTicket(cib)
  return resources.flatMap(({ name, agent, on, doing, disabled, removed, failures }) => {
    const isExplained = disabled || removed || failures.length > 0 || waiting.has(name) || agent.startsWith('stonith:')
    return on.length + doing.length === 0 && !isExplained ? name : []
  })
}

function frozenIn(cib: Cib, { resources }: ShownStatus): readonly string[] {
  return dependencies(cib).items.flatMap(one => {
    if (one.loss !== 'freeze' || cib.tickets.has(one.ticket)) return []
    const names = dependents(cib, one)
    return resources.flatMap(({ name, on, promoted: above }) =>
      names.has(name) && (one.role === promoted ? above : on.length > 0) ? name : [],
    )
  })
}

function listed(title: string, names: readonly string[]): readonly string[] {
  return names.length === 0 ? [] : [`${title}: ${abridgedList([...new Set(names)])}`]
}
