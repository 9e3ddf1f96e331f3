import type { Meanings } from './meaning.ts'

/** The tools' errors reach the log through DRBD's resource agent, the executor, drbd-reactor or a unit, which logs as `drbd-NAME`. */
export const drbdToolMeanings: Meanings = {
  programs: /^(?:kernel|drbd(?:adm|setup|meta)?|drbd\(.+\)|drbd-.+|lrmd|pacemaker-execd)$/,
  messages: [
    [
      'possible',
      /Device is held open by someone/,
      'DRBD refused a change, usually a demotion, because the device is in use, as by a mount, an active volume group or a guest. If it stays in use, the demotion or stop fails.',
      'Find the user with `lsblk` and `fuser -vm /dev/drbdN`, and check that an order constraint stops it before the demotion.',
    ],
    [
      'fault',
      /(?:\(-2\)|State change failed:) Need access to UpToDate data/,
      'DRBD refused a change, usually a promotion, that would leave a primary without current data on its own disk or a connected peer. A new resource is in that state until its first sync.',
      'Connect the peer that has the data (`drbdadm status`); force a promotion only for a new resource, or if that data is lost for good.',
    ],
    [
      'possible',
      /(?:\(-1\)|State change failed:) Multiple primaries not allowed/,
      'Another node is primary, so DRBD refused the promotion. Under drbd-reactor that is normal: all nodes try, and the units fail on all but the first. Otherwise a demotion usually failed, or that node was promoted by hand.',
      "Find the primary with `drbdadm status`, and read its log if the service does not run there; under Pacemaker, check the clone's promoted-max (formerly master-max).",
    ],
    [
      'fault',
      /(?:\(-25\)|State change failed:) No quorum/,
      "DRBD refused a change, usually a promotion, because this node reaches too few of the resource's nodes. DRBD counts that quorum itself, apart from corosync's.",
      'Bring back the peers that `drbdadm status` shows as not connected.',
    ],
    [
      'possible',
      /Refusing to be Primary while peer is not outdated/,
      'With a fencing policy, a disconnected node becomes primary only once its peer is known to be outdated or fenced. That had not been confirmed.',
      'Restore the replication link, or read the lines of the fence-peer handler to see why it did not succeed.',
    ],
    [
      'fault',
      /No valid meta data found|No valid meta-data signature found|Meta data magic not found/,
      'DRBD found no metadata and cannot attach the disk. Usually it was never created, the path names another disk, or the disk was enlarged while DRBD was down.',
      'Check `disk` and `meta-disk` in `drbdadm dump`; run `drbdadm create-md` only on a disk that is new or may be overwritten from the peer.',
    ],
    [
      'fault',
      /' not defined in your config|no resources defined!/,
      "drbdadm found no such resource for this host. Usually the resource's file is missing here, the name is misspelt, or no `on` section has this host's name.",
      'Compare /etc/drbd.d between the nodes, and the `on` sections with `uname -n`.',
    ],
    [
      'fault',
      /Failed to modprobe drbd|Module drbd not found/,
      "DRBD's kernel module could not be loaded, usually because it was not installed for the running kernel after an update, or Secure Boot rejects it.",
      'Run `modprobe drbd` to see the cause, and install the module for the kernel that `uname -r` names.',
    ],
    [
      'fault',
      /Can not open backing device|Lower device is already claimed/,
      'DRBD could not get its backing disk for itself. Usually the disk is missing, or a mount, LVM or multipath holds it directly, bypassing DRBD.',
      "See what holds the disk with `lsblk`; if LVM has activated volumes from inside it, exclude the disk in lvm.conf's global_filter.",
    ],
    [
      'possible',
      /\(127\) Device minor not allocated|\(158\) Unknown resource/,
      'The resource is not set up in the kernel of this node, as after a boot or after the cluster has stopped it. A probe of a stopped resource can report this too.',
      'Run `drbdadm up RESOURCE` first, unless Pacemaker is managing the resource on this node.',
    ],
  ],
}

export const drbdMeanings: Meanings = {
  programs: /^kernel$/,
  messages: [
    [
      'note',
      /(?:conn|quorum|susp-io)\( \w+ -> \w+ \).* \[down\]/,
      'The resource was taken down on this node on request, as by `drbdadm down`, a cluster manager or LINSTOR. That closes its connections and gives up its quorum here, and is no network fault.',
    ],
    [
      'fault',
      /quorum\( yes -> no \) \[(?:disconnect|del-peer)\]/,
      'A command on this node, such as `drbdadm disconnect` or `adjust`, closed a connection that the quorum depended on. That is no network fault.',
      'Connect that peer again, and bring up the other replicas or a tiebreaker before you disconnect it.',
    ],
    [
      'fault',
      /quorum\( yes -> no \)/,
      "Too few of the resource's nodes are left with this one, usually because peers went down or the replication network failed or was overloaded. On a primary, writes then fail or hang, as on-no-quorum says.",
      'Bring back the peers; if writes failed, unmount and check the filesystem on the device before you use it again.',
    ],
    [
      'fault',
      /Unrelated data, aborting/,
      'The two disks have no generation of data in common, so DRBD cannot tell what to resynchronise. Usually one was created again or restored, or missed too many generations. It is no split brain, and --discard-my-data does not resolve it.',
      'Make sure which node has the right data and that both belong to this resource; then create the other replica again (`drbdadm create-md`, or in LINSTOR), which is overwritten by a full sync.',
    ],
    [
      'fault',
      /Can only connect to data with current UUID/,
      'This node is primary without a usable disk, and the peer has another generation of the data than the one it was using. Usually the peer has missed writes.',
      'Stop what uses the device and demote this node; then attach or connect the disk that has the latest data.',
    ],
    [
      'fault',
      /Authentication of peer failed$/,
      'The peer did not pass the challenge, usually because shared-secret or cram-hmac-alg differs between the nodes.',
      'Compare the `net` section of `drbdadm dump` on both nodes, then run `drbdadm adjust RESOURCE` on each.',
    ],
    [
      'fault',
      /incompatible discard-my-data settings/,
      'Both nodes were told to discard their data, so neither can be the source of the resync.',
      'Connect again, with --discard-my-data only on the node whose changes are to be lost.',
    ],
    [
      'fault',
      /incompatible (protocol|after-sb-\dpri|allow-two-primaries|data-integrity-alg) settings/,
      'The nodes must agree on $1, and do not. Usually the configuration was changed or applied on only one of them.',
      'Compare `drbdsetup show RESOURCE` on both nodes, correct the files, and run `drbdadm adjust RESOURCE` on each.',
    ],
    [
      'fault',
      /incompatible DRBD (?:9 )?dialects/,
      "The kernel modules of the two nodes have no version of the protocol that they can use together. Usually one was upgraded too far at once, or the kernel's own DRBD 8.4 was loaded instead of DRBD 9.",
      'Compare the first line of /proc/drbd on both nodes, and install matching modules.',
    ],
    [
      'fault',
      /The peer's (?:disk|device) size is too small/,
      'Connecting would have shrunk a device that holds data. Usually a backing disk was replaced by a smaller one, or was enlarged on only one node.',
      'Compare `blockdev --getsz` of the backing disks, enlarge the smaller one, and connect again.',
    ],
    [
      'fault',
      /fence-peer helper broken/,
      'The fence-peer handler ended with a code that confirms nothing, usually because it is missing or could not reach the cluster manager. The peer does not count as fenced, so a promotion is refused, and I/O that was suspended for the fencing stays suspended.',
      "Read the handler's own lines just before; run `drbdadm resume-io RESOURCE` only if the peer is surely off.",
    ],
    [
      'fault',
      /failed to invoke fence-peer/,
      'The kernel could not start the thread for the handler, so DRBD did not fence the peer. I/O that was suspended for the fencing stays suspended. The message blames memory for any such failure, also for a bug in old versions of DRBD.',
      'Run `drbdadm resume-io RESOURCE` only if the peer is surely off; unless memory was short, update DRBD.',
    ],
    [
      'possible',
      /susp-io\( no -> [\w,-]{0,20}fencing/,
      'This primary has no connection to a peer, and the policy resource-and-stonith suspends its I/O until the fence-peer handler reports that peer as fenced, or the peer returns.',
      "If I/O still hangs, look for the handler's exit code in the lines that follow.",
    ],
    [
      'possible',
      /susp\( 0 -> 1 \)/,
      'DRBD suspended I/O on the device. Usually a primary has lost its peer, by a crash or a network failure, and waits for the fence-peer handler; it also waits when no UpToDate data is left, or on request.',
      'If no `susp( 1 -> 0 )` follows, look for the result of the fence-peer handler.',
    ],
    ['note', /susp\( 1 -> 0 \)|susp-io\( [\w,-]{1,40} -> no \)/, 'DRBD resumed the I/O that it had suspended.'],
    [
      'possible',
      /fence-peer\(\) = 7 && fencing != Stonith/,
      "The handler reported the peer as fenced by the cluster, and DRBD accepts that. DRBD's own policy is not resource-and-stonith, so it did not suspend I/O in the meantime.",
      'If the cluster has fence devices, consider `fencing resource-and-stonith`, which two primaries need.',
    ],
    [
      'possible',
      /fence-peer helper returned 5 \(peer is unreachable/,
      'The handler could not reach the peer, and DRBD assumes that it is dead because the local disk is UpToDate. If the peer still runs, a split brain can follow.',
      'Make sure that the peer is off or not primary.',
    ],
    [
      'fault',
      /fence-peer helper returned 5 \(peer unreachable/,
      'The handler could not reach the peer, and the local disk is not UpToDate. The peer may have newer data, so DRBD does not count it as fenced.',
      'Bring back the peer; force a promotion only if its data is lost for good.',
    ],
    [
      'fault',
      /fence-peer helper returned 6 |Peer is primary, outdating myself/,
      'The fence-peer handler found that the peer is primary, so DRBD marked the local disk as Outdated.',
      'Leave the service on the peer, and restore the replication link.',
    ],
    [
      'possible',
      /unexpected (?:repl_state|cstate) \((?:Established|Connected)\) in receive_bitmap/,
      'The peer began a resync that this node does not expect, so the two disagree about their state, usually through a bug in DRBD. The copies may differ although they are shown as UpToDate.',
      'Compare `drbdadm status` on both nodes, reconnect them, run `drbdadm verify RESOURCE`, and update DRBD.',
    ],
    [
      'fault',
      /ASSERT FAILED cstate = \w+, expected: WFSyncUUID/,
      'The peer acts on a resync that this node is not in, usually through a bug in DRBD. The copies may differ although they are shown as UpToDate.',
      'Reconnect the nodes, run `drbdadm verify RESOURCE`, and update DRBD.',
    ],
    [
      'note',
      /conn\( Connected -> TearDown \)/,
      'The peer announced that it closes the connection, as for `drbdadm disconnect` or `down` there. That is no network fault.',
    ],
    [
      'possible',
      /sock was (?:shut down|reset) by peer|meta connection shut down by peer/,
      "The peer closed DRBD's connection, as when it stops the resource, refuses this node or has reached a timeout.",
      "Read the peer's kernel log of the same second, which usually has the cause.",
    ],
    [
      'fault',
      /sock_sendmsg time expired, ko|sending time expired, ko/,
      "DRBD could not send to its peer for a whole timeout, usually because the peer's disk or the network is stalled. Writes may wait meanwhile, and the connection is dropped when ko reaches 0. A huge ko means that ko-count is off.",
      'Check the latency of the disk on the peer with `iostat -x 1`, and the replication link for loss or a wrong MTU.',
    ],
    [
      'fault',
      /bind before (?:listen|connect) failed|Configured local address not found/,
      "DRBD could not use this node's replication address, so it cannot connect over it. Usually no interface has the address yet (error -99), or the port is taken (-98).",
      'Compare the address in `drbdadm dump` with `ip address` and `ss -ltn`, then run `drbdadm adjust RESOURCE`.',
    ],
    [
      'fault',
      /Digest integrity check FAILED|Digest mismatch, buffer modified by upper layers/,
      'A block did not match its checksum of data-integrity-alg, for which the receiver drops the connection. Either the writer changed it in flight, as swap and guests do, or hardware corrupted it.',
      'If the primary logs "buffer modified by upper layers", the network is not at fault; otherwise test the network cards and memory.',
    ],
    [
      'fault',
      /Online verify found \d+ \d+k blocks? out of sync/,
      'The replicas differ in these blocks, and a verify run does not repair them. Causes are faulty hardware, writes that bypassed DRBD, or buffers that changed during a write, as with swap.',
      "Once you know that the primary's copy is the right one, resynchronise the secondary from it, and verify again.",
    ],
    [
      'fault',
      /I shall become SyncTarget(?: during attach)?, but I am primary/,
      'DRBD takes the data of the peer for newer, but does not overwrite the disk of a primary, so it refused to synchronise. Usually this node was promoted with old data.',
      'Save what was written here since the promotion, because the resync discards it; then demote this node and connect again.',
    ],
    [
      'fault',
      /Split-Brain detected.{1,60}automatically (?:re)?solved/,
      'Both nodes had changed their data independently, and an after-sb policy chose one copy. The changes on the other node are overwritten.',
      "Check the application for lost writes, and configure DRBD's fencing or quorum so that the copies cannot diverge.",
    ],
    [
      'fault',
      /IO ERROR: neither local nor remote data/,
      'A read or write failed, because neither the local disk nor a connected peer had usable data. The filesystem or application on the device gets an I/O error.',
      'Run `drbdadm status`, and find in the earlier lines why the disk and the peer were lost.',
    ],
    [
      'fault',
      /Peer presented a node_id of|Peer expects me to have a node_id of/,
      'The two nodes disagree about a node-id, so DRBD refused the connection. Usually their configurations differ, or an address or port leads to another node.',
      'Compare node-id, address and port in `drbdadm dump RESOURCE` on both nodes.',
    ],
    [
      'possible',
      /Forced to consider local data as UpToDate/,
      'A forced promotion declared this disk current, as is done once for a new resource. On a resource in use, it can cause a split brain or the loss of newer data on a peer.',
      'Unless the resource is new, find out which node has the latest data before you connect them.',
    ],
    [
      'note',
      /drbdadm fence-peer (?:\S+ )?exit code [347] |fence-peer helper returned [347] /,
      'These exit codes of the fence-peer handler mean success: 3 that the disk of the peer is Inconsistent, 4 that it counts as outdated, and 7 that the peer has been fenced.',
    ],
    [
      'fault',
      /conn\( \w+ -> ProtocolError \)|error receiving P_(?:COMPRESSED_BITMAP|BITMAP|DATA|RS_DATA_REPLY)\b/,
      'DRBD dropped the connection because it received something that it could not accept, not because of a timeout. Usually that is a failed checksum, or a bug in DRBD.',
      "Read DRBD's lines just before on both nodes, and compare their versions.",
    ],
    [
      'fault',
      /helper command: \S+ pri-on-incon-degr|no access to good data/,
      'This node is primary, and has neither a usable disk nor a connected peer with current data. The device fails or suspends its I/O.',
      'Stop what uses the device, and reconnect a peer whose disk is UpToDate or repair the local disk.',
    ],
    [
      'note',
      /Began resync as SyncTarget/,
      'This node is receiving changes from a peer. Its disk is Inconsistent until the log has "Resync done", which is normal.',
    ],
    [
      'note',
      /conn\( Connected -> Disconnecting \)|conn\( \w+ -> Disconnecting \).* \[(?:disconnect|del-peer)\]/,
      'This node closed the connection on request, as for `drbdadm disconnect`, `adjust` or `down`.',
    ],
    [
      'possible',
      /drbd.*conn\( (?:Disconnecting|Unconnected) -> StandAlone \)(?! \[)/,
      'DRBD has dropped this connection, and does not try it again. Unless an error precedes this, a command or the cluster manager disconnected it or took the resource down.',
      'If the resource is to replicate, read the lines before this one, and then run `drbdadm connect RESOURCE`.',
    ],
    [
      'fault',
      /susp-io\( no -> (?:no-disk|quorum) ?\)/,
      'DRBD has suspended all I/O on this resource, because it reaches no up-to-date disk or has no quorum. Applications hang until enough peers are back.',
      'Restore the connections to the peers, and compare `drbdadm status` on all nodes.',
    ],
    [
      'possible',
      /disk\( Failed -> Diskless \)/,
      "DRBD detached its disk. It does that after an I/O error, and DRBD 8 also when it is detached or taken down on request. This node then works on a peer's copy, if it has one.",
      'Unless that was requested, read the lines about that disk before; once it works again, run `drbdadm attach RESOURCE`.',
    ],
    [
      'fault',
      /Local IO failed in \w+\. ?Detaching|local (?:READ|WRITE) IO error/,
      "The disk beneath DRBD returned an I/O error, after which DRBD by default detaches it. This node then works on a peer's copy, and without an up-to-date peer all I/O fails.",
      "Read the kernel's lines about that disk; once it works again, run `drbdadm attach RESOURCE`.",
    ],
  ],
}

export const drbdHandlerMeanings: Meanings = {
  programs: /^crm-(?:un)?fence-peer(?:\.9)?\.sh$/,
  messages: [
    [
      'possible',
      /placed constraint '|suitable constraint already placed/,
      'DRBD had no connection to a peer, so a constraint now keeps Pacemaker from promoting that peer. There is no failover to it until the constraint is removed, normally after the resync.',
      'Restore the replication; remove a leftover drbd-fence-by-handler constraint only when `drbdadm status` shows all disks UpToDate.',
    ],
    [
      'note',
      /INFO Removed constraint '/,
      'The unfence handler removed its constraint, normally after the resync, so Pacemaker may promote the peer again.',
    ],
    [
      'fault',
      /did not place the constraint!/,
      'The handler could not be sure that this node has the latest data, as without quorum or with a disk that is not UpToDate. It did not bar the peer, and a promotion here usually fails.',
      'Bring back the peer or the quorum, and check the disks with `drbdadm status`.',
    ],
    [
      'fault',
      /could not place the fencing constraint|constraint already exists, and rejects me/,
      'The handler could not bar the peer from promotion, usually because the CIB could not be changed or the peer had already barred this node. DRBD does not count the peer as fenced.',
      'Look for drbd-fence-by-handler in `cibadmin -Q -o constraints`, and keep it until you know which node has the latest data.',
    ],
    [
      'fault',
      /could not determine the master id of drbd resource/,
      'The handler found no promotable clone for this DRBD resource, so it cannot fence the peer. Usually Pacemaker was not running, or does not manage the resource.',
      "Check that Pacemaker runs and that the clone's drbd_resource has this name, and that DRBD is not also started at boot.",
    ],
  ],
}
