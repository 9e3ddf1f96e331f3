import { type About, emptyContext } from '../../../gen/policy/values.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { type Document, documentOf } from '../../policy/document.ts'
import { type Pair, type ValueSet, withValue } from '../../policy/edits/values.ts'
import { textsOf } from '../../policy/parameters.ts'
import { type Configured, resourcesOf } from '../../policy/resources.ts'
import { asChange } from '../resources/operator/edits.ts'
import { exit, ToolError } from './exit.ts'
import type { Output, Target } from './tool.ts'

/** As in Pacemaker, a missing value is not an error. */
export function getValue(resource: string, kind: ValueSet, name: string, target: Target): string | Output {
  const { document, lineage } = find(target.configuration(), resource)
  const value = inheritedValue(document, lineage, kind, name)
  if (value !== undefined) return `${value}\n`
  return { code: exit.ok, stdout: '', stderr: `Attribute '${name}' not found for '${resource}'\n` }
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

function inheritedValue(
  document: Document,
  lineage: readonly Configured[],
  kind: ValueSet,
  name: string,
): string | undefined {
  const { class: standard, provider, type } = (lineage[0] as Configured).entry
  const about = { ...emptyContext, class: standard, provider, type } as About
  const holders = [...lineage.map(one => one.element), within(document.configuration, 'rsc_defaults')]
  return holders.map(holder => textsOf(document, holder, kind, about).get(name)).find(value => value !== undefined)
}

/** Returns the report of crm_resource. */
export async function setValue(
  resource: string,
  kind: ValueSet,
  { name, value }: Pair,
  target: Target,
): Promise<string> {
  const stored = (): { readonly set: string | undefined; readonly id: string | undefined } | undefined =>
    childrenOf(find(target.configuration(), resource).lineage[0]?.element, kind).flatMap(set =>
      set.children.flatMap(({ attributes: a }) => (a.name === name ? [{ set: set.attributes.id, id: a.id }] : [])),
    )[0]
  const before = stored()
  const summary = `${value === null ? 'delete' : 'set'} ${name} of ${resource}`
  await target.cluster().edit({ summary, change: asChange(root => withValue(root, resource, kind, { name, value })) })
  const after = stored()
  if (!after) return before ? `Deleted '${resource}' option: id=${before.id} name=${name}\n` : ''
  return `Set '${resource}' option: id=${after.id}${before ? '' : ` set=${after.set}`} name=${name} value=${value}\n`
}
