import type { TimedFault } from './fault.ts'

interface Played<Fault> {
  readonly faults: readonly Fault[]
  readonly steps: number
}

/** The budget of shrinking, in steps rather than seconds, so that a seed always has the same result. */
const maxSteps = 1_000_000
/** The cost of setting up a run, in steps. */
const overhead = 100

/**
 * Removes faults while the same property still fails (delta debugging): whole kinds first, then halves, quarters and so
 * on, until no single fault can be removed. The remaining faults are moved towards the start.
 */
export async function shrink<Fault extends TimedFault, Run extends Played<Fault>>(
  failed: Run & Played<Fault>,
  replay: (faults: readonly Fault[]) => Promise<Run>,
  violated: (run: Run) => string | undefined,
): Promise<Run> {
  let best: Run = failed
  let spent = 0

  async function attempt(faults: readonly Fault[]): Promise<boolean> {
    if (spent > maxSteps) return false
    const run = await replay(faults)
    spent += run.steps + overhead
    if (violated(run) !== violated(failed) || !simpler(run, best)) return false
    best = run
    return true
  }

  async function without(unwanted: (fault: Fault, index: number) => boolean): Promise<void> {
    if (spent > maxSteps) return
    const faults = best.faults.filter((fault, i) => 'scheduled' in fault || !unwanted(fault, i))
    if (faults.length < best.faults.length) await attempt(faults)
  }

  /** Closes the gap before a fault, wholly or by half. */
  async function closeGap(index: number, share: number): Promise<boolean> {
    const { faults } = best
    const by = Math.floor(((faults[index]?.at ?? 0) - (faults[index - 1]?.at ?? 0)) * share)
    return by > 0 && attempt(advanced(faults, index, by))
  }

  /** Removes a fault and moves the next one to its time, since some faults only delay the run until the next. */
  async function skip(index: number): Promise<boolean> {
    const [gone, next] = best.faults.slice(index, index + 2)
    if (!gone || !next || 'scheduled' in gone) return false
    return attempt(advanced(best.faults.toSpliced(index, 1), index, next.at - gone.at))
  }

  for (let before: Run | undefined; before !== best;) {
    before = best
    await without(() => true)
    for (const kind of new Set(best.faults.map(fault => fault.kind))) await without(fault => fault.kind === kind)
    for (let size = 2 ** Math.floor(Math.log2(best.faults.length)); size >= 1; size /= 2)
      // Every adjacent pair is tried, since a fault and its repair can often be removed only together.
      for (let end = best.faults.length; end > 0; end -= size === 2 ? 1 : size)
        await without((_, i) => i >= end - size && i < end)
    for (let i = 0; i < best.faults.length && spent <= maxSteps; i++)
      if (!(await skip(i)) && !(await closeGap(i, 1))) await closeGap(i, 0.5)
  }
  return best
}

function advanced<Fault extends TimedFault>(faults: readonly Fault[], from: number, ms: number): Fault[] {
  return faults.map((fault, i) => (i < from ? fault : { ...fault, at: fault.at - ms }))
}

function simpler(run: Played<TimedFault>, than: Played<TimedFault>): boolean {
  const time = ({ faults }: Played<TimedFault>) => faults.reduce((sum, fault) => sum + fault.at, 0)
  return (run.faults.length - than.faults.length || Math.round(time(run) - time(than))) < 0
}
