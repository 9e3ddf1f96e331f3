import { witness } from '../services/cib.ts'
import { Twins } from './compare.ts'
import { compiled } from './cpg-probe.ts'
import type { Ring } from './ring.ts'
import type { Open, Scenario } from './scenario.ts'

const probe = '/run/lab/cfg-probe'

export const shutdowns: readonly Scenario[] = [
  { name: 'cfg_veto', run: open => withTrackers(open, [[['yes', 'no'], 'corosync-cfgtool -H', 'stays'], forced]) },
  { name: 'cfg_shutdowns', nightly: true, run: open => withTrackers(open, rounds) },
  { name: 'cfg_resources', nightly: true, run: withResources },
]

type Round = readonly [trackers: readonly string[], script: string, daemon: 'stays' | 'exits']

const forced: Round = [['no'], 'corosync-cfgtool -H --force', 'exits']
const timeout = (ms: number): string => `corosync-cmapctl -s cfg.shutdown_timeout u32 ${ms}`
const rounds: readonly Round[] = [
  [[], `${probe} reply`, 'stays'],
  [['silent'], `s=$(date +%s); corosync-cfgtool -H; [ $(($(date +%s) - s)) -ge 5 ]`, 'stays'],
  [['silent'], `${timeout(60_000)}; timeout 4 corosync-cfgtool -H & sleep 2; ${probe} shutdown 0; wait`, 'stays'],
  [['silent'], `${timeout(500)}; timeout 4 corosync-cfgtool -H --force`, 'exits'],
  [['yes', 'die'], 'corosync-cfgtool -H', 'exits'],
  [['no'], `${probe} shutdown 2`, 'exits'],
  [[], 'corosync-cfgtool -H', 'exits'],
]

/** The operator and the trackers see the same on both. */
async function withTrackers(open: Open, all: readonly Round[]): Promise<void> {
  const twins = await Twins.open(open, 1)
  await twins.both(ring => compiled('cfg-probe', 'cfg', ring.lab.folder))
  for (const [round, [trackers, script, daemon]] of all.entries()) {
    const names = trackers.map(manner => `${manner}${round}`)
    await twins.both(async ring => {
      if (!runs(ring)) await ring.start(ring.first)
      await ring.formed([ring.first])
      for (const [i, name] of names.entries()) {
        await ring.first.daemon(name, probe, 'track', trackers[i] as string)
        await ring.until(`${name} tracks`, () => ring.first.log(`${name}.log`).includes('tracking: 1'))
      }
    })
    await twins.same(1, script)
    await twins.both(ring =>
      daemon === 'exits'
        ? ring.until('the daemon exits', () => !runs(ring))
        : ring.stays('it runs', () => runs(ring), 1),
    )
    for (const name of names) await twins.same(1, `cat /var/log/${name}.log`, undefined, 10)
    await twins.both(async ring => {
      for (const name of names) if (ring.first.runs(name)) await ring.first.signal(name, 'KILL')
    })
  }
}

function runs(ring: Ring): boolean {
  return ring.first.runs(ring.daemonOf(ring.first))
}

/** A killed node is fenced before its resource moves; one that is shut down stops it first. */
async function withResources(open: Open): Promise<void> {
  const cib = { resources: [witness('job')], prefers: { job: 3 } }
  const ring = await open({ hosts: ['muster', 'muster', 'muster'], cib })
  await ring.active('job', ring.last)
  await ring.idle()
  await ring.sh(ring.first, 'corosync-cfgtool -k 3')
  await ring.fenced(ring.last)
  ring.expect('op3 logs that it leaves resources', ring.last.log('muster.log').includes('resources are not stopped'))
  await ring.active('job', ...ring.others)
  await ring.start(ring.last)
  await ring.idle()

  const owner = ring.others.find(host => ring.isActive('job', host)) ?? ring.last
  await ring.sh(owner, 'corosync-cfgtool -H --force; corosync-cfgtool -H --force')
  await ring.until(`${owner.name} shuts down`, () => !owner.runs('muster'))
  await ring.active('job', ...ring.hosts.filter(host => host !== owner))
  ring.expect(`${owner.name} has stopped the resource`, !ring.isActive('job', owner))
  ring.expect(`${owner.name} is not fenced`, !ring.lab.power.fenced.has(owner.name))
  const twice = ring.lab.samples.some(({ active }) => (active.job?.length ?? 0) > 1)
  ring.expect('the resource was never active twice', !twice)
}
