import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { exit, ToolError } from './exit.ts'
import { defineTool, lastOf, type Tool, timeoutOf } from './tool.ts'

const options = {
  dc: '-D --dc_lookup',
  status: '-S --status=',
  nodes: '-N --nodes?',
  exports: '-B --bash-export',
  timeout: '-t --timeout=',
  quiet: '-q --quiet',
}

/** crmsh waits for the DC to be idle. Muster has no DC, so the first member is reported as the DC. */
export const crmadmin: Tool = defineTool(options, async (call, target) => {
  const { flags } = call
  const command = lastOf(call, 'dc', 'status', 'nodes')
  if (command === undefined) throw new ToolError(exit.usage, 'expected one of -D, -S and -N')
  if (command === 'nodes')
    return nodeLines(target.configuration(), flags.nodes || 'all', lastOf(call, 'quiet') ?? lastOf(call, 'exports'))
  const cluster = target.cluster()
  const members = cluster.nodes.filter(one => one.member).map(one => one.name)
  if (command === 'dc') return `${'quiet' in flags ? '' : 'Designated Controller is: '}${members[0]}\n`
  const node = flags.status ?? ''
  // DRBD's handler takes success as proof that its peer is alive, and then resumes writing without waiting for fencing.
  if (members.includes(node) && node !== cluster.self.name)
    await cluster.within(timeoutOf(flags.timeout), cluster.roundTrip())
  if (!target.cluster().nodes.some(one => one.member && one.name === node))
    throw new ToolError(exit.noHost, `${node} is not a member`)
  const state = node !== members[0] ? 'S_NOT_DC' : cluster.settled() ? 'S_IDLE' : 'S_TRANSITION_ENGINE'
  return 'quiet' in flags ? `${state}\n` : `Controller on ${node} in state ${state}: ok\n`
})

/** `wanted` lists kinds of node, separated by commas. Satellites count as remote nodes. */
function nodeLines(root: Element, wanted: string, style: 'quiet' | 'exports' | undefined): string {
  const kinds = wanted.split(',')
  const lines = childrenOf(within(root, 'configuration', 'nodes'), 'node').flatMap(
    ({ attributes: { id, uname = id, type } }) => {
      const kind = type === 'remote' ? 'remote' : 'cluster'
      if (!kinds.includes('all') && !kinds.includes(kind)) return []
      return style === 'quiet'
        ? `${uname}\n`
        : style === 'exports'
          ? `export ${uname}=${id}\n`
          : `${kind} node: ${uname} (${id})\n`
    },
  )
  return lines.join('') || (style === 'quiet' ? '' : 'No nodes configured\n')
}
