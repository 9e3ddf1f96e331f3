import { calendarOf } from '../../../gen/cluster/calendar.ts'
import type { Cluster } from '../../../gen/cluster/messages.ts'
import { isSubjectToVeto, vetoOn } from '../../../gen/cluster/vetoes.ts'
import { List, mapOf } from '../../core/value.ts'
import type { Limitation } from '../../policy/support/limitation.ts'
import { type ActionResult, codes, statuses } from './agents/operation.ts'
import { printable } from './agents/results.ts'
import type { Executor } from './agents/run.ts'
import { configurationOf } from './configuration.ts'

// An earlier release may have stored a CIB that is refused today. A node must still load it, to stop resources and accept a new CIB.

/** The notes for the status, which cover only unsafe limitations. */
export function unsupportedNotes(cluster: Cluster): readonly string[] {
  return [
    ...(configurationOf(cluster)?.limitations ?? []).filter(one => one.unsafe).map(noteOf),
    ...frozenDates(cluster),
  ]
}

/** An earlier release compiled date expressions to their truth in 1970. */
function frozenDates(cluster: Cluster): readonly string[] {
  return calendarOf(cluster.cib) === null && configurationOf(cluster)?.hasDates
    ? ['An earlier release has stored this CIB, so its date rules do not follow the clock until the next change']
    : []
}

function noteOf({ at, message, blocks }: Limitation): string {
  const blocked = blocks.length > 0 ? ` Not started or promoted: ${blocks.join(', ')}.` : ''
  return printable(
    `UNSUPPORTED in current-cib.xml:${at.line}:${at.column}: ${message}.${blocked} Correct it with muster cib replace`,
  )
}

/** The notes for the log, which also cover harmless limitations. */
export function limitationNotes(cluster: Cluster): readonly string[] {
  return (configurationOf(cluster)?.limitations ?? []).map(one =>
    one.unsafe ? noteOf(one) : printable(`warning: current-cib.xml:${one.at.line}:${one.at.column}: ${one.message}`),
  )
}

/** Why a resource must not start, be promoted or fence, if an unsupported feature blocks it or one of its parents. */
export function refusalOf(cluster: Cluster, name: string): string | undefined {
  const { resources = [], limitations = [] } = configurationOf(cluster) ?? {}
  if (limitations.length === 0) return undefined
  // Of several entries for one resource the last counts, and that is to be its first limitation.
  const vetoes = new Map(limitations.toReversed().flatMap(one => one.blocks.map(id => [id, one.message] as const)))
  const veto = vetoOn(name, new List(resources.map(one => one.entry)), mapOf([...vetoes]))
  return veto === null ? undefined : printable(veto)
}

export function refused(reason: string): Promise<ActionResult> {
  return Promise.resolve({ status: statuses.done, code: codes.notConfigured, reason })
}

/** Wraps an executor so that a blocked resource fails as "not configured". */
export function guarded(executor: Executor, cluster: () => Cluster): Executor {
  function refusal(instance: string): Promise<ActionResult> | undefined {
    const reason = refusalOf(cluster(), instance.replace(/:\d+$/, ''))
    return reason === undefined ? undefined : refused(reason)
  }
  return {
    ...executor,
    run: operation => (isSubjectToVeto(operation.task) && refusal(operation.resource)) || executor.run(operation),
    fence: fencing => refusal(fencing.device.resource) ?? executor.fence(fencing),
  }
}
