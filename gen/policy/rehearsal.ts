// Written by `npm run gen` from spec/policy/rehearsal.mu. Do not edit.

import { append, indices, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec } from '../../src/core/value.ts'
import { infinity } from '../policy/scores.ts'

/** A transition graph carried out by nobody: each action is over as soon as it begins. */

const file = 'spec/policy/rehearsal.mu'
const { itemAt, replaceAt, round } = partialOps(file)

/** An action of the graph; `inputs` are the places of those that it waits for. (spec/policy/rehearsal.mu:6) */
export type Cue = Rec & {
  readonly inputs: List<number>
  readonly pseudo: boolean
  readonly priority: number
  readonly fails: boolean
}

export const CueShape: RecordShape = {
  kind: 'record',
  name: 'Cue',
  tag: false,
  fields: [
    { name: 'inputs', shape: { kind: 'list', of: { kind: 'int' } } },
    { name: 'pseudo', shape: { kind: 'bool' } },
    { name: 'priority', shape: { kind: 'int' } },
    { name: 'fails', shape: { kind: 'bool' } },
  ],
}

/**
 * The places of the actions in the order in which they happen. The graph is gone through until nothing more can be done. A
 * failure aborts the transition: after it only events happen, and what has infinite priority, as notifications of what was done.
 * (spec/policy/rehearsal.mu:10)
 */
export function rehearsed(cues: List<Cue>): List<number> {
  let over: List<boolean> = new List<boolean>(cues.items.map(() => false))
  let waiting: List<number> = indices(cues)
  let order: List<number> = List.of<number>()
  let aborted: boolean = false as boolean
  let before2: number = -1
  for (let turn = 0; size(order) > before2; turn++) {
    round(turn, 1000000, '16:3')
    before2 = size(order)
    for (const i of waiting.items) {
      const cue = itemAt(cues, i, '19:17')
      const urgent = cue.priority >= infinity
      if ((urgent || cue.pseudo || !aborted) &&
        cue.inputs.items.every(j => itemAt(over, j, '21:76') && (urgent || !itemAt(cues, j, '21:103').fails))) {
        over = replaceAt(over, i, true, '22:9')
        order = append(order, i)
        aborted = aborted || cue.fails
      }
    }
    waiting = new List<number>(waiting.items.filter(i2 => !itemAt(over, i2, '27:46')))
  }
  return order
}
