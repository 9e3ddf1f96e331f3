import type { Input, Named, NodeId } from '../../../src/core/machine.ts'
import type { Node, Stack } from '../../../src/core/stack.ts'
import { rec } from '../../../src/core/value.ts'

export function isMember({ name, machines }: Stack): boolean {
  return (
    ['Tickets', 'TicketMember', 'ManualMember'].includes(name) &&
    ['Ticket', 'ManualTicket'].includes(machines[0]?.name ?? '')
  )
}

/** Rounds a message as its receiver records it if booth.conf has no fractions of a second: the wire then carries whole seconds. */
export function inWholeSeconds({ stack }: Node, message: Named): Named | undefined {
  if (!isMember(stack) || !('validFor' in message) || typeof message.validFor !== 'number') return undefined
  return rec({ ...message, validFor: Math.floor(message.validFor / 1000) * 1000 })
}

/** The id of a booth member is a checksum of its address, which is what operators know it by. */
export function addressesOf({ stack, contexts }: Node): readonly (readonly [NodeId, string])[] {
  const { addresses = [] } = (contexts[0]?.config ?? {}) as { readonly addresses?: Iterable<readonly [NodeId, string]> }
  return isMember(stack) ? [...addresses] : []
}

/** Whether an input is a message that a step must have sent. A member's network also reports a refused connection as `Unlisted`. */
export function hasSend({ stack }: Node, input: Input): input is Extract<Input, { kind: 'message' }> {
  return input.kind === 'message' && !(input.message.kind === 'Unlisted' && isMember(stack))
}
