// Written by `npm run gen` from spec/policy/simulation.mu. Do not edit.

import { append, indices, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec } from '../../src/core/value.ts'
import { infinity } from '../policy/scores.ts'

/**
 * Simulates the execution of a transition graph, as `crm_simulate --simulate` does: each action completes as soon as it starts.
 * This is not a stage of `schedule`.
 */

const file = 'spec/policy/simulation.mu'
const { itemAt, replaceAt, round } = partialOps(file)

/**
 * An action of the graph. `inputs` are the indices of the actions that it waits for, and `fails` injects a failure.
 */
export type SimulatedAction = Rec & {
  readonly inputs: List<number>
  readonly pseudo: boolean
  readonly priority: number
  readonly fails: boolean
}

export const SimulatedActionShape: RecordShape = {
  kind: 'record',
  name: 'Cue',
  source: 'SimulatedAction',
  tag: false,
  fields: [
    { name: 'inputs', shape: { kind: 'list', of: { kind: 'int' } } },
    { name: 'pseudo', shape: { kind: 'bool' } },
    { name: 'priority', shape: { kind: 'int' } },
    { name: 'fails', shape: { kind: 'bool' } },
  ],
}

/**
 * The indices of the actions in execution order. The graph is scanned until no further action can run. A failure aborts the
 * transition: after it, only pseudo-actions and actions of infinite priority, such as post notifications, still run.
 */
export function executionOrder(actions: List<SimulatedAction>): List<number> {
  let completed: List<boolean> = new List<boolean>(actions.items.map(() => false))
  let waiting: List<number> = indices(actions)
  let order: List<number> = List.of<number>()
  let aborted: boolean = false as boolean
  let before2: number = -1
  for (let turn = 0; size(order) > before2; turn++) {
    round(turn, 1000000, '17:3')
    before2 = size(order)
    for (const i of waiting.items) {
      const action = itemAt(actions, i, '20:20')
      const urgent = action.priority >= infinity
      if ((urgent || action.pseudo || !aborted) &&
        action.inputs.items.every(
          j => itemAt(completed, j, '23:40') && (urgent || !itemAt(actions, j, '23:72').fails)
        )) {
        completed = replaceAt(completed, i, true, '24:9')
        order = append(order, i)
        aborted = aborted || action.fails
      }
    }
    waiting = new List<number>(waiting.items.filter(i2 => !itemAt(completed, i2, '29:46')))
  }
  return order
}
