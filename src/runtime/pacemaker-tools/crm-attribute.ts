import { tag } from '../../formats/cib/print-xml.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { withNodeUtilization } from '../../policy/edits/values.ts'
import { matchPattern } from '../../policy/patterns.ts'
import { exit, ToolError } from './exit.ts'
import { failurePairs, isAboutFailures, setFailure } from './fail-counts.ts'
import type { Parsed } from './options.ts'
import { withProperties } from './stack-details.ts'
import { defineTool, findNode, lastOf, literal, type Target, type Tool } from './tool.ts'
import { type Formatted, outputAs } from './xml-result.ts'

const shared = {
  query: '-G --query --get-value',
  update: '-v --update --attr-value=',
  delete: '-D --delete --delete-attr',
  node: '-N -U --node --uname --node-uname=',
  section: '-l -t --lifetime --type=',
  quiet: '-q -Q --quiet',
}
const options = {
  ...outputAs,
  ...shared,
  name: '-n --name --attr-name=',
  promotion: '-p --promotion?',
  id: '-i --id --attr-id=',
  pattern: '-P --pattern=',
  set: '-s --set-name=',
  default: '-d --default=',
  utilization: '-z --utilization',
}
type Flags = Parsed<keyof typeof options>['flags']
type Command = 'query' | 'update' | 'delete'

export const crmAttribute: Tool = defineTool(options, (call, target) => {
  const { flags, instance } = call
  const score = 'promotion' in flags && { section: 'reboot', name: scoreName(flags.promotion || instance) }
  return run(lastOf(call, 'query', 'update', 'delete'), { ...score, ...flags }, target)
})

export const crmMaster: Tool = defineTool(
  { ...shared, resource: '-r --resource=' },
  (call, target) => {
    const name = scoreName(call.flags.resource ?? call.instance)
    return run(lastOf(call, 'query', 'update', 'delete'), { section: 'forever', ...call.flags, name }, target)
  },
  exit.error,
)

function scoreName(resource: string | undefined): string {
  if (!resource) throw new ToolError(exit.usage, 'outside a resource agent, a promotion score needs a resource id')
  return `master-${resource}`
}

const setKinds = {
  status: 'instance_attributes',
  nodes: 'instance_attributes',
  crm_config: 'cluster_property_set',
  rsc_defaults: 'meta_attributes',
  op_defaults: 'meta_attributes',
}
type Section = keyof typeof setKinds

async function run(command: Command | undefined, flags: Flags, target: Target): Promise<string | Formatted> {
  const { set, id, pattern } = flags
  const section = sectionOf(flags)
  const isQuery = command === undefined || command === 'query'
  const holder = isQuery && section === 'crm_config' ? propertiesOf(flags, target) : holderOf(section, flags, target)
  const node = holder?.attributes.uname
  // Pacemaker changes transient attributes by name or pattern, whatever the id.
  const ignoresId = section === 'status' && !isQuery && pattern !== undefined
  const found = selected(pairsIn(section, holder, flags, target), ignoresId ? { pattern } : flags)
  if (isQuery) return query(section, found, flags)

  const value = command === 'delete' ? null : literal(flags.update ?? '')
  const setTransient = (name: string): Promise<void> =>
    isAboutFailures(name)
      ? setFailure(node ?? '', name, value, target)
      : target.cluster().setTransient({ node: node ?? '', name, value, private: undefined, dampen: undefined })
  if (pattern !== undefined) {
    if (section !== 'status')
      throw new ToolError(exit.usage, '--pattern changes only attributes with --lifetime reboot')
    for (const one of found) await setTransient(one.name ?? '')
    return ''
  }
  const name = flags.name ?? (id !== undefined && command === 'update' ? found[0]?.name : undefined)
  if (!name) throw new ToolError(exit.usage, '--name is required')
  if (found.length > 1)
    throw new ToolError(exit.multiple, `${name} is in several sets: choose one with --set-name or --id`)
  if (section === 'status') return setTransient(name).then(() => '')
  const cluster = target.cluster()
  if ('utilization' in flags && id !== undefined)
    throw new ToolError(exit.unimplemented, '--id is not supported for changes of utilization attributes')
  if ('utilization' in flags)
    await cluster.edit({
      summary: `set utilization ${name} of ${node}`,
      change: root => withNodeUtilization(root, node ?? '', { name, value, asTool: true }),
    })
  else await cluster.setPermanent({ section, node, set, id, name, value })
  if (value !== null || !found[0] || 'quiet' in flags) return ''
  const where = `id=${found[0].id}${set === undefined ? '' : ` set=${set}`}`
  return `Deleted ${section} ${node === undefined ? 'option' : 'attribute'}: ${where} name=${name}\n`
}

function sectionOf(flags: Flags): Section {
  const given = flags.section?.toLowerCase() ?? ('node' in flags || 'utilization' in flags ? 'nodes' : 'crm_config')
  const section = given === 'reboot' ? 'status' : given === 'forever' ? 'nodes' : given
  if (!Object.hasOwn(setKinds, section))
    throw new ToolError(
      exit.usage,
      `expected one of reboot, forever, ${Object.keys(setKinds).join(', ')}; got ${given}`,
    )
  if ('utilization' in flags && section !== 'nodes')
    throw new ToolError(exit.unimplemented, '--utilization is supported only with --lifetime forever')
  if ('set' in flags && (section === 'status' || 'utilization' in flags))
    throw new ToolError(exit.unimplemented, '--set-name is not supported for transient and utilization attributes')
  return section as Section
}

function holderOf(section: Section, flags: Flags, target: Target): Element | undefined {
  if (section !== 'status' && section !== 'nodes') return within(target.configuration(), 'configuration', section)
  const name = flags.node ?? target.cluster().self.name
  const node = findNode(target.configuration(), name)
  if (!node) throw new ToolError(exit.noSuchObject, `there is no node ${name}`)
  return node
}

/** A property that Pacemaker would have written is found by its name. */
function propertiesOf({ name = '' }: Flags, { configuration, ownProperties }: Target): Element | undefined {
  const wanted = Object.entries(ownProperties?.() ?? {}).filter(([one]) => one === name)
  const root = wanted.length > 0 ? withProperties(configuration(), Object.fromEntries(wanted)) : configuration()
  return within(root, 'configuration', 'crm_config')
}

type Pair = Element['attributes']

/** As in Pacemaker, a pattern overrides a name. */
function selected(pairs: readonly Pair[], { name, id, pattern }: Flags): readonly Pair[] {
  // A leading exclamation mark inverts only the patterns of constraints.
  const matches =
    pattern === undefined
      ? undefined
      : matchPattern(
          pattern.replace(/^!/, '[!]'),
          pairs.map(one => one.name ?? ''),
        )
  return pairs.filter(
    (one, at) => (matches?.[at] ?? (name === undefined || one.name === name)) && (id === undefined || one.id === id),
  )
}

function pairsIn(section: Section, holder: Element | undefined, flags: Flags, target: Target): readonly Pair[] {
  if (section === 'status') return transientPairs(holder as Element, flags, target)
  return childrenOf(holder, 'utilization' in flags ? 'utilization' : setKinds[section])
    .filter(set => flags.set === undefined || set.attributes.id === flags.set)
    .flatMap(set => childrenOf(set, 'nvpair').map(one => one.attributes))
}

/** Agents ask for single attributes in each action, and reading the fail counts costs a whole status. */
function transientPairs({ attributes: { id, uname = '' } }: Element, { name, pattern }: Flags, target: Target): Pair[] {
  const isOneName = pattern === undefined && name !== undefined
  if (isOneName && isAboutFailures(name)) return [...failurePairs(uname, target)]
  const own = target
    .cluster()
    .attributes()
    .flatMap(one =>
      one.node === uname && one.written !== null
        ? [{ id: `status-${id}-${one.name}`, name: one.name, value: one.written }]
        : [],
    )
  return isOneName ? own : [...own, ...failurePairs(uname, target)]
}

function query(section: Section, found: readonly Pair[], flags: Flags): Formatted {
  const pairs = found.length === 0 && 'default' in flags ? [{ name: flags.name, value: flags.default }] : found
  if (pairs.length === 0) throw new ToolError(exit.noSuchObject, `${section} has no ${flags.name ?? 'attributes'}`)
  const text = pairs
    .map(({ name = '', value = '' }) =>
      'quiet' in flags
        ? `${value}\n`
        : `scope=${section} ${flags.id === undefined ? '' : `id=${flags.id}`} name=${name} value=${value}\n`,
    )
    .join('')
  return {
    text,
    xml: pairs.map(({ name = '', value = '' }) => tag('attribute', { name, value, scope: section, id: flags.id })),
  }
}
