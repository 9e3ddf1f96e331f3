import { tag } from '../../formats/cib/print-xml.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { exit, ToolError } from './exit.ts'
import { defineTool, lastOf, type Tool, timeoutOf } from './tool.ts'
import { type Formatted, outputAs } from './xml-result.ts'

const options = {
  ...outputAs,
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
  if (command === 'dc')
    return {
      text: `${'quiet' in flags ? '' : 'Designated Controller is: '}${members[0]}\n`,
      xml: [tag('dc', { node_name: members[0] })],
    }
  const node = flags.status ?? ''
  // DRBD's handler takes success as proof that its peer is alive, and then resumes writing without waiting for fencing.
  if (members.includes(node) && node !== cluster.self.name)
    await cluster.within(timeoutOf(flags.timeout), cluster.roundTrip())
  if (!target.cluster().nodes.some(one => one.member && one.name === node))
    throw new ToolError(exit.noHost, `${node} is not a member`)
  const state = node !== members[0] ? 'S_NOT_DC' : cluster.settled() ? 'S_IDLE' : 'S_TRANSITION_ENGINE'
  const text = 'quiet' in flags ? `${state}\n` : `Controller on ${node} in state ${state}: ok\n`
  return { text, xml: [tag('crmd', { node_name: node, state, result: 'ok' })] }
})

/** `wanted` lists kinds of node, separated by commas. Satellites count as remote nodes. */
function nodeLines(root: Element, wanted: string, style: 'quiet' | 'exports' | undefined): Formatted {
  const kinds = wanted.split(',')
  const nodes = childrenOf(within(root, 'configuration', 'nodes'), 'node')
    .map(({ attributes: { id, uname = id, type } }) => ({
      type: type === 'remote' ? type : 'cluster',
      name: uname,
      id,
    }))
    .filter(one => kinds.includes('all') || kinds.includes(one.type))
  const lines = nodes.map(({ type, name, id }) =>
    style === 'quiet'
      ? `${name}\n`
      : style === 'exports'
        ? `export ${name}=${id}\n`
        : `${type} node: ${name} (${id})\n`,
  )
  const text = lines.join('') || (style === 'quiet' ? '' : 'No nodes configured\n')
  return {
    text,
    xml: [
      tag(
        'nodes',
        {},
        nodes.map(one => tag('node', one)),
      ),
    ],
  }
}
