import { random } from '../../../src/core/random.ts'
import { compileBriefly } from '../../../src/policy/compile-briefly.ts'
import { drawTrial } from '../../../src/simulate/cluster/simulate.ts'
import { shippedSpec, simulatedMutants } from '../../../src/simulate/cluster/spec.ts'
import type { Violation, World } from '../../../src/simulate/cluster/world.ts'
import { createCompiler, type FaultyProgram } from '../simulation/faulty-program.ts'
import type { SuiteResult } from '../suite.ts'
import { doubtIn, rejectionIn, withRecordedRun } from './simulated.ts'

/** The assertions of the first three guarantees, in `spec/cluster/properties.mu`. */
const guarantees = ['once', 'neverReverted', 'loserKept', 'neverMissed', 'reallyOff', 'staysIsolated']
const seedBase = 30_000_001
const seedsPerRange = 1000
const mutantsPerProgram = 6
const runsPerProgram = 10
/** A run continues for this long after the violation, so that the agents report and the stores are written. */
const afterMs = 30_000

/**
 * Measures missed rejections. The daemons run specs with mutants that can break a guarantee, and their traces are replayed with the same
 * specs, so that only the properties can reject them. It counts the runs in which the simulation sees one of the first three guarantees broken.
 */
export async function faultyRuns(): Promise<SuiteResult> {
  const { MUSTER_VERBOSE, MUSTER_SEED = 0, MUSTER_ROUNDS = 300 } = process.env
  const first = seedBase + seedsPerRange * Number(MUSTER_SEED)
  compileBriefly()
  const mutants = (await simulatedMutants()).filter(one => one.caught.some(name => guarantees.includes(name)))
  const [compiler, r] = [createCompiler(await shippedSpec()), random(first)]
  const told: string[] = []
  let [broken, rejected] = [0, 0]
  let program: FaultyProgram | undefined
  for (let i = 0; i < Number(MUSTER_ROUNDS); i++) {
    if (!program || i % runsPerProgram === 0)
      program = await compiler.programOf(
        [...new Set(Array.from({ length: mutantsPerProgram }, () => r.pick(mutants)))],
        r,
      )
    const { spec, groups } = program
    const watch = guaranteeWatch()
    const line = await withRecordedRun(
      { ...drawTrial({ spec }, first + i), observe: watch.observe },
      async ({ check }) => {
        const violation = watch.violation()
        if (!violation) return undefined
        const verdicts = await check()
        broken++
        rejected += Number(rejectionIn(verdicts) !== undefined)
        const verdict =
          rejectionIn(verdicts)?.replace(/^/, 'rejected: ') ??
          doubtIn(verdicts)?.replace(/^/, 'undetermined: ') ??
          'accepted'
        return `seed ${first + i} with ${groups.flat().map(one => one.name)} violates ${violation.property} (${violation.text}), and is ${verdict}`
      },
    )
    if (line && told.push(line) && MUSTER_VERBOSE) process.stderr.write(`${line}\n`)
  }
  told.push(
    `${broken} of ${MUSTER_ROUNDS} runs from seed ${first} break a guarantee, and ${rejected} of those are rejected`,
  )
  const failures = broken > 0 && rejected === 0 ? [{ name: 'mutants', lines: ['no run is rejected'] }] : []
  return {
    suite: 'verdicts-mutants',
    played: broken,
    matched: rejected,
    pinned: 0,
    looks: broken,
    failures,
    leftOut: [],
    told,
  }
}

/** A run ends at its first violation. This lets it pass those of other properties, and end some time after that of a guarantee. */
export function guaranteeWatch(
  watched: readonly string[] = guarantees,
  moreMs: number = afterMs,
): {
  readonly observe: (world: World) => void
  readonly violation: () => Violation | undefined
} {
  let [found, other]: (Violation | undefined)[] = []
  const observe = (world: World): void =>
    void Object.defineProperty(world, 'violation', {
      get: () => {
        const latest = found ?? other
        return latest && world.clock.now() > latest.at + moreMs ? latest : undefined
      },
      set: (violation: Violation) => {
        if (watched.includes(violation.property)) found ??= violation
        else other ??= violation
      },
    })
  return { observe, violation: () => found }
}
