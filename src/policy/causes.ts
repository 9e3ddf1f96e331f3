import type { Cause } from '../../gen/policy/actions/causes.ts'
import type { Action, Resource } from '../../gen/policy/state.ts'
import { tags } from '../../gen/tags.ts'
import type { Decision } from './decide.ts'
import { longName, nameAction } from './names.ts'

/** These are crm_simulate's exact phrases, because scripts match them. */
const phrases = {
  NoQuorum: 'no quorum',
  QuorumFrozen: 'quorum freeze',
  [tags.DefinitionChanged]: 'resource definition change',
  NoNode: 'node availability',
  MultiplyActive: 'being multiply active',
  Unclean: 'node is unclean',
  GuestUnclean: 'guest is unclean',
  Inquorate: 'cluster does not have quorum',
  Requested: 'fencing was requested',
  NeverSeen: 'peer has not been seen by the cluster',
  Rejected: 'peer failed Pacemaker membership criteria',
  Departed: 'peer is no longer part of the cluster',
  ControllerDown: 'peer process is no longer available',
  JoinTimedOut: 'peer pending timed out on joining the process group',
  UnknownState: 'peer was in an unknown state',
  TicketLost: 'deadman ticket was lost',
  Unstoppable: 'stop is unrunnable',
  ConnectionFailed: 'remote connection is unrecoverable',
  [tags.ConnectionUnrecoverable]: 'the connection is unrecoverable',
  [tags.UnrecoverableWhileActive]: 'resources are active but connection is unrecoverable',
  [tags.UnrecoverableWhileUnprobed]: 'resources are in unknown state and connection is unrecoverable',
}

/** The reason for an action: the text after "due to" in a transition summary, or after a fencing action. */
export function causeText(cause: Cause, { work, input }: Pick<Decision, 'work'> & Partial<Decision>): string {
  const resource = (id: number) => longName(work.resources.at(id) as Resource)
  const action = (id: number) => {
    const { resource: owner, task } = work.actions.at(id) as Action
    return `${owner === null ? '' : `${resource(owner)} `}${input ? nameAction(id, work, input).operation : task.toLowerCase()}`
  }
  switch (cause.kind) {
    case 'ByRequired':
      return `required ${action(cause.action)}`
    case 'ByUnrunnable':
      return `unrunnable ${action(cause.action)}`
    case 'ByUnmigratable':
      return `unmigrateable ${action(cause.action)}`
    case 'ByColocation':
      return `colocation with ${resource(cause.resource)}`
    case 'FailedThere':
      return `${resource(cause.resource)} failed there`
    case 'ActiveThere':
      return cause.revocable
        ? `${resource(cause.resource)} is active there (fencing will be revoked if remote connection can be re-established elsewhere)`
        : `${resource(cause.resource)} is thought to be active there`
    case 'NeededFor':
      return `required by ${action(cause.action)}`
    case 'DeviceChanged':
      return `Device parameters changed${cause.reload ? ' (reload)' : ''}`
    default:
      return phrases[cause.kind]
  }
}
