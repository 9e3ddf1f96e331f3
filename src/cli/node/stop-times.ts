import { execFile } from 'node:child_process'
import { rm, writeFile } from 'node:fs/promises'
import { constants, setPriority } from 'node:os'
import path from 'node:path'
import type { Margin } from '../../advise/booth/acquire-after.ts'
import { shortText } from '../../report/status-text.ts'
import { gauge, printMetrics } from '../../runtime/control/metrics.ts'
import type { Service } from '../../runtime/daemon/service.ts'
import { mainProgram } from '../../runtime/resources/agents/shipped.ts'
import type { Cib } from '../../runtime/tickets/cib.ts'
import type { Member, ShortAcquireAfter } from '../../runtime/tickets/member.ts'

/** The wait before the first comparison and after one that has failed, and otherwise. */
const [soonMs, intervalMs] = [10_000, 60_000]
const checkTimeoutMs = 600_000

/** Compares `acquire-after` with the site's CIB, whenever that or the tickets have changed. */
export function stopTimes({ daemon, conf }: Member, cib: () => Cib, folder: string): Service {
  const closed = new AbortController()
  let compared: string | undefined
  let short: readonly ShortAcquireAfter[] = []
  let cancel = daemon.system.clock.after(soonMs, repeat)

  function repeat(): void {
    const next = (ms: number): void => {
      if (!closed.signal.aborted) cancel = daemon.system.clock.after(ms, repeat)
    }
    // The writes of the tickets report a cluster that does not answer.
    compare().then(
      () => next(intervalMs),
      () => next(compared === undefined ? soonMs : intervalMs),
    )
  }

  async function compare(): Promise<void> {
    const { file, tickets } = conf()
    const text = await cib().configuration?.()
    const subject = `${tickets.map(one => one.name)}\n${text}`
    if (text === undefined || subject === compared) return
    compared ??= ''
    const margins = await marginsOf(file, text, path.join(folder, 'site-cib.xml'), closed.signal)
    const before = short.map(one => one.ticket + shortText(one))
    compared = subject
    short = margins.flatMap(({ ticket, smallest }) => {
      // The file may have a value that takes effect only at a restart.
      const acquireAfter = tickets.find(one => one.name === ticket)?.acquireAfter
      return acquireAfter === undefined || acquireAfter >= (smallest ?? Number.POSITIVE_INFINITY)
        ? []
        : { ticket, acquireAfter, smallest }
    })
    for (const one of short.filter(one => !before.includes(one.ticket + shortText(one))))
      daemon.log('cib', `${one.ticket}: ${shortText(one)}`, 'warning')
  }

  return {
    status: () => (short.length > 0 ? { shortAcquireAfter: short } : undefined),
    metrics: () =>
      printMetrics([
        gauge(
          'muster_ticket_acquire_after_short',
          "Whether acquire-after is too short for this site's CIB. muster check booth.conf CIB shows why.",
          conf().tickets.map(({ name }) => [{ ticket: name }, Number(short.some(one => one.ticket === name))]),
        ),
      ]),
    close: () => {
      cancel()
      closed.abort()
    },
  }
}

/** Another process runs the scheduler, because a large CIB would delay the renewal of leases. */
async function marginsOf(
  boothConf: string,
  cib: string,
  file: string,
  signal: AbortSignal,
): Promise<readonly Margin[]> {
  try {
    await writeFile(file, cib, { mode: 0o600 })
    const output = await new Promise<string>(resolve => {
      const words = [mainProgram, 'check', '--json', path.resolve(boothConf), path.resolve(file)]
      const limits = { signal, timeout: checkTimeoutMs, maxBuffer: 2 ** 26 }
      const { pid } = execFile(process.execPath, words, limits, (_, stdout) => resolve(stdout))
      if (pid !== undefined) setPriority(pid, constants.priority.PRIORITY_LOW)
    })
    return (JSON.parse(output) as { booth: [{ margins: readonly Margin[] }] }).booth[0].margins
  } finally {
    await rm(file, { force: true })
  }
}
