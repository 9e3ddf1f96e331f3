import type { Configured, Spawn } from '../../../trace/observations.ts'
import type { Program } from './program.ts'

/** The action for which a process runs. `target` is the name of the node to fence. */
export type ObservedAction = Pick<Spawn, 'resource' | 'task' | 'interval' | 'timeout'> & {
  readonly target: string | undefined
}

/** Returns `undefined` if it cannot tell what the process should get. */
export type CompareCall = (action: ObservedAction, program: Program) => Configured | undefined

/** Further parameters of a fence device that may name the action for a task. */
const aliasesOf: Readonly<Record<string, readonly string[]>> = {
  reboot: ['action', 'pcmk_off_action'],
  off: ['action'],
}

/** Reads what an agent is told to do from what its process is really given. */
export function observedCall(
  { file, args, env, input }: Program,
  task: string,
  parameters: ReadonlyMap<string, string>,
): Pick<Spawn, 'standard' | 'action' | 'subject'> {
  if (input !== undefined) {
    const [action = '', subject] = [/^action=(.*)/m, /^nodename=(.*)/m].map(line => line.exec(input)?.[1])
    // A device may be configured to get something else than its target under that name.
    const isTarget = !parameters.has('nodename') && parameters.get('pcmk_host_argument') !== 'nodename'
    // A trace has no parameters, so the device's own name for an action is translated back.
    const aliases = [`pcmk_${task}_action`, ...(aliasesOf[task] ?? [])].map(name => parameters.get(name))
    return {
      standard: 'stonith',
      action: aliases.includes(action) ? task : action,
      ...(isTarget && subject !== undefined && { subject }),
    }
  }
  if (file === 'systemctl') return { standard: 'systemd', action: args[0] ?? '' }
  const [action = '', subject] = [args.at(-1), env.OCF_RESOURCE_INSTANCE]
  if (subject === undefined) return { standard: 'lsb', action }
  // This is the name of the task in OCF 1.0.
  return { standard: 'ocf', action: action === 'reload' ? 'reload-agent' : action, subject }
}
