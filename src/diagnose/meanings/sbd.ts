import type { Meanings } from './meaning.ts'

export const sbdMeanings: Meanings = {
  programs: /^sbd$/,
  messages: [
    [
      'fault',
      /== disk (\S{1,200}) unreadable!/,
      'sbd could not read its header from $1. Usually that device is missing on this node, as when its iSCSI session is down, or it was never initialised.',
      'Check that the path exists, and the sessions with `iscsiadm -m session`.',
    ],
    [
      'possible',
      /Servant for (\S+) \(pid: \d+\) has terminated/,
      'The process with which sbd watches $1 ended. That is normal when sbd or Pacemaker stops. At other times it usually follows an error, and sbd starts the process again.',
      'If it repeats, read the lines of sbd just before it, which have the cause.',
    ],
    [
      'fault',
      /Header magic does not match|header on device \d+ is not valid/,
      'The disk can be read, but has no header that sbd can use. Usually it was never initialised, was overwritten, or the path now names another disk.',
      'Check that SBD_DEVICE has a stable path under /dev/disk/by-id, and compare `sbd -d DEVICE dump` on all nodes.',
    ],
    [
      'fault',
      /Unable to read header from device|Short IO \(rw=|Failed to submit IO request|Cancelling IO request due to timeout/,
      "An access to sbd's disk failed, or took longer than its I/O timeout of by default 3 s. While that lasts, the disk cannot deliver a fencing message to or from this node.",
      "Look for storage errors in the kernel's log, and check the paths with `multipath -ll` or `iscsiadm -m session`.",
    ],
    [
      'possible',
      /Trying any other configured devices/,
      'sbd could not open or read a disk of SBD_DEVICE, as when iSCSI or multipath is not up yet at boot. It gives up if no disk can be read within its start timeout.',
      'Run `sbd -d DEVICE dump`, and check that the storage is connected before sbd starts.',
    ],
    [
      'fault',
      /isn't a valid watchdog-device/,
      'The path could not be opened and is not a known watchdog, usually because no watchdog driver is loaded. sbd does not start without its watchdog.',
      "Load the driver of the machine's watchdog at boot, and set SBD_WATCHDOG_DEV to a device that `ls /dev/watchdog*` lists.",
    ],
    [
      'fault',
      /Failed to set watchdog timer to|Please validate your watchdog configuration|Choose a different watchdog driver/,
      "The watchdog's driver refused the timeout, usually because it is outside the range of the hardware or cannot be changed. If this happens at its start, sbd exits.",
      "See the driver in /sys/class/watchdog or the kernel's log, and choose a timeout that it supports; raise msgwait and the fencing timeouts with it.",
    ],
    [
      'fault',
      /do not match first device|timeout: \d+ versus \d+ on this device/,
      'The header of this disk has other timeouts than sbd is running with, usually because the disks were initialised differently. sbd does not use this disk.',
      'Compare `sbd -d DEVICE dump` for all disks; initialise one again only while the cluster and sbd are stopped on all nodes.',
    ],
    [
      'fault',
      /No slot allocated, and automatic allocation failed|No more free slots/,
      'The node got no message slot on the disk, because the disk could not be read or written, or all slots are taken. It cannot be fenced through that disk.',
      'Run `sbd -d DEVICE list`, and check that this node may write to the disk.',
    ],
    [
      'possible',
      /Unable to set scheduler (?:policy|priority)/,
      'sbd did not get real-time priority, usually because its cgroup has no real-time budget. Under heavy load it may then feed the watchdog too late, which resets the node.',
      'Check SBD_MOVE_TO_ROOT_CGROUP, and whether a unit with CPU accounting or CPU limits has switched on the cpu controller.',
    ],
    [
      'possible',
      /Node state: (?:OFFLINE|(?:\S+ is )?UNKNOWN)/,
      'The CIB does not show this node as online, which is usual while it joins. sbd counts Pacemaker as unhealthy meanwhile, which can reset a running node that has no working sbd disk.',
      'If it lasts, check with `crm_mon -1` that the node has joined, and that `crm_node -n` gives the name that sbd uses.',
    ],
    [
      'possible',
      /Disconnected from CIB|CIB reconnect failed|Lost connection to pacemakerd/,
      'sbd has no connection to Pacemaker, as when Pacemaker stops or one of its daemons has died. Unless the stop was clean, a node without a working sbd disk is reset if this lasts.',
      "Read Pacemaker's log of the same seconds.",
    ],
    [
      'note',
      /Should think about enabling SBD_SYNC_RESOURCE_STARTUP/,
      'This is advice, and sbd works without the setting. With it, Pacemaker waits for sbd at its start and tells sbd of a clean shutdown.',
      'To follow it, set SBD_SYNC_RESOURCE_STARTUP=yes in the file of settings that both sbd and Pacemaker read.',
    ],
    [
      'possible',
      /Cannot open watchdog device.{1,80}Device or resource busy/,
      'Only one process can hold a watchdog, and another has it. That is normal for `sbd query-watchdog` while sbd runs. If sbd fails to start, the holder is usually corosync, systemd or a watchdog daemon.',
      'Find the holder with `fuser -v /dev/watchdog*`; unless it is sbd itself, switch its watchdog off or give sbd another device.',
    ],
  ],
}
