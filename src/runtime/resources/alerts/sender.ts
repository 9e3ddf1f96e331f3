import path from 'node:path'
import { concealing, isSecretName, isWebhook } from '../../../formats/cib/secrets.ts'
import { limitConcurrency } from '../actions/concurrency-limit.ts'
import { baseEnvironment } from '../agents/environment.ts'
import { type AgentSystem, type RunControl, runProgram } from '../agents/program.ts'
import { resultOf } from '../agents/results.ts'
import { systemPath } from '../agents/run.ts'
import { realAgents } from '../agents/system.ts'
import type { Alert } from './configured.ts'
import type { AlertEvent } from './events.ts'

/** Runs alert agents. Nothing in the cluster waits for them, and their failures are only logged. */
export interface AlertSender {
  readonly send: (alerts: readonly Alert[], event: AlertEvent) => void
  /** Calls each alert, whatever it selects, and returns the failures. */
  readonly test: (alerts: readonly Alert[], event: AlertEvent) => Promise<string[]>
  /** Waits up to `closeGraceMs` for the pending alerts, and cancels the rest. */
  readonly close: () => Promise<void>
}

/** The Pacemaker release whose variables are provided. Alert agents refuse to run without a version. */
const version = '2.1.5'
const maxConcurrent = 4
const maxPending = 1_000
const closeGraceMs = 2_000

export function createAlertSender(
  log: (text: string) => void,
  run = runProgram,
  system: AgentSystem = realAgents,
): AlertSender {
  const withSlot = limitConcurrency(maxConcurrent)
  const closing = new AbortController()
  const pending = new Set<Promise<void>>()
  // An alert agent runs as another user, so it gets no credentials that are meant for a fence agent.
  const site = Object.entries(system.siteVariables?.() ?? {}).filter(([name]) => !isSecretName(name))
  const baseEnv = baseEnvironment(Object.fromEntries(site), systemPath)
  let sequence = 0

  /** `timestamp-format` is defined as that of date(1). */
  async function timestamp(at: number, format: string, control: RunControl): Promise<string> {
    const outcome = await run(
      { file: 'date', args: ['-d', `@${(at / 1000).toFixed(3)}`, `+${format}`], env: baseEnv },
      control,
    )
    return outcome.kind === 'exited' && outcome.code === 0
      ? outcome.output.replace(/\n$/, '')
      : new Date(at).toISOString()
  }

  /** Returns the failure, if there is one. */
  async function call(alert: Alert, event: AlertEvent, at: number): Promise<string | undefined> {
    if (!path.isAbsolute(alert.path)) return `${alert.id}: its path "${alert.path}" is not absolute`
    const control = {
      system,
      until: system.clock.now() + alert.timeout,
      signal: closing.signal,
      holds: () => undefined,
    }
    const fields = {
      ...event,
      ...(alert.recipient !== undefined && { recipient: alert.recipient }),
      version,
      timestamp: await timestamp(at, alert.timestampFormat, control),
      timestamp_epoch: Math.floor(at / 1000),
      timestamp_usec: (at % 1000) * 1000,
    }
    const variables = Object.entries(fields).map(([name, value]) => [`CRM_alert_${name}`, String(value)])
    const env = { ...baseEnv, ...Object.fromEntries([...alert.environment, ...variables]) }
    const { recipient = '' } = alert
    const conceal = concealing([
      ...[...alert.environment, ['recipient', recipient] as const].map(
        ([name, value]) => [isWebhook(value) ? 'webhook' : name, value] as const,
      ),
      [env.CRM_alert_attribute_name ?? '', env.CRM_alert_attribute_value ?? ''],
    ])
    const outcome = await run(
      { file: alert.path, args: [], env, account: system.alertAccount?.() },
      { ...control, conceal },
    )
    const { code, reason } = resultOf(outcome, alert.path, alert.timeout, exit => exit)
    return code === 0 ? undefined : `${alert.id}: ${reason ?? `${alert.path} failed with ${code}`}`
  }

  return {
    send: (alerts, event) => {
      const at = system.clock.wall()
      for (const alert of alerts.filter(one => one.selects(event))) {
        const numbered = { ...event, node_sequence: ++sequence }
        if (pending.size >= maxPending) {
          log(`${alert.id}: an event is dropped, since ${maxPending} are waiting`)
          continue
        }
        const sent = withSlot(() => call(alert, numbered, at))
          .then(failure => void (failure && log(failure)))
          .catch((error: Error) => log(`${alert.id}: it was not called: ${error.message}`))
          .finally(() => pending.delete(sent))
        pending.add(sent)
      }
    },
    test: async (alerts, event) => {
      const calls = alerts.map(alert =>
        withSlot(() => call(alert, { ...event, node_sequence: ++sequence }, system.clock.wall())),
      )
      return (await Promise.all(calls)).flatMap(failure => failure ?? [])
    },
    close: async () => {
      const cancel = system.clock.after(closeGraceMs, () => closing.abort())
      await Promise.all(pending)
      cancel()
    },
  }
}
