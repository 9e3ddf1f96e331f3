import type { ControllerState } from '../../../gen/cluster/controller.ts'
import {
  type ConfirmationDecided,
  instancesLoweredBy,
  type Objection,
  objectionTo,
} from '../../../gen/cluster/gate/confirmation.ts'
import type { RoleConfirmation } from '../../../gen/cluster/messages.ts'
import { started, stopped } from '../../../gen/policy/state.ts'
import type { NodeId } from '../../core/machine.ts'
import { shellWord } from '../../core/shell.ts'
import { key, rec } from '../../core/value.ts'
import type { Json } from '../../trace/values.ts'
import type { Service } from '../daemon/service.ts'
import type { Request } from '../protocol/request.ts'
import { printable } from './agents/results.ts'
import { nameIn } from './cluster.ts'
import type { ResourceContext } from './context.ts'
import { instanceOf } from './operations.ts'
import type { Inheritance } from './records/inherited.ts'
import type { Requests } from './requests.ts'

type ConfirmRequest = Extract<Request, { readonly do: 'resources-confirm-role' }>
type Decision = Pick<ConfirmationDecided, 'objection' | 'instances'>

interface OpenConfirmation {
  readonly key: string
  decision?: Decision
}

interface ConfirmationOptions {
  readonly self: NodeId
  readonly controller: () => ControllerState
  readonly order: Requests['order']
  readonly forget: Inheritance['forget']
}

/** Submits and logs an operator's confirmations of a role, which `spec/cluster/gate/confirmation.mu` decides. */
export function roleConfirmations(
  { self, controller, order, forget }: ConfirmationOptions,
  { cluster, log }: ResourceContext,
): Required<Pick<Service, 'handlerFor' | 'requests'>> {
  /** This node's unanswered confirmations, in the order in which the ring decides them. */
  const open = new Set<OpenConfirmation>()

  async function confirm(request: ConfirmRequest): Promise<Json> {
    const { roles } = controller()
    const ids = cluster().hosts.keys
    const node = ids.find(id => nameIn(cluster(), id) === request.node) ?? ids.find(id => String(id) === request.node)
    if (node === undefined) return { error: `there is no node ${request.node}`, code: 'not-found' }
    const [, resource = request.resource, number] = /^(.+):(\d{1,9})$/.exec(request.resource) ?? []
    const role = request.role === 'stopped' ? stopped : started
    const confirmation: RoleConfirmation = rec({
      resource,
      number: number === undefined ? null : Number(number),
      node,
      role,
    })
    const instances = instancesLoweredBy(confirmation, roles, cluster())
    if (instances.size === 0 && !cluster().cib.resources.items.some(one => one.name === resource))
      return { error: `there is no resource ${resource}`, code: 'not-found' }
    if (request.dryRun) return answerTo(request, { instances, objection: objectionTo(confirmation, roles, cluster()) })
    const entry: OpenConfirmation = { key: key(confirmation) }
    open.add(entry)
    const result = await order('ConfirmRole', { confirmation })
    open.delete(entry)
    if ('error' in result) return result
    return entry.decision ? answerTo(request, entry.decision) : { error: 'the nodes have changed meanwhile: try again' }
  }

  function decided(decision: ConfirmationDecided): void {
    const { confirmation, instances, origin } = decision
    const entry = [...open].find(one => origin === self && !one.decision && one.key === key(confirmation))
    if (entry) entry.decision = decision
    const isStopped = confirmation.role === stopped
    for (const instance of instances) {
      const fact = `${instanceOf(instance)} is ${isStopped ? 'stopped' : 'unpromoted'} on ${nameIn(cluster(), confirmation.node)}`
      log('gate', printable(`an operator on ${nameIn(cluster(), origin)} has confirmed that ${fact}`), 'warning')
      if (isStopped && confirmation.node === self) forget(instance)
    }
  }

  return {
    handlerFor: kind => (kind === 'ConfirmationDecided' ? signal => decided(signal as ConfirmationDecided) : undefined),
    requests: { 'resources-confirm-role': confirm },
  }
}

function answerTo({ resource, node }: ConfirmRequest, { objection, instances }: Decision): Json {
  const reasons: Readonly<Record<Objection, string>> = {
    NodeUnaccountedFor: `${node} is lost and has not been fenced. If it is off, run: muster fence confirm ${shellWord(node)}`,
    OperationInFlight: `an operation of ${resource} has not ended on ${node}: check the resource again when it has`,
    SeenInHigherRole: `the agent of ${resource} last reported a higher role on ${node}. To probe it again, run: muster resource cleanup ${shellWord(resource.replace(/:\d+$/, ''))} ${shellWord(node)}`,
  }
  if (objection) return { error: reasons[objection] }
  if (instances.size > 0) return { done: true }
  return { done: true, warnings: [`nothing has changed: the gate remembers no higher role of ${resource} on ${node}`] }
}
