import type { PlacementChange } from '../../report/placement-changes.ts'
import { Refusal } from '../../runtime/control/control.ts'
import type { StartCount } from '../../runtime/resources/start-counts.ts'
import type { ResourcesStatus } from '../../runtime/resources/status.ts'
import type { Ask } from '../shared/live.ts'

/** Returns a function that lists the instances which ran at this call, have been started since, and run on the same node again. */
export async function watchRestarts(
  node: Ask,
  before: ResourcesStatus,
): Promise<(after: ResourcesStatus) => Promise<readonly PlacementChange[]>> {
  const known = await startCounts(node)
  const ran = new Set(before.resources.flatMap(({ name, on }) => on.map(at => keyOf(name, at))))
  return async after => {
    const now = await startCounts(node)
    return after.resources.flatMap(({ name, on }) => {
      const nodes = on.filter(at => ran.has(keyOf(name, at)) && now.get(keyOf(name, at)) !== known.get(keyOf(name, at)))
      return nodes.length === 0 ? [] : { what: 'Restart' as const, resource: name, nodes }
    })
  }
}

const keyOf = (resource: string, node: string): string => `${resource} ${node}`

/** A node of an earlier release refuses the request. */
async function startCounts(node: Ask): Promise<ReadonlyMap<string, number>> {
  try {
    const { starts } = await node<{ readonly starts: readonly StartCount[] }>({ do: 'resources-starts' })
    return new Map(starts.map(one => [keyOf(one.resource, one.node), one.count]))
  } catch (error) {
    if (error instanceof Refusal) return new Map()
    throw error
  }
}
