import type { Difference } from './pair.ts'
import { resourceIds, type Scenario } from './scenario.ts'

/**
 * Removes steps, then resources, then constraints, for as long as a difference of the same kind remains and `hasTime` holds. `replay` returns
 * only a difference of that kind. A replay takes seconds, so large runs of steps are tried first.
 */
export async function shrink(
  found: Difference,
  replay: (scenario: Scenario) => Promise<Difference | undefined>,
  hasTime: () => boolean,
): Promise<Difference> {
  let best = found
  async function attempt(smaller: Scenario): Promise<boolean> {
    const again = hasTime() ? await replay(smaller) : undefined
    if (again) best = again
    return again === best
  }

  for (let size = best.scenario.steps.length - 1; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2))
    // The last step shows the difference, and stays.
    for (let from = 0; from + size < best.scenario.steps.length;)
      if (!(await attempt({ ...best.scenario, steps: best.scenario.steps.toSpliced(from, size) }))) from += size
  for (const resource of found.scenario.resources.toReversed()) {
    const ids = new Set(resource.match(resourceIds))
    const mentions = (part: unknown): boolean =>
      JSON.stringify(part)
        .match(resourceIds)
        ?.some(id => ids.has(id)) === true
    const { resources, constraints, steps } = best.scenario
    if (resources.length > 1 && !mentions(steps))
      await attempt({
        ...best.scenario,
        resources: resources.filter(one => one !== resource),
        constraints: constraints.filter(one => !mentions(one)),
      })
  }
  // The preferences for nodes stay, since they prevent ties.
  for (const constraint of best.scenario.constraints.filter(one => !/^<rsc_location [^>]* node=/.test(one)))
    await attempt({ ...best.scenario, constraints: best.scenario.constraints.filter(one => one !== constraint) })
  return best
}
