import type { Announced, RemoteResult } from '../../../../gen/cluster/messages.ts'
import { failed } from '../../../../gen/cluster/outcomes.ts'
import { tags } from '../../../../gen/tags.ts'
import type { NodeId } from '../../../core/machine.ts'
import type { Listener } from '../../groups/listeners.ts'
import { nameIn } from '../cluster.ts'
import type { ResourceContext } from '../context.ts'

/** How often an action has succeeded on a node while this daemon was a member. */
export interface ActionCount {
  readonly resource: string
  readonly task: string
  readonly node: string
  readonly count: number
}

interface ActionCounts extends Listener {
  readonly list: () => readonly ActionCount[]
}

const counted = ['start', 'migrate_from', 'reload-agent']

/** Counts the actions in the cluster that the status does not show afterwards, so that `--wait` can report them. */
export function actionCounts({ cluster }: ResourceContext): ActionCounts {
  const counts = new Map<string, ActionCount>()

  function note(id: NodeId, { job, ending }: Pick<RemoteResult, 'job' | 'ending'>): void {
    if (!counted.includes(job.task) || failed(job, ending)) return
    const key = `${job.name} ${job.task} ${id}`
    const count = (counts.get(key)?.count ?? 0) + 1
    counts.set(key, { resource: job.name, task: job.task, node: nameIn(cluster(), id), count })
  }

  function forgetRemoved(): void {
    const configured = new Set(cluster().cib.resources.items.map(one => one.name))
    for (const [key, { resource }] of counts) if (!configured.has(resource)) counts.delete(key)
  }

  return {
    handlerFor: kind => {
      if (kind === 'Reconfigured') return forgetRemoved
      if (kind === tags.RemoteResult) return signal => note((signal as RemoteResult).node, signal as RemoteResult)
      if (kind !== 'Announced') return undefined
      return signal => {
        const { word, from } = signal as Announced
        if (word.kind === tags.OperationResult) note(from, word)
      }
    },
    list: () => [...counts.values()],
  }
}
