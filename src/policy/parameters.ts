import { changeOf, type Match } from '../../gen/policy/actions/changes.ts'
import type { ParameterChange } from '../../gen/policy/cib.ts'
import { emptyContext, holds, type RuleContext, type Value } from '../../gen/policy/values.ts'
import { rec, type SortedMap } from '../core/value.ts'
import { readMs, readNumber } from '../formats/cib/data-types.ts'
import { digestOf } from '../formats/cib/digest.ts'
import { childrenOf, type Element, within } from '../formats/cib/xml.ts'
import { ruleOf, setsOf } from './blocks.ts'
import { type Document, resolved, resolvedChildren } from './document.ts'
import type { Configured } from './resources.ts'

/** Compares the digests of a recorded operation with the resource's current parameters. */
export type Compare = (resource: string, operation: Element) => ParameterChange

type Texts = ReadonlyMap<string, string>

/** Creates the comparison for one node, since rules can make parameters depend on its attributes. */
export function digestComparer(
  document: Document,
  resources: readonly Configured[],
  attributes: SortedMap<string, Value>,
): Compare {
  const find = parametersIn(document, resources, attributes)
  return (name, operation) => {
    const found = find(name)
    return found ? compare(document, found, operation, attributes) : 'Same'
  }
}

/** A configured primitive, with its parameters on one node. */
export interface Parameterized {
  readonly configured: Configured
  readonly parameters: Texts
}

const primitives = new WeakMap<readonly Configured[], ReadonlyMap<string, Configured>>()

function primitivesIn(resources: readonly Configured[]): ReadonlyMap<string, Configured> {
  let byName = primitives.get(resources)
  if (!byName) {
    byName = new Map(resources.filter(({ entry }) => entry.sort === 'Primitive').map(one => [one.entry.name, one]))
    primitives.set(resources, byName)
  }
  return byName
}

/** Returns a memoised look-up of a primitive's parameters by its name, for a node with these attributes. */
export function parametersIn(
  document: Document,
  resources: readonly Configured[],
  attributes: SortedMap<string, Value>,
): (name: string) => Parameterized | undefined {
  const known = new Map<string, Parameterized>()
  return name => {
    const found = known.get(name)
    const configured = found?.configured ?? primitivesIn(resources).get(name)
    if (found || !configured) return found
    const parameters = new Map<string, string>()
    const about = { ...emptyContext, attributes } as RuleContext
    for (let at: Configured | undefined = configured; at; at = resources[at.entry.parent ?? -1])
      add(parameters, textsOf(document, at.element, 'instance_attributes', about))
    const made = { configured, parameters }
    known.set(name, made)
    return made
  }
}

/** The values of the sets whose rules hold, in their original case. The first value of each name wins. */
export function textsOf(document: Document, element: Element | undefined, name: string, about: RuleContext): Texts {
  const texts = new Map<string, string>()
  for (const set of setsOf(document, element, name)) {
    if (!holds(ruleOf(document, childrenOf(set, 'rule')[0]), about)) continue
    for (const { attributes: a } of resolvedChildren(document, childrenOf(set, 'attributes')[0] ?? set, 'nvpair'))
      if (a.name !== undefined && a.value !== undefined && a.value !== '#default' && !texts.has(a.name))
        texts.set(a.name, a.value)
  }
  return texts
}

function add(to: Map<string, string>, texts: Texts): void {
  for (const [name, text] of texts) if (!to.has(name)) to.set(name, text)
}

/** `all` holds the parameters that an action's digest covers, and `more` those that its operation defines. */
export function digestedParameters(
  document: Document,
  { configured: { element, entry }, parameters: own }: Parameterized,
  { task, interval }: { readonly task: string; readonly interval: number },
  attributes: SortedMap<string, Value>,
): { readonly all: Texts; readonly more: Texts } {
  const about = {
    ...emptyContext,
    class: entry.class,
    provider: entry.provider,
    type: entry.type,
    operation: task,
    interval,
  }
  const [holder] = childrenOf(element, 'operations')
  const op = childrenOf(holder && resolved(document, holder), 'op').find(
    ({ attributes: a }) => a.name === task && (readMs(a.interval ?? '0') ?? 0) === interval,
  )
  const all = new Map(own)
  const more = textsOf(document, op, 'instance_attributes', { ...emptyContext, attributes } as RuleContext)
  add(all, more)
  for (const name of ['id', 'crm_feature_set', 'op-digest', 'on_node', 'on_node_uuid', 'pcmk_external_ip'])
    all.delete(name)
  for (const name of all.keys()) if (name.startsWith('CRM_meta_')) all.delete(name)
  if (interval > 0) all.set('CRM_meta_timeout', String(timeoutOf(document, op, about as RuleContext)))
  return { all, more }
}

function compare(
  document: Document,
  found: Parameterized,
  { attributes: recorded }: Element,
  attributes: SortedMap<string, Value>,
): ParameterChange {
  const interval = readNumber(recorded.interval ?? '') ?? 0
  const { all, more } = digestedParameters(document, found, { task: recorded.operation ?? '', interval }, attributes)
  const [own, { entry }] = [found.parameters, found.configured]
  const compareWith = (texts: Texts, of: Texts) =>
    compareDigests(texts, recorded, interval === 0 && more.size > 0, of, entry.class)
  if (all.get('addr') !== '#uname') return compareWith(all, own)
  // The digest contains the name of the node that ran the container, so try each node.
  const hosts = childrenOf(within(document.configuration, 'nodes'), 'node').map(one => one.attributes.uname ?? '')
  const changes = hosts.map(addr => compareWith(new Map([...all, ['addr', addr]]), new Map([...own, ['addr', addr]])))
  return changes.find(one => one === 'Same') ?? changes[0] ?? 'Same'
}

/** The timeout of an operation, which is part of a recurring action's digest. */
function timeoutOf(document: Document, op: Element | undefined, about: RuleContext): number {
  const defaults = within(document.configuration, 'op_defaults')
  const texts = [textsOf(document, op, 'meta_attributes', about), textsOf(document, defaults, 'meta_attributes', about)]
  const text = op?.attributes.timeout ?? texts.map(one => one.get('timeout')).find(one => one !== undefined)
  const ms = text === undefined ? null : readMs(text)
  return ms !== null && ms > 0 ? ms : 20_000
}

function compareDigests(
  all: Texts,
  recorded: Element['attributes'],
  restarts: boolean,
  own: Texts,
  standard: string,
): ParameterChange {
  const words = (text: string | undefined) => new Set(text?.split(' '))
  const forced = recorded['op-force-restart']
  const needed = forced === undefined ? all : only(all, name => words(forced).has(name))
  const secrets = words(recorded['op-secure-params'])
  // Before feature set 3.16, the secure digest omitted the fencing parameters and those of the operation.
  const old = versionOf(recorded.crm_feature_set) < 3016
  const ofFencing = (name: string) => standard === 'stonith' && /^(pcmk_|provides$|stonith-timeout$)/.test(name)
  const open = only(old ? own : all, name => !secrets.has(name) && !(old && ofFencing(name)))
  const digests = {
    all: match(recorded['op-digest'], all),
    restart: match(recorded['op-restart-digest'], needed),
    open: match(recorded['op-secure-digest'], open),
  }
  return changeOf(rec(digests), restarts)
}

function match(digest: string | undefined, texts: Texts): Match {
  if (digest === undefined) return 'Missing'
  return digest === digestOf(texts) ? 'Equal' : 'Other'
}

function only(texts: Texts, keep: (name: string) => boolean): Texts {
  return new Map([...texts].filter(([name]) => keep(name)))
}

/** Encodes the feature set 3.16.0 as 3016. */
function versionOf(text: string | undefined): number {
  const [major = 3, minor = 19] = text?.split('.').map(Number) ?? []
  return major * 1000 + minor
}
