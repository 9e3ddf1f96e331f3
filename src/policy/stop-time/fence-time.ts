import { applicable } from '../../../gen/cluster/fence-levels.ts'
import { barredWithoutPlan } from '../../../gen/cluster/planner/fallback.ts'
import { optionsOf } from '../../../gen/policy/unpack/options.ts'
import { emptyContext, merged } from '../../../gen/policy/values.ts'
import { mapOf } from '../../core/value.ts'
import { readMs } from '../../formats/cib/data-types.ts'
import { hostListOf } from '../devices.ts'
import type { PolicyInput } from '../input.ts'
import { parametersIn } from '../parameters.ts'
import { matchingLevels } from '../topology.ts'
import type { Term } from './terms.ts'

export type SiteInput = Omit<PolicyInput, 'nodes'>

export interface NodeFencing {
  readonly node: string
  /** The longest fencing that succeeds, in which every level runs to its timeouts. It is empty if nothing fences the node. */
  readonly terms: readonly Term[]
  /** The node can be fenced even if it is the last one. */
  readonly byItself: boolean
}

export function fenceTimes({ cib, document, resources }: SiteInput): readonly NodeFencing[] {
  const settings = merged(cib.settings, emptyContext)
  const option = (name: string): number | null =>
    readMs((settings.get(`fencing-${name}`) ?? settings.get(`stonith-${name}`))?.text ?? '')
  const [timeout, watchdog] = [option('timeout') ?? 60_000, option('watchdog-timeout') ?? 0]
  const find = parametersIn(document, resources, mapOf<string, never>([]))
  const parameters = (device: string): ReadonlyMap<string, string> => find(device)?.parameters ?? new Map()
  const devices = resources.flatMap(({ entry }) => (entry.class === 'stonith' ? [entry.name] : []))
  const { fencing, fenceAction, priorityDelay } = optionsOf(cib)

  function callsOf(node: string, device: string, isAlone: boolean): Term[] {
    const ms = (name: string): number | null => readMs(parameters(device).get(name) ?? '')
    // `pcmk_delay_base` is a duration, or one for each node: `a:5s;b:0`. The agent's own `delay` runs within its timeout.
    const bases = (parameters(device).get('pcmk_delay_base') ?? '').split(/[\s;]+/)
    const delays = [ms('pcmk_delay_max'), ...bases.map(one => readMs(one.replace(/.*:/, '')))]
    const actions = fenceAction === 'reboot' && !isAlone ? ['off', 'on'] : [fenceAction]
    return [
      { what: `fence ${node}: delay of ${device}`, ms: Math.max(...delays.map(one => one ?? 0)) },
      ...actions.map(one => ({ what: `fence ${node}: ${one} by ${device}`, ms: ms(`pcmk_${one}_timeout`) ?? timeout })),
    ]
  }

  return cib.nodes.items.map((entry, host) => {
    const { name: node } = entry
    const able = devices.filter(
      device =>
        parameters(device).get('pcmk_host_check') === 'none' ||
        (hostListOf(parameters(device))?.some(one => one.toLowerCase() === node.toLowerCase()) ?? true),
    )
    const topology = applicable(matchingLevels(document.configuration, entry)).items.map(one => one.items)
    const levels =
      topology.length > 0 ? topology.filter(level => level.every(one => able.includes(one))) : able.map(one => [one])
    const terms = levels.flatMap(level => level.flatMap(device => callsOf(node, device, level.length === 1)))
    if (watchdog > 0)
      terms.push({ what: `fence ${node}: stonith-watchdog-timeout`, ms: Math.ceil((watchdog * 13) / 12) })
    if (!fencing || terms.length === 0) return { node, terms: [], byItself: false }
    const barred = barredWithoutPlan(cib, host)
    return {
      node,
      terms: [{ what: `fence ${node}: priority-fencing-delay`, ms: priorityDelay * 1000 }, ...terms],
      byItself: watchdog > 0 || levels.some(level => level.every(one => !barred.has(one))),
    }
  })
}
