import { printOwner } from '../report/status-text.ts'
import { ask, controlPath } from '../runtime/control/control.ts'
import type { TicketStatus } from '../runtime/tickets/ticket.ts'

export interface TicketOptions {
  readonly state: string
  readonly immediate?: boolean
  readonly json?: boolean
}

/** Longer than a member waits for an election or a revoke. */
const patience = 65_000

const words: Readonly<Record<string, string>> = {
  Success: 'done',
  More: 'requested; the election has no result yet',
  Pending: 'pending: it is granted once no other site can own it (--immediate does not wait)',
  Revoking: 'not revoked yet: the revoke completes when the cluster confirms that its resources have stopped',
  Overgrant: 'refused: it is already granted',
  Idle: 'not granted to any site',
  NoSite: 'refused: an arbitrator cannot own a ticket',
  Redirect: 'refused: revoke it at the owner',
}

/** 0 done, 1 refused or not yet, 4 nobody answers. */
export async function run(act: string, ticket: string | undefined, options: TicketOptions): Promise<number> {
  if (!['list', 'grant', 'revoke'].includes(act)) return fail(`unknown action ${act}; expected list, grant or revoke`)
  if ((act === 'list') !== (ticket === undefined)) return fail(`${act} ${ticket ? 'takes no' : 'needs a'} ticket`)
  const immediate = act === 'grant' && options.immediate === true
  const request = { do: `ticket-${act}`, ...(ticket !== undefined && { ticket }), ...(immediate && { immediate }) }
  try {
    const answer = await ask(controlPath(options.state), request, patience)
    if (options.json) process.stdout.write(`${JSON.stringify(answer)}\n`)
    if (act === 'list') {
      const lines = (answer as unknown as TicketStatus[]).map(one => `${one.ticket}: ${printOwner(one)}\n`)
      if (!options.json) process.stdout.write(lines.join(''))
      return 0
    }
    const { result, owner } = answer as { result: string; owner?: string }
    if (!options.json) process.stdout.write(`${ticket}: ${words[result] ?? result}${owner ? `, ${owner}` : ''}\n`)
    return result === 'Success' || result === 'Idle' ? 0 : 1
  } catch (error) {
    return fail(`${options.state}: ${(error as Error).message}`)
  }
}

function fail(message: string): number {
  process.stderr.write(`muster ticket: ${message}\n`)
  return 4
}
