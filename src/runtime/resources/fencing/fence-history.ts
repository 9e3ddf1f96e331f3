import { inOrder } from '../../../../gen/cluster/fence-events.ts'
import type { NodeId } from '../../../core/machine.ts'
import type { Node, NodeState } from '../../../core/stack.ts'
import { nameIn } from '../cluster.ts'
import { machineState } from '../machines.ts'

export type FencingEvent = {
  readonly target: string
  /** `reboot`, `off`, or `on` for unfencing. */
  readonly action: string
  /** If all members failed, this is the one that tried first. */
  readonly executor: string
  /** The node on which an operator requested the fencing; null if the scheduler did. */
  readonly origin: string | null
  readonly status: 'success' | 'failed' | 'pending'
  /** When it ended, in ISO 8601. */
  readonly at: string | null
  /** The means by which a successful fencing was achieved. */
  readonly via?: 'device' | 'watchdog' | 'confirmation'
}

const vias = { ByDevice: 'device', ByWatchdog: 'watchdog', ByOperator: 'confirmation' } as const

/** The finished fencings, oldest first, followed by the pending ones. */
export function fenceHistoryOf(node: Node, state: NodeState): FencingEvent[] {
  const cluster = machineState(node, state, 'Controller')?.replica.cluster
  const history = machineState(node, state, 'FenceHistory')
  if (!cluster || !history) return []
  const named = (target: NodeId, action: string, executor: NodeId, origin: NodeId | null) => ({
    target: nameIn(cluster, target),
    action,
    executor: nameIn(cluster, executor),
    origin: origin === null ? null : nameIn(cluster, origin),
  })
  const ended = inOrder(history.events).items.map(
    ({ target, action, executor, origin, done, means, at }): FencingEvent => ({
      ...named(target, action, executor, origin),
      status: done ? 'success' : 'failed',
      at: new Date(at).toJSON(),
      ...(done && { via: vias[means] }),
    }),
  )
  const pending = [...(machineState(node, state, 'FenceScheduler')?.rotations ?? [])].map(
    ([target, { request, fencers }]): FencingEvent => ({
      ...named(
        target,
        request.action,
        fencers.items[0] ?? target,
        (request.action === 'on' ? history.unfencingOrigins : history.origins).get(target) ?? null,
      ),
      status: 'pending',
      at: null,
    }),
  )
  return [...ended, ...pending]
}
