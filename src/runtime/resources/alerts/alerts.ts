import type { Announce, Announced, AttributesAre, Cluster, Run } from '../../../../gen/cluster/messages.ts'
import type { Job } from '../../../../gen/cluster/outcomes.ts'
import { optionsOf } from '../../../../gen/policy/unpack/options.ts'
import type { Named, NodeId } from '../../../core/machine.ts'
import type { Document } from '../../../policy/document.ts'
import type { Listener } from '../../groups/listeners.ts'
import type { Clock } from '../../host/clock.ts'
import { nameIn } from '../cluster.ts'
import { instanceOf } from '../operations.ts'
import { type Alert, alertsOf } from './configured.ts'
import { type AlertEvent, changeEvents, fencingEvent, type Observed, resourceEvents } from './events.ts'
import type { AlertSender } from './sender.ts'

interface AlertsOptions {
  readonly self: NodeId
  readonly clock: Clock
  readonly cluster: () => Cluster
  readonly document: () => Document | undefined
  readonly send: AlertSender['send']
}

/** Raises alerts from the controller's signals. Resource alerts are raised on the node that ran the action, all others on every node. */
export function alerting({ self, clock, cluster, document, send }: AlertsOptions): Listener {
  const began = new Map<string, number>()
  const keyOf = (job: Job) => `${instanceOf(job)} ${job.task} ${job.interval}`
  let read: { readonly document: Document | undefined; readonly alerts: readonly Alert[] } | undefined
  let seen: Observed | undefined
  let written: Observed['written']

  function raise(events: () => readonly AlertEvent[]): void {
    const now = document()
    if (!read || read.document !== now) read = { document: now, alerts: now ? alertsOf(now) : [] }
    if (read.alerts.length > 0) for (const event of events()) send(read.alerts, event)
  }

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    Run: signal => began.set(keyOf((signal as Run).job), clock.now()),
    Announce: signal => {
      const { word } = signal as Announce
      if (word.kind !== 'Ran') return
      const took = Math.round(clock.now() - (began.get(keyOf(word.job)) ?? 0))
      raise(() => resourceEvents(nameIn(cluster(), self), word.job, word.ending, took))
    },
    Announced: signal => {
      const { word, from } = signal as Announced
      if (word.kind !== 'Fenced' && word.kind !== 'Unfenced') return
      const action = word.kind === 'Unfenced' ? 'on' : optionsOf(cluster().cib).fenceAction
      // A delisted node leaves the CIB in the step that reports its fencing, so its name is taken from the previous CIB.
      raise(() => [fencingEvent(nameIn(seen ?? cluster(), word.node), nameIn(cluster(), from), action, word.done)])
    },
    AttributesAre: signal => {
      written = (signal as AttributesAre).written
    },
    RosterIs: () => {
      const now = { ...cluster(), written }
      raise(() => changeEvents(seen, now))
      seen = now
    },
  }
  return { handlerFor: kind => signalHandlers[kind] }
}
