import type { DeviceScenario, Request } from './draw.ts'

/** One call of `fence_mock`. */
interface Call {
  readonly host: string
  readonly device: string
  readonly action: string
  readonly succeeded: boolean
  /** Its input, and the variables that fence agents read, in alphabetical order. */
  readonly given: string
}

/** The result of one request on one stack. */
export interface Outcome {
  readonly ok: boolean
  readonly calls: readonly Call[]
}

/** Variables of the shell, and the settings of Pacemaker's own daemons. */
const unread = /^\$(?:PATH|LC_ALL|HOME|PWD|OLDPWD|SHLVL|_|OCF_OUTPUT_FORMAT|HA_\w+|PCMK_(?!service=)\w+)=/

export function readCall(line: string): Call {
  const [host = '', code, ...pairs] = line.split('\t')
  const told = (name: string): string => pairs.find(one => one.startsWith(`${name}=`))?.slice(name.length + 1) ?? ''
  const given = pairs
    .filter(one => !unread.test(one))
    .sort()
    .join(' ')
  return { host, device: told('label'), action: told('action'), succeeded: code === '0', given }
}

export const isQuery = ({ action }: Call): boolean => action === 'list' || action === 'status'
export const nameOf = ({ device, action }: Call): string => `${action} by ${device}`

/** The successful calls that switch, in order. The stacks differ in which members try, and so in how often a call fails. */
export function switched({ calls }: Outcome): readonly string[] {
  return [...new Set(calls.filter(one => one.succeeded && !isQuery(one)).map(nameOf))]
}

/** Names the first difference between the stacks, if there is one. */
export function differenceOf(
  scenario: DeviceScenario,
  request: Request,
  ours: Outcome,
  theirs: Outcome,
): string | undefined {
  for (const call of ours.calls) {
    const device = scenario.devices.find(one => one.id === call.device)
    const needsTarget =
      device?.abilities.includes('target') && call.action === (device.parameters.pcmk_on_action ?? 'on')
    if (device?.disabled || device?.bannedFrom.includes(call.host) || (needsTarget && call.host !== request.target))
      return `${call.host} must not call ${nameOf(call)}`
    const others = theirs.calls.filter(one => nameOf(one) === nameOf(call)).map(one => one.given)
    // Pacemaker does not know the id of a node that has never joined.
    const anonymous = device?.abilities.includes('nodeid') ? call.given.replace(' nodeid=4', '') : call.given
    if (others.length > 0 && !others.includes(call.given) && !others.includes(anonymous))
      return `Muster gives ${call.given}, and Pacemaker ${others[0]}`
  }
  if (ours.ok !== theirs.ok) return `only ${ours.ok ? 'Muster' : 'Pacemaker'} succeeds`
  return switched(ours).join() === switched(theirs).join() ? undefined : 'the calls differ'
}
