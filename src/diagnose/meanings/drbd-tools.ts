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
      /ambiguous node id: meta-data: \d+, config: \d+/,
      "The disk's metadata has another node-id than the configuration gives this node, so DRBD does not attach it. Usually the ids were changed, or the disk is from another node.",
      'Compare `node-id` in `drbdadm dump` on all nodes, and do not create new metadata unless a peer has the data.',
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
    [
      'fault',
      /\(126\) UnknownMandatoryTag/,
      'The kernel module refused the command because a setting is missing or unknown to it. Usually the tools and the module differ in their versions, or the configuration lacks a setting such as `protocol`.',
      'Compare `drbdadm --version` with /proc/drbd, and check `drbdadm dump RESOURCE`.',
    ],
    [
      'possible',
      /\?\?not-found\?\?/,
      'A device runs in the kernel, and the configuration has no resource for it on this host. Usually the configuration was changed, or the host name differs from its `on` sections. The resource would not come up after a restart.',
      'Run `drbdadm dump`, and compare `uname -n` with those sections.',
    ],
    [
      'fault',
      /Device size would be truncated/,
      'The device has data that reaches its end, or whose size could not be determined, so internal metadata might overwrite that data.',
      'Shrink what is on it, enlarge the device, or use external metadata. Wipe the device only if its data is not needed.',
    ],
  ],
}

export const drbdHandlerMeanings: Meanings = {
  programs: /^crm-(?:un)?fence-peer(?:\.9)?\.sh$/,
  messages: [
    [
      'possible',
      /placed constraint '|suitable constraint already placed/,
      'DRBD had no connection to a peer, so its handler set a constraint that keeps Pacemaker from promoting that peer. There is no failover to it until the constraint is removed, normally after the resync.',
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
