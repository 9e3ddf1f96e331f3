import type { Spawn } from '../../../trace/observations.ts'
import type { Program } from './program.ts'

/** Reads what an agent is told to do from what its process is really given. */
export function observedCall(
  { file, args, env, input }: Program,
  parameters: ReadonlyMap<string, string>,
): Pick<Spawn, 'standard' | 'action' | 'subject'> {
  if (input !== undefined) {
    const [action = '', subject] = [/^action=(.*)/m, /^nodename=(.*)/m].map(line => line.exec(input)?.[1])
    // A device may be configured to get something else than its target under that name.
    const isTarget = !parameters.has('nodename') && parameters.get('pcmk_host_argument') !== 'nodename'
    return { standard: 'stonith', action, ...(isTarget && subject !== undefined && { subject }) }
  }
  if (file === 'systemctl') return { standard: 'systemd', action: args[0] ?? '' }
  const [action = '', subject] = [args.at(-1), env.OCF_RESOURCE_INSTANCE]
  return subject === undefined ? { standard: 'lsb', action } : { standard: 'ocf', action, subject }
}
