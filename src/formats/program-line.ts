import { logTime } from './log-times.ts'

/** A line of any program's log, without time, severity and function name. */
export interface ProgramLine {
  readonly program: string
  readonly host?: string
  readonly said: string
  /** The line names no program, and `program` is the likeliest for its form. */
  readonly isGuessed?: true
  /** The node id that Muster writes behind the prefix of syslog. */
  readonly id?: string
  /** Present if the line states a severity of warning or worse. */
  readonly level?: 'error' | 'warning'
}

const severity = '(?:emerg|alert|crit|error|err|warning|warn|notice|info|debug|trace)'
/** Services write a severity, or a time zone and a severity, where syslog has the host and the program. */
const ofService = '(?:FATAL|PANIC|ERROR|WARN|WARNING|INFO|LOG|DEBUG)'
/** A prefix that `grep`, a mail program or a terminal added to the line. */
const quoted = String.raw`^(?:[>\s]{1,12}|\s{0,6}(?:\d{1,7}|[-*])\s+|[^ -~]{1,12}\s{1,12}|\S{1,200}?[:-]|\w+\.\w+<\d+>: |.{1,40}BadNews: |\[(?:CODE|code)\])??`
const time = String.raw`${quoted}(?:\w{3} (?=\d{4}-))?${logTime}(?: \d{4}| [A-Z]{3,4}(?= \S+ \S+:))? +`
/** A line that was pasted without its date, or without any time. */
const untimed = String.raw`^[>\s]{0,12}(?:\d\d:\d\d:\d\dZ? +)?`
const daemons =
  'pacemaker(?:d|[-_][a-z]+)|crmd|pengine|lrmd|stonith-ng|stonithd|attrd|cib|sbd|(?:corosync-)?q(?:device|netd)|boothd?(?:-[a-z]+)?|pmxcfs|pve-ha-[lc]rm|watchdog-mux|dlm_controld'
const forms: readonly RegExp[] = [
  // syslog and the journal
  String.raw`${time}<?(?!${severity} {2}|${ofService} |[A-Z]{3,4} ${ofService}: )(?<host>[\w.*-]+)>? +(?:<?[a-z\d]+\.[a-z]+>? )?(?<program>[^\s:[(']+(?:\([^\s()]+\))?) ?(?:\[\w+\])?:\s+(?:\[\d+\]: +)?`,
  // pacemaker.log from 2.0
  String.raw`${time}(?<host>[\w.-]+) (?<program>[\w-]+) *\[\d+\] +\([\w@.:-]+\)\s+`,
  // pacemaker.log and corosync.log of Pacemaker 1.1
  String.raw`${time}\[\d+\] (?<host>[\w.-]+) +(?<program>[\w-]+): +`,
  // A daemon's own file, which names no host.
  String.raw`${time}(?<program>[a-z][\w-]+|[\w-]+\([\w.:@-]+\))(?:\[\d+\])?:\s+`,
  // A template of the site's own, with fields between separators and the host last before the program.
  String.raw`${quoted}${logTime}[ ,;|]{1,3}(?:[\w.<>[\]-]{1,40}[ ,;|]{1,3}){0,4}?(?<host>[\w.-]+)[ ,;|]{1,3}(?<program>${daemons})\[\d+\]:?(?: ?[,;|])?\s+`,
  // A pasted line without its time, or without anything before the program.
  String.raw`${untimed}(?:\[\d+\] |\d+ )?(?:(?<host>[\w.-]+) +)??(?<program>${daemons}|[\w-]+\([\w.:@-]+\)(?=\[))(?: *\[\w+\](?::| +\([\w@.:-]+\)|(?= +${severity}:))|:(?=\s+(?:\[|${severity}:)))\s+(?:\[\d+\]: +)?`,
  String.raw`${untimed}(?:(?<host>[\w.-]+) +)??(?<program>kernel|pve(?:statd|daemon|proxy|scheduler|sr|-ha-[lc]rm|-firewall)|pmxcfs|watchdog-mux|systemd-journald|(?:systemd|corosync)(?=\[|: \w+\.c:|: [\w-]+\.service: ))(?:\[[\d.]+\])?:\s+`,
  // A placeholder in the place of the time.
  String.raw`^[<[]?[A-Za-z_]{4,20}[>\]] (?<host>[A-Za-z][\w.-]*) +(?<program>${daemons})\[\d+\]:\s+`,
  // Any other prefix with a time of day, if the host comes last before a daemon of the cluster.
  String.raw`^.{0,60}?\d\d:\d\d:\d\d.{0,60}? (?<host>(?![AP]M )[A-Za-z][\w.-]*) +(?<program>${daemons})\[\d+\]:\s+`,
  // Whatever else stands around the name of a daemon, if a severity follows it.
  String.raw`^(?:.{0,60}?\d\d:\d\d:\d\d\S{0,20} +(?:\[\S{1,12}\] +)?(?:(?<host>(?![AP]M |${severity} )[A-Za-z][\w.-]*) +)?|[>\s]{0,12})(?<program>${daemons})(?: *\[[^\]]{0,12}\])?:? +(?:\([\w@.:-]+\) +)?(?=${severity}: )`,
  // The output of grep on a log server, whose files are named after the host and the program.
  String.raw`^\S{0,200}\/(?<host>[\w.-]+)\/(?<program>${daemons})\.log[:-]${logTime} +`,
  // DRBD 8 in a log that omits the word "kernel".
  String.raw`${untimed}(?<host>[A-Za-z][\w.-]*) +(?<!block +)(?<program>drbd\d+): `,
  // DRBD 9 in such a log.
  String.raw`${time}(?<host>[A-Za-z][\w.-]*) +(?=drbd \S+(?: \S+){0,2}: )`,
].map(form => new RegExp(form))
/** sbd names its disk or servant before the severity, booth brackets it, and pmxcfs names a subsystem. */
const level = new RegExp(String.raw`^(?:(?:\S+: +|\[\w+\] )?${severity}:|\[${severity}\]|(?:WARN|CRIT|ERROR):)\s+`)
/** Without any prefix: Pacemaker's lines from the severity on, and qdevice and qnetd in the foreground. */
const bare = new RegExp(
  String.raw`^[>\s*-]{0,12}(?:(?:crit|error|warning|notice):\s+(?=[A-Z*]|\w+_\w+: )|\(\w+\)\s+${severity}:\s+|(?<timed>${logTime}) ${severity} +)`,
)
/** The HA manager of Proxmox VE is known by its wordings, where its name was cut away. */
const ofManager =
  /^.{0,60}?(?=(?:node|service) '[^']{1,80}': state changed from |recover service '|fencing: acknowledged - )/
const functionName = /^(?:[a-z]+_\w+|Log[A-Z]\w+|stage\d|main|servant|inquisitor|messenger):(?:\s+|(?=[A-Za-z]))/

/** Muster writes its own time and node id, which syslog keeps behind its prefix. */
const ofMuster = /^\d{4}-\d\d-\d\dT[\d:.]{12}Z (?<host>(?:node|satellite) \d+): /
/** The journal gets no time from Muster, except from release 0.1.0. */
const ofMusterUnit = /^(?:\d{4}-\d\d-\d\dT[\d:.]{12}Z )?(?:node|satellite) (\d+): /

/** The output of `dmesg` has the seconds since the boot, or with `-T` a date, whose names may be translated. DRBD's lines are known without them. */
const ofKernel = new RegExp(
  String.raw`^[>\s\d:-]{0,32}(?:[a-z]{3,7} )?\[(?: *\d+\.\d{6}|\S{1,5} +\S{1,5} +\d+ [\d:]{8} \d{4})\](?: |(?=\[ *[TC]\d))|^\[[^\]]{8,40}\] kernel: |${untimed}(?=(?:block )?drbd\d+: |(?:drbd|d-con) \S+(?: \S+){0,2}: |EXT4-fs |XFS \(|\w{2,12} [\da-f]{4}:[\da-f]{2}:[\da-f]{2}\.\d )`,
)

/** Returns `undefined` if the line has none of the known prefixes. */
export function programLine(line: string): ProgramLine | undefined {
  if (ofKernel.test(line)) return { program: 'kernel', said: restOf(line.replace(ofKernel, ''), 0).trim() }
  const own = ofMuster.exec(line)
  if (own) return { program: 'muster', host: own[1] as string, ...leveled(line.slice(own[0].length, 1_000)) }
  for (const form of forms) {
    const found = form.exec(line.slice(0, 400))
    if (!found?.groups) continue
    const { program = 'kernel', host } = found.groups
    const rest = restOf(line, found[0].length)
    const name = program.slice(program.lastIndexOf('/') + 1)
    if (/^drbd\d+$/.test(name) && host !== 'block')
      return { program: 'kernel', ...(host !== undefined && { host }), said: `${name}: ${rest.trim()}` }
    // An agent's severity is kept, because nothing else identifies its errors.
    const message = name.endsWith(')')
      ? { said: rest.trim() }
      : leveled(name === 'muster' ? rest.replace(ofMusterUnit, '') : rest)
    const said = name === 'muster' ? message.said : message.said.replace(functionName, '')
    const id = name === 'muster' ? ofMusterUnit.exec(rest)?.[1] : undefined
    return { program: name, ...(host !== undefined && { host }), ...(id !== undefined && { id }), ...message, said }
  }
  const [prefix] = ofManager.exec(line) ?? []
  if (prefix !== undefined) return { program: 'pve-ha-crm', said: restOf(line, prefix.length).trim() }
  const found = bare.exec(line)
  if (!found) return undefined
  const said = restOf(line, found[0].length).replace(functionName, '').trim()
  const device = /client|ffsplit|error reply/i.test(said) ? 'corosync-qnetd' : 'corosync-qdevice'
  return { program: found.groups?.timed ? device : 'pacemaker', isGuessed: true, said, ...levelIn(found[0]) }
}

/** Splits the severity off a message. */
function leveled(text: string): Pick<ProgramLine, 'said' | 'level'> {
  const [stated = ''] = level.exec(text) ?? []
  return { said: text.slice(stated.length).trim(), ...levelIn(stated) }
}

function levelIn(stated: string): Pick<ProgramLine, 'level'> {
  const [, error, warning] = /\b(?:(emerg|alert|crit|err(?:or)?)|(warn(?:ing)?))\W*$/i.exec(stated) ?? []
  return error ? { level: 'error' } : warning ? { level: 'warning' } : {}
}

/**
 * rsyslog writes a tab as `#011` and a line break as `#012`, Markdown escapes an arrow, SUSE's kernel names the thread or CPU behind
 * the uptime, and DRBD 8.4 once called itself `d-con`.
 */
function restOf(line: string, from: number): string {
  return line
    .slice(from, from + 1_000)
    .replace(/#01[0125]/g, ' ')
    .replace(/-(?:\\>|&gt;)/g, '->')
    .replace(/^(\[ *[\d.]+\] ?)?\[ *[TC]\d+\] /, (_, uptime?: string) => (uptime ? `${uptime.trim()} ` : ''))
    .replace(/^(\[ *[\d.]+\] )?d-con /, '$1drbd ')
}

const ofCluster = new RegExp(`^(?:${daemons})$`)
const ofDevice = /^(?:Client|Server|Algorithm|Connect|Can't|Unhandled error when|Initializing votequorum)/

/** Whether a cluster daemon or agent wrote the line. A leading `error:` is not enough, since any program may write that. */
export function isDaemonLine(line: string): boolean {
  const { program = '', said = '' } = programLine(line) ?? {}
  if (program === 'pacemaker')
    return /^[>\s*-]*(?:notice:|crit:|\w+:\s+\w+_\w+: |\(\w+\)\s+(?:debug|info|notice|crit): )/.test(line)
  if (program === 'muster' || program === 'pve-ha-crm' || (program === 'kernel' && said.includes('drbd'))) return true
  return line.includes(program) ? ofCluster.test(program) || /^[\w-]+\(\S+\)$/.test(program) : ofDevice.test(said)
}
