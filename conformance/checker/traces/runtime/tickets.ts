import type { CibWritten, WriteCib } from '../../../../gen/ticket/cib-writer.ts'
import type { TicketWrite } from '../../../../src/trace/observations.ts'
import type { Fault, RuleChecker } from './rules.ts'

/** Pacemaker's tools leave out what the CIB already has. A command without a standby revokes instead. */
const allowed: Readonly<Record<WriteCib['entry'], readonly TicketWrite['state'][]>> = {
  Granted: ['granted', 'unchanged'],
  Standby: ['standby', 'revoked', 'unchanged'],
  Revoked: ['revoked', 'unchanged'],
}

/** `ticketWritten`. A member has one write in flight. */
export function ticketRules(isManual: boolean): RuleChecker {
  /** It is `unknown` until the trace has shown the end or the beginning of a write. */
  let call: WriteCib | 'unknown' | undefined = 'unknown'
  let longestLease = Infinity
  let isWritten = false

  function written({ ticket, state, lease }: TicketWrite): Fault | undefined {
    if (call === 'unknown') return undefined
    const fault = (but: string): Fault => ({ rule: 'ticketWritten', why: `${ticket} was written as ${state}${but}` })
    if (!call) return fault(', but the spec writes nothing')
    isWritten ||= state !== 'unchanged'
    if (!allowed[call.entry].includes(state)) return fault(`, but the spec writes ${call.entry.toLowerCase()}`)
    if (isManual || lease === undefined || (lease ?? Infinity) <= longestLease) return undefined
    return fault(` ${lease === null ? 'without an end' : `for ${lease} ms`}, but its lease has ${longestLease} ms`)
  }

  function ended({ outcome }: CibWritten): Fault | undefined {
    const isUnfounded = typeof call === 'object' && !isWritten && ['CommandWrote', 'NodeWrote'].includes(outcome.kind)
    call = undefined
    return isUnfounded
      ? { rule: 'ticketWritten', why: 'a write counts as done, but the CIB was told nothing' }
      : undefined
  }

  return {
    saw: one => (one.kind === 'ticket' ? written(one) : undefined),
    took: ({ outside: { input }, signals }) => {
      const fault =
        input.kind === 'signal' && input.signal.kind === 'CibWritten' ? ended(input.signal as CibWritten) : undefined
      if (input.kind === 'start') call = undefined
      for (const signal of signals) {
        if (signal.kind !== 'WriteCib') continue
        call = signal as WriteCib
        isWritten = false
        if (!call.repeated) longestLease = call.validFor
      }
      return fault
    },
  }
}
