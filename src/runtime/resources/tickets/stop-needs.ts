import type { Cluster } from '../../../../gen/cluster/messages.ts'
import { tags } from '../../../../gen/tags.ts'
import type { StopNeed } from '../../../../gen/ticket/messages.ts'
import type { Node } from '../../../core/stack.ts'
import { needOf, stopTimes } from '../../../policy/stop-time/stop-time.ts'
import { configurationOf } from '../configuration.ts'
import { ringChangeMs } from '../patience.ts'

type Needs = ReadonlyMap<string, StopNeed>

/** Returns a function that gives the need of each ticket of a CIB. A member asks every few seconds, so the last result is kept. */
export function stopNeeds(node: Node): (cluster: Cluster) => Needs {
  let last: { readonly inputs: readonly unknown[]; readonly needs: Needs } | undefined
  return cluster => {
    const { source, cib } = cluster
    const maintenance = cib.nodes.items.flatMap(one => [one.permanent, one.transient])
    const inputs = [source, cib.settings, cib.resources, cib.resourceDefaults, cib.operationDefaults, ...maintenance]
    if (inputs.length === last?.inputs.length && last.inputs.every((one, i) => one === inputs[i])) return last.needs
    const hasTickets = cib.constraints.items.some(one => one.kind === tags.RscTicket)
    const configuration = hasTickets ? configurationOf(cluster) : undefined
    const times = configuration
      ? stopTimes({ ...configuration, cib }, { ringMs: ringChangeMs(node), isPacemaker: false })
      : []
    last = { inputs, needs: new Map([...times].map(([ticket, time]) => [ticket, needOf(time)])) }
    return last.needs
  }
}
