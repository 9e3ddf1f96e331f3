import { rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { corosyncConf, Lab } from '../../lab/hosts/lab.ts'
import { recheckCluster } from '../../lab/hosts/recheck.ts'
import type { Stack } from '../../lab/hosts/stack.ts'
import { assertRechecked } from '../../lab/recheck.ts'
import { configuration } from '../failovers/faults.ts'
import { logging, save, withSyslog } from '../failovers/record.ts'
import { Cluster } from '../services/cluster.ts'
import { onFail, plays, verdicts } from './plays.ts'

/** The forms in which Pacemaker's last status is saved. */
export const statuses: Readonly<Record<string, readonly string[]>> = {
  'status.txt': ['crm_mon', '-1r'],
  'detailed.txt': ['crm_mon', '-1rfAR', '--fence-history=3'],
  'status.xml': ['crm_mon', '--output-as=xml'],
}

/** Plays a sequence on a new cluster. Saves the logs in FOLDER/HOST, and the last status in FOLDER. */
export async function record(name: string, stack: Stack, folder: string): Promise<void> {
  const lab = new Lab(path.join(folder, 'lab'), 3)
  try {
    lab.write('etc/corosync.conf', corosyncConf(lab.hosts, logging))
    const c = new Cluster(lab, withSyslog(stack))
    await c.up(configuration(onFail[name]))
    await c.active('db', c.last)
    await plays[name]?.(c)
    // The last results have yet to reach the logs.
    await sleep(5_000)
    for (const [file, [tool, ...flags]] of Object.entries(stack.kind === 'pacemaker' ? statuses : {}))
      writeFileSync(path.join(folder, file), (await c.first.run(`${stack.tools}/${tool}`, ...flags)).output)
    for (const host of lab.hosts) save(host, path.join(folder, host.name))
  } finally {
    await lab.close()
  }
  assertRechecked(await recheckCluster(lab.hosts, verdicts[name]))
  rmSync(lab.folder, { recursive: true })
}
