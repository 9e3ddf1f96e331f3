import type { Planned } from '../../../../gen/cluster/messages.ts'
import type { Job } from '../../../../gen/cluster/outcomes.ts'
import type { GraceExpired, Prepare } from '../../../../gen/cluster/remote-nodes.ts'
import type { Named, NodeId } from '../../../core/machine.ts'
import { rec } from '../../../core/value.ts'
import { actionAt } from '../../../policy/lookup.ts'
import type { Listener } from '../../groups/listeners.ts'
import { callIn, type Plan, planOf, unplannedCall } from '../actions/calls.ts'
import { nameIn } from '../cluster.ts'
import type { ResourceContext } from '../context.ts'
import { refusalOf } from '../unsupported.ts'
import { supplyText } from './supply.ts'

/** Runs on a parent, and adds to each job of a satellite the parameters that the resource has on that satellite. */
export function dispatching({ cluster, sendSignal, log }: ResourceContext): Listener {
  let planned: Planned | undefined
  let plan: Plan | undefined

  function supplyFor(satellite: NodeId, job: Job, action: number): string {
    plan ??= planned && planOf(planned)
    const from = (action >= 0 && plan?.cluster) || cluster()
    const host = from.hosts.get(satellite) ?? -1
    const call =
      plan && action >= 0 ? callIn({ ...plan, host }, job, actionAt(plan.work, action)) : unplannedCall(from, host, job)
    return supplyText(from.source, { ...call, refusal: refusalOf(from, job.name) })
  }

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    Planned: signal => {
      planned = signal as Planned
      plan = undefined
    },
    Prepare: signal => {
      const { satellite, tenure, directive, notice } = signal as Prepare
      const call = directive.kind === 'BeginJob' ? supplyFor(satellite, directive.job, directive.action) : ''
      sendSignal(rec({ kind: 'Prepared', satellite, tenure, directive, notice, call }))
    },
    GraceExpired: signal => {
      const names = (signal as GraceExpired).satellites.items.map(id => nameIn(cluster(), id))
      log('resource', `satellite-grace has ended without a report from ${abridgedList(names)}`, 'warning')
    },
  }
  return { handlerFor: kind => signalHandlers[kind] }
}

const maxNames = 10

export function abridgedList(names: readonly string[]): string {
  const more = names.length - maxNames
  return `${names.slice(0, maxNames).join(', ')}${more > 0 ? ` and ${more} more` : ''}`
}
