import type { Decision } from '../decide.ts'
import { fenceAction } from '../graph/fencing.ts'
import { resourceAt } from '../lookup.ts'
import { longName } from '../names.ts'
import type { Executed } from '../simulation/execution.ts'

/** One action in the drawing, or several that are drawn as one. */
export interface Box {
  readonly host: number
  /** It is to the right of all that it waits for. */
  readonly column: number
  /** Among the boxes of its node in that column. */
  readonly row: number
  /** The operation; `probes` and `more` are boxes for several. */
  readonly kind: string
  readonly labels: string[]
  readonly inputs: Set<Box>
}

/** So many boxes of a node in one column; further actions share a box. */
const mostRows = 8

/** Boxes for the actions that do something. Whoever waits for a pseudo action waits for what that one waits for. */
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
    const kind = kindOf(one, cell.length >= mostRows)
    const shared = kind === 'probes' || kind === 'more' ? cell.find(box => box.kind === kind) : undefined
    const box: Box = shared ?? { host, column, row: cell.length, kind, labels: [], inputs: new Set() }
    if (!shared) cell.push(box)
    box.labels.push(labelOf(decision, one))
    // Nearly everything waits for probes: lines from them would cover the drawing.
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
