import type { Cluster } from '../../../../gen/cluster/messages.ts'
import { grouped } from '../../../policy/lookup.ts'
import { type agentMetadata, metadataCallFor } from '../actions/metadata.ts'
import { printable } from '../agents/results.ts'
import { parametersOf } from '../operations.ts'
import { abridgedList } from '../remote/dispatch.ts'

const maxWarnings = 10

interface Resource {
  readonly name: string
  readonly parameters: ReadonlyMap<string, string>
}

/** Warns of each new or changed resource that shares values which its agent declares as unique. The values may be secret. */
export async function repeatedValueWarnings(
  cluster: Cluster,
  isChanged: (resource: string) => boolean,
  metadataOf: ReturnType<typeof agentMetadata>,
): Promise<string[]> {
  const primitives = cluster.cib.resources.items.filter(one => one.sort === 'Primitive' && one.class === 'ocf')
  const warnings: string[] = []
  for (const [agent, entries] of grouped(primitives.map(one => [`ocf:${one.provider}:${one.type}`, one] as const))) {
    const changed = entries.find(one => isChanged(one.name))
    if (!changed || entries.length < 2) continue
    const resources = entries.map(({ name }) => ({ name, parameters: parametersOf(cluster, 0, name) }))
    const repeats = (names: readonly string[]): (readonly string[])[] =>
      sharing(resources, names).filter(owners => owners.some(isChanged))
    // Most changes repeat no value at all, and need not wait for the agent.
    const given = new Set(resources.flatMap(one => [...one.parameters.keys()]))
    if (![...given].some(name => repeats([name]).length > 0)) continue
    for (const names of (await metadataOf(metadataCallFor(changed))).uniqueGroups)
      for (const owners of repeats(names))
        warnings.push(`${abridgedList(owners)} have the same ${names.join(' and ')}, which ${agent} declares as unique`)
  }
  return warnings.slice(0, maxWarnings).map(printable)
}

/** The sets of resources that set some of these parameters, and agree in all of them. */
function sharing(resources: readonly Resource[], names: readonly string[]): (readonly string[])[] {
  const keyed = resources.flatMap(({ name, parameters }) => {
    const values = names.map(one => parameters.get(one) ?? '')
    return values.some(Boolean) ? [[JSON.stringify(values), name] as const] : []
  })
  return [...grouped(keyed).values()].filter(owners => owners.length > 1)
}
