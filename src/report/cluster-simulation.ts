import { faultText } from '../simulate/cluster/schedule.ts'
import type { Counterexample, Tally } from '../simulate/cluster/simulate.ts'

export function tallyText(seed: number, { runs, skipped = 0, faults, simulated, excused, features }: Tally): string {
  if (runs === 0) return `no run from seed ${seed} has ended`
  const range = runs + skipped === 1 ? `seed ${seed}` : `seeds ${seed} to ${seed + runs + skipped - 1}`
  const drawn = skipped > 0 ? `${runs} of the ${range}` : range
  const seeds =
    features === undefined ? drawn : `${runs} steered runs from seed ${seed}, which reach ${features} features`
  const beyond = excused > 0 ? `; in ${excused} of them, sites overlapped under faults beyond the assumptions` : ''
  return `${seeds}: ${faults} faults and commands in ${Math.round(simulated / 1000)} simulated seconds${beyond}`
}

/** `command` is the command line that runs the same simulation, without a seed. */
export function counterexampleLines(
  { seed, variant, cluster, violation, drawn, faults }: Counterexample,
  command: string,
): string[] {
  const numbers = variant?.join('.')
  return [
    `seed ${seed}${numbers ? `, variant ${numbers},` : ''} violates ${violation.property} at ${violation.at / 1000}s: ${violation.text}`,
    `cluster: ${cluster}`,
    `schedule, shrunk from ${drawn} to ${faults.length}:`,
    ...faults.map(fault => `  ${fault.at / 1000}s ${faultText(fault)}`),
    `reproduce: ${command} --seed ${seed}${numbers ? ` --variant ${numbers}` : ''} --runs 1 --logs`,
  ]
}
