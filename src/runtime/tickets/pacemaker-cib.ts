import { type ChildProcess, spawn } from 'node:child_process'
import path from 'node:path'
import { canRun } from '../../../gen/ticket/candidacy.ts'
import { statusIsComplete } from '../../../gen/ticket/cib-writer.ts'
import { rec } from '../../core/value.ts'
import { propertySet } from '../../formats/cib/ticket-properties.ts'
import type { Clock } from '../host/clock.ts'
import type { Cib, Grant } from './cib.ts'
import { attributesOf, commandCib, marker, outputOf, queryTicket } from './command-cib.ts'

export interface PacemakerOptions {
  /** The name of the booth configuration. */
  readonly name: string
  /** Whether a grant is revoked at the end of its lease even if the member is dead. */
  readonly expiring: boolean
  readonly clock: Clock
}

/** Pacemaker ignores `expires`. This script outlives the member, and revokes the ticket unless the CIB has another lease by then. */
const expiryScript = `sleep "$3"
for attempt in $(seq 600); do
  if now=$("$1" -t "$2" -G expires -d none); then
    [ "$now" != "$4" ] || "$1" -t "$2" -r --force && exit
  fi
  sleep 1
done`

/** A Pacemaker cluster, through `crm_ticket` and the `cibadmin` and `crmadmin` beside it. */
export function pacemakerCib(command: string, { name, expiring, clock }: PacemakerOptions): Cib {
  const tool = (program: string, ...args: string[]): Promise<string> =>
    outputOf(path.join(path.dirname(command), program), args)
  const expiryProcesses = new Set<{ readonly ticket: string; readonly expires: number; readonly child: ChildProcess }>()

  function startExpiry(ticket: string, { until, expires }: Grant): void {
    if ([...expiryProcesses].some(one => one.ticket === ticket && one.expires === expires)) return
    const seconds = (Math.max(0, until - clock.now()) / 1000).toFixed(3)
    const args = ['-c', expiryScript, 'ticket-expiry', command, ticket, seconds, String(expires)]
    const one = { ticket, expires, child: spawn('/bin/sh', args, { detached: true, stdio: 'ignore' }) }
    for (const event of ['exit', 'error']) one.child.on(event, () => expiryProcesses.delete(one))
    if (one.child.pid === undefined) throw new Error('the process that expires the ticket cannot be started')
    one.child.unref()
    expiryProcesses.add(one)
  }

  function cancelExpiry(ticket: string, { state, expires }: Grant): void {
    for (const one of expiryProcesses) {
      if (one.ticket !== ticket || (state !== 'revoked' && one.expires === expires)) continue
      expiryProcesses.delete(one)
      process.kill(-(one.child.pid as number))
    }
  }

  const inFile = Boolean(process.env.CIB_file)
  // The scheduler is loaded only by a site that needs it.
  const status = () => import('./pacemaker-status.ts')

  /** The state of the DC's controller, such as S_IDLE. With `CIB_file` there is none. */
  async function dcState(): Promise<string | null> {
    if (inFile) return null
    const coordinator = (await tool('crmadmin', '--dc_lookup', '--timeout', '2000')).trim().split(/\s/).at(-1) ?? ''
    return /\bS_[A-Z_]+\b/.exec(await tool('crmadmin', '--status', coordinator))?.[0] ?? ''
  }

  async function ringChangeMs(): Promise<number> {
    const keys = ['token', 'consensus'].map(name => `runtime.config.totem.${name}`)
    const values = [...(await outputOf('corosync-cmapctl', ['-g', ...keys])).matchAll(/= (\d+)$/gm)]
    return values.reduce((sum, [, ms]) => sum + Number(ms), 0)
  }

  return {
    ...commandCib(command, name),
    survey: async () => {
      const { surveyOf, needsIn } = await status()
      const xml = await tool('cibadmin', '--query')
      const survey = surveyOf(xml, clock.wall(), inFile)
      const isRing = survey.partition.configured.size > 1 && !inFile
      const needs = needsIn(xml, clock.wall(), isRing ? await ringChangeMs() : 0)
      const measured = { needs, epoch: 0, isIdle: true, outlivesMember: isRing }
      return canRun(survey.partition) ? { ...survey, measured } : survey
    },
    store: (property, value) =>
      tool('crm_attribute', '--type', 'crm_config', '--set-name', propertySet, '--name', property, '--update', value),
    write: async (ticket, grant) => {
      const before = await queryTicket(command, ticket)
      if (grant.sparesHandGrant && before.granted === 'true' && before.expires === undefined)
        return rec({ kind: 'GrantedByHand' as const })
      const flags = flagsOf(grant, before)
      if (grant.state !== 'revoked' && grant.until <= clock.now()) throw new Error('the lease has expired')
      if (expiring && grant.state !== 'revoked' && Number.isFinite(grant.until)) startExpiry(ticket, grant)
      // Even a write that changes nothing can abort the transition, so that the DC is never idle.
      if (flags.length > 0 || before.expires !== String(grant.expires))
        await outputOf(command, ['-t', ticket, ...flags, ...attributesOf(grant, name)])
      cancelExpiry(ticket, grant)
      const state = grant.awaited ? await dcState() : ''
      const stopped =
        statusIsComplete(state) && (await status()).hasStopped(await tool('cibadmin', '--query'), ticket, clock.wall())
      return rec({ kind: 'PacemakerWrote' as const, dcState: state, stopped })
    },
  }
}

/** The flags of `crm_ticket` that change the `ticket_state` from `before` to the state of the grant. */
function flagsOf({ state }: Grant, before: Readonly<Record<string, string>>): string[] {
  if (state === 'standby') return before.standby === 'true' ? [] : ['--standby', '-S', marker, '-vtrue']
  const granted = state === 'granted'
  return [
    ...(before.granted === String(granted) ? [] : [granted ? '-g' : '-r']),
    ...(before[marker] === 'true' ? ['--activate', '-S', marker, '-vfalse'] : []),
  ]
}
