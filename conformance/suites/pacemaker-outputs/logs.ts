import { diagnosed } from '../../../src/diagnose/testing/diagnosed.ts'

/**
 * Returns the false statements and the omissions in the diagnosis of the scheduler's log. `summary` is the transition as crm_simulate
 * prints it. The lines get a time far from that of the failures, as after a long timeout or in another time zone.
 */
export async function mistakesInLog(log: string, summary: string): Promise<string[]> {
  const lines = [...log.matchAll(/^\(\w+\)\s+(.*)/gm)].map(
    ([, message]) => `Feb 29 07:00:00 dc pacemaker-schedulerd[7]:  ${message}`,
  )
  const { answers } = await diagnosed([lines.join('\n')])
  const faults = answers.filter(({ severity }) => severity === 'fault').map(({ text }) => text)
  const victims = [...summary.matchAll(/\* Fence \((?:reboot|off)\) (\S+) '/g)].map(([, node]) => node)
  const fenced = faults.flatMap(text => /^(\S+) was to be fenced/.exec(text)?.[1] ?? [])
  const recovered = [...summary.matchAll(/\* Recover +([^\s:]+)\S* +\( *(?:[A-Z]\w+ )?(\S+)/g)]
  const recorded = recovered.filter(([, resource, node]) =>
    lines.some(line => line.replace(/:\d+ on /, ' on ').includes(` of ${resource} on ${node} at `)),
  )
  return [
    ...victims.filter(node => !fenced.includes(node ?? '')).map(node => `missing: the fencing of ${node}`),
    ...fenced.filter(node => !victims.includes(node)).map(node => `false: the fencing of ${node}`),
    ...recorded
      .filter(([, resource]) => !faults.some(text => text.includes(` of ${resource} on `)))
      .map(([, resource]) => `missing: the failure of ${resource}`),
    ...faults.filter(text => /^\S+ was to be fenced.* new failure/.test(text)).map(text => `false: ${text}`),
  ]
}
