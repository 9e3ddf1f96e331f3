/** Why a grant by hand needs `--force`. */
export function grantWarning(ticket: string): string {
  return `this site cannot tell whether another one has ${ticket}. Revoke it there, wait until its resources have stopped, and then add --force`
}

/** `stopMs` is undefined for a change that needs a hold. */
export function withoutConsent(ticket: string, stopMs: number | undefined, why: string): string {
  const effect =
    stopMs === undefined
      ? `leaves resources of the ticket ${ticket} unmanaged, so this site must first hold the ticket`
      : `lets the resources of the ticket ${ticket} take ${stopMs / 1000} s to stop, which the other members must first know`
  return `this change ${effect}. It was not made: ${why}`
}
