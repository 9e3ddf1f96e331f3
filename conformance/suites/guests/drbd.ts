import { spawn } from 'node:child_process'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { packageRoot } from '../../../src/spec-loader/project.ts'
import type { Guests } from '../../lab/guests/lab.ts'
import { blocksOf } from '../installed/page.ts'
import {
  address,
  cib,
  configure,
  expectFenced,
  pairs,
  power,
  primitive,
  type Scenario,
  serviceAddress,
} from './scenario.ts'

const nodes = [1, 2]
const port = 7789
const data = '/srv/data/log'

const handlers = {
  constraint: 'fence-peer /usr/lib/drbd/crm-fence-peer.sh; after-resync-target /usr/lib/drbd/crm-unfence-peer.sh;',
  stonith: 'fence-peer /usr/lib/drbd/stonith_admin-fence-peer.sh;',
}

/** DRBD notices a loss before the ring does, so its handler runs while a dead peer still is a member. */
function resourceFile(handler: string): string {
  return `resource r0 {
  device /dev/drbd0; disk /dev/own; meta-disk internal;
  net { protocol C; ping-timeout 30; timeout 50; ping-int 6; connect-int 6; }
  disk { fencing resource-and-stonith; }
  handlers { ${handler} }
  on g1 { address 10.78.0.1:${port}; }
  on g2 { address 10.78.0.2:${port}; }
}\n`
}

/** Starts a group of a file system and these resources on DRBD, with g1 as the primary. Pacemaker's own tools are deleted. */
async function startOnDrbd(lab: Guests, services: readonly string[], handler = handlers.constraint): Promise<void> {
  await lab.write('/etc/drbd.d/r0.res', resourceFile(handler), nodes)
  await lab.each('muster tools install; rm /usr/sbin/*.distrib; mkdir -p /srv/data', nodes)
  await lab.each('drbdadm create-md --force r0; drbdadm up r0; drbdadm wait-connect r0', nodes)
  await lab.on(1, 'drbdadm new-current-uuid --clear-bitmap r0/0; drbdadm primary r0; mkfs.ext4 -q /dev/drbd0')
  await lab.prints(1, 'drbdadm secondary r0 && echo done', /^done$/)
  await lab.each('drbdadm down r0', nodes)
  const monitors = ['interval="19s" role="Promoted"', 'interval="21s" role="Unpromoted"']
  const disk = primitive('disk', 'ocf:linbit:drbd', { drbd_resource: 'r0' }, monitors)
  const meta = pairs('replica-meta', { promotable: 'true', notify: 'true', 'clone-max': 2 }, 'meta_attributes')
  const files = primitive('files', 'ocf:heartbeat:Filesystem', {
    device: '/dev/drbd0',
    directory: '/srv/data',
    fstype: 'ext4',
  })
  const constraints = [
    '<rsc_colocation id="with" rsc="site" with-rsc="replica" with-rsc-role="Promoted" score="INFINITY"/>',
    '<rsc_order id="after" first="replica" first-action="promote" then="site" then-action="start"/>',
    '<rsc_location id="prefer" rsc="site" node="g1" score="50"/>',
  ]
  const site = `<group id="site">${files}${services.join('')}${address}</group>`
  await configure(lab, cib([power, `<clone id="replica">${meta}${disk}</clone>`, site], constraints), nodes)
  await lab.each('systemctl start muster', nodes)
  await inSync(lab)
}

async function inSync(lab: Guests): Promise<void> {
  for (const guest of nodes)
    await lab.prints(guest, 'cat /proc/drbd', /cs:Connected ro:\S*Primary\S* ds:UpToDate\/UpToDate/)
  await lab.prints(1, 'crm_resource --wait; cibadmin -Q -o constraints | grep -c drbd-fence', /^0$/)
}

/** The guests whose kernel has last logged the role Primary, and which have power. */
function primaries(lab: Guests): number[] {
  const power = (guest: number) =>
    lab
      .read('journal')
      .match(new RegExp(`g${guest} power \\w+`, 'g'))
      ?.at(-1)
  const role = (guest: number) =>
    lab
      .read(`${guest}/console`)
      .match(/role\( \w+ -> \w+|^power on/gm)
      ?.at(-1)
  return nodes.filter(guest => power(guest)?.endsWith('on') && role(guest)?.endsWith('Primary'))
}

/** Waits until a guest is the only primary, and the client has had further writes acknowledged. */
type Serves = (guest: number) => Promise<void>

/** Runs faults under a client outside the guests, while an observer reads their kernels' consoles. */
async function underWrites(
  lab: Guests,
  faults: (serves: Serves) => Promise<void>,
  { handler = handlers.constraint, splitBrain = false } = {},
): Promise<string> {
  await lab.write(
    '/etc/systemd/system/store.service',
    `[Service]\nExecStart=lab-store serve ${data}\nSuccessExitStatus=143\n`,
  )
  await startOnDrbd(lab, [primitive('store', 'systemd:store')], handler)
  const script = path.join(packageRoot(), 'conformance/lab/guests/files/lab-store')
  const [program = '', ...args] = lab.commandLine('switch', script, 'send', serviceAddress)
  let output = ''
  // The lab ends the client, with every other process on its bridge.
  spawn(program, args, { stdio: ['ignore', 'pipe', 'ignore'] }).stdout.on('data', more => (output += more))
  const acknowledged = (): string[] => output.split('\n').slice(0, -1)
  let most = 0
  const observer = setInterval(() => (most = Math.max(most, primaries(lab).length)), 100).unref()
  async function serves(guest: number): Promise<void> {
    await lab.until(`g${guest} is the only primary`, () => primaries(lab).join() === String(guest))
    const before = acknowledged().length
    await lab.until('the client can write', () => acknowledged().length >= before + 10)
  }
  try {
    await serves(1)
    await faults(serves)
    await inSync(lab)
  } finally {
    clearInterval(observer)
  }
  lab.expect('there was never more than one primary', most === 1)
  lab.expect(
    `there was ${splitBrain ? 'a' : 'no'} split brain`,
    splitBrain === nodes.some(guest => /Split-Brain/.test(lab.read(`${guest}/console`))),
  )
  return noneLost(lab, acknowledged())
}

async function noneLost(lab: Guests, acknowledged: readonly string[]): Promise<string> {
  const stored = new Set((await lab.on(primaries(lab)[0] ?? 1, `cat ${data}`)).split('\n'))
  const lost = acknowledged.filter(one => !stored.has(one))
  lab.expect(`no acknowledged write is lost; these are: ${lost}`, lost.length === 0)
  return `${acknowledged.length} acknowledged writes, none lost`
}

function handlerExits(lab: Guests, guest: number, code: number): Promise<void> {
  const pattern = new RegExp(`fence-peer \\S+ exit code ${code} `)
  return lab.until(`the handler on g${guest} exits with ${code}`, () => pattern.test(lab.read(`${guest}/console`)))
}

function powerLoss(lab: Guests): Promise<string> {
  return underWrites(lab, async serves => {
    await lab.on(1, 'muster node standby g1')
    await serves(2)
    await lab.on(2, 'muster node online g1')
    await inSync(lab)
    expectFenced(lab)

    lab.setSwitch('stay-off', true)
    await lab.act('off', 2)
    await serves(1)
    await handlerExits(lab, 1, 7)
    await lab.act('boot', 2)
    await inSync(lab)

    // The secondary.
    await lab.act('off', 2)
    await lab.until('g2 is fenced again', () => lab.fenced().length === 2)
    await serves(1)
    await lab.act('boot', 2)
    expectFenced(lab, 'g2', 'g2')
  })
}

/** The primary writes on alone, and then loses power: the only copy that is left is outdated. */
function linkCut(lab: Guests): Promise<string> {
  return underWrites(lab, async serves => {
    await lab.act('cut-port', port)
    await handlerExits(lab, 1, 4)
    await serves(1)
    await lab.prints(2, 'cibadmin -Q -o constraints', /drbd-fence-by-handler-r0-replica/)
    expectFenced(lab)

    lab.setSwitch('stay-off', true)
    await lab.act('off', 1)
    await lab.prints(2, 'stonith_admin --history g1', /successful/)
    await lab.on(2, 'crm_resource --wait')
    await sleep(30_000)
    lab.expect('the outdated copy is not promoted', !/role\( Secondary -> Primary/.test(lab.read('2/console')))
    await lab.act('heal')
    await lab.act('boot', 1)
    await serves(1)
  })
}

/** Both halves of a pair keep quorum. The primary loses the race, and must not have taken its peer for reachable. */
function partition(lab: Guests): Promise<string> {
  return underWrites(lab, async serves => {
    await lab.on(1, 'muster node standby g1')
    await serves(2)
    await lab.on(2, 'muster node online g1')
    await inSync(lab)
    lab.setSwitch('stay-off', true)
    await lab.act('cut-between', 1, 2)
    await serves(1)
    expectFenced(lab, 'g2')
    await lab.act('heal')
    await lab.act('boot', 2)
  })
}

/** Both nodes lose power, and so does the fence device. Only the secondary returns, and the manual's procedures make it serve. */
function lastNode(lab: Guests): Promise<string> {
  async function faults(serves: Serves): Promise<void> {
    await lab.each('sync')
    lab.setSwitch('fence-fails', true)
    await lab.act('off', 1, 2)
    await lab.act('boot', 2)
    const status = 'muster resource status'
    await lab.prints(2, status, /^(?!.*are recovered after).*wait_for_all.*muster quorum expected 1/s)
    const [quorum, confirm] = blocksOf('nodes.md', 'The last node of a pair').map(one =>
      one.script.replace('beta', 'g1'),
    )
    await lab.on(2, quorum as string)
    await lab.prints(2, status, /muster fence confirm g1/)
    await lab.on(2, confirm as string)
    await lab.prints(2, 'crm_resource --wait; drbdadm dstate r0', /^Consistent\/DUnknown$/)
    const [promote, discard, reconnect] = blocksOf('resources.md', 'Promote the last copy of DRBD').map(
      one => one.script,
    )
    await lab.on(2, promote as string)
    await serves(2)

    const pid = 'systemctl show --value -p MainPID muster'
    const before = await lab.on(2, pid)
    const { ok, output } = await lab.attempt(2, 'dpkg -i /root/muster-ha.deb')
    lab.expect(`the package refuses to restart the node: ${output}`, !ok && output.includes('not upgraded'))
    lab.expect('the daemon is the same process', (await lab.on(2, pid)) === before)
    await lab.on(2, "dpkg -s muster-ha | grep -Fx 'Status: install ok installed'")
    await serves(2)

    lab.setSwitch('fence-fails', false)
    await lab.act('boot', 1)
    await lab.prints(2, 'muster quorum', /Expected votes: +2\n.*Total votes: +2\n/s)
    await lab.until('DRBD reports a split brain', () => /Split-Brain/.test(lab.read('2/console')))
    await lab.on(1, `crm_resource --wait; ${discard}`)
    await lab.on(2, reconnect as string)
  }
  return underWrites(lab, faults, { splitBrain: true })
}

function stonithHandler(lab: Guests): Promise<string> {
  async function faults(serves: Serves): Promise<void> {
    lab.setSwitch('stay-off', true)
    await lab.act('cut-port', port)
    await handlerExits(lab, 1, 7)
    await serves(1)
    expectFenced(lab, 'g2')
    await lab.act('heal')
    await lab.act('boot', 2)
  }
  return underWrites(lab, faults, { handler: handlers.stonith })
}

/** g3 is the client. With a hard mount, its writes block during a failover, and none fails. */
async function nfs(lab: Guests): Promise<string> {
  const exported = { directory: '/srv/data', clientspec: '10.78.0.0/24', options: 'rw,sync,no_root_squash', fsid: 0 }
  await lab.write('/etc/nfs.conf.d/lab.conf', '[nfsd]\ngrace-time=20\nlease-time=20\n', nodes)
  await startOnDrbd(lab, [
    primitive('nfs', 'ocf:heartbeat:nfsserver', { nfs_shared_infodir: '/srv/data/nfsinfo', nfs_no_notify: 'true' }),
    primitive('export', 'ocf:heartbeat:exportfs', exported),
  ])
  await lab.on(
    3,
    `mount -t nfs4 -o hard,timeo=50 ${serviceAddress}:/ /mnt; setsid -f lab-store append /mnt/log >/run/written 2>&1 </dev/null`,
  )
  const written = async (): Promise<string[]> => (await lab.on(3, 'cat /run/written')).split('\n')
  async function serves(guest: number): Promise<void> {
    await lab.until(`g${guest} is the only primary`, () => primaries(lab).join() === String(guest))
    const before = (await written()).length
    await lab.until('the client can write', async () => (await written()).length >= before + 10)
  }
  await serves(1)
  await lab.on(1, 'muster node standby g1')
  await serves(2)
  await lab.on(2, 'muster node online g1')
  await inSync(lab)
  lab.setSwitch('stay-off', true)
  await lab.act('off', 2)
  await serves(1)
  expectFenced(lab, 'g2')
  return noneLost(lab, await written())
}

export const drbdScenarios: readonly Scenario[] = [
  { name: 'drbd_power_loss', guests: 2, run: powerLoss },
  { name: 'drbd_link_cut', guests: 2, run: linkCut },
  { name: 'drbd_partition', guests: 2, run: partition },
  { name: 'drbd_last_node', guests: 2, run: lastNode },
  { name: 'drbd_stonith_handler', guests: 2, run: stonithHandler },
  { name: 'nfs_on_drbd', guests: 3, run: nfs },
]
