import type { Meanings } from './meaning.ts'

/** The messages of the kernel that concern no program of the cluster in particular. */
export const hostMeanings: Meanings = {
  programs: /^kernel$/,
  messages: [
    [
      'possible',
      /: reservation conflict/,
      'The disk refused a command because its SCSI reservation does not admit this path. With fence_scsi or fence_mpath, the node usually was fenced or is not yet unfenced, or not all of its paths were registered.',
      'List the keys with `sg_persist -i -k DEVICE`, and check that the fence device names the multipath device.',
    ],
    [
      'fault',
      /Oops: [\da-f]{4} \[|[Kk]ernel BUG at |general protection fault.{0,120} \[#\d|[Uu]nable to handle (?:kernel|page fault)|Internal error: Oops|BUG: kernel NULL|RIP {2}\[</,
      'The kernel met a bug of its own, or faulty memory. The node may hang in part while it still answers on the network.',
      'Reboot the node, see in the call trace which module failed, and update the kernel or that module.',
    ],
    [
      'fault',
      /Detected Hardware Unit Hang/,
      "The card's transmit queue is stuck, so the node sends nothing although its link may stay up. With the driver e1000e, segmentation offload is the usual cause.",
      'Try `ethtool -K INTERFACE tso off gso off`, and give corosync a second link on another card.',
    ],
    [
      'fault',
      /task drbd\S{0,40}:\d+ blocked for more/,
      'That is a thread of DRBD. Usually it waits for its backing disk or for a peer that hangs, or it has met a bug. I/O on the device hangs meanwhile.',
      'Check the backing disks on both nodes. If it lasts, reboot the node and update DRBD.',
    ],
    [
      'fault',
      /task (?:jbd2|kjournald|xfs|flush-|txg_|z_|btrfs-)\S{0,40}:\d+ blocked for more/,
      'That is a thread of a filesystem, which waits for its block device. Usually the storage is stalled or overloaded, or DRBD or multipath holds its I/O back.',
      'Check the device with `iostat -x 1`, and `drbdadm status` or `multipath -ll` where they apply.',
    ],
    [
      'fault',
      /task (?:gfs2_|glock_|ocfs2|dlm_|mount\.(?:gfs2|ocfs2))\S{0,40}:\d+ blocked for more/,
      'That task belongs to a cluster filesystem or its locks. Usually dlm waits for the fencing of a node or for quorum, or the shared storage is stalled.',
      'See `dlm_tool ls` and `dlm_tool status`, and the fencing history.',
    ],
    [
      'fault',
      /task pve\S{0,40}:\d+ blocked for more/,
      'That service of Proxmox VE usually waits for /etc/pve, which blocks while corosync cannot deliver messages, or for a storage that hangs.',
      "Try `ls /etc/pve` and `pvesm status`, and read corosync's log.",
    ],
    [
      'fault',
      /hostbyte=DID_(?:NO_CONNECT|BAD_TARGET|TRANSPORT_\w+)|rejecting I\/O to offline device/,
      'The disk could not be reached, as when it, its cable or its path has failed, or its controller has taken it offline.',
      'Check the log of the controller or the storage array, and `multipath -ll`.',
    ],
    [
      'fault',
      /Sense Key : Medium Error|critical medium error|ata[\d.]+: error: \{ UNC/,
      'The disk could not read or write a sector, so it is probably failing.',
      'See `smartctl -a DEVICE`, and replace the disk.',
    ],
    [
      'fault',
      /IOC is in FAULT state|mpt\w+.*(?:Code=\{Reset\}|fault_state\()|megaraid_sas.*[Rr]esetting|controller is down; will reset|hpsa.*[Cc]ontroller lockup/,
      'The storage controller, or its link to a disk, was reset or has failed, which interrupts the I/O of the disks concerned. Usually that is its firmware, its driver or a cable.',
      "Read the controller's own log, and update its firmware before you replace a disk.",
    ],
    [
      'fault',
      /(?:md\/)?raid\d+(?::md\w+)?: Disk failure on (\w+)/,
      'The software RAID has dropped $1, and is degraded or has failed. If several disks fail at once, their controller or cable is the likely cause.',
      'See /proc/mdstat and `mdadm --detail`.',
    ],
    [
      'fault',
      /XFS \(\S+\): (?:Metadata (?:CRC error|corruption) detected|Corruption detected)|EXT[34]-fs error \(device/,
      'The filesystem has met corrupt metadata, or could not read it. In a cluster that usually follows from failing storage, or from two nodes having mounted it at once.',
      'Make sure that it is mounted on no node, and then check it with `xfs_repair -n` or `fsck -n`.',
    ],
    [
      'fault',
      /(?<!cgroup )[Oo]ut of memory: Kill(?:ed)? process/,
      'Usually the services or guests of the host were given more memory than it has, or one leaks. The process that is killed need not be that one.',
      'Find out what used the memory: the kernel lists the processes in the lines before.',
    ],
    [
      'fault',
      /BUG: (?:scheduling while atomic|sleeping function called|spinlock |Bad page )/,
      'The kernel has detected a bug in itself or in a module, or faulty memory. Processes may hang after that, until a reboot.',
      'Find the module in the call trace that follows, reboot, and update the kernel and that module.',
    ],
    [
      'possible',
      /Logical unit not ready, manual intervention required/,
      'The disk or volume refuses I/O by itself. Usually its RAID controller has taken it offline. Some storage arrays report this on every passive path, which is normal.',
      "See the state of that volume in the controller's tool, and of its paths in `multipath -ll`.",
    ],
    [
      'fault',
      /Sense Key : Hardware Error/,
      'The disk or the volume of the RAID controller reports a failure of its own. Usually the controller has taken it offline, or the drive has failed.',
      "See the state of that volume in the controller's tool.",
    ],
    [
      'fault',
      /BERT: Error records from previous boot/,
      'The firmware recorded a hardware error before this boot. If it was fatal, it has reset the host.',
      'Read the lines marked [Hardware Error] after it, and the event log of the management controller.',
    ],
  ],
}

export const loginMeanings: Meanings = {
  programs: /^systemd-logind$/,
  messages: [
    [
      'possible',
      /^Power key pressed/,
      'The power button was pressed, by a person, a hypervisor or a fence device. If a fence device did that, the node may shut down slowly instead of losing power, unless logind ignores the key.',
      'If that was a fencing, set `HandlePowerKey=ignore` in logind.conf.',
    ],
  ],
}
