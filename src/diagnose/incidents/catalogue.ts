import type { Fact } from '../facts/fact.ts'
import type { Aspect } from '../state/aspects.ts'
import type { Severity } from './account.ts'
import { type Commands, cleanUp, journal, testDevice } from './commands.ts'

// What is known in general about the periods of each aspect.

type ByAspect<Value> = Readonly<Partial<Record<Aspect, Value>>>
export type Text = string | ((fact: Fact, commands: Commands) => string)
export type AnswerKind = keyof typeof kinds | 'cluster'

/** The field `kind` of an answer. That of the other aspects is `cluster`. */
const kinds = {
  fencing: /^(?:fencing|unfencing)$/,
  reset: /^reset$/,
  resource: /^(?:operation|record|agent|ban|unfit|overlap|active-twice|split-brain|replica|replication)$/,
  move: /^(?:plan|blocked)$/,
  ticket: /^ticket/,
  'quorum-device': /^(?:qnetd|qnetd-client|device-wait)$/,
  host: /^(?:reboot|shutdown|watchdog|sbd-disk|servant|stall|card|memory|kernel|storage|slow-disk|clock|clock-step|load)$/,
  settings: /^(?:timeouts|no-fencing|reload|switched-off)$/,
}

export function kindOf(aspect: Aspect): AnswerKind {
  return (Object.keys(kinds) as (keyof typeof kinds)[]).find(kind => kinds[kind].test(aspect)) ?? 'cluster'
}

export function severityOf(aspect: Aspect): Severity {
  if (/^(?:plan|shutdown|switched-off)$/.test(aspect)) return 'change'
  if (/^(?:error|restart|unsynchronised|alone|record|clock|clock-step|warning)$/.test(aspect)) return 'possible'
  return /^(?:device-wait|load|remark)$/.test(aspect) ? 'note' : 'fault'
}

/** The periods of these aspects are no faults if a requested shutdown has caused them. */
export const followShutdown: Aspect[] = ['reboot', 'corosync', 'membership', 'remote', 'servant', 'card', 'plan']

const unfed = ['corosync', 'quorum', 'sbd-disk', 'device-wait', 'pmxcfs', 'lock', 'servant'] as const

/** The aspects of the same node that can cause each aspect, the most likely first. */
export const causes: ByAspect<readonly Aspect[]> = {
  reset: [...unfed, 'token', 'packets', 'stall', 'kernel', 'slow-disk'],
  watchdog: [...unfed, 'token', 'packets'],
  servant: ['corosync', 'quorum', 'sbd-disk', 'device-wait', 'shutdown', 'daemon', 'membership'],
  'sbd-disk': ['storage'],
  lock: ['quorum', 'pmxcfs', 'corosync', 'membership'],
  pmxcfs: ['token', 'packets', 'link', 'unsynchronised', 'kernel', 'storage'],
  corosync: ['memory', 'shutdown', 'slow-disk'],
  stall: ['slow-disk'],
  'slow-disk': ['storage'],
  'corosync-absent': ['corosync'],
  daemon: ['corosync', 'corosync-absent', 'memory', 'timeouts', 'sbd-disk'],
  quorum: ['shutdown', 'membership', 'qnetd', 'card', 'token', 'packets'],
  'device-wait': ['membership'],
  dlm: ['quorum', 'membership'],
  token: ['stall', 'card'],
  packets: ['mtu'],
  flapping: ['link', 'packets', 'mtu'],
  alone: ['foreign', 'card'],
  'no-ring': ['card'],
  link: ['card'],
  qnetd: ['card'],
  unfit: ['card'],
  replication: ['card', 'kernel'],
  card: ['shutdown'],
  remote: ['shutdown'],
  'split-brain': ['replication'],
  overlap: ['shutdown', 'membership'],
  replica: ['replication'],
  operation: ['replica'],
  storage: ['replica'],
  kernel: ['storage'],
  ticket: ['ticket-renewal'],
  unfencing: ['fence-device'],
}

/** What follows from such a period. */
export const meanings: ByAspect<string> = {
  lock: 'Unless it regains the lock within 60 s, the watchdog resets a node with active HA guests.',
  overlap: 'Without fencing, the cluster does not wait for an absent node to stop its resources.',
  'active-twice': 'By default the cluster stops it everywhere and starts it on one node.',
  unfencing: 'No resource that needs unfencing starts there.',
  'fence-device': 'A device whose agent fails may be unable to fence.',
  servant: 'sbd resets the node only if too few of its other servants are healthy.',
  dlm: 'GFS2, OCFS2 and clustered LVM hang while dlm waits.',
  planner: 'Until a plan succeeds, the cluster starts and recovers nothing.',
  'slow-disk': 'Changes of the CIB and recoveries wait for such a save.',
  'clock-step': 'Date rules and failure-timeout can then take effect early or late.',
  flapping: 'The membership was flapping.',
  clock: 'That affects only the graphs.',
}

/** Why such a period comes about, where that is always the same. */
export const reasons: ByAspect<string> = {
  'split-brain': 'That happens when both sides are primary while disconnected, at once or one after the other.',
  planner: 'That is a fault in Muster, which a change of the configuration or the status has brought out.',
  'no-fencing': 'The cluster starts nothing that it could not recover safely.',
  unfit: 'An agent sets this attribute when its test fails, and location rules may then keep resources off the node.',
  'active-twice':
    'Usually it is also started outside the cluster, as at boot, or a probe failed, or the nodes ran apart without fencing.',
  stall: 'That points to load or a paused virtual machine, not to the network.',
  restart: 'Unless lines are missing, a fencing, a power loss or a crash ended its previous run, or it was killed.',
  unsynchronised: 'Unless lines are missing or the log ends too early, its services hang and block their clients.',
  alone: 'Unless the log ends too early, corosync does not run on the other nodes, or cannot reach them.',
  shutdown: 'That is an orderly stop, which an operator or a program requested.',
  'switched-off': 'An operator or a tool made that setting.',
  record: 'The scheduler repeats this at each decision until a cleanup, so the line does not show a new failure.',
  clock: 'A clock was set back, or the clocks of the nodes differ.',
  load: 'That is no failure, but such load can make monitors time out, and delay corosync.',
}

/** The usual causes, for an answer that has found none. They complete "Usually". */
export const usualCauses: ByAspect<string> = {
  'slow-disk': 'the storage is overloaded, as during a backup or a snapshot, or a path to it is failing',
  'clock-step': 'a time service or an operator has set the clock, or the machine was suspended',
  fencing: 'the cluster has lost the node, or a stop has failed there',
  watchdog: 'the node has lost quorum or its disks, or is overloaded',
  lock: 'the node has lost quorum, or /etc/pve is blocked',
  quorum: 'other nodes are down, or the network to them has failed',
  unclean: 'the node was lost, and the cluster has no quorum or no fencing',
  ticket: 'its holder went down, or could not reach a majority of the sites and arbitrators',
  'no-ring': 'a firewall drops its packets, or its interface is down',
  membership: 'the lost node was stopped, went down or stalled, or the network to it failed',
  remote: 'pacemaker_remote ended there, its host went down, or the network failed',
  qnetd: 'qnetd or its host is down, or the network or a firewall is in the way',
  replication: 'the peer went down or stalled, or the network between them failed',
  'sbd-disk': 'the storage is overloaded, or its paths or iSCSI sessions are down',
  dlm: 'a node has left, and its fencing is slow or fails',
  flapping: 'the network loses or delays packets, or passes them in one direction only',
  link: 'an interface or a switch port has failed, packets were lost or late, or the other node was down',
  pmxcfs: 'corosync is forming a new ring, or its network loses packets',
  storage: 'the disk, its controller or the path to it has failed',
  card: 'its cable, switch port or driver has failed, or it was taken down',
  'corosync-absent': 'corosync does not run there, because it was not started or its start has failed',
}

/** The event that would end such a period. It completes "No recognised line shows". */
export const cures: ByAspect<Text> = {
  reset: ({ node }) => `the cluster starting on ${node} again`,
  reboot: ({ node }) => `the cluster starting on ${node} again`,
  corosync: 'that it started again',
  planner: 'that a plan succeeded again',
  quorum: 'that quorum returned',
  unclean: 'a fencing of that node, or its return',
  ticket: 'that the ticket was granted again',
  qnetd: 'that it was reached again: see `corosync-qdevice-tool -s`',
  token: ({ kind }) => (kind === 'token-late' ? 'whether the token still came' : 'that a new ring formed'),
  link: 'that the link came up again',
  shutdown: 'a start after that',
  'switched-off': 'that it was reset',
}

const pathMtu =
  'Compare the MTU of the interfaces and switches, and test it with `ping -M do -s SIZE HOST`, where SIZE is the MTU less 28.'

/** What to look into, even if the period has ended. */
export const advice: ByAspect<Text> = {
  timeouts: "Correct that setting: `muster check` on the CIB, corosync.conf and sbd's settings shows what fits.",
  daemon: ({ kind, name = 'Pacemaker', node, value = `its own messages before that, in the journal of ${node}` }) =>
    kind === 'cannot-start' ? `See ${value}.` : journal(node, `${name} ended`),
  unfit: ({ name, node }) => `Check on ${node} what the agent of ${name} tests.`,
  'active-twice': ({ resource }) =>
    `If it has shared data, check that for damage. Check that no node starts ${resource} at boot, and read its probes in the logs.`,
  overlap: 'Make sure that each resource runs on one side only, check any shared data for damage, and enable fencing.',
  ticket: "Read boothd's log of that time on the other sites and arbitrators.",
  remote: ({ node }) => `Read the log of pacemaker_remote on ${node}.`,
  'fence-device': ({ action }) =>
    action === 'list'
      ? 'Run the fence agent by hand with the action `list`, or name its nodes in pcmk_host_map, which spares that action.'
      : testDevice,
  unfencing: ({ node }) => `Read the lines of the fence agent in the log of ${node}, and check its shared disks.`,
  qnetd: 'Check corosync-qnetd on its host, the firewall (TCP 5403 by default) and the certificates.',
  'qnetd-client': ({ kind }) =>
    kind === 'client-refused'
      ? "Check that client's certificate, and read its own log."
      : "Read that client's own log: it shows whether its host, its corosync-qdevice or the network failed.",
  'ticket-renewal': 'Check the other members, the network to them, and the handler if there is one.',
  replication: "Check DRBD's own network, and `drbdadm status` on the peer.",
  'sbd-disk': "Check the paths to sbd's disks: the watchdog timeout in `sbd dump` must outlast their failover.",
  servant: "Read corosync's log of that time on all nodes.",
  dlm: 'See `dlm_tool ls` and `dlm_tool status`.',
  reload: 'Run `muster check` on the new corosync.conf.',
  stall: ({ node }) =>
    `Find out what held up ${node}: a backup, snapshot, migration or memory pressure. A longer \`token\` tolerates such a pause.`,
  packets: `${pathMtu} With multicast, test that with \`omping\`.`,
  flapping: 'Check the loss and latency of the network between all nodes, and their load.',
  link: ({ node, host }) =>
    `${node === host ? 'Check' : `Unless ${node} was down then, check`} the cable, the switch port and the latency of that link.`,
  planner: 'Report the error, with the archive of `muster report`.',
  'slow-disk': ({ name, node }) => `Check the storage of ${name} on ${node}, for example with \`iostat -x\`.`,
  'clock-step': ({ node }) => `Check the hardware clock and the time service of ${node}.`,
  mtu: pathMtu,
  foreign: 'Compare corosync.conf, the authkey and the version of corosync on all nodes.',
  pmxcfs: "Read corosync's log of that time on all nodes, and see `corosync-cfgtool -s`.",
  card: ({ name = 'the interface', node }) => `Check ${name} on ${node}: its driver, cable and switch port.`,
  memory: ({ node }) => `Find out what used the memory of ${node}: the kernel lists the processes there.`,
  kernel: ({ node }) => `Read the kernel's stack trace on ${node}, and check its storage and its hypervisor.`,
  storage: ({ device, node }) => `Check the storage ${device} of ${node}, and the paths to it.`,
  agent: (_, { status }) => `See ${status} for whether an operation failed.`,
  alone: 'Check the firewall (UDP 5405 by default), and compare corosync.conf and the authkey on all nodes.',
  clock: 'See `timedatectl` on each node. Once the clocks are right, wait until that time, or move the RRD files away.',
  load: ({ node }) => `Find out what runs on ${node} at those times, such as a backup or a cron job.`,
}

/** What to do if the period has not ended. */
export const remedies: ByAspect<Text> = {
  'split-brain':
    'Compare `drbdadm status` on all nodes, and decide whose data to keep. Then connect the other side, as Secondary, with `--discard-my-data`.',
  planner: 'Undo the last change with `muster cib rollback`, or restart a daemon that fails alone.',
  'no-fencing': 'Configure a fence device.',
  unclean: 'Check that there is quorum, a fence device and stonith-enabled=true, since fencing needs them.',
  replica: "Compare `drbdadm status` and DRBD's configuration on all nodes.",
  'no-ring': 'Check the firewall (UDP 5405 by default), the interface, and what ring0_addr resolves to.',
  ban: cleanUp,
  record: cleanUp,
  'corosync-absent': ({ node }) =>
    `See \`systemctl status corosync\` and \`journalctl -b -u corosync\` on ${node}, and whether \`corosync-cmapctl\` answers.`,
  'switched-off': ({ name = '' }) =>
    `If that is no longer intended, ${name.startsWith('cli-') ? 'remove it with `crm_resource --clear`' : `reset ${name}`}.`,
}
