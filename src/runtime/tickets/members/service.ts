import type { ContactsChanged, MemberStarted } from '../../../../gen/ticket/members/signals.ts'
import type { NodeId } from '../../../core/machine.ts'
import type { Service } from '../../daemon/service.ts'
import type { Clock } from '../../host/clock.ts'
import type { Host } from '../../host/host.ts'
import type { Log } from '../../host/log.ts'
import { viewOf } from '../view.ts'
import { watchSilence } from './silence.ts'
import { listText, type MembersStatus, membersStatus } from './status.ts'

interface MembersOptions {
  readonly started: () => MemberStarted
  readonly contact: (addresses: ReadonlyMap<NodeId, string>) => void
  readonly clock: Clock
  /** The interval between roll calls while a member is awaited. */
  readonly intervalMs: number
  readonly log: Log
}

export interface MembersService extends Service {
  readonly current: () => MembersStatus | null
}

/** A change passes through several states within a few round trips. The log has only those that last. */
const logDelayMs = 1000

/** Gives the machine `RegistryMembers` its settings and its connections, and logs what it finds. */
export function membersService(host: Host, options: MembersOptions): MembersService {
  const { started, contact, clock, log } = options
  const silence = watchSilence(clock, options.intervalMs)
  const current = (): MembersStatus | null => membersStatus(viewOf(host), host.node.self, silence.silent())
  let seen: object | undefined
  let cancel: (() => void) | undefined
  let inForce: string | undefined
  let warned: readonly string[] = []

  function logChanges(): void {
    cancel = undefined
    const status = current()
    if (!status) return
    const list = listText(status)
    if (list !== (inForce ?? list)) log('members', `the members are now ${list}`)
    inForce = list
    const warnings = [
      ...status.warnings,
      ...status.differences.map(one => one.text),
      ...status.unchecked.map(one => `${one} runs boothd, so its settings are not compared`),
      ...(status.pending === null ? [] : [`the members of booth.conf are not in force yet: ${status.pending}`]),
    ]
    for (const text of warnings) if (!warned.includes(text)) log('members', text, 'warning')
    if (warned.length > 0 && warnings.length === 0)
      log('members', 'all members answer, and no member differs from this one any longer')
    warned = warnings
  }

  return {
    current,
    handlerFor: kind =>
      kind === 'ContactsChanged' ? signal => contact(new Map((signal as ContactsChanged).addresses)) : undefined,
    observe: () => {
      const view = viewOf(host)
      const { members } = view
      silence.note(view)
      if (seen === undefined) host.sendSignal(started())
      if (members !== seen || members.unanswered.size > 0) cancel ??= clock.after(logDelayMs, logChanges)
      seen = members
    },
    close: () => cancel?.(),
  }
}
