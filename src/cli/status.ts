import { printStatus } from '../report/status-text.ts'
import { ask, controlPath } from '../runtime/control/control.ts'
import type { Status } from '../runtime/control/event-log.ts'
import type { MemberStatus } from '../runtime/tickets/member.ts'

interface StatusOptions {
  readonly state: string
  readonly json?: boolean
}

/** Prints the status of a running node. Exit codes: 0 well or a booth member, 1 not quorate, 2 another problem, 4 no node answers. */
export async function run(options: StatusOptions): Promise<number> {
  try {
    const status = (await ask(controlPath(options.state), { do: 'status' })) as unknown as Status | MemberStatus
    process.stdout.write(options.json ? `${JSON.stringify(status, null, 2)}\n` : printStatus(status))
    if ('tickets' in status) return 0
    return !status.quorate ? 1 : status.problems?.length ? 2 : 0
  } catch (error) {
    process.stderr.write(`muster status: ${options.state}: ${(error as Error).message}\n`)
    return 4
  }
}
