import { readMs } from '../../formats/cib/data-types.ts'
import { tag } from '../../formats/cib/print-xml.ts'
import { withNodeUtilization } from '../../policy/edits/values.ts'
import { matchPattern } from '../../policy/patterns.ts'
import { asChange } from '../resources/operator/edits.ts'
import { exit, ToolError } from './exit.ts'
import { failurePairs, isAboutFailures, setFailure } from './fail-counts.ts'
import type { Parsed } from './options.ts'
import { defineTool, findNode, type LiveCluster, lastOf, literal, type Target, type Tool } from './tool.ts'
import { type Formatted, outputAs } from './xml-result.ts'

const options = {
  ...outputAs,
  name: '-n --name=',
  update: '-U -v --update=',
  both: '-B --update-both=',
  delayOnly: '-Y --update-delay',
  query: '-Q --query',
  delete: '-D --delete',
  refresh: '-R --refresh',
  delay: '-d --delay=',
  node: '-N --node=',
  all: '-A --all',
  private: '-p --private',
  pattern: '-P --pattern=',
  utilization: '-z --utilization',
  wait: '-W --wait?',
  // The id of a set is only a label, and a node has one set of transient attributes.
  set: '-s --set=',
  // Pacemaker ignores these two as well.
  lifetime: '-l -S --lifetime --section=',
  quiet: '-q --quiet',
}

type Flags = Parsed<keyof typeof options>['flags']

export const attrdUpdater: Tool = defineTool(options, async (call, target) => {
  const { flags } = call
  const command = lastOf(call, 'update', 'both', 'delayOnly', 'query', 'delete', 'refresh') ?? 'query'
  if (command === 'refresh') return writeAll(target.cluster())
  if (!flags.name === !flags.pattern) throw new ToolError(exit.usage, 'either --name or --pattern is required')
  if (!/^(?:|no|local|cluster)$/.test(flags.wait ?? ''))
    throw new ToolError(exit.usage, '--wait must be no, local or cluster')
  const cluster = target.cluster()
  const named = flags.node ?? cluster.self.name
  const node = findNode(target.configuration(), named)?.attributes.uname ?? named
  if (command === 'query') return query(target, node, flags)
  const setsDelay = command === 'both' || command === 'delayOnly'
  const delay = flags.delay ? readMs(flags.delay) : undefined
  if (delay === null || (setsDelay && delay === undefined))
    throw new ToolError(exit.usage, '--delay needs a duration, such as 5s')
  const value = command === 'delayOnly' ? undefined : command === 'delete' ? null : literal(flags[command] ?? '')
  for (const name of namesFor(target, node, flags)) {
    if (isAboutFailures(name) && value !== undefined) {
      await setFailure(node, name, value, target)
      continue
    }
    // The scheduler takes capacities only from the configuration. The private attribute answers queries.
    if ('utilization' in flags && value !== undefined)
      await cluster.edit({
        summary: `set utilization ${name} of ${node}`,
        change: asChange(root => withNodeUtilization(root, node, { name, value, asTool: true })),
      })
    // A plain update sets the dampening only of a new attribute.
    const isNew = !cluster.attributes().some(one => one.name === name && one.node === node)
    const isPrivate = 'private' in flags || 'utilization' in flags || undefined
    await cluster.setTransient({
      node,
      name,
      value,
      private: isPrivate,
      dampen: setsDelay || isNew ? delay : undefined,
    })
  }
  // Queries on this node see an update at once, so `local` needs no wait.
  if (flags.wait === 'cluster') await cluster.roundTrip()
  return ''
})

/** Ends the dampening of each value that waits to be written. Nothing else needs a refresh, since the status is made from the attributes. */
async function writeAll({ attributes, setTransient }: LiveCluster): Promise<string> {
  for (const { node, name, dampen } of attributes().filter(one => !one.private && one.value !== one.written))
    for (const delay of [0, dampen])
      await setTransient({ node, name, value: undefined, private: undefined, dampen: delay })
  return ''
}

function namesFor(target: Target, node: string, { name, pattern = '' }: Flags): readonly string[] {
  if (name) return [name]
  const known = [...target.cluster().attributes(), ...failurePairs(node, target)]
  const all = [...new Set(known.map(one => one.name ?? ''))].filter(one => !/^#(?!health)/.test(one))
  // A leading exclamation mark inverts only the patterns of constraints.
  const matches = matchPattern(pattern.replace(/^!/, '[!]'), all)
  return all.filter((_, at) => matches[at])
}

function query(target: Target, node: string, flags: Flags): Formatted {
  const { name } = flags
  if (!name) throw new ToolError(exit.usage, '--pattern goes only with an update or a deletion')
  const { nodes, attributes } = target.cluster()
  const all = isAboutFailures(name)
    ? nodes.flatMap(one =>
        failurePairs(one.name, target).map(pair => ({ name: pair.name, value: pair.value, node: one.name })),
      )
    : attributes()
  const known = all.filter(one => one.name === name)
  if (known.length === 0) throw new ToolError(exit.badConfiguration, `attribute ${name} does not exist`)
  const shown = 'all' in flags ? known : [{ node, value: known.find(one => one.node === node)?.value }]
  return {
    text: shown.map(one => `name="${name}" host="${one.node}" value="${one.value ?? ''}"\n`).join(''),
    xml: shown.map(one => tag('attribute', { name, value: one.value ?? '', host: one.node })),
  }
}
