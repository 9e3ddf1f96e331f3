import type { Wordings } from '../entry.ts'

export const kernel: Wordings = {
  programs: /^kernel$/,
  lines: [
    ['card-down', /(?<name>[\w.-]{1,32}):? (?:NIC )?(?:Copper )?Link (?:is )?[Dd]own/],
    ['card-down', /link status definitely down for interface (?<name>[\w.-]+)/],
    ['card-down', /(?<name>[\w.-]{1,32}): Detected (?:Hardware|Tx) Unit Hang/, { reason: 'hung' }],
    ['out-of-memory', /[Oo]ut of memory(?:: Kill(?:ed)? process \d+ \((?<name>[^)]+)\))?/],
    ['lockup', /(?<name>soft lockup|hard LOCKUP)/],
    ['lockup', /(?<name>rcu_\w+) (?:self-)?detected stall/],
    ['storage-error', /I\/O error,? (?:on )?dev(?:ice)? (?<device>[\w-]+)/, { reason: 'I/O errors' }],
    ['storage-error', /multipath: .*Failing path (?<device>[\d:]+)/, { reason: 'a failed path' }],
    ['task-hung', /task (?<name>\S+):\d+ blocked for more than (?<span>\d+ s)econds/],
    ['split-brain', /(?<name>drbd ?[\w./-]+).*Split-Brain detected but unresolved/],
    ['panic', /[Ss]ys[Rr]q ?: (?<reason>Trigger a crash)/],
    ['panic', /Kernel panic - not syncing: (?<reason>.*)/],
    ['boot', /^(?:\[ *[\d.]+\] )?Linux version \d/],
  ],
}

export const systemd: Wordings = {
  programs: /^systemd(?:-logind|-shutdown)?$/,
  lines: [
    ['host-shutdown', /^(?:The s|S)ystem (?:is rebooting|is powering down|will (?:reboot|power off) now)/],
    ['host-shutdown', /^Reached target (?:\S+ - )?(?:System )?(?:Shutdown|Reboot|Power[- ]Off)/],
    [
      'daemon-died',
      /^(?<name>corosync|pacemaker|sbd|corosync-qdevice|watchdog-mux)\.service:? [Mm]ain process exited, code=(?:killed|dumped), status=\d+\/(?<value>\w+)/,
    ],
  ],
}
