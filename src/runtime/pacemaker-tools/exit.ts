/** The exit codes of Pacemaker's tools, as `crm_error --exit --list` lists them. */
export const exit = {
  ok: 0,
  error: 1,
  invalidParameter: 2,
  unimplemented: 3,
  noPermission: 4,
  usage: 64,
  badData: 65,
  noInput: 66,
  noHost: 68,
  unavailable: 69,
  badConfiguration: 78,
  notConnected: 102,
  old: 103,
  noSuchObject: 105,
  noQuorum: 106,
  unsafe: 107,
  exists: 108,
  multiple: 109,
  unsatisfied: 113,
  timeout: 124,
} as const

/** Ends a tool with an exit code. The message is printed to standard error, prefixed with the tool's name. */
export class ToolError extends Error {
  readonly code: number

  constructor(code: number, message: string) {
    super(message)
    this.code = code
  }
}
