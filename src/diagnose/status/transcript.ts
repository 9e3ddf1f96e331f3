import { explanationOf } from '../meanings/lookup.ts'
import { dateIn } from './dates.ts'
import { isMessage } from './messages.ts'
import {
  firstAndRest,
  hasKind,
  inactive,
  type Line,
  ofKind,
  type ProblemKind,
  past,
  type StatusText,
  type Trouble,
  trouble,
} from './trouble.ts'
import { sameTime } from './view.ts'

// A file may be the transcript of a shell, with outputs from before and after a repair.

/** A command behind a shell's prompt. `host` is absent if the prompt names none. */
export interface Command {
  readonly host: string | undefined
  readonly command: string
}

const prompt = /^[>\s]{0,12}(?:\[?[\w.-]+@([\w.-]+)(?![\w.-]).{0,80}?|([a-z][\w-]*):[~/]\S{0,80} ?)?[#$] (\S.*)/

/** Whether the output of a command may be of another host than that of its prompt. */
export function runsElsewhere(command: string): boolean {
  return /\b(?:ssh|pdsh|clush|ansible|kubectl|oc) /.test(command)
}

export function commandIn(line: string): Command | undefined {
  const [, first, second, command] = prompt.exec(line.slice(0, 300)) ?? []
  // An address is kept whole, and a name without its domain.
  const host = (first ?? second)?.replace(/(?<=[a-z].*)\..*/i, '')
  return command === undefined ? undefined : { host, command: command.replace(/^sudo /, '').trim() }
}

const starts = /\b(?:(?:pcs|crm) cluster start|systemctl (?:re)?start (?:corosync|pacemaker|pve-)|pvecm e(?:xpected)? )/

/** Each of these commands may end the problems of these kinds. */
const repairs: readonly (readonly [command: RegExp, ...kinds: ProblemKind[]])[] = [
  [starts, 'inquorate', 'refused-without-quorum', 'no-dc', 'votes-missing', 'unit', 'pacemaker-down', 'corosync-down'],
  [/\bdrbdadm .*\b(?:connect|attach|adjust)\b/, 'drbd', 'drbd-standalone', 'drbd-disconnected', 'drbd-blocked'],
  [
    /\b(?:pcs stonith confirm|stonith_admin .*(?:--confirm|-C\b)|dlm_tool fence_ack)/,
    'lost',
    'unclean',
    'locks-await-fencing',
  ],
  [/\bpcs property set stonith-enabled/, 'no-fence-device'],
  [/\b(?:pcs (?:node|cluster) unstandby|crm node online)\b/, 'standby'],
  [/\b(?:pcs node unmaintenance|crm node ready)\b/, 'maintenance'],
  [/\bmaintenance-mode="?false|\bcrm maintenance off/, 'maintenance-mode', 'unmanaged'],
  [/\b(?:pcs|crm) resource manage /, 'unmanaged'],
  [/\b(?:pcs resource enable|crm resource start) /, 'disabled'],
]
const cleanup = /\b(?:(?:pcs|crm) (?:resource|stonith) (?:cleanup|refresh)|crm_resource (?:--cleanup|-C))\b(.*)/

function mayRepair(command: string, problem: Trouble): boolean {
  const { resource } = problem
  const names = cleanup.exec(command)?.[1]?.trim()
  if (names !== undefined)
    return resource !== undefined && (names === '' || names.split(/[\s=:]+|-clone\b/).includes(resource))
  return repairs.some(([ofCommand, ...kinds]) => ofCommand.test(command) && hasKind(problem, ...kinds))
}

/** Finds the command that has stopped the cluster on the host of a run, unless a later one may have started it. */
function stopAmong(earlier: readonly Run[], { host }: Run): Run | undefined {
  const last = earlier.findLast(({ command }) => starts.test(command) || /\bcluster stop\b|\breboot\b/.test(command))
  const [found, named = ''] = /^(?:pcs|crm) cluster stop\b(.*)/.exec(last?.command ?? '') ?? []
  const nodes = named.split(' ').filter(word => word !== '' && !word.startsWith('-'))
  const isOfHost = named.includes('--all') || (nodes.length > 0 ? nodes.includes(host ?? '') : last?.host === host)
  return found && isOfHost && !last?.text.includes('Error') ? last : undefined
}

/** Whether `pcs status nodes` shows the end of a standby or maintenance. */
function listsOnline({ command, text }: Run, problem: Trouble): boolean {
  const node = hasKind(problem, 'standby', 'maintenance') ? problem.names?.[0] : undefined
  const [, online = ''] = (node && command === 'pcs status nodes' && /^[> ]{0,12}Online:(.*)/m.exec(text)) || []
  return node !== undefined && online.trim().split(' ').includes(node)
}

const longestDate = 32

/** The last output of a file is taken for the present one. Finds a file in which the output of `date` shows otherwise. */
export function disorderTroubles(lines: readonly Line[]): readonly Trouble[] {
  const dates = lines.flatMap(at => {
    // A line of a log may begin with a date too.
    const time = at.text.length <= longestDate ? dateIn(at.text) : undefined
    return time === undefined ? [] : { at, time }
  })
  // The clocks of two hosts may differ a little.
  const early = dates.find(
    ({ at, time }, i) => dates[i - 1]?.at.file === at.file && time < (dates[i - 1]?.time ?? 0) - sameTime,
  )
  const meaning = 'This output is dated before the one above it, whose problems it may hide.'
  return early
    ? [trouble('open', early.at, meaning, 'give only the latest output, or put them in the order of their dates')]
    : []
}

const mostCommands = 200
const mostReruns = 8

/**
 * Qualifies each problem of the texts by the commands that follow it in its file. The error of a command is past if that was run
 * again on the same host and showed none. After a command that may have repaired it, a problem is no longer certain.
 * `diagnose` finds the problems in the output of a later run.
 */
export function withLaterCommands(
  problems: readonly Trouble[],
  texts: readonly StatusText[],
  diagnose: (texts: readonly StatusText[]) => readonly Trouble[],
): Trouble[] {
  const transcripts = new Map(texts.map(one => [one.file, runsIn(one)]))
  const checked = new Map<Run, boolean>()
  function isClean(run: Run): boolean {
    if (!checked.has(run) && checked.size < mostReruns) {
      const hasError = run.text.split('\n').some(line => line.includes('^C') || isMessage(line.slice(0, 2_000).trim()))
      checked.set(run, !hasError && diagnose([run]).every(({ severity }) => severity === 'note'))
    }
    return checked.get(run) ?? false
  }
  return problems.map(problem => {
    const isNote = problem.severity === 'note'
    const runs = ((!isNote || problem.topic === 'inactive') && transcripts.get(problem.file)) || []
    const index = runs.findLastIndex(({ line }) => line < problem.line)
    const [own, later] = [runs[index], runs.slice(index + 1)]
    const stop =
      own && hasKind(problem, 'pacemaker-down', 'corosync-down', 'no-status') && stopAmong(runs.slice(0, index), own)
    // Without an output after it, a later start may have failed.
    const start = later.find(({ command }) => starts.test(command))
    if (stop && !start?.isLast) {
      const meaning = `${firstAndRest(problem.meaning, problem.headline)[0]} The command in line ${stop.line} has stopped it.`
      if (start) return trouble('note', problem, `${meaning} That in line ${start.line} starts it again.`)
      return ofKind(problem.kind, inactive(problem, meaning, 'once it is to run again, start the cluster there'))
    }
    const moved = problem.kind === 'move-constraint' ? problem.names?.[0] : undefined
    const clear = later.find(one => one.command === `pcs resource clear ${moved}` && !one.text.includes('Error'))
    if (clear)
      return trouble(
        'note',
        problem,
        `The command in line ${clear.line} has removed the constraint that a move left for ${moved}.`,
      )
    const online = later.find(one => listsOnline(one, problem))
    if (online)
      return trouble(
        'note',
        problem,
        `${problem.meaning} That is past: the command in line ${online.line} lists it as online.`,
      )
    const rerun = own && later.findLast(one => repeats(one, own, problem))
    if (rerun && (isClean(rerun) || hasOtherMessage(rerun, problem)))
      return past(problem, `the same command in line ${rerun.line} no longer shows it`)
    const change = !rerun && later.find(({ command }) => mayRepair(command, problem))
    const doubt = change && `${problem.meaning} The command in line ${change.line} may have changed that.`
    return doubt ? { ...problem, severity: isNote ? 'note' : 'open', meaning: doubt } : problem
  })
}

/** Whether a run that was not interrupted has only known messages, with other meanings than that of a problem. */
function hasOtherMessage({ text }: Run, { topic, explanation }: Trouble): boolean {
  if (topic !== 'message' || text.includes('^C')) return false
  const messages = text.split('\n', mostCommands).filter(line => isMessage(line.slice(0, 2_000).trim()))
  const known = messages.map(line => explanationOf(line.slice(0, 2_000).trim()))
  return known.length > 0 && known.every(one => one !== undefined && one.text !== explanation)
}

/**
 * Whether a later run can show that a problem is past. Other statuses than these are put in order by their own readers. A command that
 * succeeds may print nothing, but a status that is much shorter than before has been cut off.
 */
function repeats(later: Run, own: Run, { topic }: Trouble): boolean {
  if (later.command !== own.command || later.host === undefined || later.host !== own.host) return false
  const length = ({ text }: Run) => text.trim().length
  const isWhole = 2 * length(later) >= length(own)
  if (topic === 'run' || topic === 'message') return !later.isLast || length(later) > 0
  return isWhole && /^(?:sbd|dlm_tool) /.test(own.command)
}

/** One command, with its output as `text`. */
export interface Run extends Command, StatusText {
  readonly line: number
  readonly isLast: boolean
}

export function runsIn({ file, text }: StatusText): Run[] {
  const lines = text.split('\n')
  const commands = lines
    .flatMap((one, i) => {
      const found = commandIn(one)
      return found ? { ...found, line: i + 1 } : []
    })
    .slice(-mostCommands)
  return commands.map((one, i) => {
    const next = commands[i + 1]
    const output = lines.slice(one.line, next && next.line - 1).join('\n')
    return { ...one, file, text: output, isLast: next === undefined }
  })
}
