import type { Wordings } from '../fact.ts'

/** Resource agents log as `Filesystem(name)`. */
export const agents: Wordings = {
  programs: /^[\w-]+\([\w.:@-]+\)$/,
  lines: [
    // DRBD's agent frames the output of a command, which has the cause.
    [undefined, /ERROR: \S+ (?:Called drbd|Exit code|Command output|Command stderr:$)/],
    // Filesystem signals every process that uses the mount, with a line of ps.
    [
      'daemon-died',
      /sending signal (?<value>[A-Z]+) to: .{0,200}?\d:\d\d (?:\S*\/)?(?<name>pacemakerd|pacemaker-\w+|corosync|crmd|lrmd)(?: |$)/,
    ],
    ['agent-error', /^(?:[\d/_:]+ |<\d> |\w{3} +\d+ [\d:]{8} +)?(?:ERROR|CRIT(?:ICAL)?): (?<reason>.+)/],
    ['agent-warning', /^(?:[\d/_:]+ |<\d> |\w{3} +\d+ [\d:]{8} +)?WARN(?:ING)?: (?<reason>.+)/],
  ],
}

export const fenceAgents: Wordings = {
  programs: /^fence_(?!pcmk)\w+$/,
  lines: [
    ['fence-agent-error', /^(?:Failed: |(?=Unable to|Connection (?:timed out|lost)))(?<reason>.*)/],
    // The errors of single agents, which state no severity in syslog.
    [
      'fence-agent-error',
      /^(?<reason>(?:Failed to verify|Cannot get re(?:gistration|servation) key|No SBD devices|Server side certificate|API user does not|Fence operation failed|Permission denied for).*)/,
    ],
    [
      'fence-agent-error',
      /^(?<reason>sending message to sbd.* failed.*|.{1,60} not found or not accessible|"[^"]+" (?:does not exist|is not (?:a valid|initialized)).*)/,
    ],
  ],
}
