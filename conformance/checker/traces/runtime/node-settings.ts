import type { Relisted } from '../../../../gen/cluster/nodelist.ts'
import type { Described } from '../../../../gen/cluster/replication/introductions.ts'
import type { Named } from '../../../../src/core/machine.ts'
import type { Node } from '../../../../src/core/stack.ts'
import type { Header } from '../../../../src/trace/format.ts'
import { configOf } from '../machine-config.ts'
import { numberIn, sectionsAt } from './conf-text.ts'
import type { Fault, RuleChecker } from './rules.ts'

/** `asConfigured`, for the timeouts of the ring at the start of a node, and for its list of nodes. */
export function nodeSettingRules({ file, resumes }: Header, node: Node): RuleChecker {
  /** The file in force, which a trace that begins later does not know, and the one that a reload has read last. */
  let [applied, reread]: (string | undefined)[] = [resumes ? undefined : file]
  let first = applied === undefined ? undefined : timeoutFault(applied, node)

  function listFault(signal: Named): Fault | undefined {
    if (signal.kind === 'Relisted') applied = reread ?? applied
    const told = idsIn(signal)?.join(', ')
    if (told === undefined || applied === undefined) return undefined
    const listed = [applied, reread ?? applied].map(idsOf)
    if (listed.some(one => (one ?? told) === told)) return undefined
    return { rule: 'asConfigured', why: `the node lists the nodes ${told}, but its corosync.conf has ${listed[0]}` }
  }

  return {
    saw: one => {
      if (one.kind === 'file') reread = one.text
      return undefined
    },
    took: ({ outside: { input } }) => {
      const fault = first
      first = undefined
      return fault ?? (input.kind === 'signal' ? listFault(input.signal) : undefined)
    },
  }
}

function idsIn(signal: Named): readonly number[] | undefined {
  if (signal.kind === 'Relisted') return (signal as Relisted).listing.ids.items
  if (signal.kind !== 'Described') return undefined
  return [...(signal as Described).description.file.names].flatMap(([id, one]) => (one.satellite ? [] : id))
}

function idsOf(text: string): string | undefined {
  const ids = sectionsAt(text, 'nodelist.node').map(one => numberIn(one, 'nodeid'))
  return ids.length > 0 && ids.every(one => typeof one === 'number') ? ids.sort((a, b) => a - b).join(', ') : undefined
}

/** As in corosync.conf(5), where 0 stands for the default. */
function timeoutFault(text: string, node: Node): Fault | undefined {
  const totem = new Map(sectionsAt(text, 'totem').flatMap(one => [...one]))
  const [base, each, consensus] = [
    numberIn(totem, 'token', 0),
    numberIn(totem, 'token_coefficient', 650),
    numberIn(totem, 'consensus', 0),
  ]
  const actual = configOf<{ token: number; consensus: number }>(node, 'Evs')
  if (!actual || typeof base !== 'number' || typeof each !== 'number' || typeof consensus !== 'number') return undefined
  const token = (base || 3000) + each * Math.max(0, sectionsAt(text, 'nodelist.node').length - 2)
  const wanted = { token, consensus: consensus || 1.2 * token }
  const name = (['token', 'consensus'] as const).find(
    one => Math.abs(actual[one] - wanted[one]) > 1 + wanted[one] / 1e6,
  )
  if (name === undefined || token >= 2 ** 30) return undefined
  return {
    rule: 'asConfigured',
    why: `the node runs with ${name} ${actual[name]}, but its corosync.conf gives ${Math.floor(wanted[name])}`,
  }
}
