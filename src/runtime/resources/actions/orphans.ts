import { hasOrphanFailed } from '../../../../gen/cluster/agent-order.ts'
import type { Instance } from '../../../../gen/cluster/outcomes.ts'
import { rec } from '../../../core/value.ts'
import { tryToReport } from '../../daemon/reporting.ts'
import type { Orphan } from '../agents/in-flight.ts'
import type { ResourceContext } from '../context.ts'
import { instanceOf } from '../operations.ts'

/** Tells the machine `Executor` how the actions of earlier incarnations have ended. */
interface OrphanReports {
  /** Called before each agent call, so the machine is running by then. */
  readonly begin: () => void
  readonly hasFailed: (resource: string) => boolean
  readonly forget: (instance: Instance) => void
}

export function orphanReports({
  executor,
  sendSignal,
  log,
}: Pick<ResourceContext, 'executor' | 'sendSignal' | 'log'>): OrphanReports {
  const unreported = [...(executor.orphans ?? [])]
  const reported = new Set<Orphan>()
  const failed = new Set<string>()

  async function report(orphan: Orphan): Promise<void> {
    const { resource, task, gone, outcome } = orphan
    if (!outcome) return
    await gone
    const exitCode = outcome.exitCode() ?? null
    if (hasOrphanFailed(task, exitCode)) {
      failed.add(resource)
      const how = exitCode === null ? 'has left no exit status' : `has exited with ${exitCode}`
      tryToReport(log, () =>
        log('resource', `${task} of ${resource} from before the restart ${how}, and counts as failed`, 'warning'),
      )
    }
    reported.add(orphan)
    const [, name = resource, number] = /^(.*):(\d+)$/.exec(resource) ?? []
    const instance = rec({ name, number: number === undefined ? null : Number(number) })
    sendSignal(rec({ kind: 'OrphanEnded', instance, task, exitCode }))
  }

  return {
    begin: () => unreported.splice(0).forEach(one => void report(one)),
    hasFailed: resource => failed.has(resource),
    forget: instance => {
      failed.delete(instanceOf(instance))
      for (const one of reported)
        if (one.resource === instanceOf(instance) && reported.delete(one)) one.outcome?.forget()
    },
  }
}
