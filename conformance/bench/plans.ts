import { coldStart, failover } from '../../gen/cluster/planner/workload.ts'
import type { Cib } from '../../gen/policy/cib.ts'
import { checkPlanCost } from '../../src/runtime/resources/planning/plan-cost.ts'
import { planFor } from '../../src/runtime/resources/planning/trials.ts'
import { compiled, costlyCibs, type SizedCib } from './costly-cibs.ts'

const token = 3000

/** Finds the largest CIB of each family that gets no warning, and compares the CPU time of its plans with the estimate. */
export async function benchPlans(line: (what: string, value: string) => void): Promise<void> {
  for (const [name, make] of Object.entries(costlyCibs)) {
    const size = await largestAccepted(make)
    const cib = coldStart(compiled(make(size)) as Cib)
    const start = timed(() => planFor(cib))
    const afterLoss = failover(start.result.transition.work)
    const shares = [start, timed(() => planFor(afterLoss))].map(one => (one.ms / token).toFixed(2))
    line(`${name}, size ${size}`, `start ${shares[0]}, failover ${shares[1]} of the estimate of ${token} ms`)
  }
}

/** The result is within a tenth of the true limit. */
async function largestAccepted(make: (size: number) => SizedCib): Promise<number> {
  let [low, high] = [2, 4000]
  while (high > Math.max(low + 1, 1.1 * low)) {
    const size = Math.min(high - 1, Math.ceil(Math.sqrt(low * high)))
    const cib = compiled(make(size))
    if (cib && 'warnings' in (await checkPlanCost(cib, { inline: 10 * token, warned: token, refused: token })))
      low = size
    else high = size
  }
  return low
}

function timed<T>(compute: () => T): { readonly result: T; readonly ms: number } {
  const before = process.cpuUsage()
  const result = compute()
  const { user, system } = process.cpuUsage(before)
  return { result, ms: (user + system) / 1000 }
}
