import { refuse } from '../shared/refuse.ts'
import type { TicketOptions } from './action.ts'
import { confirm, forceMembers, grant, list, release, revoke, unmanage } from './ownership.ts'
import { replicate } from './replicate.ts'
import { attribute, bid } from './settings.ts'
import { siteAt } from './site.ts'

const actions = { list, grant, revoke, release, confirm, unmanage, bid, attribute, replicate, forceMembers }

export type ActionName = keyof typeof actions

/** `muster ticket`: runs one action. Exit codes: 0 done, 1 refused or pending, 4 misuse or no member answers. */
export async function run(name: ActionName, operands: readonly string[], options: TicketOptions): Promise<number> {
  const site = siteAt(options.state)
  if ('wrong' in site) return refuse(site.wrong)
  try {
    const { answer, lines, done } = await actions[name](operands, options, site.ask)
    for (const line of options.json ? [JSON.stringify(answer)] : lines) process.stdout.write(`${line}\n`)
    return done ? 0 : 1
  } catch (error) {
    return fail((error as Error).message)
  }
}

function fail(message: string): number {
  process.stderr.write(`muster ticket: ${message}\n`)
  return 4
}
