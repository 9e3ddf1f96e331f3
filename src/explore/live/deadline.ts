import { IntList } from '../tables/int-list.ts'
import type { Graph, GraphTime, Run } from './graph.ts'

/** `condition ~> goal within …`, as functions of state indices. `within` gives milliseconds. */
interface Deadline {
  readonly condition: (state: number) => boolean
  readonly goal: (state: number) => boolean
  readonly within: (state: number) => number
}

/** In place of the ticks that are left: the goal is not due. */
const notDue = 2 ** 31 - 1

/**
 * Finds a shortest run on which a goal stays due for longer than its deadline. The search is breadth first, over pairs of a state and the
 * ticks that are left. While the goal is due, a state is visited again only with fewer ticks. Fairness plays no part, since the run is finite.
 */
export function lateRun(graph: Graph, time: GraphTime, { condition, goal, within }: Deadline): Run | undefined {
  const [states, lefts, parents, edges] = [new IntList(), new IntList(), new IntList(), new IntList()]
  const fewest = new Int32Array(graph.size).fill(notDue)
  const seenNotDue = new Uint8Array(graph.size)

  function visit(state: number, before: number, parent: number, edge: number): void {
    const left = goal(state) ? notDue : before === notDue && condition(state) ? ticksFrom(state) : before
    if (left === notDue ? seenNotDue[state] === 1 : left >= (fewest[state] as number)) return
    if (left === notDue) seenNotDue[state] = 1
    else fewest[state] = left
    states.push(state)
    lefts.push(left)
    parents.push(parent)
    edges.push(edge)
  }

  function ticksFrom(state: number): number {
    return Math.max(0, Math.min(notDue - 1, Math.floor(within(state) / time.tick)))
  }

  /** The run to a visit, and on by these edges. */
  function runTo(end: number, last: readonly number[], what: string): Run {
    const path = [...last]
    let [steps, due] = [time.hasRoot ? -1 : 0, end]
    for (let at = end, isDue = true; at > 0; at = parents.at(at)) {
      path.push(edges.at(at))
      isDue &&= lefts.at(parents.at(at)) !== notDue
      if (isDue) due = parents.at(at)
      else steps++
    }
    const since = steps > 0 ? `step ${steps}` : 'the start'
    return {
      edges: path.reverse(),
      why: `: the goal is due for ${within(states.at(due))} ms from ${since}, and ${what}`,
    }
  }

  visit(0, notDue, 0, 0)
  for (let at = 0; at < states.size; at++) {
    const [state, left] = [states.at(at), lefts.at(at)]
    if (left !== notDue && time.idles(state)) return runTo(at, [], 'now any time may pass without it')
    for (let edge = graph.first[state] as number; edge < (graph.first[state + 1] as number); edge++) {
      const after = left !== notDue && time.isTick(edge) ? left - 1 : left
      if (after < 0) return runTo(at, [edge], 'the last step exceeds that time')
      visit(graph.target[edge] as number, after, at, edge)
    }
  }
  return undefined
}
