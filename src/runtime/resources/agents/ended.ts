import { codes, type Ended, statuses } from './operation.ts'
import type { Outcome } from './program.ts'

/** Actions whose output is what they are for. */
const telling = ['meta-data', 'validate-all', 'list']
const longestReason = 1_000

export function notInstalled(reason: string): Ended {
  return { status: statuses.notInstalled, code: codes.notInstalled, reason }
}

export function unimplemented(standard: string, task: string): Ended {
  return { status: statuses.error, code: codes.unimplemented, reason: `${standard} resources have no action ${task}` }
}

/** How a program ended, as how its action did. `mapped` takes an exit code to one of OCF. */
export function endedOf(outcome: Outcome, task: string, timeout: number, mapped: (code: number) => number): Ended {
  const { generic } = codes
  switch (outcome.kind) {
    case 'exited': {
      const code = mapped(outcome.code)
      const reason = reasonIn(outcome.errors, code)
      return {
        status: statuses.done,
        code,
        ...(reason !== undefined && { reason }),
        ...(telling.includes(task) && { output: outcome.output }),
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

/** The last that an agent marked as its reason; of one that marks none and failed, its last line. */
function reasonIn(errors: string, code: number): string | undefined {
  const at = errors.lastIndexOf(reasonPrefix)
  const line = at >= 0 ? errors.slice(at + reasonPrefix.length).split('\n', 1)[0] : lastLine(errors, code)
  return printable(line?.trim().slice(0, longestReason) ?? '') || undefined
}

/** What an agent prints must not drive the terminal of whoever reads the log, or pass for another line. */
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
