// The commands that list parts of the configuration, and agents.

import type { AgentMetadata, AgentParameter } from '../../../formats/cib/agent-metadata.ts'
import { maskedValueOf } from '../../../formats/cib/crm/masks.ts'
import { type CibObject, keyOf, objectsOf, topology } from '../../../formats/cib/crm/objects.ts'
import { printObjects } from '../../../formats/cib/crm/print.ts'
import { childrenOf, within } from '../../../formats/cib/xml.ts'
import { devicesIn } from '../../../policy/edits/structure.ts'
import { idOf, membersOf, nodesOf, unameOf } from '../../../policy/edits/tree.ts'
import { WrongRequest } from '../../../policy/wrong-request.ts'
import { type Ask, fromRunning } from '../../shared/live.ts'
import { codes } from '../change.ts'
import { Agents } from './agents.ts'
import { storedCib } from './revise.ts'

interface Options {
  readonly json?: boolean
  readonly state?: string
}

/** Values and descriptions must not steer the terminal. */
function print({ json }: Options, fields: object, lines: readonly string[]): number {
  const text = lines.map(line => `${line.replace(/[^\P{Cc}\t\n]/gu, '?')}\n`).join('')
  process.stdout.write(json ? `${JSON.stringify(fields, null, 2)}\n` : text)
  return codes.done
}

function entryOf(one: CibObject): { readonly text: string } {
  return { ...one.element.attributes, text: printObjects([one], 'masked').trimEnd() }
}

export async function constraints(node: Ask, options: Options): Promise<number> {
  const all = objectsOf(await storedCib(node)).flatMap(one => (one.section === 'constraints' ? entryOf(one) : []))
  return print(
    options,
    { constraints: all },
    all.map(one => one.text),
  )
}

export async function devices(node: Ask, options: Options): Promise<number> {
  const root = await storedCib(node)
  const [objects, ids] = [objectsOf(root), devicesIn(root)]
  const all = objects.filter(one => ids.includes(keyOf(one))).map(entryOf)
  const levels = childrenOf(within(root, 'configuration', topology), 'fencing-level').map(one => one.attributes)
  const listed = [...all, ...objects.filter(one => one.section === topology).map(entryOf)]
  return print(
    options,
    { devices: all, levels },
    listed.map(one => one.text),
  )
}

export async function properties(node: Ask, options: Options): Promise<number> {
  const sets = childrenOf(within(await storedCib(node), 'configuration', 'crm_config'), 'cluster_property_set')
  const all = sets.flatMap(set =>
    childrenOf(set, 'nvpair').map(one => ({
      name: one.attributes.name,
      value: maskedValueOf(one) ?? '',
      set: idOf(set),
    })),
  )
  const lines = all.map(({ name, value, set }) => `${name}=${value}${sets.length > 1 ? `  (${set})` : ''}`)
  return print(options, { properties: all }, lines)
}

export async function agents(options: Options, part = ''): Promise<number> {
  const all = (await Agents.at(options.state).names()).filter(one => one.toLowerCase().includes(part.toLowerCase()))
  return print(options, { agents: all }, all)
}

export async function describe(options: Options, given: string): Promise<number> {
  const installed = Agents.at(options.state)
  const name = await installed.fullNameOf(given)
  const missing = await installed.whyMissing(name)
  if (missing !== undefined) throw new WrongRequest(missing)
  const metadata = await installed.metadataOf(name)
  if (metadata) return print(options, { name, ...metadata }, descriptionOf(name, metadata))
  if (/^(?:ocf|stonith):/.test(name)) throw new WrongRequest(`${name} prints no valid metadata`)
  return print(options, { name, parameters: [] }, [`${name} is a system service, which takes no parameters.`])
}

const ofEveryDevice: readonly string[] = [
  '  pcmk_host_list\n      The nodes that this device can fence, separated by spaces.',
  '  pcmk_host_map\n      Those nodes with their names on the device, as in "alpha:1;beta:2".',
  '  pcmk_delay_base, pcmk_delay_max\n      A fixed delay before fencing, and the limit of a random one.',
]

function descriptionOf(name: string, { summary, description, parameters, actions }: AgentMetadata): string[] {
  const current = parameters.filter(one => !one.deprecated).sort((a, b) => Number(b.required) - Number(a.required))
  const actionLine = ({ name: action, ...rest }: AgentMetadata['actions'][number]): string =>
    [`  ${action}`, ...Object.entries(rest).map(pair => pair.join('='))].join(' ')
  return [
    [name, summary].filter(Boolean).join(': '),
    ...(description ? ['', description] : []),
    '\nParameters:',
    ...current.flatMap(parameterLines),
    ...(name.startsWith('stonith:') ? ofEveryDevice : []),
    '\nActions:',
    ...actions.map(actionLine),
  ]
}

function parameterLines({ name, description, required, default: usual }: AgentParameter): string[] {
  const remarks = [required && 'required', usual && `default: ${usual}`].filter(Boolean).join(', ')
  const lines = description.split('\n').flatMap(line => (line.trim() ? `      ${line.trim()}` : []))
  return [`  ${name}${remarks && ` (${remarks})`}`, ...lines]
}

/** For completion. A shell inserts these names into its command line, so any with a special character are left out. */
export async function names(options: Options, kind: string): Promise<number> {
  return print(
    options,
    {},
    (await namesOf(kind, options)).filter(name => /^[\p{L}\p{N}_.:@-]+$/u.test(name)),
  )
}

async function namesOf(kind: string, { state }: Options): Promise<readonly string[]> {
  if (kind === 'agent') return Agents.at(state).names()
  if (kind === 'fence-agent')
    return (await Agents.at(state).names()).flatMap(one => /^stonith:(.*)/.exec(one)?.[1] ?? [])
  const root = await fromRunning(state, storedCib)
  if (kind === 'node') return nodesOf(root).map(unameOf)
  if (kind === 'device') return devicesIn(root)
  if (kind === 'constraint') return within(root, 'configuration', 'constraints')?.children.map(idOf) ?? []
  const resources = membersOf(within(root, 'configuration', 'resources'))
  return resources.filter(one => kind !== 'group' || one.name === kind).map(idOf)
}
