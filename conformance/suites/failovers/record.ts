import { cpSync, existsSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Host } from '../../lab/hosts/host.ts'
import { recheckCluster } from '../../lab/hosts/recheck.ts'
import type { Stack } from '../../lab/hosts/stack.ts'
import { assertRechecked } from '../../lab/recheck.ts'
import { faults, loggingCluster, setUp } from '../recording/faults.ts'
import { recordScene } from '../recording/recorder.ts'

/** After these faults, every tool that makes support archives is run. */
export const withAllReports: readonly string[] = ['hanging-stop', 'standby']

/** Where Debian's package sosreport is unpacked, if it is not installed. */
const sos = process.env.MUSTER_SOS ?? ''

/** Each leaves one tarball in the current folder. They run inside the host, and so collect its /var and its /etc/corosync. */
const collectors: Readonly<Record<string, string>> = {
  '/usr/sbin/crm_report': 'crm_report --single-node --from "$1" $PWD/crm_report',
  '/usr/sbin/crm': 'mkdir -p /var/log/crmsh /var/cache/crm; crm report -S -f "$1" $PWD/crm-report',
  [`${sos}/usr/bin/sos`]: `: >/run/sos.conf; PYTHONPATH="$2/usr/lib/python3/dist-packages" python3 "$2/usr/bin/sos" report --batch \\
    --config-file /run/sos.conf --tmp-dir $PWD --only-plugins pacemaker,corosync,logs`,
}

/** Collects a host's support archives in /var/log/reports: crm_report's, or those of all tools that are installed. */
async function collect(host: Host, since: Date, which: 'first' | 'all'): Promise<void> {
  const from = since.toISOString().replace('T', ' ').slice(0, 19)
  const scripts = Object.entries(collectors).flatMap(([program, script]) => (existsSync(program) ? script : []))
  // Not in /var/log from the start, where the next tool would search them for logs.
  for (const script of which === 'all' ? scripts : scripts.slice(0, 1))
    await host.shell(`mkdir -p /run/reports; cd /run/reports; ${script}`, from, sos)
  await host.shell('mkdir /var/log/reports; cp /run/reports/*.tar.*z /run/reports/*.tar.bz2 /var/log/reports || :')
}

/** Seconds without each resource, as the observer outside the cluster saw them. */
export type Observed = Readonly<Record<string, number | undefined>>

/**
 * Injects a fault into a new cluster in FOLDER/lab, and saves what an operator would have: FOLDER/HOST/ with the system log and the
 * stack's own logs, FOLDER/observed.json, and of Pacemaker the support archives of a node that survived.
 */
export async function record(fault: string, stack: Stack, folder: string): Promise<void> {
  const c = loggingCluster(stack, folder)
  const since = new Date(Date.now() - 60_000)
  await recordScene({
    lab: c.lab,
    setUp: () => setUp(c),
    fault: async () => faults[fault]?.(c),
    collect: async (recorder, downOf) => {
      const survivor = c.hosts.find(host => c.runsStack(host)) ?? c.first
      if (!['failing-device', 'quorum-loss'].includes(fault))
        await c.reports(survivor, 'that it is idle', now => now.idle)
      else await c.stays('no node is fenced', () => c.lab.power.fenced.size === 0, 2)
      const observed: Observed = { nginx: downOf('nginx'), db: downOf('db') }
      writeFileSync(path.join(folder, 'observed.json'), JSON.stringify(observed))
      recorder.saveLogs(folder)
      recorder.saveFolder('pacemaker/pengine', folder, 'pengine')
      if (stack.kind !== 'pacemaker') return
      await collect(survivor, since, withAllReports.includes(fault) ? 'all' : 'first')
      cpSync(survivor.disk('log/reports'), folder, { recursive: true })
    },
  })
  assertRechecked(await recheckCluster(c.hosts))
}
