/** Pacemaker's schema accepts a dot in a ticket's name and in ids made from it; booth does not, so no ticket of booth is mistaken. */
const negation = 'not.'

/** The `ticket` of an `rsc_ticket`: `not.NAME` depends on not owning NAME. */
export function readTicketName(written: string): { readonly ticket: string; readonly owned: boolean } {
  const owned = !written.startsWith(negation)
  return { ticket: owned ? written : written.slice(negation.length), owned }
}
