import type { Cluster } from '../../../../gen/cluster.ts'
import { printable } from '../agents/ended.ts'
import type { Executor } from '../agents/run.ts'

const maxNamed = 10

/** Returns a warning for each primitive that is new or has a new agent, if this node lacks the agent. */
export function missingAgents(before: Cluster, after: Cluster, { whyMissing }: Executor): readonly string[] {
  const old = new Map(before.cib.resources.items.map(one => [one.name, one]))
  const found = after.cib.resources.items.flatMap(({ sort, name, class: standard, provider, type }) => {
    const was = old.get(name)
    if (sort !== 'Primitive' || (was?.class === standard && was.provider === provider && was.type === type)) return []
    const why = whyMissing?.({ standard, provider, type })
    return why === undefined ? [] : printable(`the agent of ${name} is not installed on this node: ${why}`)
  })
  if (found.length === 0) return []
  return [
    ...found.slice(0, maxNamed),
    ...(found.length > maxNamed ? [`the same goes for ${found.length - maxNamed} more resources`] : []),
    'without its agent a resource can neither start nor stop, and a failed stop gets the node fenced',
  ]
}
