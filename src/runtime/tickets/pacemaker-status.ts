import type { StopNeed } from '../../../gen/ticket/messages.ts'
import { dependentsStopped, partitionIn } from '../../../gen/ticket/pacemaker.ts'
import { mapOf } from '../../core/value.ts'
import { readCib } from '../../formats/cib/read-cib.ts'
import { propertiesIn } from '../../formats/cib/ticket-properties.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { isTrue } from '../../policy/blocks.ts'
import { decide } from '../../policy/decide.ts'
import { inputOf } from '../../policy/input.ts'
import { needOf, stopTimes } from '../../policy/stop-time/stop-time.ts'
import type { Survey } from './cib.ts'

// Reads the output of `cibadmin --query` for the functions of `spec/ticket/pacemaker.mu`.

/** Whether the status shows that nothing which depends on the ticket is or may be active. */
export function hasStopped(xml: string, ticket: string, wallMs: number): boolean {
  return dependentsStopped(decide(rootOf(xml), Math.floor(wallMs / 1000)).work, ticket)
}

/** `inFile`: the CIB is a `CIB_file`, and not that of a running cluster. */
export function surveyOf(xml: string, wallMs: number, inFile: boolean): Survey {
  const root = rootOf(xml)
  const { cib, nodes } = inputOf(without(['resources', 'constraints', 'tags', 'lrm'], root), Math.floor(wallMs / 1000))
  const ids = nodes.flatMap(({ id, kind }, at) =>
    kind === 'cluster' && /^\d+$/.test(id) ? [[at, Number(id)] as const] : [],
  )
  const granted = childrenOf(within(root, 'status', 'tickets'), 'ticket_state').filter(one =>
    isTrue(one.attributes.granted ?? ''),
  )
  const left = ({ attributes }: Element): number =>
    Math.max(0, Math.floor(Number(attributes.expires) * 1000 - wallMs)) || 0
  return {
    partition: partitionIn(cib, mapOf(ids), inFile),
    grants: Object.fromEntries(granted.map(one => [one.attributes.id ?? '', left(one)])),
    properties: propertiesIn(root),
  }
}

/** The need of each ticket. `ringMs` is the sum of corosync's token and consensus timeouts. */
export function needsIn(xml: string, wallMs: number, ringMs: number): Record<string, StopNeed> {
  const times = stopTimes(inputOf(without(['lrm'], rootOf(xml)), Math.floor(wallMs / 1000)), {
    ringMs,
    isPacemaker: true,
  })
  return Object.fromEntries([...times].map(([ticket, time]) => [ticket, needOf(time)]))
}

function rootOf(xml: string): Element {
  const { root, diagnostics } = readCib(xml, 'the CIB')
  if (!root) throw new Error(`the output of cibadmin is no CIB: ${diagnostics[0]?.message}`)
  return root
}

/** A survey runs every few seconds, so it unpacks only the sections that it needs. */
function without(names: readonly string[], element: Element): Element {
  const children = element.children.filter(one => !names.includes(one.name))
  return { ...element, children: children.map(one => without(names, one)) }
}
