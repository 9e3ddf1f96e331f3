import type { Wordings } from '../fact.ts'

export const sbd: Wordings = {
  programs: /^sbd$/,
  lines: [
    ['fence-written', /^Writing (?<action>reset|off|crashdump) to node slot (?<node>\S+)/],
    ['fence-received', /^Received command (?<action>reset|off|crashdump) from (?<by>\S+) on disk (?<device>\S+)/],
    ['fence-received', /^(?<device>\/\S+) requested a (?<action>reset|shutoff|crashdump)/, { by: 'another node' }],
    ['self-reset', /^Rebooting system(?:: (?<action>off))?/],
    ['servant-late', /^Servant (?<name>\S+) is outdated/, { reason: 'outdated' }],
    ['servant-late', /^(?<name>\S+) health check: UNHEALTHY/, { reason: 'unhealthy' }],
    ['servant-late', /^Quorum lost(?!: Ignore)/, { name: 'pcmk', reason: 'without quorum' }],
    ['servant-late', /^Node state: UNCLEAN/, { name: 'pcmk', reason: 'reporting this node as unclean' }],
    [
      'servant-late',
      /^Cluster connection terminated|^Lost connection to corosync/,
      { name: 'cluster', reason: 'cut off from corosync' },
    ],
    [
      'servant-late',
      /^Connected to corosync but requires both nodes/,
      {
        name: 'cluster',
        reason: 'without the other node of the pair',
        why: 'The other node was missing from corosync, and with two_node sbd then depends on its disks',
      },
    ],
    ['servant-late', /^Empty \w+ membership/, { name: 'cluster', reason: 'without any member' }],
    ['daemon-started', /^Using watchdog device/, { name: 'sbd' }],
    ['servant-well', /^Servant (?<name>(?<device>\/\S+)|\S+) is healthy/],
    [
      'disk-unreadable',
      /^(?:No longer found a valid header on|Not a valid header on|Unable to read node entry on) (?<device>\S+)/,
    ],
    ['disk-unreadable', /^Opening device (?<device>\S+) failed/],
    ['disk-unreadable', /^Failed to open (?<device>\/\S+)\. Trying any/, { reason: 'missing or unusable' }],
    ['disk-unreadable', /^(?:mbox|slot) read failed (?:during start-up )?in servant/],
    [
      'cannot-start',
      /^Found fencing message - aborting start-up/,
      {
        name: 'sbd',
        reason: 'its slot still holds the message of a fencing, and SBD_STARTMODE is clean',
        value: '`sbd -d DEVICE list`; once the cause is known, `sbd -d DEVICE message NODE clear`',
      },
    ],
    [
      'cannot-start',
      /^(?:SBD: )?Not enough votes to proceed|^No devices were available at start-up/,
      { name: 'sbd', reason: 'too few of its disks are usable', value: '`sbd -d DEVICE dump` for each SBD_DEVICE' },
    ],
    [
      'cannot-start',
      // `sbd query-watchdog` finds the device busy while sbd runs.
      /^Cannot open watchdog device(?!.*busy)|^Seems as if \S+ isn't a valid watchdog-device/,
      {
        name: 'sbd',
        reason: 'the watchdog device cannot be opened',
        value: '`ls -l /dev/watchdog*` and SBD_WATCHDOG_DEV',
      },
    ],
    ['disk-unreadable', /^Failed to retrieve IO events/],
    [
      'disk-unreadable',
      /^(?:Header|Node entry) on (?<device>\S+) changed since start-up/,
      { reason: 'overwritten or replaced since its start' },
    ],
    ['fence-agent-error', /^(?<reason>Message is not delivered via more th[ae]n a half.*|.*No slot found for .*)/],
    ['watchdog-starved', /^(?:Latency: )?No liveness for (?<span>\d+ ?s) exceeds/],
    ['disk-slow', /^Latency: (?<span>\d+ ?s)? ?.*exceeded .* on disk (?<device>\S+)/],
    ['disks-lost', /^Majority of devices lost/],
    [
      'timeouts-misfit',
      /quorum using qdevice is distrusted for SBD/,
      { name: 'sync_timeout', reason: "of the quorum device exceeds sbd's watchdog timeout" },
    ],
  ],
}
