import { gauge, printMetrics } from '../../control/metrics.ts'
import type { Assembly, ServedHost } from '../../daemon/daemon.ts'
import type { Service } from '../../daemon/service.ts'
import { every } from '../../host/clock.ts'
import { type LocalConditions, problemKinds } from './health.ts'
import { type ResourcesStatus, resourcesStatus } from './status.ts'

export interface HealthService extends Service {
  readonly conditions: () => LocalConditions
}

const probeMs = 10_000

/** Gathers the local conditions for `problemsOf`, and adds its answer to `muster status` and the metrics. */
export function healthService(
  { node, state, disk }: ServedHost,
  { system, log }: Assembly,
  folder: string,
  controllerLag: () => number | undefined,
): HealthService {
  const { probe } = system.memoryOf(folder)
  let recordsFailure: string | undefined

  function probeRecords(): void {
    const failure = probe?.()
    if (failure && !recordsFailure) log('disk', `there is no space for the records in memory: ${failure}`, 'error')
    if (recordsFailure && !failure) log('disk', 'there is space for the records in memory again')
    recordsFailure = failure
  }

  function conditions(): LocalConditions {
    const condition = disk.failure() !== undefined ? 'failing' : disk.isFull() ? 'full' : undefined
    return { controllerLag: controllerLag(), disk: condition, recordsFailure }
  }
  const current = (): ResourcesStatus => resourcesStatus(node, state(), conditions()) as ResourcesStatus

  function metrics(): string {
    const { problems } = current()
    const counts = problemKinds.map(kind => [{ kind }, problems.filter(one => one.kind === kind).length] as const)
    return printMetrics([
      gauge('muster_healthy', 'Whether this node knows of no problem.', [[{}, Number(problems.length === 0)]]),
      gauge('muster_problems', 'The reasons why the cluster cannot do its job now.', counts),
    ])
  }

  probeRecords()
  return {
    conditions,
    metrics,
    status: () => ({ problems: current().problems }),
    ...(probe && { close: every(system.clock, probeMs, probeRecords) }),
  }
}
