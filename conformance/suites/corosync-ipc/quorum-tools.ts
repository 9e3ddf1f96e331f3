import { execFileSync } from 'node:child_process'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import type { Twins } from './compare.ts'
import type { Ring } from './ring.ts'

export const probe = '/run/lab/quorum-probe'

export function installProbe({ lab }: Ring): void {
  const source = path.join(packageRoot(), 'conformance/suites/corosync-ipc/quorum-probe.c')
  execFileSync('gcc', [source, '-lquorum', '-lvotequorum', '-o', path.join(lab.folder, 'quorum-probe')])
}

/** Without dates, and without the sequence of ring ids, which depends on how the nodes happened to meet. */
export function withoutTimes(text: string): string {
  return text.replace(/^Date: .*/gm, 'Date:').replace(/(Ring ID: +|ring )([0-9a-f]*)\.[0-9a-f]+/g, '$1$2.N')
}

const views = ['-s', '-l', '-s -p', '-s -H', '-s -i', '-l -H -i -a', '-l -o n']

/** Waits until both show this, then compares everything that shows quorum on the host. */
export async function sameQuorum(twins: Twins, id: number, shows: RegExp): Promise<void> {
  await twins.both(ring => ring.prints(ring.host(id), 'corosync-quorumtool -s', shows))
  const script = [...views.map(flags => `corosync-quorumtool ${flags}; echo "$?"`), `${probe} info 0 1 2 3 9`]
  await twins.same(id, script.join('\n'), withoutTimes, 20)
}

/** pcs takes a second of processor time to start. */
export async function samePcs(twins: Twins, id: number, shows = 'Total votes:'): Promise<void> {
  const output = await twins.same(id, 'pcs quorum status', withoutTimes)
  twins.muster.expect(`pcs quorum status shows ${shows}, not:\n${output}`, output.includes(shows))
}
