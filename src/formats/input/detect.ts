import { parseSegmentName } from '../../trace/segments.ts'
import { withoutEscapes } from '../ansi.ts'
import { largestFile, looksLikeBooth } from '../booth/booth-conf.ts'
import {
  isStatusWithoutNodes,
  looksLikeCibOrText,
  looksLikeResourceList,
  looksLikeStatusPart,
} from '../cib/recognise.ts'
import { logLine } from '../corosync-log.ts'
import { logTime, timeIn } from '../log-times.ts'
import { compressionOf } from '../packed.ts'
import { captureHead, isCapture } from '../pcap.ts'
import { isDaemonLine, programLine } from '../program-line.ts'
import { decompressedHeadOf, headOf, isPipe, statsOf } from './files.ts'
import { fromMuster } from './muster-log.ts'
import { plainLine } from './plain-line.ts'
import { lossyTextIn, outputIn, utf16Of } from './text.ts'

// Detects the kind of an input file. `files` reads files, `archive` walks tarballs and folders, and `decompressed` and `text` produce
// their text. Detection never fails on a missing or damaged file: the reader of its likely format reports that.

export type TargetKind = 'model' | 'spec' | 'cib' | 'booth' | 'corosync'
export type RecordingKind = 'capture' | 'log' | 'trace'

/** How many bytes from the start of a file are inspected. */
const inspected = { any: 4_096, cib: 16_384, log: 65_536, trace: 2 ** 20 }

const cibName = /\.(xml|bz2|gz|crm|pcs)$/i
/** The subsystem tags of corosync, or its name in a journal. */
const corosyncTag = /\[(MAIN|TOTEM|QUORUM|SYNC|KNET|VOTEQ|SERV|QB|CFG|CPG|WD)\s*\]|corosync\[\d+\]/
/** The prefix that syslog and the journal give to a line of any program. */
const syslog = new RegExp(`^${logTime} \\S+ [^\\s:]+: `)
/** The lines that journalctl prints when no entry matches, including its hint on permissions. */
const emptyJournal = /^(?:-- .* --|No journal files were .*|Hint: .*| {6}\S.*)?$/

/** Classifies an argument of `muster check`, by the content of the file or else by its name. */
export function targetKind(target: string): TargetKind {
  if (/\.mu$/i.test(target)) return 'spec'
  if (isCib(target)) return 'cib'
  if (cibName.test(target)) {
    if (!statsOf(target)) return 'cib'
  } else if (!/\.conf$|[\\/]/i.test(target) && !hasSettings(target)) return 'model'
  return isBooth(target) ? 'booth' : 'corosync'
}

/** Whether a file has a section of a corosync.conf, or a member of a booth.conf. */
function hasSettings(file: string): boolean {
  const setting = /^[ \t]*(?:(?:totem|nodelist|quorum|logging)\s{0,80}\{|(?:site|arbitrator)[ \t]*=)/m
  return statsOf(file)?.isFile() === true && setting.test(outputIn(peek(file, inspected.log)))
}

/** Classifies a file given to `muster conform` or `muster show`. */
export function recordingKind(file: string): RecordingKind {
  if (isCompressedTrace(file)) return 'trace'
  if (isCapture(headOf(file, captureHead))) return 'capture'
  return isLog(decompressedHeadOf(file, inspected.log)) ? 'log' : 'trace'
}

/** Describes a file that cannot be a corosync.conf or booth.conf. The result completes "FILE is …". */
export function notConfiguration(file: string): string | undefined {
  if (isBlank(file)) return 'empty'
  const bytes = peek(file, inspected.any)
  if (bytes.length === 0) return undefined
  if (isCapture(bytes)) return 'a packet capture: use muster conform'
  const format = compressionOf(bytes)
  if (format) return `compressed with ${format}, which is not supported for this kind of file: run ${format} -d first`
  if (utf16Of(bytes)) return 'encoded in UTF-16: save it as UTF-8'
  if (bytes.includes(13) && !bytes.includes(10) && !bytes.includes(0))
    return 'read as a single line: its lines end with a carriage return and no line feed'
  const text = outputIn(bytes)
  if (/^\s*<(\?xml|!--|[a-z])/i.test(text))
    return /<cib[\s>]/.test(text) ? 'a CIB: use muster check, with CIBs only' : 'XML, but not a CIB'
  if (/^\{"muster":/.test(text)) return 'a trace: use muster conform'
  if (corosyncTag.test(text) && !/^\s*\w+\s*\{\s*$/m.test(text)) return 'a corosync log: use muster conform'
  return bytes.includes(0) ? 'not a text file, or is UTF-16 without a byte order mark' : undefined
}

/** Describes a file that cannot even be a damaged trace. The result completes "FILE is …". */
export function notTrace(file: string): string | undefined {
  if (isCompressedTrace(file)) return undefined
  if (isBlank(file)) return 'empty'
  const text = withoutEscapes(peek(file, inspected.any).toString('latin1'))
  if (/^\s*(\{|$)/.test(text)) return undefined
  if (/^\s*(totem|nodelist|quorum|logging)\s*\{/m.test(text))
    return 'a corosync.conf: use muster check, or give it to muster conform with --config'
  const checked = forCheck(file)
  if (checked !== undefined)
    return `${checked}: use muster check${checked === cibAs.xml || checked === cibAs.text ? ', or muster explain together with logs' : ''}`
  if (text.split(/\r?\n/).every(line => emptyJournal.test(line)))
    return 'a journal with no lines of corosync: check the unit, the time range and your permissions'
  const unknown = recordingKind(file) === 'trace' && !isRecordedTrace(file) && !/^\s*\{\s*"/m.test(text)
  return notConfiguration(file) ?? (unknown ? noLog : undefined)
}

const cibAs = { xml: 'a CIB', text: 'a configuration of Pacemaker' }

export const noLog =
  'not a log, a packet capture or a trace: no line at its start is recognised. Give log lines as they were written, with time and program'

/** Whether a file, such as a log, contains a status output that `muster check` would read. */
export function hasStatus(file: string): boolean {
  const text = outputIn(peek(file, inspected.cib))
  return isMembership(file) || (/^[>\s*]{0,20}(?:Current DC: |Online: \[)/m.test(text) && isCib(file))
}

/** Whether `muster conform` would read lines of a cluster's daemons in a status output or a configuration. */
export function hasLogLines(file: string): boolean {
  return lossyTextIn(peek(file, inspected.log))
    .split(/\r\n|\n|\r/)
    .map(plainLine)
    .some(line => timeIn(line) !== undefined && (logLine(line) !== undefined || isDaemonLine(line)))
}

/** Describes a file that only `muster conform` takes. The result completes "FILE is …". */
export function forConform(file: string): string | undefined {
  if (isPipe(file) || isCib(file)) return undefined
  const head = decompressedHeadOf(file, inspected.log)
  if (isCapture(head)) return 'a packet capture'
  const text = outputIn(head)
  if (/^\{"muster":/.test(text)) return 'a trace'
  if (/^\s*\w+\s*\{\s*$/m.test(text) || looksLikeMembership(text) || isBooth(file) || !isLog(head)) return undefined
  return corosyncTag.test(text) ? 'a corosync log' : 'a log'
}

/** Describes a file that only `muster check` takes, other than a corosync.conf. */
function forCheck(file: string): string | undefined {
  const text = outputIn(peek(file, inspected.cib))
  if (looksLikeMembership(text)) return 'a status of corosync'
  if (/^\s*<(?:pacemaker-result|crm_mon)\b|Current DC: /m.test(text)) return 'a status of Pacemaker'
  if (isMembership(file)) return 'a status'
  if (/^\s*SBD_\w+=/m.test(text)) return 'the configuration of sbd'
  if (/^\s*</.test(text)) return /<cib[\s>]/.test(text) ? cibAs.xml : undefined
  if (looksLikeResourceList(text)) return 'a status of Pacemaker'
  if (looksLikeCibOrText(text)) return cibAs.text
  return isBooth(file) && /^\s*(?:site|arbitrator)\s*=/m.test(text) ? 'a booth.conf' : undefined
}

/** Whether a file has a status or a part of one, but no Pacemaker cluster to explore. */
export function isMembership(file: string): boolean {
  const text = outputIn(peek(file, inspected.cib))
  if (isStatusWithoutNodes(text)) return true
  // A few lines of a log that were pasted without their times leave it a status.
  const timed = text.split('\n').filter(line => timeIn(line) !== undefined || logLine(line) !== undefined)
  const part = looksLikeStatusPart(text) && (/ debug-\w+ /.test(text) || !isLog(Buffer.from(timed.join('\n'))))
  // Ignore the command that printed the status, which would look like a configuration.
  const output = text
    .replace(/^[>\s]{0,20}Operation \S+ for .*/gm, '')
    .replace(/\b(?:pcs|crm) (?:status|resource debug-\w+|stonith (?:history|status))\b.*/g, '')
  return (
    (part ? !looksLikeCibOrText(output) : looksLikeMembership(text) && !isCib(file)) && !/^\s*totem\s*\{/m.test(text)
  )
}

/** Whether a text has the output of corosync-quorumtool, `pvecm status` or corosync-cfgtool. */
export function looksLikeMembership(text: string): boolean {
  return /^[>\t ]{0,20}(?:(?:Votequorum|Quorum|Membership) information|Quorate: +(?:Yes|No)|Local node ID \d|nodeid: \d+ (?:un)?reachable|(?:LINK|RING) ID \d)/m.test(
    text,
  )
}

export function isBooth(file: string): boolean {
  const head = peek(file, largestFile + 1)
  return head.length <= largestFile && looksLikeBooth(head.toString('utf8'))
}

/** Whether a text that starts like this is a log of a cluster's daemons, or a system log in which they may appear later. */
export function isLog(head: Uint8Array): boolean {
  const text = utf16Of(head) ? lossyTextIn(head) : Buffer.from(head).toString('latin1')
  return text
    .split(/\r\n|\n|\r/)
    .map(plainLine)
    .some(
      line =>
        !line.startsWith('{') &&
        (logLine(line) !== undefined || syslog.test(line) || isDaemonLine(line) || isOfHost(line)),
    )
}

function isOfHost(line: string): boolean {
  return /^(?:kernel|systemd|corosync|pve[a-z]+)$/.test(programLine(line)?.program ?? '') && / \S+ \S+ \S/.test(line)
}

/** Whether a hand-written program logged events in the file, possibly among other lines. */
export function isPlainTrace(file: string): boolean {
  const head = peek(file, inspected.trace).toString('latin1')
  if (/^\W*\{\s*"muster"\s*:/.test(head)) return false
  return head
    .split('\n')
    .filter(line => fromMuster(line) === line)
    .some(line => /"event"\s*:\s*"/.test(line) && /"node"\s*:/.test(line) && !line.includes('"digest":'))
}

/** Whether a generated node recorded the file, even if it is damaged. */
export function isRecordedTrace(file: string): boolean {
  return isCompressedTrace(file) || /"(muster|digest)"/.test(peek(file, inspected.log).toString('latin1'))
}

/** A segment of a trace store counts by its name, since a power loss may leave it empty. */
function isCompressedTrace(file: string): boolean {
  if (parseSegmentName(file)) return true
  return (
    file.endsWith('.gz') &&
    !isPipe(file) &&
    Buffer.from(decompressedHeadOf(file, 1024)).toString('latin1').startsWith('{"muster":"trace"')
  )
}

/** XML, or the text of pcs or crm. Standard input and bzip2 files are assumed to be CIBs. */
function isCib(file: string): boolean {
  if (file === '-') return true
  if (isPipe(file) || isBlank(file)) return false
  const head = decompressedHeadOf(file, inspected.cib)
  const text = outputIn(head)
  if (compressionOf(head) === 'bzip2' || (head.length > 0 && /\.(?:crm|pcs)$/i.test(file))) return true
  if (/^\s*<(?:\?xml[^>]*>\s*<)?!DOCTYPE cib/.test(text)) return true
  return (
    !/^[ \t]*(?:(?:totem|nodelist|quorum)\s*\{|(?:site|arbitrator)\s*=\s*"?[\d:.]+"?$)|^\{"muster":/m.test(text) &&
    looksLikeCibOrText(text)
  )
}

function isBlank(file: string): boolean {
  const [stats, head] = [statsOf(file), peek(file, inspected.any)]
  return stats?.isFile() === true && stats.size === head.length && lossyTextIn(head).trim() === ''
}

/** A pipe is left unread, since its reader would miss those bytes. */
function peek(file: string, bytes: number): Buffer {
  return Buffer.from(isPipe(file) ? new Uint8Array() : headOf(file, bytes))
}
