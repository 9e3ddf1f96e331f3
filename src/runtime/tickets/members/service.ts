import type { ContactsChanged, MemberStarted } from '../../../../gen/ticket/members/signals.ts'
import type { NodeId } from '../../../core/machine.ts'
import type { Service } from '../../daemon/service.ts'
import type { Clock } from '../../host/clock.ts'
import type { Host } from '../../host/host.ts'
import type { Log } from '../../host/log.ts'
import { viewOf } from '../view.ts'
import { listText, membersStatus } from './status.ts'

interface MembersOptions {
  readonly started: () => MemberStarted
  readonly contact: (addresses: ReadonlyMap<NodeId, string>) => void
  readonly clock: Clock
  readonly log: Log
}

/** A change passes through several states within a few round trips. The log has only those that last. */
const logDelayMs = 1000

/** Gives the machine `RegistryMembers` its settings and its connections, and logs what it finds. */
export function membersService(host: Host, { started, contact, clock, log }: MembersOptions): Service {
  let seen: object | undefined
  let cancel: (() => void) | undefined
  let inForce: string | undefined
  let warned: readonly string[] = []

  function logChanges(): void {
    cancel = undefined
    const status = membersStatus(viewOf(host), host.node.self)
    if (!status) return
    const list = listText(status)
    if (list !== (inForce ?? list)) log('members', `the members are now ${list}`)
    inForce = list
    const warnings = [
      ...status.differences.map(one => one.text),
      ...status.unchecked.map(one => `${one} runs boothd or an earlier release, so its settings are not compared`),
      ...(status.pending === null ? [] : [`the members of booth.conf are not in force yet: ${status.pending}`]),
    ]
    for (const text of warnings) if (!warned.includes(text)) log('members', text, 'warning')
    if (warned.length > 0 && warnings.length === 0) log('members', 'no member differs from this one any longer')
    warned = warnings
  }

  return {
    handlerFor: kind =>
      kind === 'ContactsChanged' ? signal => contact(new Map((signal as ContactsChanged).addresses)) : undefined,
    observe: () => {
      const { members } = viewOf(host)
      if (seen === undefined) host.sendSignal(started())
      if (members !== seen) cancel ??= clock.after(logDelayMs, logChanges)
      seen = members
    },
    close: () => cancel?.(),
  }
}
