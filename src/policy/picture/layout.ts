import type { Executed } from '../crm-simulate/execution.ts'
import type { Decision } from '../decide.ts'
import { fenceAction } from '../graph/fencing.ts'
import { resourceAt } from '../lookup.ts'
import { longName } from '../names.ts'

/** One action in the drawing, or several that are drawn as one. */
export interface Box {
  readonly host: number
  /** A box lies to the right of all its inputs. */
  readonly column: number
  /** The position among the node's boxes in this column. */
  readonly row: number
  /** The operation. The kinds `probes` and `more` combine several actions. */
  readonly kind: string
  readonly labels: string[]
  readonly inputs: Set<Box>
}

/** The maximum number of boxes for one node in a column. Further actions share a box. */
const maxRows = 8

/** Lays out the real actions. An action that waits for a pseudo action inherits that action's inputs. */
export function boxesOf(decision: Decision, executed: readonly Executed[]): readonly Box[] {
  const inputsOf = new Map(decision.synapses.items.map(({ action, inputs }) => [action, inputs.items]))
  const drawn = new Map<number, readonly Box[]>()
  const cells = new Map<string, Box[]>()
  for (const one of executed) {
    const { host, pseudo } = one.action
    const inputs = [...new Set(inputsOf.get(one.id)?.flatMap(id => drawn.get(id) ?? []))]
    if (pseudo || host === null) {
      drawn.set(one.id, inputs)
      continue
    }
    const column = inputs.reduce((most, input) => Math.max(most, input.column + 1), 0)
    const cell = cells.get(`${host} ${column}`) ?? []
    cells.set(`${host} ${column}`, cell)
    const kind = kindOf(one, cell.length >= maxRows)
    const shared = kind === 'probes' || kind === 'more' ? cell.find(box => box.kind === kind) : undefined
    const box: Box = shared ?? { host, column, row: cell.length, kind, labels: [], inputs: new Set() }
    if (!shared) cell.push(box)
    box.labels.push(labelOf(decision, one))
    // Almost every action waits for probes, so most edges from them are omitted.
    for (const input of inputs)
      if (input.kind !== 'probes' || (input.host === host && input.column === column - 1)) box.inputs.add(input)
    drawn.set(one.id, [box])
  }
  return [...cells.values()].flat()
}

const isProbe = ({ action }: Executed) => action.task === 'Monitor' && action.key.interval === 0

function kindOf(one: Executed, crowded: boolean): string {
  if (one.failure) return 'failed'
  if (one.action.task === 'Fence') return 'fence'
  return isProbe(one) ? 'probes' : crowded ? 'more' : one.named.operation
}

function labelOf({ work }: Decision, one: Executed): string {
  const { action, named, failure } = one
  if (action.resource === null) return action.task === 'Fence' ? `fence (${fenceAction(work, action)})` : 'shut down'
  return `${failure ? 'FAILED ' : ''}${isProbe(one) ? 'probe' : named.operation} ${longName(resourceAt(work, action.resource))}`
}
