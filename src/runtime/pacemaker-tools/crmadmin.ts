import { exit, ToolError } from './exit.ts'
import { defineTool, lastOf, type Tool } from './tool.ts'

const options = { dc: '-D --dc_lookup', status: '-S --status=', timeout: '-t --timeout=', quiet: '-q --quiet' }

/** crmsh waits for the DC to be idle. Muster has no DC, so the first member is reported as the DC. */
export const crmadmin: Tool = defineTool(options, (call, target) => {
  const { flags } = call
  const cluster = target.cluster()
  const members = cluster.nodes.filter(one => one.member).map(one => one.name)
  const command = lastOf(call, 'dc', 'status')
  if (command === undefined) throw new ToolError(exit.usage, 'expected one of -D and -S')
  if (command === 'dc') return `${'quiet' in flags ? '' : 'Designated Controller is: '}${members[0]}\n`
  const node = flags.status ?? ''
  if (!members.includes(node)) throw new ToolError(exit.noHost, `${node} is not a member`)
  const state = node !== members[0] ? 'S_NOT_DC' : cluster.settled() ? 'S_IDLE' : 'S_TRANSITION_ENGINE'
  return 'quiet' in flags ? `${state}\n` : `Controller on ${node} in state ${state}: ok\n`
})
