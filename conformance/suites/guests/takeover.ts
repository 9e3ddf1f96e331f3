import type { Guests } from '../../lab/guests/lab.ts'
import { blocksOf } from '../installed/page.ts'
import { byMessage, prepareSbd, quorumDevice, startQnetd } from './sbd.ts'
import { cib, corosyncConf, follow, primitive, type Scenario } from './scenario.ts'

const nodes = [1, 2]
/** Debian's other defaults stay, among them the watchers for Pacemaker. */
const sbdSettings = 'SBD_DEVICE=/dev/sbd\nSBD_WATCHDOG_DEV=/dev/watchdog1\nSBD_MOVE_TO_ROOT_CGROUP=no'
const startedAt = 'stat -c %y /run/lab-agent.cheap'

/** g3 runs corosync-qnetd, and the resource starts on g2. */
async function startPacemaker(lab: Guests): Promise<void> {
  await startQnetd(lab)
  await prepareSbd(lab)
  await lab.write('/etc/corosync/corosync.conf', corosyncConf(nodes).replace('two_node: 1', quorumDevice), nodes)
  const resources = [
    primitive('sbd', 'stonith:fence_sbd', { devices: '/dev/sbd' }, []),
    primitive('cheap', 'ocf:lab:Cheap'),
  ]
  const prefer = '<rsc_location id="prefer" rsc="cheap" node="g2" score="1000"/>'
  await lab.write('/root/cib.xml', cib(resources, [prefer]), nodes)
  await lab.each(
    `echo '${sbdSettings}' >>/etc/default/sbd
    install -o hacluster -g haclient -m 600 /root/cib.xml /var/lib/pacemaker/cib/cib.xml
    systemctl -q enable sbd; systemctl -q enable --now corosync corosync-qdevice pacemaker`,
    nodes,
  )
  await lab.prints(2, 'crm_mon -1', /cheap.*Started g2/)
}

async function expectBoth(lab: Guests, stack: 'Muster' | 'Pacemaker'): Promise<void> {
  const sbd = stack === 'Muster' ? /^(?!.*(Pacemaker|corosync)).*watcher: \/dev\/sbd/s : /watcher: Pacemaker/
  for (const guest of nodes) {
    await lab.prints(guest, 'corosync-quorumtool -s', /Total votes: +3\n.*Quorate Qdevice/s)
    await lab.prints(guest, "pgrep -ax 'sbd|corosync'", sbd)
  }
}

async function run(lab: Guests): Promise<undefined> {
  await startPacemaker(lab)
  await expectBoth(lab, 'Pacemaker')
  async function undisturbed(stack: 'Muster' | 'Pacemaker', change: () => Promise<void>): Promise<void> {
    const before = await lab.on(2, startedAt)
    await change()
    await expectBoth(lab, stack)
    lab.expect(`the change to ${stack} restarts nothing`, (await lab.on(2, startedAt)) === before)
  }
  await undisturbed('Muster', () => follow(lab, blocksOf('install.md', 'From Pacemaker to Muster'), nodes))
  // The image has no crmsh, for which this installs a stand-in unit.
  await lab.each('touch /usr/sbin/crm; muster tools install; systemctl is-active pacemaker', nodes)

  // g1 needs the device's vote for quorum, and sbd to fence g2.
  await lab.each('sync', nodes)
  await lab.act('cut', 2)
  await lab.prints(1, startedAt, /^\d/)
  lab.expect('sbd has reset g2', byMessage.test(lab.read('2/console')))
  await lab.act('off', 2)
  await lab.act('heal')
  await lab.act('boot', 2)
  await lab.prints(2, startedAt, /^\d/)
  await lab.on(1, 'systemctl restart muster')
  for (const guest of nodes)
    await lab.prints(guest, 'systemctl stop pacemaker || systemctl is-active pacemaker', /^active$/m)
  await expectBoth(lab, 'Muster')

  const back = blocksOf('install.md', 'Back to Pacemaker')
  await undisturbed('Pacemaker', async () => {
    await follow(lab, back.slice(0, -1), nodes)
    await lab.prints(1, 'crm_mon -1', /Online: \[ g1 g2 \].*cheap[^\n]*Started g2/s)
    await follow(lab, back.slice(-1), nodes)
    await lab.on(1, 'crm_resource --wait')
  })
  lab.expect('g1 was never reset', !byMessage.test(lab.read('1/console')))
}

/** Runs "Take over from Pacemaker" in src/docs/install.md on a pair with sbd and a quorum device. */
export const takeover: Scenario = { name: 'takeover', guests: 3, run }
