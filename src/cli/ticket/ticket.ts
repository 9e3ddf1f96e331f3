import { refuse } from '../shared/refuse.ts'
import type { Action, TicketOptions } from './action.ts'
import { forceMembers, grant, list, release, revoke, unmanage } from './ownership.ts'
import { replicate } from './replicate.ts'
import { attribute, bid } from './settings.ts'
import { siteAt } from './site.ts'

const actions: Readonly<Record<string, Action>> = {
  list,
  grant,
  revoke,
  release,
  unmanage,
  bid,
  attribute,
  replicate,
  'force-members': forceMembers,
}

/** `--immediate` is exempt, because earlier releases accept it with any action. */
const ownFlags = Object.values(actions)
  .flatMap(one => one.flags ?? [])
  .filter(flag => flag !== 'immediate')

/** `muster ticket`: runs one action. Exit codes: 0 done, 1 refused or pending, 4 misuse or no member answers. */
export async function run(name: string, operands: readonly string[], options: TicketOptions): Promise<number> {
  const action = Object.hasOwn(actions, name) ? actions[name] : undefined
  if (!action) return fail(`unknown action ${name}; expected one of ${Object.keys(actions).join(', ')}`)
  const expected = action.operands.match(/\S+/g) ?? []
  if (operands.length > expected.length || operands.length < expected.filter(one => !one.startsWith('[')).length)
    return fail(`${name} takes ${action.operands || 'no ticket'}`)
  const stray = ownFlags.find(flag => flag in options && !action.flags?.includes(flag))
  if (stray)
    return fail(`${name} takes no --${stray.replace(/[A-Z]/, letter => `-${letter.toLowerCase()}`)}; nothing was done`)
  const site = siteAt(options.state)
  if ('wrong' in site) return refuse(site.wrong)
  try {
    const { answer, lines, done } = await action.run(operands, options, site.ask)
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
