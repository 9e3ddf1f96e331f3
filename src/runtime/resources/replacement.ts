import { runs } from '../../../gen/cluster/outcomes.ts'
import type { Cluster } from '../../../gen/cluster.ts'
import type { Diagnostic } from '../../core/diagnostic.ts'
import { type SortedSet, setOf } from '../../core/value.ts'
import type { ToolsOf } from '../../policy/support/agents.ts'
import { clusterOf, entryIn, type Member, withEncryptedSource } from './cluster.ts'
import { startParametersOf } from './operations.ts'

export interface Replacement {
  readonly cluster: Cluster
  /** Resources that have to restart. */
  readonly changed: SortedSet<string>
  /** Each begins with its line and column. */
  readonly warnings: readonly string[]
}

/** What `--replace` makes of a text, or every reason to refuse it, one a line. */
export function replacementOf(
  text: string,
  current: Cluster,
  members: readonly Member[],
  toolsOf?: ToolsOf,
): Replacement | { readonly error: string } {
  const { cluster: plain, diagnostics } = clusterOf(text, 'CIB', members, { toolsOf })
  const lines = (severity: Diagnostic['severity']) =>
    diagnostics
      .filter(one => one.severity === severity)
      .map(({ span, message }) => `${span.line}:${span.column}: ${message}`)
  if (!plain) return { error: lines('error').join('\n') || 'this is not a CIB' }
  const cluster = withEncryptedSource(plain)
  return { cluster, changed: changedIn(current, cluster), warnings: lines('warning') }
}

/** Rules make parameters depend on the node, so they are compared where the resource is active, or else on all nodes. */
function changedIn(before: Cluster, after: Cluster): SortedSet<string> {
  const nodes = before.hosts.keys.filter(id => after.hosts.has(id))
  const historiesOn = (id: number) => entryIn(before, id)?.peer?.histories.items ?? []
  const names = new Set([...before.cib.resources.items, ...nodes.flatMap(historiesOn)].map(one => one.name))
  const changed = [...names].filter(name => {
    const textIn = (cluster: Cluster, id: number) =>
      JSON.stringify([...startParametersOf(cluster, cluster.hosts.get(id) ?? -1, name)].sort())
    const active = nodes.filter(id => historiesOn(id).some(one => one.name === name && runs(one.outcomes)))
    return (active.length > 0 ? active : nodes).some(id => textIn(before, id) !== textIn(after, id))
  })
  return setOf(changed)
}
