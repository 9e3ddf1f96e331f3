import { execFile } from 'node:child_process'
import { rec } from '../../core/value.ts'
import { limits, readXml } from '../../formats/cib/xml.ts'
import type { Cib, Grant } from './cib.ts'
import { witnessCommand } from './observed.ts'

const timeoutMs = 20_000
/** The exit codes of crm_ticket for an unknown ticket, in Pacemaker 1 and 2. */
const noSuchTicket: readonly unknown[] = [6, 105]

/** This attribute distinguishes the standby of a handover from an operator's standby, which must not be cleared. */
export const marker = 'muster-handover'
const reserved = ['id', 'granted', 'standby', 'last-granted', 'owner', 'expires', 'term', 'booth-cfg-name', marker]

/** A CIB behind any command that accepts the arguments which boothd gives to `crm_ticket`. `name` names the booth configuration. */
export function commandCib(command: string, name: string): Cib {
  return {
    read: async ticket => {
      const { granted, term, expires } = await queryTicket(command, ticket)
      return granted === 'true' ? { term: count(term, 2 ** 31), expires: count(expires, 2 ** 40) } : undefined
    },
    attributes: async ticket =>
      Object.entries(await queryTicket(command, ticket)).filter(([key]) => !reserved.includes(key)),
    setAttribute: async (ticket, key, value) => {
      // An attribute named `granted` must not grant the ticket.
      if (reserved.includes(key) || !/^[A-Za-z_][\w.-]*$/.test(key)) return
      await outputOf(command, [
        '-t',
        ticket,
        ...(value === undefined ? ['-D', key] : ['-S', key, `--attr-value=${value}`]),
      ])
    },
    write: async (ticket, grant) => {
      await outputOf(command, ['-t', ticket, grant.state === 'granted' ? '-g' : '-r', ...attributesOf(grant, name)])
      return rec({ kind: 'CommandWrote' as const })
    },
  }
}

export function attributesOf({ owner, term, expires }: Grant, name: string): string[] {
  const attributes = { owner: owner ?? 0, expires, term, 'booth-cfg-name': name }
  return ['--force', ...Object.entries(attributes).flatMap(([key, value]) => ['-S', key, `-v${value}`])]
}

/** The attributes of the ticket's `ticket_state`. */
export async function queryTicket(command: string, ticket: string): Promise<Readonly<Record<string, string>>> {
  const text = await outputOf(command, ['-t', ticket, '-q'], noSuchTicket)
  const at = text.indexOf('<ticket_state')
  return (at < 0 ? undefined : readXml(text.slice(at), command).root?.attributes) ?? {}
}

/** Rejects with the first line of stderr, unless the exit code is 0 or `accepted`. */
export function outputOf(command: string, args: readonly string[], accepted: readonly unknown[] = []): Promise<string> {
  const options = { timeout: timeoutMs, killSignal: 'SIGKILL', maxBuffer: limits.characters } as const
  witnessCommand(args)
  return new Promise((resolve, reject) => {
    execFile(command, args, options, (error, stdout, stderr) => {
      if (!error || accepted.includes(error.code)) resolve(stdout)
      else reject(new Error(stderr.trim().split('\n')[0] || `${command} failed (${error.code ?? error.signal})`))
    })
  })
}

function count(text: string | undefined, limit: number): number {
  const value = Number(text)
  return Number.isInteger(value) && value > 0 && value < limit ? value : 0
}
