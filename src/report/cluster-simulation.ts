import { knownFailures } from '../simulate/cluster/known-failures.ts'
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

export function knownFailureLines({ known = {} }: Tally): string[] {
  return knownFailures.flatMap(({ name, summary }) => {
    if (!known[name]) return []
    const { runs, first } = known[name]
    const variant = first.variant.length > 0 ? `, variant ${first.variant.join('.')}` : ''
    return `known failure ${name}, in ${runs === 1 ? '1 run' : `${runs} runs`} (first: seed ${first.seed}${variant}): ${summary}`
  })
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
