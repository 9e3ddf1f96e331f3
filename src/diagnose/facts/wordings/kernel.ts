import { unnamedProgram, type Wordings } from '../fact.ts'
import { upToDate } from '../storage.ts'

/** Names the peer, which follows the resource in DRBD 9. */
const peer = /(?: (?!drbd\d+[ :])(?<value>[\w.-]+):)?/

/** Puts DRBD's prefix before a message: `drbd NAME`, or in DRBD 8 also `d-con NAME` and `block drbdN`. */
function drbd(message: RegExp, more = /(?:)/): RegExp {
  return new RegExp(String.raw`(?<name>(?:drbd ?|d-con )[\w./-]+)(?![\w./-])${more.source}.*${message.source}`)
}

/** The kernel's other first lines, which an excerpt may have without the version. */
export const earlyInBoot: RegExp =
  /^(?:\[ *[\d.]+\] )?(?:Command line: |Kernel command line: |(?:e820: )?BIOS-provided physical RAM|BIOS-e820: |Booting Linux on |Initializing cgroup subsys cpuset|microcode: microcode updated early|The list of certified hardware|KERNEL supported cpus|x86\/fpu: Supporting XSAVE|DMI: )/

export const kernel: Wordings = {
  programs: /^kernel$/,
  lines: [
    ['card-down', /(?<name>[\w.-]{1,32}):? (?:NIC )?(?:Copper )?Link (?:is )?[Dd]own(?! Event)/],
    ['card-down', /(?<name>(?:eth|en|bond)\w{1,14}): link down/],
    ['card-up', /(?<name>(?:eth|en|bond)\w{1,14}): link up/],
    ['card-down', /link status definitely down for interface (?<name>[\w.-]+)/],
    ['card-up', /link status definitely up for interface (?<name>[\w.-]*\w)/],
    ['card-down', /\(slave (?<name>[\w.-]+)\): link status definitely down/],
    ['card-up', /\(slave (?<name>[\w.-]+)\): link status definitely up/],
    ['card-up', /(?<name>[\w.-]{1,32}): (?:first )?active interface up!/],
    ['card-down', /(?<name>[\w.-]{1,32}): Detected (?:Hardware|Tx) Unit Hang/, { reason: 'hung' }],
    ['card-down', /NETDEV WATCHDOG: (?<name>[\w.-]{1,32}) .*transmit queue \d+ timed out/, { reason: 'hung' }],
    ['card-down', /(?<name>[\w.-]{1,32}): (?:\(slave \S+\): )?now running without any active interface/],
    [
      'card-down',
      /port \d+\((?<name>(?:en|eth|bond|nic)[\w.]+)\) entered disabled state/,
      { reason: 'stopped forwarding in its bridge' },
    ],
    ['card-up', /port \d+\((?<name>(?:en|eth|bond|nic)[\w.]+)\) entered forwarding state/],
    ['card-up', /(?<name>[\w.-]{1,32}):? (?:NIC )?(?:Copper )?Link (?:is )?[Uu]p/],
    ['storage-error', /nfs: server (?<device>\S+) not responding/, { reason: 'no reply from its NFS server' }],
    ['storage-restored', /nfs: server (?<device>\S+) OK$/, { reason: 'answered again' }],
    // DRBD 9 also prints a change of state that it has refused.
    [undefined, drbd(/ Failed: [\w-]+\( /)],
    [
      'peer-disconnected',
      drbd(
        /conn\( (?:Connecting|WFConnection|WFReportParams) -> (?<reason>NetworkFailure|Timeout|BrokenPipe|ProtocolError) \)/,
        peer,
      ),
      { action: 'connect' },
    ],
    ['peer-disconnected', drbd(/conn\( \w+ -> (?<reason>NetworkFailure|Timeout|BrokenPipe|ProtocolError) \)/, peer)],
    // A packet of the replication that cannot be processed ends the connection.
    ['peer-disconnected', drbd(/(?<reason>error receiving P_(?:COMPRESSED_BITMAP|BITMAP|DATA|RS_DATA_REPLY))\b/, peer)],
    ['peer-handshake', drbd(/conn\( WFConnection -> WFReportParams \)/)],
    // DRBD 8 ends a resync with one line for the connection and the disk.
    ['peer-connected', drbd(/conn\( SyncTarget -> Connected \) disk\( \w+ -> (?<reason>UpToDate) \)/)],
    // DRBD 8 compares the data in the state WFReportParams, and may still refuse the peer there.
    [
      'peer-connected',
      drbd(/conn\( (?:\w+ -> Connected|WFReportParams -> (?:WFBitMap|WFSync|Sync|PausedSync)\w+) \)/, peer),
    ],
    [
      'peer-disconnected',
      drbd(
        /(?<reason>PingAck did not arrive in time|peer failed to send PingAck in time|Remote failed to (?:finish a request|answer a P_BARRIER))/,
        peer,
      ),
    ],
    // DRBD 9.2 tags a change with the command that asked for it. A resource that is taken down gives up its quorum.
    [undefined, drbd(/\) \[down\]$/)],
    [
      'replica-unusable',
      drbd(/quorum\( yes -> no \) \[(?:disconnect|del-peer)\]$/),
      { reason: "lost DRBD's own quorum when a peer was disconnected on request" },
    ],
    ['replica-unusable', drbd(/quorum\( yes -> no \)/), { reason: "lost DRBD's own quorum" }],
    [
      'replica-unusable',
      /(?<name>drbd ?[\w./-]+).*susp-io\( no -> no-disk ?\)(?! \[d)/,
      { reason: 'suspended its I/O' },
    ],
    ['replica-quorate', drbd(/quorum\( no -> yes \)/)],
    [
      'replica-unusable',
      drbd(/State change failed: No quorum/),
      { reason: "refused a change of state without DRBD's own quorum" },
    ],
    [
      'replica-unusable',
      drbd(/(?:Unrelated data, aborting|Can only connect to data with current UUID)/, peer),
      { reason: 'refused a peer with other data' },
    ],
    ['replica-unusable', drbd(/fence-peer helper broken/), { reason: 'could not fence its peer' }],
    [
      'replica-unusable',
      drbd(/failed to invoke fence-peer/),
      { reason: 'had to fence its peer, and could not start the handler' },
    ],
    [
      'replica-unusable',
      drbd(/State change failed: Need access to UpToDate data/),
      { reason: 'refused a change of state for lack of up-to-date data' },
    ],
    [
      'replica-unusable',
      drbd(/State change failed: Multiple primaries not allowed/),
      { reason: 'refused to become primary while its peer is primary' },
    ],
    [
      'replica-unusable',
      drbd(/Authentication of peer failed$/, peer),
      { reason: 'refused a peer with another shared secret or cram-hmac-alg' },
    ],
    [
      'replica-unusable',
      drbd(/incompatible (?:[\w-]+ settings|DRBD (?:9 )?dialects)/, peer),
      { reason: 'refused a peer with other settings, or of another version' },
    ],
    [
      'replica-unusable',
      drbd(/The peer's (?:disk|device) size is too small/, peer),
      { reason: 'refused a peer whose disk is too small' },
    ],
    [
      'storage-error',
      /(?<device>drbd ?[\w./-]+).*Local backing device failed to meet/,
      { reason: 'a disk that exceeded disk-timeout' },
    ],
    ['storage-error', /(?<device>drbd ?[\w./-]+).*local (?:READ|WRITE) IO error/, { reason: 'I/O errors' }],
    ['storage-error', /(?<device>drbd ?[\w./-]+).*Local IO failed/, { reason: 'a failed disk' }],
    ['storage-restored', /(?<device>drbd ?[\w./-]+).*(?<![\w-])disk\( \w+ -> UpToDate \)/, { reason: upToDate }],
    ['storage-error', /(?<device>connection\d+:\d+): (?:ping timeout|detected conn error)/, { reason: 'iSCSI errors' }],
    ['storage-error', /(?<device>sd \d[\d:]+): reservation conflict/, { reason: 'a SCSI reservation conflict' }],
    [
      'storage-error',
      /EXT[34]-fs \((?<device>[\w-]+)\): (?:error: r|R)emounting filesystem read-only/,
      { reason: 'an error after which its filesystem became read-only' },
    ],
    [
      'storage-error',
      /XFS \((?<device>[\w-]+)\): .*(?:I\/O Error.*Shutting down filesystem|shut down due to log error)/,
      { reason: 'I/O errors, after which its filesystem shut down' },
    ],
    [
      'storage-error',
      /XFS \((?<device>[\w-]+)\): Corruption of .*Shutting down filesystem/,
      { reason: 'corrupt metadata, after which its filesystem shut down' },
    ],
    // The kernel shortens the name of a process to 15 characters.
    [
      'daemon-died',
      /(?<![\w-])(?<name>corosync[\w-]*|pacemaker[\w-]*|crmd|pengine|lrmd|stonithd|attrd|cib|sbd|pmxcfs|dlm_controld|boothd)\[\d+\]:? (?:segfault at|general protection)/,
      { reason: 'crashed', value: 'SEGV' },
    ],
    ['self-reset', /softdog: Initiating system reboot/, { why: 'softdog expired' }],
    [
      undefined,
      /(?:drbd|d-con ).* [\w-]+\( \w+ -> \w+ \)|ACPI|[Ff]irmware|regulatory\.db|watchdog did not stop|apparmor=|audit:|module verification failed/,
    ],
    ['out-of-memory', /cgroup out of memory: Kill(?:ed)? process \d+ \((?<name>[^)]+)\)/, { value: ' in a cgroup' }],
    ['out-of-memory', /[Oo]ut of memory(?:: Kill(?:ed)? process \d+ \((?<name>[^)]+)\))?/],
    ['lockup', /(?<reason>BUG: (?:unable to handle|kernel NULL).*|[Kk]ernel BUG at .*)/],
    // An excerpt may have only a later line of an oops.
    ['lockup', /(?<reason>Oops: [\da-f]{4} \[.*|general protection fault.{0,120} \[#\d.*|RIP {2}\[<.*)/],
    ['lockup', /(?<name>soft lockup|hard LOCKUP)/],
    ['lockup', /(?<name>rcu_\w+) (?:self-)?detected stall/],
    ['storage-error', /I\/O error,? (?:on )?dev(?:ice)? (?<device>[\w-]+)/, { reason: 'I/O errors' }],
    ['storage-error', /multipath: .*Failing path (?<device>[\d:]+)/, { reason: 'a failed path' }],
    ['storage-restored', /multipath: .*Reinstating path (?<device>[\d:]*\d)/, { reason: 'was in use again' }],
    ['task-hung', /task (?<name>\S+):\d+ blocked for more than (?<span>\d+ s)econds/],
    ['split-brain', drbd(/Split-Brain detected(?: (?:during attach )?but\b|, dropping)/)],
    // DRBD calls this handler only when it gives up on a split brain.
    ['split-brain', drbd(/helper command: \S+ split-brain(?: minor-\d+)?$/)],
    ['split-brain-resolved', drbd(/Split-Brain detected, manually solved/)],
    ['panic', /[Ss]ys[Rr]q ?: (?<reason>Trigger a crash)/],
    ['panic', /Kernel panic - not syncing: (?<reason>.*)/],
    ['boot', /^(?:\[ *[\d.]+\] )?Linux version \d/, { name: 'version' }],
    ['boot', earlyInBoot],
  ],
}

export const systemd: Wordings = {
  programs: /^systemd(?:-logind|-shutdown|-journald)?$/,
  lines: [
    ['booted', /^Reached target (?:\S+ - )?(?:Local File Systems|System Initialization|Multi-User System)/],
    ['load', /^Under (?<name>memory pressure), flushing caches/],
    ['host-shutdown', /^(?:The s|S)ystem (?:is rebooting|is powering down|will (?:reboot|power off) now)/],
    // A user's own systemd reaches the target "Shutdown" at each logout.
    ['host-shutdown', /^Reached target (?:\S+ - )?(?:System Shutdown|(?:System )?(?:Reboot|Power[- ]Off))/],
    ['host-shutdown', /^Stopped target (?:\S+ - )?Multi-User System|^Shutting down\.$/],
    ['host-shutdown', /^(?<reason>Power key pressed)/],
    ['node-shutdown', /^Stopping (?:\S+ - )?(?:Corosync Cluster Engine|Pacemaker High Avail)/],
    ['node-shutdown', /^Stopping (?:\S+ - )?The Proxmox VE cluster f/, { device: 'cluster filesystem' }],
    // The filter of long logs looks for the words outside a lookaround, and most lines of systemd begin with "Started".
    ['daemon-started', /(?<=^Started )(?<name>corosync-qdevice|sbd|watchdog-mux)(?=\.service)/],
    ['daemon-started', /^Startup finished in .*\(kernel\)/, { name: 'systemd' }],
    [
      'cannot-start',
      /^(?:Failed to start|(?<reason>Dependency failed) for) (?:\S+ - )?(?<name>Corosync(?: Qdevice| Qnetd)?|Pacemaker|Shared-storage based fencing|The Proxmox VE cluster filesystem)/,
    ],
    [
      'daemon-died',
      /^(?<name>corosync|muster|pacemaker|pve-cluster|sbd|corosync-qdevice|watchdog-mux)\.service:? [Mm]ain process exited, code=(?:killed|dumped), status=\d+\/(?<value>\w+)/,
    ],
    [
      'daemon-died',
      /^(?<name>corosync)\.service:? [Mm]ain process (?<reason>exited), code=exited, status=(?<count>[78]|1[6-8]|2[01])\//,
    ],
    [
      'cannot-start',
      /^(?<name>corosync|pacemaker|pve-cluster|sbd)\.service:? [Ss]tart operation timed out/,
      { reason: 'its start timed out' },
    ],
    [
      'error',
      /^(?<reason>\S+\.service:? [Mm]ain process exited, code=\w+, status=\d+\/(?:KILL|SEGV|ABRT|BUS|ILL|FPE))/,
    ],
    // These only repeat that a daemon of the cluster has failed.
    [undefined, /^Job (?:corosync|pacemaker|sbd)\.service\/start failed with result 'dependency'/],
    [
      undefined,
      /^(?:Unit )?(?:corosync|muster|pacemaker|pve-cluster|sbd)\.service:? (?:Failed with|failed|Unit entered|entered|Job )/,
    ],
  ],
}

export const iscsi: Wordings = {
  programs: /^iscsid$/,
  lines: [
    [
      'storage-restored',
      /(?<device>connection\d+:\d+) is operational after recovery/,
      { reason: 'was connected again' },
    ],
  ],
}

export const timeService: Wordings = {
  programs: /^(?:chronyd|ntpd|ntpdate)$/,
  lines: [
    [
      'clock-stepped',
      /^(?:System clock was stepped by|time reset|step time server \S+ offset) (?<value>[+-]?[1-9]\d*)\./,
    ],
  ],
}

/** In a container, supervisord runs the daemons, and logs without its name. */
export const supervisor: Wordings = {
  programs: new RegExp(`^(?:supervisord|${unnamedProgram})$`),
  lines: [['cannot-start', /^(?:WARN )?exited: (?<name>corosync[\w-]*) \((?<reason>exit status \d+); not expected/]],
}
