import type { Meanings } from './meaning.ts'

export const dlmMeanings: Meanings = {
  programs: /^dlm_(?:controld|stonith)$/,
  messages: [
    [
      'fault',
      /(?:abandoned|found uncontrolled) lockspace (\S+)/,
      'dlm_controld ended while the lockspace $1 was in use, as when corosync dies or is stopped under it. The lockspace stays in the kernel, and a new dlm_controld cannot take it over.',
      'Reboot or fence this node, and find out why corosync or dlm_controld ended.',
    ],
    [
      'possible',
      /cpg_join error retrying/,
      'corosync does not let this daemon join its group. It refuses that while a membership is forming, so if this lasts, corosync is stuck.',
    ],
    [
      'fault',
      /tell corosync to remove nodeid (\d+) from cluster/,
      'dlm_controld has corosync on node $1 shut down, because its locks cannot be trusted. Usually its dlm_controld died, it came back from a partition or from fencing without a reboot, or it has leftover lockspaces.',
      'Reboot that node before it joins again, and check that fencing resets a lost node.',
    ],
    [
      'fault',
      /fence request \d+ no actor|kick_helper error/,
      'dlm could not get a node fenced, usually because Pacemaker has no working fence device for it, or dlm_stonith is missing. Lockspaces that the node was in stay blocked, and with them GFS2 and shared LVM.',
      'Check `stonith_admin --history "*"` and repair the fencing; use `dlm_tool fence_ack NODEID` only if that node is surely off.',
    ],
    [
      'possible',
      /fence request (\d+) pid \d+ nodedown /,
      'Node $1 left the membership of corosync without having stopped dlm, so dlm asked for its fencing. Its locks are recovered only after that.',
      "Read corosync's lines just before, and the log of that node.",
    ],
    [
      'fault',
      /fence result (\d+) pid \d+ result -?[1-9]/,
      'The program that dlm runs to fence node $1 did not succeed. Under Pacemaker that must be dlm_stonith; usually it is missing, dlm.conf names another program, or Pacemaker could not fence the node.',
      'Check that the program in the line `fence request` is dlm_stonith and is installed, and read `stonith_admin --history "*"`.',
    ],
    [
      'possible',
      /daemon joined (\d+) needs fencing/,
      'Node $1 came back before dlm had seen it fenced. dlm accepts it if it has started afresh, and otherwise still requires its fencing.',
      'If locks stay blocked, see what dlm waits for with `dlm_tool status` and `dlm_tool ls`.',
    ],
    [
      'fault',
      /shutdown ignored, active lockspaces/,
      'dlm_controld was told to stop while GFS2, lvmlockd or another user still had a lockspace, and keeps running. If Pacemaker asked, the stop can fail and lead to fencing.',
      'List the lockspaces with `dlm_tool ls`, and order their users after dlm, so that they stop before it.',
    ],
    [
      'fault',
      /is the dlm loaded\?|is configfs loaded\?|Is dlm missing from kernel\?/,
      "dlm_controld cannot start, because the kernel's dlm module is not loaded or configfs is not available. Some distributions ship the module in a package of extra modules.",
      'Run `modprobe dlm`, and check that /sys/kernel/config is mounted.',
    ],
  ],
}

export const kernelLockMeanings: Meanings = {
  programs: /^kernel$/,
  messages: [
    [
      'fault',
      /dlm: (\S+): no userland control daemon, stopping lockspace/,
      'dlm_controld ended while the lockspace $1 was in use, as when corosync dies or is stopped under it. The kernel has stopped the lockspace, so what uses it hangs.',
      'Reboot or fence this node, and find out why corosync or dlm_controld ended.',
    ],
    [
      'possible',
      /dlm: closing connection to node (\d+)/,
      'Node $1 has left the membership of corosync as this host sees it, unless dlm itself is stopping here. This follows a clean stop as well as a failure, and is not its cause.',
      "If the node was not stopped on purpose, read corosync's lines just before.",
    ],
    [
      'fault',
      /TCP protocol can't handle multi-homed hosts/,
      'dlm got several local addresses from the links of corosync, but is set to TCP, which takes only one. No lockspace can be created, so GFS2 and shared LVM do not start.',
      'Set `protocol=sctp` in /etc/dlm/dlm.conf on all nodes, check that the sctp module loads, and restart dlm everywhere.',
    ],
    [
      'fault',
      /dlm: no local IP address has been set|dlm user daemon not available/,
      'A mount or LVM asked for a lockspace while dlm_controld was not running or not ready, so the request failed.',
      'Start dlm first: order the resource after the dlm clone, and do not mount the filesystem from /etc/fstab at boot.',
    ],
    [
      'fault',
      /does not match the application cluster name|dlm cluster name \S+ mismatch/,
      'The lockspace was refused, because its user names another cluster than corosync.conf does. For GFS2 that name is stored in the filesystem, as part of the lock table.',
      'Compare `tunegfs2 -l DEVICE` with cluster_name; change the lock table only while no node of any cluster has it mounted.',
    ],
    [
      'fault',
      /about to withdraw this file system|fsid=\S+ fatal: (?:filesystem consistency error|invalid metadata block|I\/O error)/,
      'GFS2 met an I/O error or inconsistent metadata, and this node stops using the filesystem to protect it. Access from this node fails until it is mounted again.',
      'Check the storage and reboot this node; run `fsck.gfs2` only while the filesystem is unmounted on all nodes.',
    ],
    [
      'fault',
      /can't mount journal #|there are only \d+ journals \(0 - /,
      'GFS2 needs one journal for each node that mounts it, and has none left for this node. The mount fails.',
      'Add one with `gfs2_jadd -j 1 MOUNTPOINT` on a node that has the filesystem mounted.',
    ],
    [
      'fault',
      /dlm: Can't start SCTP association/,
      'dlm in the kernel cannot connect to another node, so lockspaces cannot be joined. It uses SCTP when corosync has several links, and usually a firewall drops that, or the other node does not listen.',
      'Check that the module sctp is loaded and port 21064 is open on all nodes.',
    ],
    [
      'fault',
      /ERROR: DLM error -?\d+ while calling|ocfs2_dlm_init:\d+ ERROR/,
      'OCFS2 could not get or change a cluster lock, so access to the filesystem hangs or fails. Usually dlm or o2cb has no connection to another node; with -16 it is usually a bug of the kernel.',
      "See `dlm_tool ls` and the kernel's log on all nodes.",
    ],
    [
      'fault',
      /cannot start dlm lowcomms/,
      'dlm could not open its connections, so no lockspace can be joined. Usually dlm_controld does not run, or has not given it the address of this node.',
      'Start dlm before the filesystem or the lock daemon, and read the log of dlm_controld.',
    ],
    [
      'fault',
      /ocfs2 is very sorry to be fencing|o2quo_make_decision:\d+ ERROR: fencing this node/,
      "OCFS2's own cluster stack resets this node, because it has lost the network to the others or could not write its heartbeat to the disk. If two nodes lose only the network between them, the one with the lower number survives.",
      'Read the lines of o2net and o2hb just before, and check that network or that storage.',
    ],
    [
      'fault',
      /o2net: No connection established with node (\d+)/,
      'OCFS2 sees the heartbeat of node $1 on the disk, and cannot connect to it. Usually a firewall blocks its port, or cluster.conf has a wrong address.',
      'Check TCP port 7777, and compare /etc/ocfs2/cluster.conf on all nodes.',
    ],
    [
      'fault',
      /Heartbeat write timeout to device (\S+)/,
      'OCFS2 could not write its heartbeat to $1 in time, and resets the node for that. Usually the storage was stalled, or DRBD had suspended its I/O.',
      'Check that storage at that time, and compare its timeouts with O2CB_HEARTBEAT_THRESHOLD.',
    ],
  ],
}
