import { type ActionResult, codes, statuses } from './operation.ts'
import type { Outcome } from './program.ts'

const actionsWithOutput = ['meta-data', 'validate-all', 'list']
const maxReasonLength = 1_000

export function notInstalled(reason: string): ActionResult {
  return { status: statuses.notInstalled, code: codes.notInstalled, reason }
}

export function unimplemented(standard: string, task: string): ActionResult {
  return { status: statuses.error, code: codes.unimplemented, reason: `${standard} resources have no action ${task}` }
}

/** Converts the outcome of an agent's process to the result of its action. `mapped` translates an exit code to an OCF code. */
export function resultOf(
  outcome: Outcome,
  task: string,
  timeout: number,
  mapped: (code: number) => number,
): ActionResult {
  const { generic } = codes
  switch (outcome.kind) {
    case 'exited': {
      const code = mapped(outcome.code)
      const reason = reasonIn(outcome.errors, code)
      return {
        status: statuses.done,
        code,
        ...(reason !== undefined && { reason }),
        ...(actionsWithOutput.includes(task) && { output: outcome.output }),
      }
    }
    case 'killed':
      return { status: statuses.error, code: generic, reason: `the agent was killed by ${outcome.by}` }
    case 'timed out': {
      const left = outcome.stuck ? ', and its process does not end even when killed' : ''
      return { status: statuses.timedOut, code: generic, reason: `${task} took longer than ${timeout} ms${left}` }
    }
    case 'cancelled':
      return { status: statuses.cancelled, code: generic, reason: `${task} was cancelled` }
    case 'not started':
      return ['ENOENT', 'ENOTDIR', 'ENOEXEC', 'EACCES', 'EPERM', 'EISDIR'].includes(outcome.code)
        ? notInstalled(outcome.why)
        : { status: statuses.error, code: generic, reason: outcome.why }
  }
}

/** The last `ocf-exit-reason:` that the agent printed. For a failed agent without one, the last line of its standard error. */
function reasonIn(errors: string, code: number): string | undefined {
  const at = errors.lastIndexOf(reasonPrefix)
  const line = at >= 0 ? errors.slice(at + reasonPrefix.length).split('\n', 1)[0] : lastLine(errors, code)
  return printable(line?.trim().slice(0, maxReasonLength) ?? '') || undefined
}

/** Escapes control characters, so that an agent's output can neither control a terminal nor forge a log line. */
export function printable(line: string): string {
  return line.replaceAll('\t', ' ').replace(/[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu, control => {
    const hex = control.charCodeAt(0).toString(16)
    return hex.length > 2 ? `\\u${hex}` : `\\x${hex.padStart(2, '0')}`
  })
}

function lastLine(errors: string, code: number): string | undefined {
  return code === codes.ok || code === codes.notRunning ? undefined : errors.trimEnd().split('\n').at(-1)
}

export const reasonPrefix = 'ocf-exit-reason:'
