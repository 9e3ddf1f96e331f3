/** What resource agents end with, by the OCF standard. */
export const ocf = { ok: 0, notRunning: 7, promoted: 8 }

const meanings = [
  ...['OK', 'Error occurred', 'Invalid parameter', 'Unimplemented', 'Insufficient privileges'],
  ...['Not installed', 'Not configured', 'Not running', 'Promoted', 'Failed in promoted role'],
]

/** Under the name that Pacemaker's tools print. */
export function exitText(code: number): string {
  return meanings[code] ?? 'Unknown exit status'
}
