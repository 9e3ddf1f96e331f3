import { agentsAndCallers } from './agents.ts'
import type { Meanings } from './meaning.ts'

/** The messages of the agents of addresses, storage, guests and containers. */
export const hostAgentMeanings: Meanings = {
  programs: agentsAndCallers,
  messages: [
    [
      'possible',
      /Could not send gratuitous arps|Could not send ICMPv6 Unsolicited/,
      'The address is set, but the agent could not announce it. Neighbours may keep sending to the old node until their caches expire.',
      "Read the output of the sending program in the agent's next line, and look for a denial by SELinux.",
    ],
    [
      'fault',
      /Failed to add \d+\.\d+\.\d+\.\d+\b/,
      'The agent could not add the address or bring its interface up, or its check afterwards failed. Usually the interface is missing or down, or already has the address.',
      'See `ip address` on that node, and the output of ip just before.',
    ],
    [
      'note',
      /Please convert dotted quad netmask/,
      'The agent has converted `cidr_netmask` from a mask to a number of bits, and carries on.',
      'Set it to the number that the message gives.',
    ],
    [
      'fault',
      /We are not serving \[([^\]\s]*)\]/,
      'The agent can make $1 the source address only where an interface has it, and none has on this node.',
      'Order and colocate this resource after the one that sets the address.',
    ],
    [
      'fault',
      /command 'ip route (?:replace|change) /,
      'The kernel refused the route that the agent built from the routing table. Usually several routes or addresses match, or `cidr_netmask` is missing or wrong.',
      'Compare that command with `ip route`, and set `cidr_netmask`.',
    ],
    [
      'fault',
      /Gateway address \S+ is unreachable|Failed to add network route|Source address \S+ appears not to be available/,
      'The route needs a gateway or source address in a subnet that this node does not have yet, or it exists already.',
      'Compare it with `ip route`, and order it after the address that it needs.',
    ],
    [
      'fault',
      /Couldn't successfully fsck filesystem/,
      'The check before the mount found errors that it could not repair by itself, or could not open the device.',
      'Disable the resource, make sure that the device is mounted on no node and is writable here, and then run fsck by hand.',
    ],
    [
      'fault',
      /There is one or more mounts mounted under/,
      'The agent does not mount over a directory that has other mounts below it.',
      'Order the filesystems from the outer to the inner, and remove them from /etc/fstab.',
    ],
    [
      'fault',
      /(?:clvmd|lvmlockd) daemon is running unexpectedly|config item \S+ expect=|Improper setup detected|Incorrect VG access mode/,
      'The settings of LVM on this node do not fit the way in which the resource activates its volume group. For LVM-activate, that is `vg_access_mode`.',
      'Compare `lvmconfig` between the nodes, and `vgs -o+locktype,systemid` with that parameter.',
    ],
    [
      'fault',
      /DLM is not running\. Is it configured|clvmd daemon is not running/,
      'Shared volume groups need dlm and their lock daemon, and one of them does not run on this node.',
      'Run dlm and the lock daemon as clones, and order and colocate the volumes after them.',
    ],
    [
      'possible',
      /lock skipped: lock start in progress|Cannot access VG \S+ due to failed lock/,
      'lvmlockd has not joined the lockspace of this volume group yet, or has lost it.',
      'See `lvmlockctl -i` and `dlm_tool ls`, and order the volume after lvmlockd.',
    ],
    [
      'fault',
      /Failed to assemble MD RAID array|Couldn't start (?:MD )?RAID|in a broken state; cannot start|No component device\(s\) found/,
      'The array could not be assembled, or is assembled and has failed. Usually its disks are not visible on this node, udev has assembled it already, or its entry in the configuration is outdated.',
      'See /proc/mdstat and `mdadm --examine --scan`, and switch off the automatic assembly of this array.',
    ],
    [
      'possible',
      /(rpcbind|nfs-mountd|nfs-idmapd|rpc-statd) is not running/,
      'The NFS server needs $1, which is not running. A probe or the beginning of a start also logs this on a node where the server is stopped. Otherwise systemd usually stopped it along with another unit, or /var/lib/nfs was not usable.',
      "Read its unit's journal, and do not enable the NFS server at boot.",
    ],
    [
      'fault',
      /Failed to unmount (?:a bind mount|\/var\/lib\/nfs)/,
      'The agent mounts the shared state of NFS over /var/lib/nfs, and a process still uses that or rpc_pipefs.',
      'Find it with `fuser -vm /var/lib/nfs`. Usually it is gssproxy, rpc.gssd, nfsdcld or an NFS mount on this node.',
    ],
    [
      'fault',
      /Failed to define virtual domain|Unable to determine domain name/,
      "The agent found no name in the guest's definition, or libvirt refused that definition. Usually the file in `config` is missing on this node, is not valid, or names a machine type that this host lacks.",
      'Check that file with `virt-xml-validate` on this node, and read any error of `virsh` in the nearby lines.',
    ],
    [
      'fault',
      /has no state during stop operation|forced stop failed/,
      "libvirt does not answer for this guest, or could not destroy it. Usually libvirtd was stopped first, or the guest's process hangs in I/O.",
      "See `virsh list --all` and the guest's process, and order libvirtd before Pacemaker.",
    ],
    [
      'fault',
      /monitor cmd failed \(rc=.*(?:[Nn]o such container|no container with name)/,
      'The container no longer existed when the agent checked it, usually because something outside the cluster removed it.',
      "Read the events of the container's runtime for that time, as with `podman events`.",
    ],
    [
      'possible',
      /monitor cmd failed \(rc=|waiting on monitor_cmd to pass/,
      'The container runs, but the command in `monitor_cmd` fails in it, or the runtime could not execute it. During a start the agent usually tries again until its timeout.',
      "Run that command with `podman exec` or `docker exec`, and read the container's log.",
    ],
    [
      'fault',
      /Failed to (?:stop|remove stopped) container, /,
      'The container runtime could not end or remove the container. Usually a process in it hangs in I/O, a mount of it is busy, or the runtime itself hangs.',
      "See `podman ps -a` or `docker ps -a`, and the runtime's journal.",
    ],
    [
      'possible',
      /configfs not mounted at|Undefined iSCSI target implementation/,
      'The agent finds no working iSCSI target on this node. Usually its tools are not installed, or its kernel modules are not loaded. A probe also reports missing tools on a node that is not meant to run the target.',
      "Install the target's package, and set the parameter `implementation`.",
    ],
    [
      'fault',
      /exists but is not a symbolic link!|exists and no backup_suffix is set/,
      'A file or directory is in the place of the link, usually from a package or an update on this node.',
      'Move it away, or set `backup_suffix`.',
    ],
    [
      'fault',
      /[Ii]nstance[ _](?:ID|id) not found\. Is this a EC2/,
      'The agent got no instance id from the metadata service. Usually the instance demands IMDSv2 and the agent is too old for that, or a proxy is in the way.',
      'Update the package of the agents, and exempt the metadata service from any proxy.',
    ],
    [
      'fault',
      /More than 1 routes match (\S+?)\.? Unable/,
      'The agent takes the interface from the route to $1, and finds several routes of the same rank.',
      'See `ip route show match ADDRESS`, and set `nic` and `cidr_netmask`, or update the agents.',
    ],
    [
      'fault',
      /PV \S+ on \S+ was already found on|Found duplicate PV|Cannot activate LVs in VG \S+ while PVs appear on duplicate/,
      'LVM sees one physical volume on two devices, as on a DRBD device and its backing disk, or on the paths of a multipath device. If it takes the lower one, the activation fails or bypasses the replication.',
      'Reject the lower devices in `global_filter` of lvm.conf on every node, and build the initramfs again.',
    ],
    [
      'fault',
      /^(?:mount|mkfs|fsck).{0,200}: Wrong medium type/,
      'The device refused to be opened, as a DRBD device does on a node where it is not Primary.',
      'Use a DRBD device only where it is Primary. In a cluster, colocate the filesystem with the promoted role, and order its start after the promotion.',
    ],
  ],
}
