/** Exit codes of OCF resource agents. */
export const ocf = { ok: 0, notRunning: 7, promoted: 8 }

const meanings = [
  ...['OK', 'Error occurred', 'Invalid parameter', 'Unimplemented', 'Insufficient privileges'],
  ...['Not installed', 'Not configured', 'Not running', 'Promoted', 'Failed in promoted role'],
]

/** The description of an exit code, as Pacemaker's tools print it. */
export function exitText(code: number): string {
  return meanings[code] ?? 'Unknown exit status'
}
