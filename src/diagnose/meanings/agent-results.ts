import { usualFailureOf } from './agent-types.ts'

const meanings: readonly (readonly [RegExp, string])[] = [
  [
    /^5$|not installed/i,
    'its agent, or a program or file that the agent needs, is missing on that node, or is invalid',
  ],
  [/^6$|not configured/i, 'the agent finds its parameters wrong, so it is started on no node'],
  [/^2$|invalid param/i, 'the agent finds a parameter wrong for that node'],
  [
    /^196$|OCF_PENDING/,
    'its systemd unit was starting or stopping, usually because something other than the cluster restarted it',
  ],
  [/^4$|insufficient priv/i, 'the agent lacks a permission on that node'],
  [
    /^9$|^(?:\d \()?(?:master|promoted) \(failed|^failed (?:master|in promoted)/i,
    'the agent found the promoted instance broken, as after a crash',
  ],
]

/** Results that are a failure only because the cluster expected another one of that action. */
const unexpected: readonly (readonly [action: RegExp, result: RegExp, sentence: string])[] = [
  [/^monitor$/, /^7$|^not running$/i, ' The agent found that it had ended, though the cluster had not stopped it.'],
  [
    /^monitor$/,
    /^(?:8|master|promoted)$/i,
    ' It was running as the promoted instance, though the cluster had not promoted it there, or had demoted it.',
  ],
  [
    /^monitor$/,
    /^ok$/i,
    ' It was running where the cluster expected it to be stopped, or was unpromoted where it should be promoted.',
  ],
  [
    /^(?:promote|demote)$/,
    /^3$|unimplemented/i,
    ' The agent does not implement promote and demote, so it cannot be used in a promotable clone.',
  ],
  [/^start$/, /^7$|^not running(?: \(failed\))?$/i, ' It was not running when the start ended.'],
]

/** The fail count INFINITY, which is also the default of migration-threshold. */
export const isInfinite = (count = ''): boolean => count === 'INFINITY' || Number(count) >= 1_000_000
export const meaningOfInfinity = ' Its fail count there is INFINITY, as after a single failed start or stop.'

/** Explains an agent's result, given by name or number, in a sentence with a leading space. Returns '' if there is no explanation. */
export function meaningOfResult(action = '', result = '', agent = '', subject = 'That'): string {
  if (agent.endsWith('controld') && /^6$|not configured/i.test(result))
    return ' The agent of dlm returns that when stonith-enabled is false: dlm needs working fencing.'
  const [, meaning] = meanings.find(([pattern]) => pattern.test(result)) ?? []
  if (meaning) return ` ${subject} means that ${meaning}.`
  return unexpected.find(([of, pattern]) => of.test(action) && pattern.test(result))?.[2] ?? ''
}

/** Whether a result has the same meaning for every action. */
export function isOfExitCode(result: string): boolean {
  return meanings.some(([pattern]) => pattern.test(result))
}

/** The usual causes of a failed action of any agent. */
const usualCauses: Readonly<Record<string, string>> = {
  start:
    'Usually the service refuses to start, because its configuration is wrong, or something that it needs is missing on that node.',
  stop: 'Usually the service does not exit, something still uses the resource, or a command of the agent fails.',
  monitor: 'Usually the service had crashed or hung, or was stopped outside the cluster.',
  probe:
    'A probe only asks whether the resource runs there. It usually fails because a program, file or device that the agent needs is missing, or the service runs only in part.',
  promote: 'Usually its data is not current, or another instance is still promoted.',
  demote: 'Usually the promoted instance is still in use, or has crashed.',
  asyncmon:
    'That is no operation of the agent: an operator or a program reported the failure, as by `crm_resource --fail`.',
  migrate_to: 'Usually the hosts cannot connect to each other, or the target cannot run the guest.',
}

/** Guides give their resources these names. */
const conventionalName = /(?:^|_)(SAPHana(?:Topology)?)_|^(galera|pgsql)$/

export function isNamedLikeFenceDevice(resource: string): boolean {
  return /fenc|stonith|sbd|ipmi|(?:^|[_-])st[_-]|(?:^|[_-])(?:pdu|ilo\d?|i?drac)(?:[_-]|$)/i.test(resource)
}

/** An operation that failed without a reason. `agent` is its type, if that is known. */
export interface Failure {
  readonly resource: string
  readonly agent: string | undefined
  readonly action: string
  readonly result: string | undefined
  readonly timedOut: boolean
}

/** Returns the usual cause of a failure, unless its result names one. There is advice only for a known agent. */
export function usualCauseOf(failure: Failure): { readonly text: string; readonly advice?: string } | undefined {
  const { resource, action, result = '', timedOut } = failure
  if (!timedOut && !/^(?:|[17]|(?:unknown )?error|not running(?: \(failed\))?)$/i.test(result)) return undefined
  const agent =
    failure.agent ??
    conventionalName.exec(resource)?.slice(1).join('') ??
    (isNamedLikeFenceDevice(resource) ? 'stonith:device' : undefined)
  const text = timedOut ? 'Usually the service, its storage or its host was slow or hung.' : usualCauses[action]
  return usualFailureOf(agent ?? '', action, timedOut) ?? (text === undefined ? undefined : { text })
}
