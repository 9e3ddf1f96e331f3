import { remappedActions } from '../../../../gen/cluster/fence-devices.ts'
import { mapOf, type SortedMap } from '../../../core/value.ts'
import type { Fencing } from './operation.ts'

export type Target = Fencing['target']

/** Device parameters that configure the fencer, and are not passed to the agent. */
const fencerParameters = /^pcmk_|^action$|^provides$|^stonith-timeout$|^crm_feature_set$|CRM_meta/i

/**
 * Builds the standard input of a fence agent: `key=value` lines (fence-agents, "FenceAgentAPI"). `declared` has the parameters in
 * the agent's metadata. An agent without metadata gets both `nodeid` and `port`.
 */
export function fenceInput(
  action: string,
  parameters: ReadonlyMap<string, string>,
  target?: Target,
  declared: ReadonlySet<string> = new Set(['nodeid', 'port']),
): string {
  const input = new Map([['action', remappedIn(parameters).get(action) ?? action]])
  if (target !== undefined) {
    input.set('nodename', target.name)
    if (declared.has('nodeid')) input.set('nodeid', String(target.id))
    const argument =
      parameters.get('pcmk_host_argument') ?? (declared.has('plug') && !declared.has('port') ? 'plug' : 'port')
    const given = parameters.get(argument)?.toLowerCase() ?? 'dynamic'
    if (argument.toLowerCase() !== 'none' && given === 'dynamic') input.set(argument, plugOf(target.name, parameters))
  }
  for (const [name, value] of parameters)
    if (!fencerParameters.test(name) && !(input.has(name) && isDynamic(value))) input.set(name, value)
  for (const [name, value] of input)
    if (/[\r\n]/.test(name + value)) throw new Error(`parameter ${name.split(/[\r\n]/, 1)[0]} has a line break`)
  return [...input].map(([name, value]) => `${name}=${value}\n`).join('')
}

/** The actions that the agent gets under another name. */
export function remappedIn(parameters: ReadonlyMap<string, string>): SortedMap<string, string> {
  const explicit = [...parameters].flatMap(([name, value]) => {
    const action = /^pcmk_(.+)_action$/.exec(name)?.[1]
    return action === undefined ? [] : [[action, value] as const]
  })
  return remappedActions(mapOf(explicit), parameters.get('action') ?? '')
}

function isDynamic(value: string): boolean {
  return value.toLowerCase() === 'dynamic'
}

/** The device's name for a node, according to `pcmk_host_map`, such as `alpha:1;beta:2,3`. */
export function plugOf(node: string, parameters: ReadonlyMap<string, string>): string {
  return valueFor(node, parameters.get('pcmk_host_map') ?? '') ?? node
}

/** Looks up a name in a map of the form `name:value;name=value`. A backslash escapes the next character. */
export function valueFor(name: string, map: string): string | undefined {
  const found = (map.match(/(?:\\.|[^;\s\\])+/g) ?? [])
    .map(pair => /^((?:\\.|[^:=\\])+)[:=](.+)$/.exec(pair)?.slice(1).map(unescaped))
    .findLast(pair => pair?.[0]?.toLowerCase() === name.toLowerCase())
  return found?.[1]
}

function unescaped(text: string): string {
  return text.replace(/\\(.?)/g, '$1')
}
