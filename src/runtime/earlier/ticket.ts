import type { Stored } from '../host/store.ts'

/** Whether the release that stored this state had no agreed list of members. */
export function predatesMemberLists(stored: Stored): boolean {
  return !('RegistryMembers' in stored)
}

/** Adds the variables of a ticket that earlier releases did not store. */
export function withCurrentTicket(stored: Stored): Stored {
  const agreement = { version: 0, members: [], promised: null, accepted: null }
  const all = { Candidacy: { bid: null, attributes: [] }, RegistryMembers: { agreement }, ...stored }
  if ('ManualTicket' in stored) return all
  const { leader = null, revoked, vacant, term = 0, complete } = stored.Ticket ?? {}
  const lastOwned = leader !== null || revoked || vacant ? term : -1
  const hasList = (all.RegistryMembers.agreement as typeof agreement).version > 0
  return {
    ...all,
    Ticket: {
      active: false,
      revoking: false,
      vacant: false,
      complete: true,
      lastOwned,
      promisedFor: 0,
      held: null,
      holding: false,
      // A member of a registry that has known an owner has a list of members, or its state is complete.
      spokeBooth: complete === false && Number(stored.Ticket?.lastOwned ?? lastOwned) >= 0 && !hasList,
      ...stored.Ticket,
    },
  }
}
