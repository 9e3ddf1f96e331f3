import { shellWord } from '../../core/shell.ts'
import { type AgentType, serviceAgents, type UsualFailures } from './agent-types-services.ts'

const localCheck: string =
  'The monitor makes only quick, local checks. A timeout usually means that the whole node was overloaded or stalled.'
const lvmCommands: string =
  'The agent runs LVM commands, which read the disks and take locks. They usually time out because I/O to a disk hangs, or a cluster lock waits for quorum or fencing.'
const drbdInUse: string =
  'DRBD can leave the role Primary only when its device is closed. Usually it is still mounted, or held by LVM, a guest or an iSCSI target.'
const pings: string =
  'The agent pings every host of `host_list`. It usually times out because hosts do not answer, and `attempts` and `timeout` add up to more than the operation allows.'
const remoteConnection: string =
  'The monitor checks the connection to Pacemaker Remote. Usually the remote node went down or stalled, its service was stopped, or the network failed.'
const cloudApi: string =
  "The agent calls the cloud's API or metadata service. It usually times out because that is slow, throttles the calls, or cannot be reached from this node."
const awsAdvice: string =
  "Run `aws sts get-caller-identity` as root with the resource's profile, and look for the call in CloudTrail."
const iscsiAdvice: string =
  'Read the kernel log, and list the targets with `targetcli ls` or `tgtadm --mode target --op show`.'

/** The agents of networks, storage and clouds. */
const infrastructureAgents: readonly AgentType[] = [
  {
    names: ['IPaddr2'],
    start:
      'The start adds the address to an interface. It usually fails because no interface is in its subnet, or `nic` or `cidr_netmask` is wrong.',
    monitor:
      'The monitor checks that the address is on its interface. It usually fails because NetworkManager, a DHCP client or a restart of the network removed it.',
    monitorTimeout: localCheck,
    advice: 'Run `ip address` on that node, and read the journal of its network service at that time.',
  },
  {
    names: ['IPsrcaddr'],
    start:
      'The start sets the source address of a route. It usually fails because the address is not on this node yet, or not exactly one route matches.',
    monitor:
      'The monitor checks the source address of the route. It usually fails because the network service or a DHCP client replaced the route.',
    advice: 'Compare the parameters of the resource with `ip route` and `ip address` on that node.',
  },
  {
    names: ['Route'],
    start:
      'The start runs `ip route add`. It usually fails because the gateway is unreachable, the device or source address is missing, or a conflicting route exists.',
    monitor:
      'The monitor looks for the route. It usually fails because the route vanished when its interface went down or was reconfigured.',
    advice: 'Compare the parameters of the resource with `ip route show table all` on that node.',
  },
  {
    names: ['Filesystem'],
    start:
      'The start mounts the file system. It usually fails because the device is not available on this node, or `fstype` or an option is wrong.',
    startTimeout:
      'The start may run `fsck`, and then mounts. It usually times out because the check is long, the storage or NFS server does not answer, or GFS2 or OCFS2 waits for fencing.',
    stop: 'The stop unmounts the file system. It usually fails because a process, an NFS export or a mount below it keeps it busy.',
    stopTimeout:
      'The stop unmounts the file system. It usually times out because the storage or NFS server does not answer, or processes that use it do not exit.',
    monitor:
      'The monitor checks the mount and, at a higher depth, reads or writes. It usually fails because the file system was unmounted outside the cluster, or has I/O errors.',
    monitorTimeout:
      'The monitor checks the mount and, at a higher depth, reads or writes. It usually times out because the storage or NFS server does not answer, or the node is overloaded.',
    advice: 'Read the kernel log of that time, and run `findmnt` and `lsblk` on that node.',
  },
  {
    names: ['LVM', 'LVM-activate'],
    start:
      'The start activates the logical volumes. It usually fails because a disk is not visible here, or a system ID, a lock or `volume_list` excludes this node.',
    startTimeout: lvmCommands,
    stop: 'The stop deactivates the logical volumes. It usually fails because one is still mounted or open.',
    stopTimeout: lvmCommands,
    monitor:
      'The monitor checks that the logical volumes are active. It usually fails because they were deactivated outside the cluster, or their disks were lost.',
    monitorTimeout:
      'The monitor checks that the logical volumes are active. It usually times out because I/O to a disk hangs, or the node is overloaded.',
    advice: 'Read the kernel log of that time, and run `lvs -o+lv_active,lv_device_open` on that node.',
  },
  {
    names: ['lvmlockd'],
    start:
      'The start runs lvmlockd. It usually fails because dlm is not running on this node, or the program is not installed.',
    stop: 'The stop closes the lockspaces and ends lvmlockd. It usually fails because a volume of a shared group is still active.',
    advice: 'Run `lvmlockctl --info` and `dlm_tool ls` on that node.',
  },
  {
    names: ['clvm'],
    start:
      'The start runs clvmd and by default activates the clustered volume groups. It usually fails because dlm is not running, or `locking_type` is not 3.',
    startTimeout: lvmCommands,
    stop: 'The stop deactivates the clustered volume groups and ends clvmd. It usually fails because a volume is still open.',
    stopTimeout: lvmCommands,
    monitorTimeout: lvmCommands,
    advice: 'Run `dlm_tool ls` and `dlm_tool status` on each node.',
  },
  {
    names: ['controld'],
    start:
      'The start runs dlm_controld. It usually fails because fencing is disabled in the cluster, or the kernel module dlm is missing.',
    stopTimeout:
      'The stop signals dlm_controld and waits for it to exit. It usually times out because a lockspace is still in use, as by a mounted GFS2.',
    monitor:
      'The monitor checks dlm_controld and its state. It usually fails because the daemon exited, or needs a node to be fenced after a partition.',
    advice: 'Run `dlm_tool status` and `dlm_tool ls`, and read the lines of dlm_controld in the journal.',
  },
  {
    names: ['drbd'],
    start:
      'The start attaches the disk and sets up the connections. It usually fails because the module, the backing device or its metadata is missing, or the configuration is wrong.',
    promote:
      'The promotion runs `drbdadm primary`. It usually fails because no disk is UpToDate, a peer is still Primary, or the peer could not be fenced.',
    promoteTimeout:
      'The promotion runs `drbdadm primary`. It usually times out because DRBD keeps refusing without current data, or waits for its fence-peer handler.',
    demote: drbdInUse,
    demoteTimeout: drbdInUse,
    stop: drbdInUse,
    stopTimeout: drbdInUse,
    monitor:
      'The monitor reads the role and state of the DRBD resource. It usually fails because the resource was taken down or changed its role outside the cluster.',
    advice: 'Run `drbdadm status` on each node, and read the lines of DRBD in the kernel log.',
  },
  {
    names: ['ZFS'],
    start:
      'The start imports the pool. It usually fails because its disks are not visible here, or another host still has it.',
    stop: 'The stop exports the pool. It usually fails because a dataset or volume is still in use.',
    stopTimeout: 'The stop exports the pool. It usually times out because the pool is suspended after I/O errors.',
    monitor:
      'The monitor checks that the pool is imported, and is ONLINE or DEGRADED. It usually fails because too many disks were lost, or the pool was exported outside the cluster.',
    advice: 'Run `zpool status` on that node, and read the kernel log of that time.',
  },
  {
    names: ['iSCSITarget'],
    start:
      'The start creates the target and its portals. It usually fails because `implementation` does not fit the installed tools, or a saved configuration already has the target or portal.',
    monitor:
      'The monitor checks that the target exists. It usually fails because the target service was restarted or reconfigured outside the cluster.',
    advice: iscsiAdvice,
  },
  {
    names: ['iSCSILogicalUnit'],
    start:
      'The start adds the device to the target as a LUN. It usually fails because the device is missing or in use, or a backstore of that name is left over.',
    monitor:
      'The monitor checks that the target has the LUN with that device. It usually fails because the device is gone, or the target was reconfigured outside the cluster.',
    advice: iscsiAdvice,
  },
  {
    names: ['ping'],
    start:
      'The start pings `host_list` and sets a node attribute. It usually fails because too few hosts answer to reach `failure_score`.',
    startTimeout: pings,
    monitor:
      'The monitor pings `host_list` and sets a node attribute. Unanswered pings fail it only with `failure_score`, so usually that score was not reached, or its state file was deleted.',
    monitorTimeout: pings,
    advice: 'Ping each host of `host_list` from that node, and read the attribute in `crm_mon -A1`.',
  },
  {
    names: ['ethmonitor'],
    start:
      'The start checks the interface and sets a node attribute. It usually fails because `arping` or `bc` is not installed, or a parameter is invalid. A missing interface only sets the attribute to 0.',
    monitorTimeout:
      'The monitor repeats a failed test of the link `repeat_count` times. It usually times out because the link is down or silent, and those repetitions take longer than the timeout.',
    advice: 'Run `ip -s link` on that node, and read the kernel log of that time.',
  },
  {
    names: ['remote'],
    start:
      'The start connects to Pacemaker Remote, by default on TCP port 3121. It usually fails because that service is not running, the port is blocked, or the authkey differs.',
    startTimeout:
      'The start connects to Pacemaker Remote, by default on TCP port 3121. It usually times out because the host is down, that service is not running, or the port is blocked.',
    monitor: remoteConnection,
    monitorTimeout: remoteConnection,
    advice: 'Read `journalctl -u pacemaker_remote` on the remote node.',
  },
  {
    names: ['awsvip', 'awseip'],
    start:
      'The start assigns the address to this instance through the EC2 API. It usually fails because credentials, the region or an IAM permission is missing.',
    startTimeout: cloudApi,
    stopTimeout: cloudApi,
    monitor:
      'The monitor asks AWS whether this instance has the address. It usually fails because that request failed, or the address was assigned elsewhere.',
    monitorTimeout: cloudApi,
    advice: awsAdvice,
  },
  {
    names: ['aws-vpc-move-ip'],
    start:
      'The start points a route of the VPC at this instance, and adds the address. It usually fails because an IAM permission is missing, or `routing_table` has no route for the address.',
    startTimeout: cloudApi,
    monitor:
      'The monitor checks the local address and, with `monapi`, the route of the VPC. It usually fails because the network service removed the address, or the API call failed.',
    monitorTimeout:
      "The monitor reads the instance's metadata, and in a probe or with `monapi` calls the EC2 API. It usually times out because one of them is slow or unreachable.",
    advice: awsAdvice,
  },
  {
    names: ['azure-lb'],
    start:
      "The start runs `nc` or `socat` to answer the load balancer's health probe. It usually fails because that program is missing, or the port is taken.",
    monitor:
      "The monitor checks the process that answers the load balancer's health probe. It usually fails because that process exited or was killed.",
    monitorTimeout: localCheck,
    advice: "Look for the probe's port in `ss -ltnp` on that node.",
  },
  {
    names: ['azure-events', 'azure-events-az'],
    monitor:
      "The monitor reads the scheduled events from Azure's metadata service. It usually fails because that service returned an error, or a proxy or firewall is in the way.",
    monitorTimeout:
      "The monitor reads the scheduled events from Azure's metadata service. It usually times out because that service is slow, as it can be for two minutes at the first request.",
    advice:
      "Read the agent's lines in the system log, and check that requests to the metadata service bypass any proxy.",
  },
  {
    names: ['gcp-vpc-move-ip', 'gcp-vpc-move-route', 'gcp-vpc-move-vip'],
    start:
      "The start moves a route or an alias address through the Compute Engine API. It usually fails because the service account lacks a permission or scope, or Google's client is missing.",
    startTimeout: cloudApi,
    stopTimeout: cloudApi,
    monitorTimeout: cloudApi,
    advice: "Read the agent's lines in the system log, and the project's audit log of that time.",
  },
]

/** The families of fence agents, with the work of their monitor and the usual cause of its failure. The first that matches applies. */
const fenceFamilies: readonly (readonly [name: RegExp, check: string, cause: string, advice: string])[] = [
  [
    /^sbd$/,
    'reads the sbd disks',
    'a disk is unreachable or not initialised, or the sbd daemon is not running',
    'Run `sbd -d DEVICE dump` for each disk, and `systemctl status sbd`.',
  ],
  [
    /^(?:scsi|mpath)$/,
    "checks this node's setup for SCSI reservations",
    'the node has not been unfenced, or a disk or its key is missing',
    'List the keys of each disk with `sg_persist -i -k DEVICE`.',
  ],
  [
    /^(?:ipmi|r?ilo|i?drac|redfish|imm$|irmc)/,
    'queries the management controller',
    'the controller is unreachable, busy or being reset, or refuses the login',
    "Run the agent's action `status` on that node with the same parameters, and read the controller's event log.",
  ],
  [
    /^(?:vmware|vcenter)/,
    'logs in to the VMware server',
    'that server is down or slow, or the login or its certificate is refused',
    "Run the agent's action `monitor` on that node with the same parameters, and read the server's events.",
  ],
  [
    /^(?:aws|ec2|azure_arm|gce|aliyun|ibm_vpc|ibm_powervs|openstack)$/,
    "queries the cloud's API",
    'the API is slow or unreachable, or the credentials have expired or lack a permission',
    "Run the agent's action `monitor` on that node with the same parameters, and read the cloud's audit log.",
  ],
  [
    /^(?:xvm|virt)$/,
    'asks fence_virtd on the host',
    'that daemon is not running, or the request or its key does not get through',
    'Run the agent with `-o list` in the guest, and read `journalctl -u fence_virtd` on the host.',
  ],
  [
    /^(?:virsh|libvirt)$/,
    'connects to the hypervisor',
    'the host is unreachable, or refuses the login',
    'Log in to the hypervisor from that node as the configured user, and run `virsh list --all`.',
  ],
  [
    /./,
    'tests access to the device',
    'the device is unreachable, or its address or login is wrong',
    "Run the agent's action `monitor` on that node with the same parameters.",
  ],
]

/** These fence agents have no device that their monitor could contact. */
const withoutDevice: RegExp = /^(?:kdump|watchdog|dummy|null|muster|heuristics_|ack_manual|meatware|suicide|legacy)/

function fenceFailures(agent: string): UsualFailures | undefined {
  const name = agent.replace(/^(?:fence_|external\/)/, '')
  const family = withoutDevice.test(name) ? undefined : fenceFamilies.find(([pattern]) => pattern.test(name))
  if (!family) return undefined
  const [, check, cause, advice] = family
  const start = `The start of a fence device runs its monitor, which ${check}. Usually ${cause}.`
  const monitor = `The monitor fences no node, and only ${check}. Usually ${cause}.`
  return { start, startTimeout: start, monitor, monitorTimeout: monitor, advice }
}

function unitFailures(unit: string): UsualFailures {
  return {
    start:
      "The start asks systemd to start the unit. It usually fails because the unit's program exits with an error, or a unit that it requires fails.",
    startTimeout:
      'The start waits until the unit is active. It usually times out because the service needs longer, or waits for another unit.',
    stopTimeout:
      "The stop waits until the unit is inactive. It usually times out because the service is slow to exit, and the unit's `TimeoutStopSec` is longer than the cluster's timeout.",
    monitor:
      'The monitor only asks systemd whether the unit is active. It usually fails because the service exited, or was stopped or restarted outside the cluster.',
    monitorTimeout:
      'The monitor only asks systemd whether the unit is active. It usually times out because systemd or D-Bus does not answer, as on an overloaded node.',
    advice: `Read \`journalctl -u ${shellWord(unit)}\` on that node.`,
  }
}

function scriptFailures(script: string): UsualFailures {
  return {
    start:
      'The start runs the init script. It usually fails because the service cannot start, or the script returns an error when the service already runs.',
    stop: 'The stop runs the init script. It usually fails because the script returns an error when the service is already stopped, which LSB forbids.',
    monitor:
      "The monitor runs the init script's `status`. It usually fails because the service exited, or the script's exit codes do not follow LSB.",
    probe:
      "The probe runs the init script's `status`. It usually fails because the script is missing here, or does not exit with 3 for a stopped service.",
    advice: `Read the service's own log, and check the exit code of \`${shellWord(script.startsWith('/') ? script : `/etc/init.d/${script}`)} status\` on that node.`,
  }
}

/** The class `service` stands for an init script or a unit, whichever the node has. */
function serviceFailures(name: string): UsualFailures {
  return {
    start:
      "The start runs the systemd unit or init script of that name. It usually fails because the service's program exits with an error.",
    monitor:
      'The monitor asks systemd or the init script whether the service runs. It usually fails because the service exited, or was stopped outside the cluster.',
    advice: `Read the service's own log, and \`journalctl -u ${shellWord(name)}\` on that node.`,
  }
}

export const ocfAgents: readonly AgentType[] = [...infrastructureAgents, ...serviceAgents]

/** An agent of another provider may share a name with one of these, and do other work. */
const ocfAgent: RegExp = /^(?:ocf::?(?:heartbeat|pacemaker|linbit|suse|mssql):)?([\w-]+)$/

function failuresOf(agent: string): UsualFailures | undefined {
  // A name with a backtick or a control character cannot be shown as a command.
  if (agent.length > 300 || /[`\p{C}]/u.test(agent)) return undefined
  const [, standard, name = ''] = /^(systemd|lsb|service|stonith)::?([^:].*)$/.exec(agent) ?? []
  if (standard === 'systemd') return unitFailures(name)
  if (standard === 'lsb') return scriptFailures(name)
  if (standard === 'service') return serviceFailures(name)
  if (standard === 'stonith') return fenceFailures(name)
  if (/^(?:fence_|external\/)/.test(agent)) return fenceFailures(agent)
  const type = ocfAgent.exec(agent)?.[1] ?? ''
  return ocfAgents.find(({ names }) => names.includes(type))
}

const actions = ['start', 'stop', 'monitor', 'probe', 'promote', 'demote', 'migrate_to', 'migrate_from'] as const

/** Returns the work of an agent's action and the usual cause of its failure, for an operation that gave no reason. */
export function usualFailureOf(
  agent: string,
  action: string,
  timedOut: boolean,
): { readonly text: string; readonly advice: string } | undefined {
  const failures = failuresOf(agent)
  const known = actions.find(one => one === action)
  if (!failures || !known) return undefined
  // A probe of an OCF agent is its monitor, and hangs for the same reasons. Its errors differ, since it may find the resource stopped.
  const asMonitor = known === 'probe' && 'names' in failures && failures.monitorTimeout !== remoteConnection
  const text = timedOut ? failures[`${asMonitor ? 'monitor' : known}Timeout`] : failures[known]
  return text === undefined ? undefined : { text, advice: failures.advice }
}
