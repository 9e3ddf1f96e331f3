import { ignoredAmong } from '../../../advise/cib/ignored.ts'
import type { AgentMetadata } from '../../../formats/cib/agent-metadata.ts'
import { byKey, type CibObject, keyOf, objectsOf } from '../../../formats/cib/crm/objects.ts'
import { readMs } from '../../../formats/cib/data-types.ts'
import { metaOptions, operationOptions } from '../../../formats/cib/option-names.ts'
import { descendants } from '../../../formats/cib/text/elements.ts'
import { bare, printVerbatim } from '../../../formats/cib/verbatim.ts'
import { childrenOf, type Element, within } from '../../../formats/cib/xml.ts'
import { statsOf } from '../../../formats/input/files.ts'
import { nearest } from '../../../formats/nearest.ts'
import { type Document, documentOf, resolved, resolvedChildren } from '../../../policy/document.ts'
import { devicesIn } from '../../../policy/edits/structure.ts'
import { idOf, membersOf, nodesOf, unameOf } from '../../../policy/edits/tree.ts'
import type { Agents } from './agents.ts'

/** Something that the schema allows, but that would fail or have no effect. */
export interface Mistake {
  readonly at: Element
  readonly message: string
}

/** The mistakes that a change adds. Only the agents of changed resources are asked for their metadata. */
export async function newMistakes(before: Element, after: Element, agents: Agents): Promise<Mistake[]> {
  const old = byKey(objectsOf(before))
  const [inOld, inNew] = [checkerOf(before, agents), checkerOf(after, agents)]
  const found: Mistake[] = []
  for (const one of objectsOf(after)) {
    const was = old.get(keyOf(one))
    const namesDevices = one.section === 'fencing-topology'
    if (was && !namesDevices && printVerbatim(was.element) === printVerbatim(one.element)) continue
    const known = new Set(was && (await inOld(was)).map(({ message }) => message))
    found.push(...(await inNew(one)).filter(({ message }) => !known.has(message)).slice(0, maxMistakes))
    if (found.length >= maxMistakes) break
  }
  return found
}

const maxMistakes = 20

function checkerOf(root: Element, agents: Agents): (one: CibObject) => Promise<Mistake[]> {
  const document = documentOf(bare(root), 0)
  const resources = within(root, 'configuration', 'resources')
  const templates = childrenOf(resources, 'template')
  const parents = new Map(membersOf(resources).flatMap(one => one.children.map(child => [idOf(child), one] as const)))
  const lineage = (one: Element | undefined): Element[] => (one ? [one, ...lineage(parents.get(idOf(one)))] : [])
  const [nodes, devices] = [nodesOf(root).map(unameOf), devicesIn(root)]

  async function ofAgent(one: Element): Promise<Mistake[]> {
    const template = templates.filter(other => idOf(other) === one.attributes.template)
    const { class: standard, provider, type } = (template[0] ?? one).attributes
    const agent = [standard, provider, type].filter(Boolean).join(':')
    const missing = await agents.whyUnusable(agent)
    if (missing !== undefined) return [{ at: one, message: `${idOf(one)}: ${missing}` }]
    const metadata = /^(?:systemd|lsb|service):/.test(agent) ? { parameters: [] } : await agents.metadataOf(agent)
    // The metadata of these plugins is that of the fence agent which replaces them.
    if (!metadata || /^stonith:(?:null|external\/sbd)$/.test(agent)) return []
    const given = [...lineage(one), ...template].flatMap(holder => parametersOf(document, holder))
    const all = [
      ...unknownParameters(parametersOf(document, one), agent, metadata),
      ...parametersAsMeta(one, agent, metadata),
      ...missingParameters(one, given, agent, metadata),
    ]
    return all.map(({ at, message }) => ({ at, message: `${idOf(one)}: ${message}` }))
  }

  return async one => [
    ...(one.element.name === 'primitive' ? await ofAgent(one.element) : []),
    ...(one.element.name === 'alert' ? missingProgram(one.element) : []),
    ...ignoredOptions(one),
    ...descendants(one.element).flatMap(at => [
      ...(at.name === 'op' ? ofOperation(at, keyOf(one)) : []),
      ...unknown(at, 'there is no node', [at.attributes.node ?? at.attributes.target], nodes),
      ...unknown(at, 'there is no fence device', at.attributes.devices?.split(',') ?? [], devices),
    ]),
  ]
}

/** A command runs on the machine of its node, so it sees the same files. */
function missingProgram(at: Element): Mistake[] {
  const { path = '' } = at.attributes
  const stats = statsOf(path)
  if (stats?.isFile() && (stats.mode & 0o111) !== 0) return []
  return [
    { at, message: `${idOf(at)}: ${path} ${stats ? 'is not an executable file' : 'does not exist'} on this node` },
  ]
}

function parametersOf(document: Document, holder: Element): Element[] {
  return childrenOf(holder, 'instance_attributes').flatMap(set =>
    resolvedChildren(document, resolved(document, set), 'nvpair'),
  )
}

function unknown(
  at: Element,
  lead: string,
  names: readonly (string | undefined)[],
  known: readonly string[],
): Mistake[] {
  return names.flatMap(name => {
    if (name === undefined || known.includes(name)) return []
    const meant = nearest(name, known)
    return { at, message: `${lead} ${name}${meant ? `; did you mean ${meant}?` : ''}` }
  })
}

/** The cluster itself reads these parameters of a fence device. */
const ofFencer: readonly string[] = [
  ...['host_list', 'host_map', 'host_check', 'host_argument', 'delay_base', 'delay_max', 'action_limit'],
  ...['reboot', 'off', 'on', 'list', 'monitor', 'status'].flatMap(one => [
    `${one}_action`,
    `${one}_timeout`,
    `${one}_retries`,
  ]),
].map(name => `pcmk_${name}`)
const ofShellLibrary: readonly string[] = ['trace_ra', 'trace_file', 'trace_dir', 'OCF_CHECK_LEVEL']

type Declared = Pick<AgentMetadata, 'parameters'>

function unknownParameters(pairs: readonly Element[], agent: string, { parameters }: Declared): Mistake[] {
  const common = agent.startsWith('stonith:')
    ? [...ofFencer, 'priority', 'provides', 'stonith-timeout']
    : ofShellLibrary
  const known = [...parameters.map(one => one.name), ...common]
  return pairs.flatMap(at => unknown(at, `${agent} has no parameter`, [at.attributes.name], known))
}

function parametersAsMeta(primitive: Element, agent: string, { parameters }: Declared): Mistake[] {
  const pairs = childrenOf(primitive, 'meta_attributes').flatMap(set => childrenOf(set, 'nvpair'))
  return pairs
    .filter(({ attributes: { name = '' } }) => !metaOptions.has(name) && parameters.some(one => one.name === name))
    .map(at => ({
      at,
      message: `${at.attributes.name} is a parameter of ${agent}, and no meta-attribute; use muster resource set`,
    }))
}

function missingParameters(at: Element, pairs: readonly Element[], agent: string, { parameters }: Declared): Mistake[] {
  const given = new Set(pairs.flatMap(({ attributes }) => (attributes.value ? attributes.name : [])))
  return parameters
    .filter(one => one.required && !one.deprecated && !given.has(one.name) && !given.has(one.obsoletes))
    .map(({ name }) => ({ at, message: `${agent} needs the parameter ${name}` }))
}

function ignoredOptions(one: CibObject): Mistake[] {
  const { section, element } = one
  if (!['crm_config', 'rsc_defaults', 'resources'].includes(section)) return []
  const pairs = [element, ...childrenOf(element, 'meta_attributes')].flatMap(set => childrenOf(set, 'nvpair'))
  return pairs.flatMap(at => {
    const { name = '', value = null } = at.attributes
    return ignoredAmong({ [name]: value }, section === 'crm_config' ? undefined : keyOf(one)).map(
      ({ what, owner, remedy }) => ({ at, message: `the scheduler ignores ${what} in ${owner}: ${remedy}` }),
    )
  })
}

const actions: readonly string[] = [
  'start',
  'stop',
  'monitor',
  'promote',
  'demote',
  'notify',
  'migrate_to',
  'migrate_from',
]

/** Agents may have actions and options of their own, so only a name that is close to a known one counts. */
function ofOperation(op: Element, owner: string): Mistake[] {
  const misspelt = (at: Element, kind: string, known: readonly string[]): Mistake[] => {
    const { name = '' } = at.attributes
    return nearest(name, known) && !/^(?:status|restart)$/.test(name)
      ? unknown(at, `${owner}: there is no ${kind}`, [name], known)
      : []
  }
  const invalid = ['interval', 'timeout'].filter(key => {
    const value = op.attributes[key] ?? '0'
    return readMs(value) === null && !value.startsWith('P')
  })
  return [
    ...misspelt(op, 'operation', actions),
    ...op.children
      .flatMap(set => childrenOf(set, 'nvpair'))
      .flatMap(at => misspelt(at, 'option', [...operationOptions])),
    ...invalid.map(key => ({
      at: op,
      message: `${owner}: the ${key} of ${op.attributes.name} is no duration such as 30s`,
    })),
  ]
}
