import type { Clock } from '../../host/clock.ts'
import type { Severity } from '../../host/log.ts'
import { printable, reasonPrefix } from './results.ts'

/** The standard error of a finished action, in which secrets are already masked. */
export interface AgentOutput {
  readonly resource: string
  readonly task: string
  readonly failed: boolean
  readonly stderr: string
}

const maxLinesOfAction = 40
const maxLineLength = 500
const periodMs = 60_000
/** The lines that one resource, and all together, may log in a period. Failed actions have allowances of their own. */
const allowances = { resource: 120, node: 2_400 }
/** `ocf_log` begins each line with the time, which the node's log has anyway. */
const timestamp = /^[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d /

/** Passes what agents write to standard error, as `ocf_log` does, on to the node's log. Size and rate are limited. */
export function agentLog(log: (text: string) => void, clock: Pick<Clock, 'now'>): (output: AgentOutput) => void {
  let periodEnd = -Infinity
  const used = new Map<string, number>()
  /** By resource, the text that its monitor has last logged in this period. */
  const monitorTexts = new Map<string, string>()

  /** The first line over the limit is replaced with a notice. */
  function allows(account: string, limit: number, notice: string): boolean {
    const count = (used.get(account) ?? 0) + 1
    used.set(account, count)
    if (count === limit + 1) log(`${notice} more than ${limit} lines in a minute: the rest of them is dropped`)
    return count <= limit
  }

  return ({ resource, task, failed, stderr }) => {
    if (task !== 'monitor') monitorTexts.delete(resource)
    if (stderr === '' || (task === 'meta-data' && !failed)) return
    if (clock.now() >= periodEnd) {
      periodEnd = clock.now() + periodMs
      used.clear()
      monitorTexts.clear()
    }
    const lines = linesOf(stderr)
    if (task === 'monitor') {
      const text = `${failed}\n${lines.join('\n')}`
      if (monitorTexts.get(resource) === text) return
      monitorTexts.set(resource, text)
    }
    for (const line of lines)
      if (
        allows(`${failed} ${resource}`, allowances.resource, `the agent of ${resource} logs`) &&
        allows(`${failed}`, allowances.node, 'the agents of this node log')
      )
        log(`${resource} ${task}: ${line}`)
  }
}

/** The severity that `ocf_log` has written into a line. */
export function severityOfAgentLine(text: string): Severity {
  const word = /(?:^| )(CRIT|ERROR|WARNING|INFO): /.exec(text)?.[1] ?? 'INFO'
  return word === 'INFO' ? 'info' : word === 'WARNING' ? 'warning' : 'error'
}

/** The exit reason is left out, since it is logged with the result. */
function linesOf(stderr: string): readonly string[] {
  const all = stderr.split('\n').filter(line => line.trim() !== '' && !line.startsWith(reasonPrefix))
  const last = all.slice(-maxLinesOfAction).map(line => printable(line.replace(timestamp, '').slice(0, maxLineLength)))
  return all.length > last.length ? ['(earlier lines are omitted)', ...last] : last
}
