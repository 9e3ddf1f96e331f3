import type { AgentExited } from '../../../gen/cluster/messages.ts'
import { tags } from '../../../gen/tags.ts'
import { rec } from '../../core/value.ts'
import { instanceOf } from '../../runtime/resources/operations.ts'
import { type Machine, report, type World } from './world.ts'

/* These functions report the true state of each instance to `spec/cluster/disruptions.mu`, within the assumptions stated there. */

/** The first good monitor sees a recovery, and its result has had time to arrive by the second. */
const confirmingMonitors = 2

/** An action has succeeded, so the cluster must know the instance's state. */
export function confirm(world: World, machine: Machine, resource: string): void {
  const hasFailed = machine.health.get(resource)?.hasFailed ?? false
  machine.health.set(resource, { hasFailed, unconfirmed: 0 })
  const instance = machine.resources.get(resource)
  const role = instance ? (instance.promoted ? 'Primary' : 'Running') : 'Inactive'
  const serial = machine.definitions.get(resource)
  const definition = serial === 0 ? '' : String(serial ?? 'unknown')
  reportCondition(world, machine, resource, rec({ role, hasFailed, definition }))
}

/** The cluster can no longer know with which parameters the instance runs. */
export function forgetDefinition(world: World, machine: Machine, resource: string): void {
  machine.definitions.delete(resource)
  if (machine.resources.has(resource) && !isDoubted(machine, resource)) confirm(world, machine, resource)
}

/** The instance has failed. Good monitors can refute the failure of a monitor, but not that of another action. */
export function doubt(world: World, machine: Machine, resource: string, failed: 'monitor' | 'action'): void {
  const needed = failed === 'monitor' ? confirmingMonitors : Number.POSITIVE_INFINITY
  const unconfirmed = Math.max(needed, machine.health.get(resource)?.unconfirmed ?? 0)
  machine.health.set(resource, { hasFailed: true, unconfirmed })
  reportCondition(world, machine, resource, null)
}

export function countGoodMonitor(world: World, machine: Machine, resource: string): void {
  const health = machine.health.get(resource)
  if (health?.unconfirmed === 1) confirm(world, machine, resource)
  else if (health?.unconfirmed) machine.health.set(resource, { ...health, unconfirmed: health.unconfirmed - 1 })
}

export function isDoubted({ health }: Machine, resource: string): boolean {
  return (health.get(resource)?.unconfirmed ?? 0) > 0
}

/** A failure that an operator reports counts as a true one. */
export function watchReportedFailures(world: World): void {
  const note = (machine: Machine, { job }: AgentExited): void => {
    if (job.task === 'asyncmon') doubt(world, machine, instanceOf(job), 'action')
  }
  world.observers.push({
    handlerFor: ({ machine }, kind) =>
      kind === tags.AgentExited ? signal => note(machine, signal as AgentExited) : undefined,
  })
}

function reportCondition(world: World, machine: Machine, resource: string, condition: object | null): void {
  const [name = '', number] = resource.split(':')
  const instance = rec({ name, number: number === undefined ? null : Number(number) })
  report(world, machine, { kind: 'ConditionChanged', machine: machine.nodeid, instance, condition })
}
