import type { Node, NodeState } from '../../core/stack.ts'
import { machineState } from './machines.ts'

/** The failures of one operation on one node. A failed probe has the count 0. */
export interface OperationFailures {
  readonly node: string
  readonly resource: string
  readonly number: number | null
  readonly task: string
  readonly interval: number
  readonly count: number
  /** In seconds since 1970. */
  readonly last: number | null
  /** The agent's last exit reason, or empty. */
  readonly reason: string
}

export function failuresOf(node: Node, state: NodeState): OperationFailures[] {
  const entries = machineState(node, state, 'Controller')?.replica.cluster.cib.nodes.items ?? []
  return entries.flatMap(entry =>
    entry.failures.items.map(({ name, ...rest }) => ({ node: entry.name, resource: name, ...rest })),
  )
}
