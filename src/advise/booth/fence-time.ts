import { emptyContext, merged } from '../../../gen/policy/values.ts'
import type { FixedSetup } from '../../../gen/survival/faults.ts'
import { mapOf } from '../../core/value.ts'
import { readMs } from '../../formats/cib/data-types.ts'
import type { Decision } from '../../policy/decide.ts'
import { hostAt } from '../../policy/lookup.ts'
import { parametersIn } from '../../policy/parameters.ts'
import type { Term } from './terms.ts'

/** For each node, the longest fencing that succeeds: every level runs to its timeouts. Empty if nothing fences the node. */
export function fenceTimes({ input, work }: Decision, { fencer }: FixedSetup): readonly (readonly Term[])[] {
  const settings = merged(input.cib.settings, emptyContext)
  const option = (name: string): string =>
    (settings.get(`fencing-${name}`) ?? settings.get(`stonith-${name}`))?.text ?? ''
  const [timeout, watchdog] = [readMs(option('timeout')) ?? 60_000, readMs(option('watchdog-timeout')) ?? 0]
  const find = parametersIn(input.document, input.resources, mapOf<string, never>([]))
  const { fencing, fenceAction, priorityDelay } = work.options

  return input.nodes.map(({ name: node }, host) => {
    const terms = (fencer.levels.at(host)?.items ?? []).flatMap(level =>
      level.items.flatMap(({ name, delay }) => {
        const ms = (parameter: string): number | null => readMs(find(name)?.parameters.get(parameter) ?? '')
        const actions = fenceAction === 'reboot' && level.size > 1 ? ['off', 'on'] : [fenceAction]
        // The agent's own `delay` runs within its timeout.
        const waits = Math.max(delay - (ms('delay') ?? 0), ms('pcmk_delay_max') ?? 0)
        return [
          { what: `fence ${node}: delay of ${name}`, ms: waits },
          ...actions.map(one => ({
            what: `fence ${node}: ${one} by ${name}`,
            ms: ms(`pcmk_${one}_timeout`) ?? timeout,
          })),
        ]
      }),
    )
    if (watchdog > 0) terms.push({ what: `fence ${node}: stonith-watchdog-timeout`, ms: watchdog })
    if (!fencing || terms.length === 0) return []
    return [{ what: `fence ${node}: priority-fencing-delay`, ms: priorityDelay * 1000 }, ...terms]
  })
}

/**
 * The nodes whose fencing may be impossible, if the transition fences any. A target may come last, when only itself and the nodes that
 * are spared can call its devices. Resources move, so a node without any device counts even if it is no target now.
 */
export function unfenceableNodes({ input, work }: Decision, { fencer }: FixedSetup): string[] {
  const hosts = input.nodes.map((_, host) => host).filter(host => hostAt(work, host).reach !== 'Guest')
  const spared = hosts.filter(host => !hostAt(work, host).unclean)
  if (fencer.watchdog || spared.length === hosts.length) return []
  const canBeFenced = (target: number): boolean => {
    const callers = spared.includes(target) ? hosts : [target, ...spared]
    const levels = fencer.levels.at(target)?.items ?? []
    return levels.some(level => level.items.every(device => callers.some(host => device.hosts.has(host))))
  }
  return input.nodes.filter((_, host) => hosts.includes(host) && !canBeFenced(host)).map(one => one.name)
}
