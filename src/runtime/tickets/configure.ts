import type { AnyMachine, NodeId } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import { mapOf, setOf } from '../../core/value.ts'
import type { BoothConf } from '../../formats/booth/booth-conf.ts'
import { renewalOf, type TicketConf } from '../../formats/booth/tickets.ts'

export type Keeping = 'Booth' | 'Registry'

/** One ticket as its machine wants it: renaming and no more. */
export function ticketNode(
  machine: AnyMachine,
  { members }: BoothConf,
  ticket: TicketConf,
  self: NodeId,
  mode: { readonly keeps: Keeping; readonly reports: boolean },
): { readonly node: Node } | { readonly refused: readonly string[] } {
  const ids = (role: 'site' | 'arbitrator') =>
    setOf(members.flatMap(one => (one.role === role && one.id !== undefined ? [one.id] : [])))
  const { expire, timeout, retries, acquireAfter } = ticket
  const given = { sites: ids('site'), arbitrators: ids('arbitrator'), renewalFreq: renewalOf(ticket), ...mode }
  const addresses = mapOf(members.flatMap(({ id, address }) => (id === undefined ? [] : [[id, address] as const])))
  const made = machine.configure(self, { ...given, addresses, expire, timeout, retries, acquireAfter })
  if ('refused' in made) return made
  return { node: { stack: { name: 'Tickets', machines: [machine] }, self, contexts: [{ self, config: made.config }] } }
}

/** What this node would not do, although the file asks for it; it does not start then. */
export function notYet({ tickets, defaults }: BoothConf): string | undefined {
  for (const { name, manual, written } of tickets) {
    if (manual) return `${name}: tickets with \`mode = manual\` are not supported`
    for (const key of ['before-acquire-handler', 'attr-prereq'])
      if (written.has(key))
        return `${name}: \`${key}\` is not supported, and ignoring it could grant a ticket that it forbids`
  }
  return defaults.manual && tickets.length === 0 ? 'there is no ticket' : undefined
}
