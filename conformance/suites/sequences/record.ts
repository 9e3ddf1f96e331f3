import { rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { recheckCluster } from '../../lab/hosts/recheck.ts'
import type { Stack } from '../../lab/hosts/stack.ts'
import { assertRechecked } from '../../lab/recheck.ts'
import { configuration, loggingCluster, setUp } from '../recording/faults.ts'
import { recordScene } from '../recording/recorder.ts'
import { onFail, plays, verdicts } from './plays.ts'

/** The forms in which Pacemaker's last status is saved. */
export const statuses: Readonly<Record<string, readonly string[]>> = {
  'status.txt': ['crm_mon', '-1r'],
  'detailed.txt': ['crm_mon', '-1rfAR', '--fence-history=3'],
  'status.xml': ['crm_mon', '--output-as=xml'],
}

/** Plays a sequence on a new cluster. Saves the logs in FOLDER/HOST, and the last status in FOLDER. */
export async function record(name: string, stack: Stack, folder: string): Promise<void> {
  const c = loggingCluster(stack, folder)
  await recordScene({
    lab: c.lab,
    setUp: () => setUp(c, configuration(onFail[name])),
    fault: async () => plays[name]?.(c),
    collect: async recorder => {
      // The last results have yet to reach the logs.
      await sleep(5_000)
      for (const [file, [tool, ...flags]] of Object.entries(stack.kind === 'pacemaker' ? statuses : {}))
        writeFileSync(path.join(folder, file), (await c.first.run(`${stack.tools}/${tool}`, ...flags)).output)
      recorder.saveLogs(folder)
      recorder.saveFolder('pacemaker/pengine', folder, 'pengine')
    },
  })
  assertRechecked(await recheckCluster(c.hosts, verdicts[name]))
  rmSync(c.lab.folder, { recursive: true })
}
