const seedsPerRange = 1000

/** The seeds of MUSTER_SCENARIOS, or else MUSTER_ROUNDS seeds of the range MUSTER_SEED. The first range begins at `base`. */
export function selectedSeeds(base: number, nightlyRounds: number): number[] {
  const { MUSTER_NIGHTLY, MUSTER_SEED = 0, MUSTER_SCENARIOS } = process.env
  const { MUSTER_ROUNDS = MUSTER_NIGHTLY ? nightlyRounds : 3 } = process.env
  const first = base + seedsPerRange * Number(MUSTER_SEED)
  return MUSTER_SCENARIOS?.split(',').map(Number) ?? Array.from({ length: Number(MUSTER_ROUNDS) }, (_, i) => first + i)
}
