import type { Cluster } from '../services/cluster.ts'
import type { Scenario } from '../services/scenario.ts'
import { Shell } from './shell.ts'

/** The commands of the manual's page on pcs. The observer sees a Dummy by the name of its state file. */
export const pcs: Scenario = {
  name: 'pcs',
  nodes: [3],
  async run(c) {
    const shell = new Shell(c)
    await shell.open()
    for (const part of [configure, place, repair, remove, fence]) await part(c, shell)
    await shell.close()
    return { fenced: [c.host(2)], remark: `${shell.commands} commands` }
  },
}

async function configure(c: Cluster, shell: Shell): Promise<void> {
  await shell.run('pcs status', /partition with quorum/, /Online: \[ op1 op2 op3 \]/, /upper\t.*Started op3/)
  await shell.run(
    'pcs status --full',
    /Stack: corosync/,
    /version 2\.1\.5-muster/,
    /op1 \(1\): online, feature set 3\.16\.1/,
  )
  await shell.run('pcs resource debug-monitor upper || true', /Operation force-check for upper/)
  await shell.run('pcs resource status both', /lower\t.*Started op3/)
  await shell.run('pcs resource create new ocf:pacemaker:Dummy state=/run/witness/draft --wait', /is running on node/)
  await c.active('draft')
  await shell.run('pcs resource update new state=/run/witness/new')
  await c.active('new')
  await shell.stopped('draft')
  await shell.run('pcs resource config new', /state=\/run\/witness\/new/)
  await shell.run('pcs resource disable new --wait', /is not running/)
  await shell.stopped('new')
  await shell.run('pcs resource enable new')
  await c.active('new')
  await shell.run('pcs resource meta new target-role=Stopped')
  await shell.stopped('new')
  await shell.run('pcs cluster cib a.xml; cp a.xml b.xml; pcs -f b.xml resource enable new')
  await c.idle()
  c.expect('a change of a file does not reach the cluster', !c.isActive('new'))
  await shell.run('pcs cluster cib-push b.xml diff-against=a.xml')
  await c.active('new')
  await shell.fails('pcs cluster cib-push a.xml', /older|stale version/)
  await shell.run('pcs constraint colocation add new with both INFINITY')
  await c.active('new', c.last)
}

async function place(c: Cluster, shell: Shell): Promise<void> {
  await shell.run('pcs resource move both op1', /resource 'both' is running on node 'op1'/)
  await c.active('new', c.first)
  await shell.run('pcs resource ban both op1')
  await c.active('upper', c.last)
  await shell.run('pcs resource clear both')
  await shell.run('pcs constraint location both prefers op1')
  await c.active('upper', c.first)
  await shell.run('pcs resource ban both op1 lifetime=PT10S')
  await c.active('upper', c.last)
  await c.active('upper', c.first)
  await shell.run('pcs resource clear both --expired', /cli-ban-both-on-op1/)
  await shell.run('pcs node standby op1')
  await c.active('upper', c.last)
  await shell.run('pcs node unstandby op1')
  await c.active('upper', c.first)
}

async function repair(c: Cluster, shell: Shell): Promise<void> {
  const starts = shell.calls(c.first, 'lower', 'start')
  await shell.run('pcs resource restart both', /successfully restarted/)
  c.expect('the group has started once more', shell.calls(c.first, 'lower', 'start') === starts + 1)
  await shell.run('pcs constraint location old prefers op2')
  await shell.breakOld()
  await shell.run('pcs status', /old start on op2 returned 'error' \(the disk is full\)/)
  await shell.run('pcs resource failcount show old --full', /monitor 2000ms: 1/, /start 0ms: INFINITY/)
  await shell.run('pcs resource cleanup old')
  await c.active('old', c.host(2))
  await shell.run('pcs property set stop-all-resources=true')
  await shell.stopped('lower')
  await shell.run('pcs property unset stop-all-resources')
  await c.active('new')
  await shell.run('pcs node utilization op1 cpu=4; pcs node utilization', /cpu=4/)
  await shell.run(
    'pcs config checkpoint view $(pcs config checkpoint | tail -n 1 | grep -o "[0-9]*" | head -n 1)',
    /Resource: new/,
  )
}

async function remove(c: Cluster, shell: Shell): Promise<void> {
  await shell.run('pcs resource delete new')
  await shell.stopped('new')
  await shell.run('pcs resource delete both')
  await shell.stopped('lower')
  const listed = await shell.run('pcs resource status', /old\t/)
  c.expect('the deleted resources are gone', !/new|both|lower/.test(listed))
  await shell.run('pcs cluster verify --full')
}

async function fence(c: Cluster, shell: Shell): Promise<void> {
  await shell.run('pcs stonith fence op2')
  c.expect('op2 is off when the command returns', !c.host(2).powered)
  await shell.run('pcs stonith history', /reboot of op2 successful/)
  await shell.run('pcs status --full', /Fencing History:\n.*reboot of op2/)
  await c.start(c.host(2))
  await c.active('old', c.host(2))
  await c.idle()
  c.lab.power.unreachableFrom = c.hosts
  const requests = c.lab.power.requests.length
  await c.powerOff(c.host(2))
  await c.until('fencing fails', () => c.lab.power.requests.length > requests + 1)
  c.expect('nothing is recovered before the confirmation', !c.isActive('old'))
  await shell.run('pcs stonith confirm op2 --force')
  await c.active('old')
}
