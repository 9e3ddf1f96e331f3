import type {
  Announce,
  Announced,
  AttributesChanged,
  Cluster,
  RemoteFound,
  RemoteResult,
  RunAgent,
} from '../../../../gen/cluster/messages.ts'
import type { Job } from '../../../../gen/cluster/outcomes.ts'
import type { Prepare, RemoteNodesState } from '../../../../gen/cluster/remote-nodes.ts'
import { optionsOf } from '../../../../gen/policy/unpack/options.ts'
import { tags } from '../../../../gen/tags.ts'
import type { Named, NodeId } from '../../../core/machine.ts'
import type { Document } from '../../../policy/document.ts'
import type { Handlers } from '../../daemon/service.ts'
import type { Listener } from '../../groups/listeners.ts'
import type { Clock } from '../../host/clock.ts'
import { entryIn, nameIn } from '../cluster.ts'
import { instanceOf } from '../operations.ts'
import { type Alert, alertsOf } from './configured.ts'
import {
  type AlertEvent,
  changeEvents,
  fencingEvent,
  type Observed,
  resourceEvents,
  unreportedEvents,
  withEarlierState,
} from './events.ts'
import type { AlertSender } from './sender.ts'

interface AlertsOptions {
  readonly self: NodeId
  readonly clock: Clock
  readonly cluster: () => Cluster
  readonly satellites: () => RemoteNodesState | undefined
  readonly document: () => Document | undefined
  readonly send: AlertSender['send']
}

/**
 * Raises alerts from the controller's signals. Resource alerts are raised on the node that ran the action, or on the parent of that
 * satellite. All others are raised on every node.
 */
export function alerting({ self, clock, cluster, satellites, document, send }: AlertsOptions): Listener {
  const began = new Map<string, number>()
  const keyOf = (node: NodeId, job: Job) => `${node} ${instanceOf(job)} ${job.task} ${job.interval}`
  let read: { readonly document: Document | undefined; readonly alerts: readonly Alert[] } | undefined
  let seen: Observed | undefined
  let sessions: RemoteNodesState['liaisons'] | undefined
  let written: Observed['written']

  function raise(events: () => readonly AlertEvent[]): void {
    const now = document()
    if (!read || read.document !== now) read = { document: now, alerts: now ? alertsOf(now) : [] }
    if (read.alerts.length > 0) for (const event of events()) send(read.alerts, event)
  }

  /** The step that delivers a satellite's last result also ends its session. */
  const isParentOf = (node: NodeId): boolean =>
    (satellites()?.liaisons.get(node) ?? sessions?.get(node))?.parent === self

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    [tags.RunAgent]: signal => began.set(keyOf(self, (signal as RunAgent).job), clock.now()),
    Announce: signal => {
      const { word } = signal as Announce
      if (word.kind !== tags.OperationResult) return
      const took = Math.round(clock.now() - (began.get(keyOf(self, word.job)) ?? 0))
      raise(() => resourceEvents(nameIn(cluster(), self), word.job, word.ending, took))
    },
    Prepare: signal => {
      const { satellite, directive } = signal as Prepare
      if (directive.kind === 'BeginJob') began.set(keyOf(satellite, directive.job), clock.now())
    },
    // The parent does not see the later runs of a recurring operation begin.
    [tags.RemoteResult]: signal => {
      const { node, job, ending } = signal as RemoteResult
      const took = Math.round(clock.now() - (began.get(keyOf(node, job)) ?? clock.now()))
      began.delete(keyOf(node, job))
      if (isParentOf(node)) raise(() => resourceEvents(nameIn(cluster(), node), job, ending, took))
    },
    RemoteFound: signal => {
      const { node, own } = signal as RemoteFound
      const before = seen && entryIn(seen, node)
      if (before && isParentOf(node)) raise(() => unreportedEvents(before, own))
    },
    Announced: signal => {
      const { word, from } = signal as Announced
      if (word.kind !== 'Fenced' && word.kind !== 'Unfenced') return
      const action = word.kind === 'Unfenced' ? 'on' : optionsOf(cluster().cib).fenceAction
      // A delisted node leaves the CIB in the step that reports its fencing, so its name is taken from the previous CIB.
      raise(() => [fencingEvent(nameIn(seen ?? cluster(), word.node), nameIn(cluster(), from), action, word.done)])
    },
    [tags.AttributesChanged]: signal => {
      written = (signal as AttributesChanged).written
    },
    [tags.RosterChanged]: () => {
      // A satellite is between sessions after each new ring and each change of parameters. It is lost only after its grace period.
      const now = withEarlierState({ ...cluster(), written }, seen, satellites()?.awaited.items ?? [])
      raise(() => changeEvents(seen, now))
      seen = now
      sessions = satellites()?.liaisons
    },
  }
  return { handlerFor: kind => signalHandlers[kind] }
}

/** Answers `alert-test` with an event of this node that no real change has. */
export function alertRequests(
  { self, cluster, document }: Pick<AlertsOptions, 'self' | 'cluster' | 'document'>,
  { test }: AlertSender,
): Handlers {
  return {
    'alert-test': async ({ alert: id }) => {
      const now = document()
      const alerts = (now ? alertsOf(now) : []).filter(one => one.id === id)
      if (alerts.length === 0) return { error: `there is no enabled alert ${id}`, code: 'not-found' }
      const failures = await test(alerts, {
        kind: 'node',
        node: nameIn(cluster(), self),
        nodeid: self,
        desc: 'testing this alert',
      })
      return failures.length > 0 ? { error: failures.join('\n') } : { done: true, calls: alerts.length }
    },
  }
}
