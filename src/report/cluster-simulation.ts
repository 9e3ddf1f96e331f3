import { faultText } from '../simulate/cluster/schedule.ts'
import type { Counterexample, Tally } from '../simulate/cluster/simulate.ts'
import { kindOf } from '../simulate/cluster/world.ts'

export function tallyText(seed: number, { runs, skipped = 0, faults, simulated, excused, features }: Tally): string {
  if (runs === 0) return `no run from seed ${seed} has ended`
  const range = runs + skipped === 1 ? `seed ${seed}` : `seeds ${seed} to ${seed + runs + skipped - 1}`
  const drawn = skipped > 0 ? `${runs} of the ${range}` : range
  const seeds =
    features === undefined ? drawn : `${runs} steered runs from seed ${seed}, which reach ${features} features`
  const beyond = excused > 0 ? `; in ${excused} of them, sites overlapped under faults beyond the assumptions` : ''
  return `${seeds}: ${faults} faults and commands in ${Math.round(simulated / 1000)} simulated seconds${beyond}`
}

/** The waits, and the lapses of availability by kind. */
export function availabilityLines({ runs, waits: { needless, others, justified }, lapses }: Tally): string[] {
  const all = needless + others
  const share = Math.round((100 * others) / all)
  const waits =
    `waits beyond the timeouts: ${needless} needless, and ${others} (${share} %) for a node or site that might have acted, ` +
    `and had in ${justified}`
  const kinds = Object.entries(lapses).map(
    ([kind, one]) => `${kind}: in ${one.runs} of ${runs} runs, first with seed ${one.seed}`,
  )
  return [...(all > 0 ? [waits] : []), ...kinds]
}

/** `command` is the command line that runs the same simulation, without a seed. */
export function counterexampleLines(
  { seed, variant, cluster, violation, drawn, faults }: Counterexample,
  command: string,
): string[] {
  const numbers = variant?.join('.')
  return [
    `seed ${seed}${numbers ? `, variant ${numbers},` : ''} violates ${kindOf(violation)} at ${violation.at / 1000}s: ${violation.text}`,
    `cluster: ${cluster}`,
    `schedule, shrunk from ${drawn} to ${faults.length}:`,
    ...faults.map(fault => `  ${fault.at / 1000}s ${faultText(fault)}`),
    `reproduce: ${command} --seed ${seed}${numbers ? ` --variant ${numbers}` : ''} --runs 1 --logs`,
  ]
}
