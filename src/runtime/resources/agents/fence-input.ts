import type { Fencing } from './operation.ts'

export type Target = Fencing['target']

/** Parameters of a device that are for whoever runs the agent. */
const ours = /^pcmk_|^action$|^provides$|^stonith-timeout$|^crm_feature_set$|CRM_meta/i

/**
 * What a fence agent reads: `key=value` lines (fence-agents, "FenceAgentAPI"). `usual` is the argument of this agent that
 * names the target, unless `pcmk_host_argument` says otherwise.
 */
export function fenceInput(
  action: string,
  parameters: ReadonlyMap<string, string>,
  target?: Target,
  usual = 'port',
): string {
  const told = new Map([['action', parameters.get(`pcmk_${action}_action`) ?? action]])
  if (target !== undefined) {
    told.set('nodename', target.name).set('nodeid', String(target.id))
    const argument = parameters.get('pcmk_host_argument') ?? usual
    const given = parameters.get(argument)?.toLowerCase() ?? 'dynamic'
    if (argument.toLowerCase() !== 'none' && given === 'dynamic') told.set(argument, plugOf(target.name, parameters))
  }
  for (const [name, value] of parameters)
    if (!ours.test(name) && !(told.has(name) && isDynamic(value))) told.set(name, value)
  for (const [name, value] of told)
    if (/[\r\n]/.test(name + value)) throw new Error(`parameter ${name.split(/[\r\n]/, 1)[0]} has a line break`)
  return [...told].map(([name, value]) => `${name}=${value}\n`).join('')
}

function isDynamic(value: string): boolean {
  return value.toLowerCase() === 'dynamic'
}

/** `pcmk_host_map`: what the device calls a node, as `alpha:1;beta:2,3`. */
export function plugOf(node: string, parameters: ReadonlyMap<string, string>): string {
  return valueFor(node, parameters.get('pcmk_host_map') ?? '') ?? node
}

/** The value of a name in `name:value;name=value`. A backslash takes the meaning from what follows it. */
export function valueFor(name: string, map: string): string | undefined {
  const found = (map.match(/(?:\\.|[^;\s\\])+/g) ?? [])
    .map(pair => /^((?:\\.|[^:=\\])+)[:=](.+)$/.exec(pair)?.slice(1).map(plain))
    .findLast(pair => pair?.[0]?.toLowerCase() === name.toLowerCase())
  return found?.[1]
}

function plain(text: string): string {
  return text.replace(/\\(.?)/g, '$1')
}
