import type { Cluster } from '../../../../gen/cluster/messages.ts'
import { parameterChange } from '../../../../gen/cluster/reload.ts'
import { setOf } from '../../../core/value.ts'
import { type agentMetadata, metadataCallFor } from '../actions/metadata.ts'
import { parametersOf, startParametersOf } from '../operations.ts'

/** For a dry run: those of the `changed` resources that would reload instead of restarting, according to this node's agents. */
export async function reloadsBetween(
  before: Cluster,
  after: Cluster,
  changed: Iterable<string>,
  metadataOf: ReturnType<typeof agentMetadata>,
): Promise<readonly string[]> {
  const entries = new Map(after.cib.resources.items.map(one => [one.name, one]))
  const reloads: string[] = []
  for (const resource of changed) {
    const entry = entries.get(resource)
    if (entry?.sort !== 'Primitive') continue
    const { isReloadable } = await metadataOf(metadataCallFor(entry))
    const needsRestart = [...after.hosts].some(([id, host]) => {
      const [old, now] = [
        startParametersOf(before, before.hosts.get(id) ?? -1, resource),
        startParametersOf(after, host, resource),
      ]
      const names = [...old.keys(), ...now.keys()].filter(name => old.get(name) !== now.get(name))
      const ofStart = names.some(name => parametersOf(after, host, resource).get(name) !== now.get(name))
      return parameterChange(setOf(names), ofStart, setOf(names.filter(isReloadable))) === 'Restarting'
    })
    if (!needsRestart) reloads.push(resource)
  }
  return reloads
}
