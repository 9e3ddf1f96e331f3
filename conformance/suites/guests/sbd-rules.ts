/*
 * Holds each rule of `muster check` about sbd against sbd itself, with corosync and Pacemaker. A scenario gives the same files to the
 * check and to the guests, expects a finding, and then provokes what that finding predicts. The guests have sbd 1.5.2, corosync 3.1.7 and
 * Pacemaker 2.1.5. For `sync_timeout` a scenario sees only that sbd distrusts quorum, and no reset.
 */
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { packageRoot } from '../../../src/spec-loader/project.ts'
import { command } from '../../lab/command.ts'
import type { Guests } from '../../lab/guests/lab.ts'
import { loadSoftdog, quorumDevice, startQnetd } from './sbd.ts'
import { cib, corosyncConf, journalOf, prefer, primitive, type Scenario } from './scenario.ts'

interface Rule {
  readonly name: string
  readonly nodes: number
  readonly finding: RegExp
  /** Additions to Debian's /etc/default/sbd. */
  readonly settings: Readonly<Record<string, string | number>>
  /** The watchdog timeout and msgwait of the disks, in seconds. */
  readonly header?: readonly [number, number]
  readonly hasFenceDevice?: true
  readonly hasQuorumDevice?: true
  readonly properties?: Readonly<Record<string, string | number>>
  readonly provoke: (lab: Guests) => Promise<void>
}

const disk = { SBD_DEVICE: '/dev/sbd' }
const diskless = { SBD_WATCHDOG_TIMEOUT: 20 }
const selfFencing = (seconds: number): Record<string, string | number> => ({
  'have-watchdog': 'true',
  'stonith-watchdog-timeout': seconds,
})

const rules: readonly Rule[] = [
  {
    name: 'pair',
    nodes: 2,
    finding: /Under Pacemaker, sbd without a disk resets a node that loses its peer/,
    settings: diskless,
    properties: selfFencing(40),
    async provoke(lab) {
      await untilStarted(lab)
      await lab.act('cut', 1)
      await lab.until('both nodes are reset', () => isReset(lab, 1) && isReset(lab, 2))
    },
  },
  {
    name: 'pair_with_disk',
    nodes: 2,
    finding: /Under Pacemaker, sbd keeps both nodes running in a split/,
    settings: { ...disk, ...diskless },
    header: [20, 40],
    properties: selfFencing(40),
    async provoke(lab) {
      await untilStarted(lab)
      await lab.act('cut', 1)
      await recoveredBeforeReset(lab)
    },
  },
  {
    name: 'ignore',
    nodes: 3,
    finding: /Under Pacemaker, sbd without a disk resets a node that loses quorum all the same/,
    settings: diskless,
    properties: { ...selfFencing(40), 'no-quorum-policy': 'ignore' },
    async provoke(lab) {
      await untilStarted(lab)
      await lab.act('cut', 1)
      await untilRecovered(lab)
      lab.expect('only g1 is reset', isReset(lab, 1) && !isReset(lab, 2) && !isReset(lab, 3))
    },
  },
  {
    name: 'wait_below_variable',
    nodes: 1,
    finding: /shorter than SBD_WATCHDOG_TIMEOUT \(20 s\): Pacemaker shuts down/,
    settings: diskless,
    properties: selfFencing(10),
    async provoke(lab) {
      await lab.prints(1, journalOf('pacemaker'), /Shutting down: stonith-watchdog-timeout \(10\) too short/)
      await lab.prints(1, 'systemctl is-active pacemaker', /^(?:inactive|failed)/)
    },
  },
  {
    name: 'wait_below_header',
    nodes: 3,
    finding:
      /not longer than the disk's watchdog timeout \(180 s\): under Pacemaker, resources may be recovered before/,
    settings: { ...disk, SBD_WATCHDOG_TIMEOUT: 5 },
    header: [180, 360],
    properties: selfFencing(10),
    provoke: hang,
  },
  {
    name: 'short_msgwait',
    nodes: 2,
    finding: /under Pacemaker, a node may count as fenced before it has reset/,
    settings: disk,
    header: [180, 10],
    hasFenceDevice: true,
    provoke: hang,
  },
  {
    name: 'no_watchdog',
    nodes: 2,
    finding: /sbd runs without a watchdog: .*a node that hangs counts as fenced/,
    settings: { ...disk, SBD_WATCHDOG_DEV: '/dev/null' },
    header: [10, 20],
    hasFenceDevice: true,
    provoke: hang,
  },
  {
    name: 'short_fencing',
    nodes: 2,
    finding: /stonith-timeout \(10 s\) does not exceed sbd's msgwait \(40 s\): .*fencing times out/,
    settings: disk,
    header: [20, 40],
    hasFenceDevice: true,
    properties: { 'stonith-timeout': 10 },
    async provoke(lab) {
      await untilStarted(lab)
      await lab.act('off', 1)
      await lab.prints(2, journalOf('pacemaker'), /Peer g1 was not terminated.*Timed Out/)
      await lab.on(2, `test ! -e ${running}`)
    },
  },
  {
    name: 'no_disk',
    nodes: 2,
    finding: /SBD_DEVICE is not set: .*no node reads the message/,
    settings: diskless,
    header: [20, 40],
    hasFenceDevice: true,
    provoke: unreadMessage,
  },
  {
    name: 'other_disk',
    nodes: 2,
    finding: /which SBD_DEVICE does not name: .*no node reads the message/,
    settings: { SBD_DEVICE: '/dev/shared' },
    header: [20, 40],
    hasFenceDevice: true,
    provoke: unreadMessage,
  },
  {
    name: 'slow_quorum_device',
    nodes: 2,
    finding:
      /sync_timeout \(30 s by default\) exceeds sbd's watchdog timeout \(20 s\): under Pacemaker, sbd distrusts quorum/,
    settings: diskless,
    hasQuorumDevice: true,
    properties: selfFencing(40),
    async provoke(lab) {
      await lab.prints(1, journalOf('sbd'), /quorum using qdevice is distrusted/)
    },
  },
]

const running = '/run/lab-agent.cheap'

function isReset(lab: Guests, guest: number): boolean {
  return /Restarting system|sysrq: Resetting|softdog: Initiating panic/.test(lab.read(`${guest}/console`))
}

/** The resource starts on g1 once all nodes have joined. */
async function untilStarted(lab: Guests): Promise<void> {
  await lab.prints(1, `cat ${running}`, /^policy/)
  await lab.on(1, 'crm_resource --wait')
  lab.expect('no node is reset without a fault', !lab.ids.some(id => isReset(lab, id)))
}

function untilRecovered(lab: Guests): Promise<void> {
  return lab.prints(2, 'crm_resource --locate -r cheap', /running on: g[23]/)
}

async function recoveredBeforeReset(lab: Guests): Promise<void> {
  await untilRecovered(lab)
  lab.expect('g1 is not reset by then', !isReset(lab, 1))
}

async function hang(lab: Guests): Promise<void> {
  await untilStarted(lab)
  await lab.on(1, "kill -STOP $(pgrep -x 'sbd|corosync')")
  await recoveredBeforeReset(lab)
  await lab.on(1, `test -e ${running}`)
}

/** The slot exists, so only the lack of a reader can leave g1 running. */
async function unreadMessage(lab: Guests): Promise<void> {
  await untilStarted(lab)
  await lab.on(
    2,
    'sbd -d /dev/sbd allocate g1; fence_sbd --devices /dev/sbd --plug g1 --power-timeout 60 -o reboot || true',
  )
  await lab.prints(2, 'sbd -d /dev/sbd list', /g1\s+reset/)
  await sleep(5000)
  lab.expect('g1 is not reset', !isReset(lab, 1))
  await lab.on(1, `test -e ${running}`)
}

/** Gives the guests their files, and returns what `muster check` prints for them. */
async function configure(lab: Guests, rule: Rule, nodes: readonly number[]): Promise<string> {
  const settings = { SBD_WATCHDOG_DEV: '/dev/watchdog1', SBD_MOVE_TO_ROOT_CGROUP: 'no', ...rule.settings }
  const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`)
  const device = primitive('sbd', 'stonith:fence_sbd', { devices: '/dev/sbd', power_timeout: 60 }, [])
  const resources = [...(rule.hasFenceDevice ? [device] : []), primitive('cheap', 'ocf:lab:Cheap')]
  const listed = nodes.map(id => `<node id="${id}" uname="g${id}"/>`).join('')
  const conf = corosyncConf(nodes)
  const files: Record<string, string> = {
    '/root/cib.xml': cib(resources, [prefer('cheap')], rule.properties).replace('<nodes/>', `<nodes>${listed}</nodes>`),
    '/etc/corosync/corosync.conf': rule.hasQuorumDevice ? conf.replace('two_node: 1', quorumDevice) : conf,
    '/etc/default/sbd': `${await lab.on(1, 'cat /etc/default/sbd')}\n${lines.join('')}`,
  }
  if (rule.header) {
    const [watchdog, msgwait] = rule.header
    await lab.on(1, `for disk in /dev/sbd /dev/shared; do sbd -d $disk -1 ${watchdog} -4 ${msgwait} create; done`)
    files['/root/dump.txt'] = await lab.on(1, 'sbd -d /dev/sbd dump')
  }
  const copies = Object.keys(files).map(file => path.join(lab.folder, `checked-${path.basename(file)}`))
  for (const [i, [file, text]] of Object.entries(files).entries()) {
    writeFileSync(copies[i] as string, text)
    await lab.write(file, text, nodes)
  }
  const muster = path.join(packageRoot(), 'dist/src/cli/main.js')
  return (await command([process.execPath, muster, 'check', ...copies])).output.replace(/\s+/g, ' ')
}

async function play(lab: Guests, rule: Rule): Promise<undefined> {
  const nodes = lab.ids.slice(0, rule.nodes)
  const printed = await configure(lab, rule, nodes)
  if (rule.hasQuorumDevice) await startQnetd(lab)
  await loadSoftdog(lab)
  await lab.each(
    `install -o hacluster -g haclient -m 600 /root/cib.xml /var/lib/pacemaker/cib/cib.xml
    systemctl -q enable sbd; systemctl start --no-block corosync ${rule.hasQuorumDevice ? 'corosync-qdevice' : ''} pacemaker`,
    nodes,
  )
  await rule.provoke(lab)
  lab.expect(`the check finds ${rule.finding}: ${printed}`, rule.finding.test(printed))
}

export const sbdRuleScenarios: readonly Scenario[] = rules.map(rule => ({
  name: `sbd_rule_${rule.name}`,
  guests: rule.hasQuorumDevice ? 3 : rule.nodes,
  run: lab => play(lab, rule),
}))
