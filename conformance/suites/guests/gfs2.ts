import { setTimeout as sleep } from 'node:timers/promises'
import type { Guests } from '../../lab/guests/lab.ts'
import { cib, configure, journalOf, pairs, power, primitive, type Scenario } from './scenario.ts'

const log = '/srv/shared/log'

function clone(id: string, resources: readonly string[]): string {
  const meta = pairs(`${id}-meta`, { interleave: 'true' }, 'meta_attributes')
  return `<clone id="${id}-clone">${meta}<group id="${id}">${resources.join('')}</group></clone>`
}

/** GFS2 on a shared volume group, as in the manuals of RHEL and SLES. Pacemaker's own tools and DLM's fence agent are deleted. */
async function mountEverywhere(lab: Guests): Promise<void> {
  const fencing = ['interval="30s" on-fail="fence"']
  const locking = clone('locking', [
    primitive('dlm', 'ocf:pacemaker:controld', {}, fencing),
    primitive('lvmlockd', 'ocf:heartbeat:lvmlockd', {}, fencing),
  ])
  const volume = { vgname: 'vg', lvname: 'data', vg_access_mode: 'lvmlockd', activation_mode: 'shared' }
  const files = { device: '/dev/vg/data', directory: '/srv/shared', fstype: 'gfs2', options: 'noatime' }
  const storage = clone('storage', [
    primitive('volume', 'ocf:heartbeat:LVM-activate', volume, fencing),
    primitive('files', 'ocf:heartbeat:Filesystem', files, fencing),
  ])
  const options = { 'no-quorum-policy': 'freeze' }
  await lab.write('/etc/default/muster', 'MUSTER_OPTIONS="--corosync-ipc --cib /etc/muster/cib.xml"\n')
  await lab.write('/etc/lvm/lvmlocal.conf', 'global {\nuse_lvmlockd = 1\n}\n')
  await lab.each('muster tools install; rm /usr/sbin/*.distrib; mkdir -p /srv/shared')
  await configure(lab, cib([power, locking], [], options))
  await lab.each('systemctl start muster')
  for (const guest of lab.ids) await lab.prints(guest, journalOf(), /start of lvmlockd\S* done/)
  await lab.on(1, 'vgcreate --shared vg /dev/shared; lvcreate -y --activate sy -L 400M -n data vg')
  await lab.on(1, 'mkfs.gfs2 -q -O -K -p lock_dlm -t lab:data -j 3 -J 8 -r 64 /dev/vg/data; lvchange -an vg/data')
  const constraints = [
    '<rsc_order id="after" first="locking-clone" then="storage-clone"/>',
    '<rsc_colocation id="with" rsc="storage-clone" with-rsc="locking-clone" score="INFINITY"/>',
  ]
  await lab.write('/root/cib.xml', cib([power, locking, storage], constraints, options), [1])
  await lab.on(1, 'muster cib replace --force /root/cib.xml')
  for (const guest of lab.ids) await mounted(lab, guest)
}

function mounted(lab: Guests, guest: number): Promise<void> {
  return lab.prints(guest, 'grep gfs2 /proc/mounts', /\/srv\/shared/)
}

async function run(lab: Guests): Promise<string> {
  await mountEverywhere(lab)
  // g3 reports its writes to its console, which survives it.
  await lab.each(`setsid -f lab-store append ${log} >/run/written 2>&1 </dev/null`, [1, 2])
  const writeOnThird = () =>
    lab.on(
      3,
      `setsid -f sh -c 'lab-store append ${log} | while read -r n; do echo "$n" >/dev/kmsg; done' >/dev/null 2>&1 </dev/null`,
    )
  const written = async (): Promise<string[]> => (await lab.each('cat /run/written', [1, 2])).join('\n').split('\n')
  async function writesContinue(): Promise<void> {
    for (const guest of [1, 2]) {
      const count = async (): Promise<number> => Number(await lab.on(guest, 'wc -l </run/written'))
      const before = await count()
      await lab.until(`g${guest} can write`, async () => (await count()) >= before + 5)
    }
  }
  const powerCuts = (): string =>
    lab
      .read('journal')
      .match(/g\d(?= power off)/g)
      ?.join() ?? ''
  async function recovers(cuts: string): Promise<void> {
    await writesContinue()
    await mounted(lab, 3)
    await writeOnThird()
    await writesContinue()
    lab.expect(`the nodes that lost power are ${cuts}; they are ${powerCuts()}`, powerCuts() === cuts)
  }
  await writeOnThird()
  await writesContinue()

  lab.setSwitch('fence-fails', true)
  await lab.act('off', 3)
  await staysBlocked(lab)
  lab.setSwitch('fence-fails', false)
  await recovers('g3')

  lab.setSwitch('fence-fails', true)
  await lab.act('cut', 3)
  await staysBlocked(lab)
  await lab.act('heal')
  await lab.prints(1, 'journalctl -q -t dlm_controld', /stateful merge/)
  lab.setSwitch('fence-fails', false)
  await lab.until('g3 is fenced', () => powerCuts() === 'g3,g3')
  await recovers('g3,g3')

  // Here the fencing ends before DLM notices the loss.
  await lab.on(1, 'stonith_admin --reboot g3')
  await recovers('g3,g3,g3')

  await lab.each("kill $(pgrep -f '^/bin/bash /usr/sbin/lab-store'); sleep 2")
  const acknowledged = [...(await written()), ...(lab.read('3/console').match(/^g3-\d+/gm) ?? [])]
  const stored = new Set((await lab.on(3, `cat ${log}`)).split('\n'))
  const lost = acknowledged.filter(one => !stored.has(one))
  lab.expect(`no write has failed or is lost; these are: ${lost}`, lost.length === 0)
  await lab.on(
    1,
    'crm_resource -r files --meta -p target-role -v Stopped; crm_resource --wait; fsck.gfs2 -n /dev/vg/data',
  )
  return `${acknowledged.length} acknowledged writes, none lost`
}

/** While fencing fails, no journal is replayed and no lock changes hands: only the holder of the file's lock can write. */
async function staysBlocked(lab: Guests): Promise<void> {
  const [requests, replays] = [lab.fenced().length, recoveries(lab)]
  const counts = (): Promise<string[]> => lab.each('wc -l </run/written', [1, 2])
  await lab.until('fencing is tried', () => lab.fenced().length > requests)
  await sleep(5000)
  const before = await counts()
  await sleep(15_000)
  const writers = (await counts()).filter((count, i) => count !== before[i])
  lab.expect('DLM waits for fencing', writers.length <= 1 && recoveries(lab) === replays)
}

function recoveries(lab: Guests): number {
  return `${lab.read('1/console')}${lab.read('2/console')}`.match(/Trying to acquire journal lock/g)?.length ?? 0
}

export const gfs2: Scenario = { name: 'gfs2', guests: 3, run }
