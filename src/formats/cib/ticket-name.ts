/** Pacemaker's schema accepts a dot in a ticket's name and booth does not, so this prefix cannot clash with a booth ticket. */
const negation = 'not.'

/** The `ticket` of an `rsc_ticket`: `not.NAME` depends on not owning NAME. */
export function readTicketName(written: string): { readonly ticket: string; readonly owned: boolean } {
  const owned = !written.startsWith(negation)
  return { ticket: owned ? written : written.slice(negation.length), owned }
}
