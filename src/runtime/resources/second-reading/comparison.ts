import type { CallFenceAgent } from '../../../../gen/cluster/fencer.ts'
import type { Configured } from '../../../trace/observations.ts'
import type { ObservedAction } from '../agents/observed.ts'
import type { Program } from '../agents/program.ts'
import { type Definition, millisecondsOf } from './definitions.ts'

type Texts = ReadonlyMap<string, string>

/** The cluster adds or removes these. */
const ofCluster = /^(?:crm_feature_set|pcmk_external_ip|CRM_meta_.*)$/
const ofFencer = /^(?:pcmk_.*|action|provides|stonith-timeout|crm_feature_set|.*CRM_meta.*)$/i
/** These come from the settings of sbd. */
const ofSbd = ['devices', 'disable_timeout', 'sbd_device', 'crashdump', 'timeout_bypass']

/** The names in which the environment of an OCF agent differs from a definition. `open` are those that are not compared. */
export function ocfDeviations(
  { env }: Program,
  { provider, type, parameters }: Definition,
  open: ReadonlySet<string>,
  { timeout, interval }: ObservedAction,
): string[] {
  const given = new Map<string, string>()
  for (const [name, value] of Object.entries(env))
    if (name.startsWith('OCF_RESKEY_') || name === 'OCF_CHECK_LEVEL') given.set(name.replace('OCF_RESKEY_', ''), value)
  const fixed = {
    OCF_RESOURCE_PROVIDER: provider,
    OCF_RESOURCE_TYPE: type,
    OCF_RESKEY_CRM_meta_timeout: `${timeout}`,
    OCF_RESKEY_CRM_meta_interval: `${interval}`,
  }
  return [
    ...differing(given, parameters).filter(name => !open.has(name) && !ofCluster.test(name)),
    ...Object.entries(fixed).flatMap(([name, value]) => (env[name] === value ? [] : [name])),
  ]
}

/** The same for the input of a fence agent. With `call`, the input also has to name its target. */
export function fenceDeviations(
  input: string,
  { type, parameters }: Definition,
  open: ReadonlySet<string>,
  call: CallFenceAgent | undefined,
): string[] {
  const given = linesOf(input)
  const argument = parameters.get('pcmk_host_argument')
  const plugs = argument === undefined ? ['port', 'plug'] : argument.toLowerCase() === 'none' ? [] : [argument]
  const isDynamic = (name: string): boolean => (parameters.get(name)?.toLowerCase() ?? 'dynamic') === 'dynamic'
  const added = call ? ['nodename', 'nodeid', ...plugs].filter(isDynamic) : []
  const isOpen = (name: string): boolean => open.has(name) || (/sbd$/.test(type) && ofSbd.includes(name))
  const own = differing(given, parameters).filter(name => !ofFencer.test(name) && !added.includes(name))
  if (!call) return own.filter(name => !isOpen(name))
  if (open.has('pcmk_host_argument')) return []
  const plug = open.has('pcmk_host_map')
    ? undefined
    : entryFor(call.name, parameters.get('pcmk_host_map') ?? '', call.name)
  const expected = (name: string): string | undefined =>
    plugs.includes(name) ? plug : name === 'nodeid' ? `${call.node}` : call.name
  const wrong = added.filter(name => given.has(name) && (expected(name) ?? given.get(name)) !== given.get(name))
  const lacksPlug = plugs.length > 0 && plugs.every(name => !given.has(name))
  return [...own, ...wrong, ...(lacksPlug ? plugs.slice(0, 1) : [])].filter(name => !isOpen(name))
}

/** A device's delay and timeout for one call, as far as they are plain. */
export function fenceTimes(
  input: string,
  { parameters, open }: Definition,
  { task }: ObservedAction,
  { name }: CallFenceAgent,
): Omit<Configured, 'deviations'> {
  const time = (option: string, read = (text: string): string | undefined => text): number | undefined => {
    const text = open.has(option) ? undefined : read(parameters.get(option) ?? '0')
    return text === undefined ? undefined : millisecondsOf(text)
  }
  const base = time('pcmk_delay_base', text => (/[:=]/.test(text) ? entryFor(name, text, '0') : text))
  const most = time('pcmk_delay_max')
  // An agent that cannot reboot gets the action `off`, and its timeout.
  const timeout = task === 'reboot' && linesOf(input).get('action') !== task ? undefined : time(`pcmk_${task}_timeout`)
  const isKnown = base !== undefined && most !== undefined
  return {
    ...(isKnown && { delay: most > 0 ? [Math.min(base, most), most] : [base, base] }),
    ...(timeout !== undefined && { timeout }),
  }
}

/** Looks up a node in a list such as `alpha:1;beta:2`. Returns `undefined` for a list with escapes. */
function entryFor(node: string, list: string, otherwise: string): string | undefined {
  if (list.includes('\\')) return undefined
  let found = otherwise
  for (const entry of list.split(/[;\s]/)) {
    const at = entry.search(/[:=]./)
    if (at > 0 && entry.slice(0, at).toLowerCase() === node.toLowerCase()) found = entry.slice(at + 1)
  }
  return found
}

function linesOf(input: string): Texts {
  const lines = input.split('\n').filter(line => line.includes('='))
  return new Map(lines.map(line => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]))
}

function differing(given: Texts, wanted: Texts): string[] {
  return [...new Set([...wanted.keys(), ...given.keys()])].filter(name => given.get(name) !== wanted.get(name))
}
