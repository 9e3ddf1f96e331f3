import { reloads } from './cfg-reload.ts'
import { shutdowns } from './cfg-shutdown.ts'
import { Twins } from './compare.ts'
import type { Conf } from './conf.ts'
import { compiled } from './cpg-probe.ts'
import type { Open, Scenario } from './scenario.ts'

const status = [
  ...['-s', '-sb', '-n', '-a 1', '-a 3', '-a 9'].map(flags => `corosync-cfgtool ${flags}`),
  ...['rings', 'status 1 1', 'status 2 1', 'status 9 1'].map(words => `/run/lab/cfg-probe ${words}`),
]
  .map(command => `${command}; echo "exit $?"`)
  .join('\n')

export const cfg: readonly Scenario[] = [
  ...reloads,
  { name: 'cfg_tool', run: open => tool(open, { links: 2 }) },
  { name: 'cfg_tool_plain', nightly: true, run: open => tool(open, { plain: true }) },
  { name: 'cfg_tool_udpu', nightly: true, run: open => tool(open, { transport: 'udpu' }) },
  ...shutdowns,
]

/** corosync-cfgtool prints the same on both, also with a link down and a node down. */
async function tool(open: Open, conf: Conf): Promise<void> {
  const twins = await Twins.open(open, 3, { conf })
  await twins.both(ring => compiled('cfg-probe', 'cfg', ring.lab.folder))
  const shows = async (pattern: RegExp): Promise<void> => {
    await twins.both(ring => ring.prints(ring.first, 'corosync-cfgtool -sb', pattern))
    await twins.same(1, status, undefined, 60)
  }
  await shows(/= n33$/)
  for (const flags of ['-R', '-L', '-k 9']) await twins.same(1, `corosync-cfgtool ${flags}`)
  await twins.same(1, 'echo "}" >>/etc/corosync/corosync.conf; corosync-cfgtool -R')
  await twins.both(ring => ring.configure(conf))

  if (conf.links === 2) {
    await twins.both(ring => ring.cutLink(ring.host(2), 1))
    await shows(/= n13$/)
  }

  await twins.same(1, 'corosync-cfgtool -k 3')
  await twins.both(async ring => {
    await ring.until('op3 is killed', () => !ring.last.runs(ring.daemonOf(ring.last)))
    await ring.formed(ring.others)
  })
  await shows(/= n31/)
  await twins.same(1, 'corosync-cfgtool -k 3')
}
