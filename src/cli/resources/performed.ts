import { type PlacementChange, placementChanges } from '../../report/placement-changes.ts'
import type { ActionCount } from '../../runtime/resources/status/action-counts.ts'
import type { ResourcesStatus } from '../../runtime/resources/status/status.ts'
import type { Ask } from '../shared/live.ts'

/** Returns a function that lists what has happened to resources since this call: changes of placement, restarts and reloads. */
export async function watchActions(
  node: Ask,
  before: ResourcesStatus,
): Promise<(after: ResourcesStatus) => Promise<readonly PlacementChange[]>> {
  const known = await actionCounts(node)
  const was = placementsOf(before)
  return async after => {
    const now = await actionCounts(node)
    const ran = (resource: string, task: string, at: string): boolean =>
      now.has(keyOf(resource, task, at)) && now.get(keyOf(resource, task, at)) !== known.get(keyOf(resource, task, at))
    const moves = placementChanges(was, placementsOf(after)).map(one =>
      one.from && one.nodes.some(at => ran(one.resource, 'migrate_from', at))
        ? { ...one, what: 'Migrate' as const }
        : one,
    )
    const inPlace = (what: PlacementChange['what'], task: string): PlacementChange[] =>
      after.resources.flatMap(({ name, on }) => {
        const nodes = on.filter(
          at => (was[name]?.on.includes(at) || ran(name, 'migrate_from', at)) && ran(name, task, at),
        )
        return nodes.length === 0 ? [] : { what, resource: name, nodes }
      })
    return [...moves, ...inPlace('Restart', 'start'), ...inPlace('Reload', 'reload-agent')]
  }
}

const placementsOf = ({ resources }: ResourcesStatus) => Object.fromEntries(resources.map(one => [one.name, one]))
const keyOf = (resource: string, task: string, node: string): string => `${resource} ${task} ${node}`

async function actionCounts(node: Ask): Promise<ReadonlyMap<string, number>> {
  const { actions } = await node<{ readonly actions: readonly ActionCount[] }>({ do: 'resources-actions' })
  return new Map(actions.map(one => [keyOf(one.resource, one.task, one.node), one.count]))
}
