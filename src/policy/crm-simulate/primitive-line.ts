import type { OpHistoryEntry } from '../../../gen/policy/cib.ts'
import { statusPending } from '../../../gen/policy/ocf.ts'
import {
  promoted,
  type Resource,
  type SchedulerState,
  started,
  stopped,
  topOf,
  unpromoted,
} from '../../../gen/policy/state.ts'
import { expiryOf, type HistoryReplay, isMaskedProbeFailure } from '../../../gen/policy/unpack/operations.ts'
import { exitText } from '../exit-codes.ts'
import { elementOf } from '../graph/configuration.ts'
import { grouped, hostAt, hostName, resourceAt, roleName } from '../lookup.ts'
import type { Status } from './cluster-status.ts'
import { remarks } from './outline.ts'

interface Recorded {
  readonly host: number
  readonly outcome: OpHistoryEntry
}

/** A status, prepared for display. */
export interface Display extends Status {
  readonly pending: boolean
  readonly unusual: ReadonlyMap<string, readonly Recorded[]>
}

/** The recorded operations that are pending or had an unexpected result, by resource. */
export function unusualOutcomes({ cib }: SchedulerState): Display['unusual'] {
  return grouped(
    cib.nodes.items.flatMap(({ peer }, host) =>
      (peer?.histories.items ?? []).flatMap(({ name, outcomes }) =>
        outcomes.items
          .filter(one => one.status !== 0 || one.code !== one.expected)
          .map(outcome => [name, { host, outcome }] as const),
      ),
    ),
  )
}

export const underWay: Readonly<Record<string, string>> = {
  start: 'Starting',
  stop: 'Stopping',
  promote: 'Promoting',
  demote: 'Demoting',
  migrate_to: 'Migrating',
  migrate_from: 'Migrating',
}

/** `web (ocf:heartbeat:apache): Started alpha (unmanaged)`. A `bare` line names no node. */
export function primitiveLine(display: Display, id: number, name: string, on: number | null, style?: 'bare'): string {
  const { work } = display
  const resource = resourceAt(work, id)
  const entry = work.cib.resources.at(resource.entry)
  const agent = [entry?.class, entry?.class === 'ocf' && entry.provider, entry?.type].filter(Boolean).join(':')
  const several = resource.active.size > 1
  const host = several ? null : (on ?? resource.lock)
  const task = pendingTask(display, resource)
  const state = [resource.removed && 'ORPHANED', stateOf(work, id, task), !style && hostName(work, host)]
    .filter(Boolean)
    .join(' ')
  const probe = remarks(resource.role === stopped && failedProbe(display, id, host))
  const flags = remarks(
    host !== null && isLost(work, host) && 'UNCLEAN',
    on === null && resource.lock !== null && 'LOCKED',
    task === 'monitor' && 'Monitoring',
    resource.target === stopped && 'disabled',
    resource.target === unpromoted &&
      `target-role:${resource.meta.get('target-role')?.text === 'slave' ? 'Slave' : 'Unpromoted'}`,
    resource.blocked ? 'blocked' : management(resource),
    resource.ignoresFailures && 'failure ignored',
  )
  const line = `${name}\t(${agent}):\t ${state}${probe}${flags}`
  if (!several || style) return line
  return `${line}${remarks(elementOf(display, id)?.attributes.description)} [ ${resource.active.items.map(one => hostName(work, one)).join(' ')} ]`
}

export function isLost(work: SchedulerState, host: number): boolean {
  return hostAt(work, host).unclean && !hostAt(work, host).online
}

export function management({ maintenance, managed }: Resource): string | false {
  return maintenance ? 'maintenance' : !managed && 'unmanaged'
}

function stateOf(work: SchedulerState, id: number, task: string | undefined): string {
  const { role, failed } = resourceAt(work, id)
  if (failed) return role === promoted ? 'FAILED Promoted' : 'FAILED'
  return (
    underWay[task ?? ''] ??
    roleName(role === started && resourceAt(work, topOf(work, id)).promotable ? unpromoted : role)
  )
}

export function pendingTask(display: Display, { name, pendingAt }: Resource): string | undefined {
  if (!display.pending || pendingAt === null) return undefined
  return display.unusual.get(name)?.find(({ host, outcome }) => host === pendingAt && outcome.status === statusPending)
    ?.outcome.task
}

/** Why a probe could not run, on this node or on any. */
export function failedProbe({ work, unusual }: Display, id: number, on: number | null): string | undefined {
  const probe = unusual.get(resourceAt(work, id).name)?.find(({ host, outcome }) => {
    const reading = { work, r: id, h: host } as HistoryReplay
    return (on ?? host) === host && isMaskedProbeFailure(reading, outcome) && !expiryOf(reading, outcome).over
  })
  return probe && exitText(probe.outcome.code)
}
