import { emptyContext, type RuleContext } from '../../../gen/policy/values.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { type Document, documentOf } from '../../policy/document.ts'
import { asWrittenBy } from '../../policy/edits/running-state.ts'
import { idOf, isClone, lineageOf, membersOf } from '../../policy/edits/tree.ts'
import { ownValue, type Pair, type ValueSet, withValue } from '../../policy/edits/values.ts'
import { textsOf } from '../../policy/parameters.ts'
import { type Configured, resourcesOf } from '../../policy/resources.ts'
import { asChange } from '../resources/operator/edits.ts'
import { exit, ToolError } from './exit.ts'
import type { Output, Target } from './tool.ts'

/** As in Pacemaker, a missing value is not an error. */
export function getValue(resource: string, kind: ValueSet, name: string, target: Target): string | Output {
  const { document, lineage } = find(target.configuration(), resource)
  const value = inheritedValues(document, lineage, kind).get(name)
  if (value !== undefined) return `${value}\n`
  return { code: exit.ok, stdout: '', stderr: `Attribute '${name}' not found for '${resource}'\n` }
}

/** The meta-attributes of a primitive, including inherited ones, and its agent, as in `ocf:heartbeat:Dummy`. */
export function metaAttributesOf(
  resource: string,
  target: Target,
): { readonly meta: ReadonlyMap<string, string>; readonly agent: string } {
  const { document, lineage } = find(target.configuration(), resource)
  const { class: standard, provider, type } = (lineage[0] as Configured).entry
  return {
    meta: inheritedValues(document, lineage, 'meta_attributes'),
    agent: [standard, provider, type].filter(Boolean).join(':'),
  }
}

/** Throws if there is no such resource. */
export function requireResource(resource: string, target: Target): void {
  find(target.configuration(), resource)
}

/** Caches the parsed CIB, because the PostgreSQL agent PAF queries a value in every action. */
const parsed = new WeakMap<Element, { readonly document: Document; readonly resources: readonly Configured[] }>()

/** `lineage` is the resource followed by its ancestors, innermost first. */
function find(root: Element, id: string): { readonly document: Document; readonly lineage: readonly Configured[] } {
  const document = parsed.get(root)?.document ?? documentOf(root, 0)
  const resources = parsed.get(root)?.resources ?? resourcesOf(document)
  parsed.set(root, { document, resources })
  const lineage: Configured[] = []
  for (let at = resources.find(one => one.entry.name === id); at; at = resources[at.entry.parent ?? -1])
    lineage.push(at)
  if (lineage.length === 0) throw new ToolError(exit.noSuchObject, `there is no resource ${id}`)
  return { document, lineage }
}

function inheritedValues(
  document: Document,
  lineage: readonly Configured[],
  kind: ValueSet,
): ReadonlyMap<string, string> {
  const { class: standard, provider, type } = (lineage[0] as Configured).entry
  const about = { ...emptyContext, class: standard, provider, type } as RuleContext
  const holders = [...lineage.map(one => one.element), within(document.configuration, 'rsc_defaults')]
  return new Map(holders.toReversed().flatMap(holder => [...textsOf(document, holder, kind, about)]))
}

/** Returns the report of crm_resource. With `force`, a meta-attribute is changed on exactly this resource. */
export async function setValue(
  resource: string,
  kind: ValueSet,
  pair: Pair,
  force: boolean,
  target: Target,
): Promise<string> {
  const holders =
    kind === 'meta_attributes' && !force ? metaHolders(target.configuration(), resource, pair.name) : [resource]
  let report = ''
  for (const holder of holders) {
    report += await setOwnValue(holder, kind, pair, target)
    // Pacemaker deletes only the first value that it finds, so a disabled group stays disabled.
    if (pair.value === null && report !== '') break
  }
  return report
}

/**
 * The resources on which crm_resource changes a meta-attribute, so that no inner value overrides the change. A clone and its resource
 * share one value, which is the clone's unless the resource already has it. A group gets the value itself, and so do the members that have one.
 */
export function metaHolders(root: Element, resource: string, name: string): readonly string[] {
  const [named, parent] = lineageOf(root, resource)
  const has = (one: Element): boolean => ownValue(one, 'meta_attributes', name) !== undefined
  if (parent && isClone(parent)) return [idOf(has(named) ? named : parent)]
  const members = membersOf(named).filter(has)
  if (!isClone(named)) return [...members, named].map(idOf)
  const holders = members.filter(one => one.name === 'primitive')
  return holders.length > 0 ? holders.map(idOf) : [resource]
}

async function setOwnValue(resource: string, kind: ValueSet, { name, value }: Pair, target: Target): Promise<string> {
  const stored = (): { readonly set: string | undefined; readonly id: string | undefined } | undefined =>
    childrenOf(find(target.configuration(), resource).lineage[0]?.element, kind).flatMap(set =>
      set.children.flatMap(({ attributes: a }) => (a.name === name ? [{ set: set.attributes.id, id: a.id }] : [])),
    )[0]
  const before = stored()
  const summary = `${value === null ? 'delete' : 'set'} ${name} of ${resource}`
  const { edit, author } = target.cluster()
  await edit({
    summary,
    change: asChange(root => asWrittenBy(author, root, withValue(root, resource, kind, { name, value, asTool: true }))),
  })
  const after = stored()
  if (!after) return before ? `Deleted '${resource}' option: id=${before.id} name=${name}\n` : ''
  return `Set '${resource}' option: id=${after.id}${before ? '' : ` set=${after.set}`} name=${name} value=${value}\n`
}
