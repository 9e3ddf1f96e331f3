/**
 * The violations that the shipped specs have in the first seeds, by kind. The suite `simulation` fails if a run has another, or lacks one
 * of these. src/simulate/cluster/known-violations.test.ts has a short run for each cause.
 */
export const knownViolations: Readonly<Record<string, readonly number[]>> = {
  'neverFalselyCalm (starting)': [1, 3, 5, 7, 8, 10, 11, 13],
  'neverFalselyCalm (stopped)': [1, 7],
}
