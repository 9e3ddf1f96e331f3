import { succeeded } from '../../../../gen/cluster/agent-calls.ts'
import { type FenceAgent, maxOutput, runFenceAgent } from './fence-agent.ts'
import { plugOf } from './fence-input.ts'
import { type ActionResult, codes, type Fencing, statuses } from './operation.ts'
import type { RunControl } from './program.ts'

/** Succeeds if the device's `list` action names the target. */
type FindInList = (agent: FenceAgent, fencing: Fencing, control: RunControl) => Promise<ActionResult>

/** As in Pacemaker, the last list of a device stands in for one that fails, until the device is redefined. */
export function fenceLists(): FindInList {
  const lists = new Map<string, { readonly definition: string; readonly output: string }>()
  return async (agent, { device: { resource, type, parameters }, target, timeout }, control) => {
    const definition = JSON.stringify([type, ...parameters])
    const { output = '', ...ended } = await runFenceAgent(agent, { action: 'list', parameters, timeout }, control)
    if (Buffer.byteLength(output) >= maxOutput)
      return { ...ended, code: codes.generic, reason: `its list exceeds ${maxOutput} bytes`, inconclusive: true }
    if (succeeded(ended.status, ended.code)) lists.set(resource, { definition, output })
    const last = lists.get(resource)
    if (last?.definition !== definition) return { ...ended, inconclusive: true }
    if (!succeeded(ended.status, ended.code)) control.warn?.('it failed, so the last list is used')
    const plug = plugOf(target.name, parameters)
    return isListed(plug, last.output)
      ? { status: statuses.done, code: codes.ok }
      : { status: statuses.done, code: codes.generic, reason: `it does not list ${plug}` }
  }
}

/** Agents print a line for each plug: `PLUG` or `PLUG,ALIAS`, some with its state. */
function isListed(plug: string, list: string): boolean {
  return new RegExp(`(?<![^\\s,;])${plug.replace(/\W/g, '\\$&')}(?![^\\s,;])`, 'i').test(list)
}
