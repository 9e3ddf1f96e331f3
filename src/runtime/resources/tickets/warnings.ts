/** Why a grant by hand needs `--force`. */
export function grantWarning(ticket: string): string {
  return `this site cannot tell whether another one has ${ticket}. Revoke it there, wait until its resources have stopped, and then add --force`
}
