import { isLive } from '../../lang/temporal.ts'
import { explicit } from '../live/explicit.ts'
import { liveness } from '../live/liveness.ts'
import type { ClosedModel, ClosedProperty } from '../model/closed.ts'
import type { Violation } from '../model/state-checks.ts'
import { refinementsAlong } from '../refine/refinement.ts'
import { returned } from '../results/report.ts'
import { Space } from '../world/space.ts'
import { visit } from './enabled-actions.ts'
import { SafetyChecker } from './safety-checker.ts'

export interface PathViolation extends Violation {
  /** The number of actions of the path after which it is violated. A liveness property has none. */
  readonly after?: number
}

interface PathVerdict {
  readonly violations: readonly PathViolation[]
  /** The bound of an abstract model that has left a refinement undecided. */
  readonly limit?: string | undefined
}

/**
 * Returns what a given run violates, as a search would: the first violation of each safety property and refinement, or else the
 * liveness properties that a fair behaviour among the run's states violates. The run ends at an action that does not exist.
 */
export function violationsAlong(model: ClosedModel, path: readonly number[]): PathVerdict {
  const visited = new Set<string>()
  const { bounds, assumedBounds } = model
  const onPath = boundTo(visited)
  const space = new Space(model, () => {})
  const { found, taken } = safetyAlong(space, path, visited)
  const { findings, limit } = returned(refinementsAlong(space, path.slice(0, taken)))
  for (const { property, text, length } of findings) found.push({ property, text, after: length })
  if (found.length > 0 || taken < path.length || !model.properties.some(isLive)) return { violations: found, limit }
  // The ids within a state belong to one space, so the bounded model takes the same steps again.
  const bounded = new Space(
    { ...model, bounds: [...bounds, onPath], assumedBounds: [...assumedBounds, onPath.name] },
    () => {},
  )
  visited.clear()
  safetyAlong(bounded, path, visited)
  const safe = { verdict: 'holds', findings: [], vacuous: [] } as const
  return { violations: returned(liveness(bounded, safe, explicit(bounded))).findings, limit }
}

function safetyAlong(
  space: Space,
  path: readonly number[],
  visited: Set<string>,
): { readonly found: PathViolation[]; readonly taken: number } {
  const checker = new SafetyChecker(space, true)
  const found = new Map<string, PathViolation>()
  const note = (after: number, all: readonly Violation[]): void => {
    for (const one of all) if (!found.has(one.property)) found.set(one.property, { ...one, after })
  }
  const first = checker.begin(space)
  if (first?.property === 'breach') return { found: [{ ...first, after: 0 }], taken: 0 }
  let state: Int32Array | undefined = space.next.slice()
  note(0, first ? [first] : [])
  let taken = 0
  while (state) {
    visited.add(state.join())
    note(taken, checker.violationsIn(state))
    const [from, wanted]: readonly [Int32Array, number | undefined] = [state, path[taken]]
    state = undefined
    visit(space, from, one => {
      if (one.action !== wanted) return
      note(++taken, checker.violationsBy(one))
      if (one.outcome?.breach === undefined && !one.outcome?.unhandled) state = one.next.slice()
    })
  }
  return { found: [...found.values()], taken }
}

function boundTo(visited: ReadonlySet<string>): ClosedProperty {
  return {
    name: 'the path',
    temporal: 'always',
    text: '',
    file: '',
    line: 0,
    // `stuck` makes the value depend on the whole state.
    reads: { fields: [], up: false, network: false, links: false, monitors: false, stuck: true },
    evaluate: view => 'state' in view && visited.has(String(view.state)),
  }
}
