import type { Meanings } from './meaning.ts'

export const pmxcfsMeanings: Meanings = {
  programs: /^pmxcfs$/,
  messages: [
    [
      'note',
      /RRD update error|RRDC update error/,
      'A sample for the usage graphs was not stored by rrdcached or in its file, usually after a step of the clock or because the file is damaged. Quorum and guests are not affected.',
      'If it repeats, check `timedatectl`, `systemctl status rrdcached` and the free space under /var/lib/rrdcached. Move a file that cannot be read away, and restart rrdcached.',
    ],
    [
      'possible',
      /received write while not quorate/,
      'A change to /etc/pve arrived while pmxcfs on this node had no quorum, usually during a membership change. It rejects the change, then rejoins its group and synchronises again.',
      'If it repeats, look for lost links and membership changes in `journalctl -u corosync`.',
    ],
    [
      'possible',
      /ignore sync request from wrong member|remove message from non-member/,
      'pmxcfs met a message that does not fit its current list of members, usually because the membership changed again while it synchronised /etc/pve.',
      'If it repeats, look for lost links and membership changes in `journalctl -u corosync`.',
    ],
    [
      'fault',
      /local corosync\.conf is newer/,
      '/etc/corosync/corosync.conf has a higher config_version than /etc/pve/corosync.conf, usually after an edit on this node alone. pmxcfs leaves it, so the nodes may run different configurations.',
      'Compare the two files, and save the right content in /etc/pve/corosync.conf with a config_version above both.',
    ],
    [
      'possible',
      /corosync-cfgtool -R failed/,
      'pmxcfs installed a changed corosync.conf, but the reload failed: corosync was not running, as during a boot, or it did not accept the request or the file.',
      'Read `journalctl -u corosync` for that time, and check the file with `corosync -t` before corosync is next restarted.',
    ],
    [
      'fault',
      /fuse_mount error/,
      'pmxcfs could not mount /etc/pve and exits, so the node has no configuration. Usually files were written into that directory while it was not mounted.',
      'While pve-cluster is stopped and `findmnt /etc/pve` shows no mount, move whatever `ls -A /etc/pve` shows to another directory, then start pve-cluster.',
    ],
    [
      'fault',
      /unable to acquire pmxcfs lock: /,
      'Another pmxcfs held the lock file for 10 seconds, so this one exits. Usually the other was started by hand, as with `pmxcfs -l`, or hangs while it stops.',
      'Find the other process with `pgrep -a pmxcfs`. Only if it is not the one of a working pve-cluster service, end it and start that service.',
    ],
    [
      'fault',
      /found entry with duplicate name|missing directory inode|parent is not a directory \(inode|DB load failed/,
      'The database behind /etc/pve is inconsistent or unreadable, and pmxcfs refuses to load it. Without it the node cannot start or manage guests.',
      'Save a copy of /var/lib/pve-cluster, check its disk, and only then repair config.db or restore it from a backup or a healthy node.',
    ],
    [
      'fault',
      /commit transaction failed|sqlite3_step failed|begin transaction failed/,
      'pmxcfs could not store a change in its database, usually because the root file system is full, read-only or failing. Writes to /etc/pve on this node fail from then on.',
      'Check `df /var/lib/pve-cluster` and the kernel log, remove the cause, and then restart pve-cluster.',
    ],
  ],
}

export const watchdogMuxMeanings: Meanings = {
  programs: /^watchdog-mux$/,
  messages: [
    [
      'fault',
      /did not stop watchdog/,
      'pve-ha-lrm or pve-ha-crm ended without disarming its watchdog, as when it crashes or is killed. watchdog-mux stops feeding the device, which resets the node within about 10 seconds.',
      'After the reboot, find why the daemon ended in `journalctl -b -1 -u pve-ha-lrm -u pve-ha-crm`.',
    ],
  ],
}

/** The daemons and commands share their libraries, so any of them may log the error of a task, a storage or /etc/pve. */
export const proxmoxMeanings: Meanings = {
  programs: /^(?:pve[\w-]+|pct|qm)$/,
  messages: [
    [
      'possible',
      /ipcc_send_rec\[\d+\] failed: (?:Connection refused|Transport endpoint)|Unable to load access control list: Connection refused|configuration filesystem (?:\(pmxcfs\) )?not mounted/,
      'The program could not reach pmxcfs, which provides /etc/pve. That is brief while pve-cluster restarts; if it lasts, pmxcfs has failed to start or has died.',
      'Read `journalctl -b -u pve-cluster`; a host name that /etc/hosts does not resolve and a full root file system are common causes.',
    ],
    [
      'possible',
      /cluster not ready - no quorum|(?:^|: )no quorum!/,
      '/etc/pve was read-only or absent because this node was not part of a quorate partition, so the action was refused. That is normal for a short time after a boot.',
      'Check `pvecm status` and `corosync-cfgtool -s`, and bring back the missing nodes or their links.',
    ],
    [
      'possible',
      /got lock request timeout/,
      'A cluster-wide lock in /etc/pve was not granted in time. Usually a slow task on some node held it, the host was overloaded, or pmxcfs could not write because corosync was unstable.',
      'Look for long-running tasks on all nodes, and for retransmits and membership changes in `journalctl -u corosync`.',
    ],
    [
      'fault',
      /failed to load local private key|failed to use local certificate/,
      'The web server cannot load its TLS key or certificate, so HTTPS to this node fails. Usually /etc/pve is not mounted, a join did not finish, or a custom certificate is faulty.',
      'Once pve-cluster runs and has quorum, check any pveproxy-ssl files in /etc/pve/local, run `pvecm updatecerts` and restart pveproxy.',
    ],
    [
      'fault',
      /Check if node may join a cluster failed|this host already contains virtual guests/,
      'The checks before a join found an obstacle: usually the node has guests, or the corosync files of an earlier cluster. A join replaces all of /etc/pve on the joining node.',
      'Read the reasons in the output of the join; back up any guests, join the node empty, and restore them afterwards.',
    ],
    [
      'possible',
      /status update time \(/,
      'One round of pvestatd took more than 5 seconds, usually because a storage or a guest answers slowly. After long delays the web interface shows the node and its guests as unknown.',
      'Run `pvesm status` to find a storage that is slow or inactive.',
    ],
    [
      'possible',
      /unable to write lrm status file/,
      'The LRM could not write to /etc/pve, so the HA manager gets no results from it and shows an old timestamp. Usually quorum was just lost, pmxcfs is blocked, or the directory of the node is missing.',
      'Check `pvecm status` and `journalctl -u pve-cluster`, and that /etc/pve/nodes has a directory with the name of this host.',
    ],
    [
      'possible',
      /updating service status from manager failed|could not read manager status/,
      '/etc/pve/ha/manager_status could not be read or parsed, so this daemon lacks the current state of the HA resources. Usually pmxcfs was restarting; otherwise the file is damaged.',
      'If it repeats, check that pve-cluster runs and that the file holds valid JSON.',
    ],
    [
      'note',
      /' still active, waiting/,
      'The LRM logs this every few seconds while it waits for a start, stop or migration of a guest. It matters only if the task never ends.',
    ],
    [
      'fault',
      /restart policy: retry number \d+ for service '([^']+)'/,
      'The start of $1 failed, and the LRM tries again on the same node. After max_restart retries the HA manager tries other nodes, up to max_relocate, and then sets the error state.',
      'Read the log of the failed start task, which `pvenode task list --errors` lists on that node.',
    ],
    [
      'fault',
      /Start Error Recovery: Tried all available/,
      'The guest failed to start, and the HA manager found no other permitted node to try. The cause is often in the guest or its storage, and the error state follows if the starts keep failing.',
      'Read the log of the failed start task, which `pvenode task list --errors` lists on each of the nodes.',
    ],
    [
      'fault',
      /command 'ha-manager (?:set|migrate) [^']+' failed/,
      'HA did not accept a request for this guest. The lines before it say why, such as an affinity rule, or the error state after a failed start or stop.',
      'Read those lines, and see `ha-manager status` and the rules of that guest.',
    ],
    [
      'fault',
      /in error state, must be disabled/,
      'HA did not accept a request for this guest, because a failed start or stop left it in the error state, which an operator has to clear first.',
      'If `ha-manager status` shows the error state, run `ha-manager set SID --state disabled`, which stops the guest, remove the cause, then set the state to started.',
    ],
    [
      'fault',
      /shutdown request in state 'lost_agent_lock'/,
      'The LRM was told to stop while it had lost its lock, usually for lack of quorum, and still had active guests. Its watchdog stays armed and resets the node unless the lock is regained in time.',
      'Restore quorum; when several nodes are to be shut down, stop their HA guests while the cluster is still quorate.',
    ],
    [
      'possible',
      /abort ha groups migration|ha groups migration failed/,
      'Version 9 converts HA groups to rules only when all nodes are online, upgraded and out of maintenance. Until that succeeds the groups still apply, and it is tried again about every minute.',
      'Finish the upgrade on every node, and check in `ha-manager status` that each LRM is active or idle.',
    ],
    [
      'possible',
      /storage '([^']+)' is not online/,
      'The server of storage $1 failed the connection check from this node, so the storage was not activated. Guests with disks on it cannot start here meanwhile.',
      'Check the server, the network to it and its firewall from this node, then run `pvesm status`.',
    ],
    [
      'possible',
      /storage '([^']+)' (?:is not available on node|is disabled|does not exist)/,
      'The action needs storage $1, which the storage configuration does not offer on the node concerned. A guest with a volume on it cannot start there or migrate there.',
      'Check `nodes` and `disable` in /etc/pve/storage.cfg, and that a plugin for its type is loaded. Restrict an HA guest to the nodes that have its storage.',
    ],
    [
      'possible',
      /unable to activate storage '([^']+)' - directory/,
      'The directory of storage $1 is missing, is not mounted, or did not answer in time. On NFS, CIFS or CephFS that usually means a hung or stale mount.',
      'Check the mount with `findmnt`, and look in the kernel log for a server that does not respond.',
    ],
    [
      'fault',
      /could not activate storage '([^']+)', /,
      'The ZFS pool of storage $1 could not be imported or mounted on this node. Often the pool exists only on other nodes, while the storage is defined for all of them.',
      'Check `zpool status` and `zpool import`; if the pool does not belong here, limit the storage with `pvesm set STORAGE --nodes LIST`.',
    ],
    [
      'fault',
      /no zvol device link for|no such logical volume|dataset does not exist|volume '[^']+' does not exist/,
      'A volume was not found on this node. After an HA recovery that usually means it is on local storage of the failed node and was not replicated.',
      'Look for it with `pvesm list STORAGE` on each node; HA needs every disk and ISO image of a guest on shared or replicated storage.',
    ],
    [
      'possible',
      /Configuration file 'nodes\/[^']+' does not exist/,
      'The guest has no configuration under that node: usually it has been migrated, recovered on another node or deleted. Every guest seems missing while /etc/pve is not mounted.',
      'Find its current node with `pvesh get /cluster/resources --type vm`.',
    ],
    [
      'possible',
      /VM is locked \(|CT is locked \(/,
      'The configuration of the guest carries the lock of another operation, so the action was refused. The lock stays behind if that operation was interrupted.',
      'Only when no backup, snapshot or migration of the guest is running on any node, remove it with `qm unlock VMID` or `pct unlock VMID`.',
    ],
    [
      'possible',
      /can't lock file '[^']+' - got timeout/,
      'Another process on this node held the lock for the whole wait. For the lock of a guest that is usually an earlier task, such as a shutdown to which the guest does not react.',
      'Find the holder with `fuser -v` on the file, and wait for its task or stop that task; do not delete the file.',
    ],
    [
      'fault',
      /start failed: QEMU exited with code/,
      'QEMU failed while it set up the VM, and printed its reason only to the task log. Usual causes are too little memory, a disk that cannot be opened, and a missing bridge, device or CPU feature.',
      'Read the log of the start task with `pvenode task log UPID` on that node.',
    ],
    [
      'fault',
      /start failed: command '/,
      'QEMU failed, or did not finish setting up the VM in time. A timeout usually comes from slow storage, or from allocating much memory, as for PCI passthrough.',
      'Read the log of the start task with `pvenode task log UPID`, and check the free memory and the storage of that node.',
    ],
    [
      'fault',
      /timeout waiting on systemd/,
      'The systemd scope of the previous run of the VM did not disappear in time, so no new QEMU was started. Usually the old process is stuck on storage or on a passed-through device.',
      'Look for remaining processes with `systemctl status VMID.scope`, and for hung tasks in the kernel log.',
    ],
    [
      'fault',
      /KVM virtualisation configured, but not available|vcpus allowed per VM on this node|is too old to run machine type/,
      'This node cannot provide the virtual machine as configured, so the VM cannot start here or migrate here, although it may run on other nodes.',
      'Compare /dev/kvm, `nproc` and `pveversion -v` with a node on which it runs, and restrict an HA guest to the nodes that fit.',
    ],
    [
      'fault',
      /no PCI device found for|no pci device info for device|pass-through, IOMMU not present/,
      'The VM is configured for PCI passthrough, but this node has no device at that address or has no active IOMMU. PCI addresses differ between nodes and can shift when hardware changes.',
      'Compare the hostpci lines of `qm config VMID` with `lspci`, check the IOMMU, and restrict an HA guest to the nodes that have the device.',
    ],
    [
      'fault',
      /bridge '([^']+)' does not exist/,
      'A network device of the guest is attached to $1, which this node does not have. Every node that may run the guest needs a bridge or VNet of that name.',
      'Check `ip link show type bridge`, then create the bridge or apply the SDN configuration on this node.',
    ],
    [
      'fault',
      /startup for container '\d+' failed|systemctl start pve-container@\d+' failed/,
      'LXC gave up before the container was running. Usual causes are a root disk or mount point that cannot be mounted, a missing bridge, and a distribution that this version does not support.',
      'Read the log of the start task; for a container that HA does not manage, `pct start VMID --debug` shows more.',
    ],
    [
      'note',
      /command 'guest-ping' failed - got timeout/,
      'The QEMU guest agent is enabled for this VM but did not answer, usually because it is not installed or the guest is still booting. HA does not use it to monitor the VM.',
      'Install and start qemu-guest-agent in the guest, or switch off the agent option of the VM.',
    ],
    [
      'possible',
      /qmp command '(?!guest-)[\w-]+' failed - (?:got timeout|unable to connect to VM \d+ qmp socket - timeout)/,
      'The QEMU process did not answer on its control socket in time, usually because it is blocked on storage or busy with a backup. HA counts a VM as running while its process exists.',
      'Check the storage of the VM and any running backup, and look for hung tasks in the kernel log.',
    ],
    [
      'possible',
      /VM quit\/powerdown failed|VM still running - terminating now/,
      'The VM did not stop on request in time, usually because the guest ignores ACPI, has no running agent, or hangs. A forced stop, which HA uses, then ends QEMU without a clean shutdown.',
      'Make sure that the guest reacts to the ACPI power button or runs qemu-guest-agent.',
    ],
    [
      'fault',
      /No common base snapshot|No common base to restore the job state/,
      'The target has a copy of the volume but shares no snapshot with the source, as after a rollback or a recovery. Replication fails until that is resolved, and the copy grows stale.',
      'Once you are sure that the source has the current data, remove the job with `pvesr delete JOB` and create it again for a full copy.',
    ],
    [
      'fault',
      /Can't connect to destination address|command '\/usr\/bin\/ssh .{1,400}' failed: exit code 255/,
      'A command on another node failed over SSH, which migration and replication use. Usually the node is unreachable, its host key changed, or the key of root is not accepted; exit code 255 can also come from the remote command.',
      'Read the task or replication log, and try `ssh root@NODE true`; after a reinstallation, run `pvecm updatecerts` on both nodes.',
    ],
    [
      'fault',
      /got unexpected replication job error/,
      'This run of the replication failed and will be tried again. Until one succeeds, an HA recovery on the target loses all that was written since the last successful run.',
      'Check `pvesr status`, the log of the job under /var/log/pve/replicate, and the free space of the pool on both nodes.',
    ],
    [
      'fault',
      /(?:^|: )migration aborted(?:$| \(duration)/,
      'The migration failed in its checks or while it copied local disks, so the guest stays on its node. Usual causes are local disks, ISO images or devices, a missing storage, and failing SSH.',
      'Read the reason in the log of the migration task, with `pvenode task log UPID` on the source node.',
    ],
    [
      'fault',
      /(?:^|: )migration problems$|migration finished with problems \(/,
      'The migration failed after its preparation: in the start on the target, the live transfer or the cleanup. Depending on the step, the guest is on either node and may have stopped.',
      'Check where the guest runs, then read the migration task on the source node and the start task on the target.',
    ],
    [
      'fault',
      /corosync-qdevice-net-certutil(?:: command not found|.{1,80} No such file)/,
      'The package corosync-qdevice is missing on a node of the cluster, so the quorum device was not set up.',
      'Install corosync-qdevice on every node of the cluster, and repeat the setup.',
    ],
    [
      'possible',
      /Corosync config '[^']+' does not exist - is this node part/,
      'This node has no corosync.conf in /etc/pve. It has not joined a cluster or was separated from it, or pve-cluster does not run, so that /etc/pve is empty.',
      'See `systemctl status pve-cluster`. If that runs and the node is meant to be a member, join it with `pvecm add`.',
    ],
  ],
}

/** The log of a task has a time before each line, but no program. */
export const taskMeanings: Meanings = {
  programs: /^(?:a program|pve[\w-]+|pct|qm)$/,
  messages: [
    [
      'fault',
      /can't migrate VM which uses local devices/,
      'The guest has USB or PCI devices of its host passed through, so it cannot be migrated.',
      'Remove those devices from the guest, or replace them by resource mappings and migrate it while it is off.',
    ],
    [
      'fault',
      /volume '(\S{1,200})' already exists/,
      'The target storage already has the volume $1, so it was not copied. Usually an earlier migration or a recovery has left it there.',
      'Compare that volume on both nodes, and remove it from the target only if nothing needs it.',
    ],
    [
      'fault',
      /Multiple VGs found with the same name: skipping (\S{1,200})/,
      'Two volume groups are named $1, so LVM activates neither by that name. Usually a disk of another installation was attached.',
      'Compare them with `vgs -o+vg_uuid,pv_name`, and rename the foreign one by its UUID, or hide it with a filter.',
    ],
    [
      'fault',
      /resource '(\S{1,80})' on target node '\S{1,80}' in negative affinity/,
      'An HA rule keeps this guest apart from $1, which is on the target node.',
      'Choose another node, or first move that guest or change the rule.',
    ],
    [
      'note',
      /Could not kill node \(error = CS_ERR_NOT_EXIST\)/,
      'The node was no member at that time, so corosync had nothing to stop. Its removal from the configuration is not affected.',
    ],
  ],
}
