import type { Announced, RemoteRan } from '../../../gen/cluster/messages.ts'
import { failed } from '../../../gen/cluster/outcomes.ts'
import type { NodeId } from '../../core/machine.ts'
import type { Listener } from '../groups/listeners.ts'
import { nameIn } from './cluster.ts'
import type { ResourceContext } from './context.ts'

/** How often a resource has started on a node while this daemon was a member. */
export interface StartCount {
  readonly resource: string
  readonly node: string
  readonly count: number
}

interface StartCounts extends Listener {
  readonly list: () => readonly StartCount[]
}

/** Counts the successful starts in the cluster, so that `--wait` can report a restart, which leaves the status as it was. */
export function startCounts({ cluster }: ResourceContext): StartCounts {
  const counts = new Map<string, Map<NodeId, number>>()

  function note(node: NodeId, { job, ending }: Pick<RemoteRan, 'job' | 'ending'>): void {
    if (job.task !== 'start' || failed(job, ending)) return
    const byNode = counts.get(job.name) ?? new Map<NodeId, number>()
    counts.set(job.name, byNode.set(node, (byNode.get(node) ?? 0) + 1))
  }

  function forgetRemoved(): void {
    const configured = new Set(cluster().cib.resources.items.map(one => one.name))
    for (const name of counts.keys()) if (!configured.has(name)) counts.delete(name)
  }

  return {
    handlerFor: kind => {
      if (kind === 'Reconfigured') return forgetRemoved
      if (kind === 'RemoteRan') return signal => note((signal as RemoteRan).node, signal as RemoteRan)
      if (kind !== 'Announced') return undefined
      return signal => {
        const { word, from } = signal as Announced
        if (word.kind === 'Ran') note(from, word)
      }
    },
    list: () =>
      [...counts].flatMap(([resource, byNode]) =>
        [...byNode].map(([id, count]) => ({ resource, node: nameIn(cluster(), id), count })),
      ),
  }
}
