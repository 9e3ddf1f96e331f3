import { dlmAnswer } from '../../../gen/cluster/dlm-fencing.ts'
import { rec } from '../../core/value.ts'
import { exit, ToolError } from './exit.ts'
import { defineTool, type Tool } from './tool.ts'

const pollMs = 250

/**
 * dlm_stonith(8), the default fence agent of dlm_controld, which finds it in the PATH of `ocf:pacemaker:controld`. The client does the
 * waiting: dlm_controld kills an agent that it no longer needs, and no fencing may follow from that call.
 */
export const dlmStonith: Tool = defineTool({ node: '-n=', time: '-t=' }, async ({ flags, input }, target) => {
  if (flags.node === undefined && input === undefined) return { code: exit.noInput, stdout: '', stderr: '', reads: '-' }
  const id = Number(flags.node ?? /^node=(\d+)$/m.exec(input ?? '')?.[1])
  const failedAt = 1000 * Number(flags.time ?? /^fail_time=(\d+)$/m.exec(input ?? '')?.[1])
  const cluster = target.cluster()
  const node = cluster.nodes.find(one => one.id === id)
  if (!node) throw new ToolError(exit.noHost, 'expected the id of a node, as -n ID or as the line node=ID')
  if (!Number.isSafeInteger(failedAt) || failedAt <= 0)
    throw new ToolError(exit.usage, 'expected the time of the failure, as -t SECONDS or as the line fail_time=SECONDS')
  const events = target.fencings().filter(one => one.target === node.name && one.action !== 'on')
  const fencedAt = Date.parse(events.findLast(one => one.status === 'success')?.at ?? '') || null
  const busy = !cluster.settled() || events.some(one => one.status === 'pending')
  const times = { failedAt, fencedAt, now: 1000 * target.now }
  const answer = dlmAnswer(rec({ member: node.member, ...cluster.lastRingsOf(id), ...times, busy }))
  if (answer === 'KeepWaiting') return { code: exit.timeout, stdout: '', stderr: '', again: pollMs }
  if (answer === 'RequestFencing') await cluster.ask({ do: 'fence', node: node.name, action: 'reboot' })
  return ''
})
