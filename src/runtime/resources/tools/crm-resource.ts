import { type About, nobody } from '../../../../gen/policy/values.ts'
import { childrenOf, type Element, within } from '../../../formats/cib/xml.ts'
import { type Document, documentOf } from '../../../policy/document.ts'
import { banned } from '../../../policy/edits/placement.ts'
import { type Pair, type ValueSet, withValue } from '../../../policy/edits/values.ts'
import { textsOf } from '../../../policy/parameters.ts'
import { type Configured, resourcesOf } from '../../../policy/resources.ts'
import { exit, ToolError } from './exit.ts'
import { defineTool, findNode, lastOf, literal, type Target, type Tool } from './tool.ts'

const options = {
  resource: '-r --resource=',
  get: '-g --get-parameter=',
  set: '-p --set-parameter=',
  value: '-v --parameter-value=',
  delete: '-d --delete-parameter=',
  meta_attributes: '-m --meta',
  utilization: '-z --utilization',
  ban: '-B --ban',
  node: '-N --node=',
  quiet: '-Q --quiet',
}

/** What agents use of it. Operators have `muster resources`. */
export const crmResource: Tool = defineTool(options, async (call, target) => {
  const { flags } = call
  const command = lastOf(call, 'get', 'set', 'delete', 'ban')
  if (command === undefined) throw new ToolError(exit.usage, 'expected one of -g, -p, -d and -B')
  if (!flags.resource) throw new ToolError(exit.usage, '--resource is required')
  const resource = flags.resource.replace(/:\d+$/, '')
  const { document, lineage } = find(target.configuration(), resource)
  if (command === 'ban') return ban(resource, flags.node, target)
  const kind = lastOf(call, 'meta_attributes', 'utilization') ?? 'instance_attributes'
  const name = flags[command] ?? ''
  if (command === 'get') {
    const value = inheritedValue(document, lineage, kind, name)
    if (value !== undefined) return `${value}\n`
    return { code: exit.ok, stdout: '', stderr: `Attribute '${name}' not found for '${resource}'\n` }
  }
  if (command === 'set' && !flags.value) throw new ToolError(exit.usage, '--parameter-value is required')
  const value = command === 'set' ? literal(flags.value ?? '') : null
  const report = await change(resource, kind, { name, value }, target)
  return 'quiet' in flags ? '' : report
})

/** PAF asks for a value in every action. */
const parsed = new WeakMap<Element, { readonly document: Document; readonly resources: readonly Configured[] }>()

/** `lineage`: the resource and its parents, from the inside out. */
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
  const about = { ...nobody, class: standard, provider, type } as About
  const holders = [...lineage.map(one => one.element), within(document.configuration, 'rsc_defaults')]
  return holders.map(holder => textsOf(document, holder, kind, about).get(name)).find(value => value !== undefined)
}

async function ban(resource: string, named: string | undefined, target: Target): Promise<string> {
  if (named === undefined) throw new ToolError(exit.usage, '--ban needs --node')
  const node = findNode(target.configuration(), named)?.attributes.uname
  if (node === undefined) throw new ToolError(exit.noSuchObject, `there is no node ${named}`)
  await target.cluster().edit(`ban ${resource} from ${node}`, root => banned(root, { resource, node }))
  return ''
}

async function change(resource: string, kind: ValueSet, { name, value }: Pair, target: Target): Promise<string> {
  const stored = (): { readonly set: string | undefined; readonly id: string | undefined } | undefined =>
    childrenOf(find(target.configuration(), resource).lineage[0]?.element, kind).flatMap(set =>
      set.children.flatMap(({ attributes: a }) => (a.name === name ? [{ set: set.attributes.id, id: a.id }] : [])),
    )[0]
  const before = stored()
  const summary = `${value === null ? 'delete' : 'set'} ${name} of ${resource}`
  await target.cluster().edit(summary, root => withValue(root, resource, kind, { name, value }))
  const after = stored()
  if (!after) return before ? `Deleted '${resource}' option: id=${before.id} name=${name}\n` : ''
  return `Set '${resource}' option: id=${after.id}${before ? '' : ` set=${after.set}`} name=${name} value=${value}\n`
}
