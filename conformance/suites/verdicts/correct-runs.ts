import { random } from '../../../src/core/random.ts'
import { compileBriefly } from '../../../src/policy/compile-briefly.ts'
import { drawTrial } from '../../../src/simulate/cluster/simulate.ts'
import { shippedSpec } from '../../../src/simulate/cluster/spec.ts'
import type { SuiteResult } from '../suite.ts'
import { selectedSeeds } from './seeds.ts'
import { doubtIn, rejectionIn, withRecordedRun } from './simulated.ts'

/** The seeds lie above those of the other suites. */
const seedBase = 20_000_001

/**
 * Measures false rejections. The simulation knows the true state of its machines, so it says which runs are correct. Their stores are
 * checked whole, and without those of one machine. MUSTER_SEED selects the range of seeds, and MUSTER_ROUNDS their number.
 */
export async function correctRuns(): Promise<SuiteResult> {
  const { MUSTER_VERBOSE } = process.env
  const seeds = selectedSeeds(seedBase, 300)
  compileBriefly()
  const spec = await shippedSpec()
  const failures: { name: string; lines: string[] }[] = []
  const silent: typeof failures = []
  const counts = { correct: 0, undetermined: 0, excused: 0, excusedRejected: 0 }
  for (const seed of seeds) {
    const line = await withRecordedRun(drawTrial({ spec }, seed), async recorded => {
      const { run, machines, check } = recorded
      if (run.violation) return `violates ${run.violation.property}`
      const whole = await check()
      // The faults have exceeded the assumptions, and a resource was really active at two sites.
      if (run.excused > 0) {
        counts.excused++
        counts.excusedRejected += Number(rejectionIn(whole) !== undefined)
        const warning = whole.find(one => one.recording === 'sites')?.warnings?.[0]?.text
        const said = rejectionIn(whole) ?? doubtIn(whole) ?? warning
        if (!said)
          silent.push({ name: `seed ${seed}`, lines: ['a resource was active at two sites, and no verdict says so'] })
        return `was active at two sites: ${said ?? 'accepted'}`
      }
      const without = random(seed).pick(machines)
      const partial = await check([without])
      const lines = [rejectionIn(whole), rejectionIn(partial)?.concat(` (without ${without})`)].filter(
        one => one !== undefined,
      )
      const doubt = doubtIn([...whole, ...partial])
      counts.correct++
      if (lines.length > 0) failures.push({ name: `seed ${seed}`, lines })
      else if (doubt) counts.undetermined++
      return lines.length > 0 ? `is rejected: ${lines.join('; ')}` : doubt ? `is undetermined: ${doubt}` : 'is accepted'
    })
    if (MUSTER_VERBOSE) process.stderr.write(`seed ${seed} ${line}\n`)
  }
  const { correct, undetermined, excused, excusedRejected } = counts
  const told = [
    `of ${correct} correct runs from seed ${seeds[0]}, ${failures.length} are rejected and ${undetermined} undetermined`,
    `of ${excused} runs with a resource at two sites, ${excusedRejected} are rejected, and ${silent.length} accepted without a warning`,
  ]
  const matched = correct - failures.length
  return {
    suite: 'verdicts',
    played: correct,
    matched,
    looks: 2 * correct,
    failures: [...failures, ...silent],
    leftOut: [],
    told,
  }
}
