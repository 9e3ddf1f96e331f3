// By default, randomised tests use a fixed seed and few runs, so that they are fast and repeatable. Nightly runs do more.

/** MUSTER_SEED selects another seed. */
export const seed = Number(process.env.MUSTER_SEED ?? 1)

/** For a test that requires a rare case in its sample. The default seed is known to draw it, whereas another may not. */
export const seedAndDefault: readonly number[] = [...new Set([seed, 1])]

/** MUSTER_TIMES multiplies the number of runs. */
const times = Number(process.env.MUSTER_TIMES ?? 1)

/** Scales a number of runs, or a size, by MUSTER_TIMES. */
export function usually(count: number): number {
  return Math.ceil(count * times)
}

/** Whether to run slow tests that cannot be scaled down. */
export const thorough = times > 1

/** Whether to run even the slowest tests. */
export const nightly = times >= 10
