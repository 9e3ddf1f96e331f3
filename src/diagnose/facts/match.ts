import type { LogLine } from '../../formats/corosync-log.ts'
import { messageOf } from '../../formats/corosync-messages.ts'
import { type PatternIndex, patternIndex } from '../../formats/pattern-index.ts'
import type { ProgramLine } from '../../formats/program-line.ts'
import { explanationOf, generalExplanationOf, reasonExplanationOf } from '../meanings/lookup.ts'
import { type Stated, unnamedProgram, type Wording } from './fact.ts'
import { agents, fenceAgents } from './wordings/agents.ts'
import { booth } from './wordings/booth.ts'
import { corosync, routine } from './wordings/corosync.ts'
import { dlm } from './wordings/dlm.ts'
import { iscsi, kernel, supervisor, systemd, timeService } from './wordings/kernel.ts'
import { decisionDetails, muster } from './wordings/muster.ts'
import { pacemaker, pacemakerd } from './wordings/pacemaker.ts'
import { earlyPacemaker, pluginFactIn } from './wordings/pacemaker-early.ts'
import { proxmox, proxmoxServices } from './wordings/proxmox.ts'
import { qdevice, qnetd } from './wordings/quorum-device.ts'
import { sbd } from './wordings/sbd.ts'
import { sudo } from './wordings/sudo.ts'

const ofCluster = [
  pacemakerd,
  earlyPacemaker,
  pacemaker,
  muster,
  agents,
  fenceAgents,
  sbd,
  proxmox,
  qdevice,
  qnetd,
  booth,
  dlm,
]
const tables = [...ofCluster, proxmoxServices, kernel, iscsi, systemd, supervisor, timeService, sudo]
/** These programs state the severity of every line. */
const stating = [pacemaker, agents, sbd, booth]
/** The errors of these programs concern their clients, not the host. */
const unrelated = /^(?:sshd|sudo|su|cron|CRON|crond|audit\w*|smtpd?|snmpd|dovecot|pveproxy|login)\b/
const longestQuote = 600
/** The reason of these facts is the message of an agent. */
const quotesError = /^(?:agent-(?:error|output)|fence-agent-error|operation-failed|failure-on-record)$/

/** The words that mark an error in a line without a severity. */
export const complaint: RegExp =
  /(?<!-W)[Ee]rror\b|ERROR|[Ff]ail(?:ed|ure)|FAIL|[Ff]atal|FATAL|[Cc]an(?:not|'t) |[Cc]ould(?: not|n't) |[Uu]nable to |timed out|denied|refused|No space|segfault|[Ii]nvalid |not online|: missing '|\[(?:emerg|alert|crit)\]/

interface Reader {
  readonly wordings: readonly Wording[]
  readonly candidates: PatternIndex<Wording>
  /** How an error with an unknown wording is recognised: by its stated severity, by its words, or not at all. */
  readonly errors: 'stated' | 'worded' | 'ignored'
}

const readers = new Map<string, Reader>()
const mostReaders = 1_000

export function readerOf(program: string): Reader {
  if (readers.size >= mostReaders) readers.clear()
  // The key is copied, since a slice would keep its whole chunk in memory.
  const reader = readers.get(program) ?? newReader(program)
  if (!readers.has(program)) readers.set(Buffer.from(program).toString(), reader)
  return reader
}

function newReader(program: string): Reader {
  const own = tables.filter(({ programs }) => programs.test(program))
  const errors = own.some(one => stating.includes(one)) ? 'stated' : unrelated.test(program) ? 'ignored' : 'worded'
  const wordings = own.flatMap(({ lines }) => lines)
  return { wordings, candidates: patternIndex(wordings), errors }
}

export function isOfCluster(program: string): boolean {
  return program === 'corosync' || ofCluster.some(({ programs }) => programs.test(program))
}

/** Returns the fact that a line of any program but corosync states. An error or warning without a wording is quoted whole. */
export function factIn(line: ProgramLine): Stated | undefined {
  // Pacemaker's detail log has more behind a bar.
  const [brief = '', detail = ''] = pacemaker.programs.test(line.program) ? line.said.split(/ ?\| /, 2) : [line.said]
  const stated = wordedFact(line, brief, detail)
  // A change of the CIB may contain an old message.
  return !stated && /^[+-]+~? /.test(brief) ? undefined : explained(stated, brief, line.program)
}

/** Adds what a message means. A known message is a fact even if no wording has made it one. */
function explained(stated: Stated | undefined, message: string, program: string): Stated | undefined {
  const explanation = explanationOf(utf8(message), program)
  if (!explanation) {
    const isError =
      stated &&
      (quotesError.test(stated.kind) ||
        (stated.kind === 'error' && (isOfCluster(program) || program === unnamedProgram)))
    const explain = stated?.kind === 'agent-error' && stated.resource ? reasonExplanationOf : generalExplanationOf
    const general = isError && stated.reason && explain(stated.reason)
    return general ? { ...stated, explanation: general } : stated
  }
  if (stated && stated.kind !== 'error' && stated.kind !== 'warning') return { ...stated, explanation }
  const kind = ({ fault: 'error', possible: stated?.kind ?? 'warning', note: 'remark' } as const)[explanation.severity]
  return { kind, reason: quoted(message), explanation }
}

function wordedFact({ program, said, level }: ProgramLine, brief: string, detail: string): Stated | undefined {
  const { candidates, errors } = readerOf(program)
  for (const [kind, pattern, fixed] of candidates(brief)) {
    const found = pattern.exec(brief)
    if (!found) continue
    if (kind === undefined) return undefined
    const { groups = {} } = found
    const stated: Record<string, string> = { kind, ...fixed }
    const capture = (name: string, text: string | undefined) => {
      if (text) stated[name] = quoted(balanced(unescaped(text)))
    }
    capture('resource', /\(([^:)]+)/.exec(program)?.[1])
    if (/^node-(?:joined|lost)/.test(kind)) capture('value', /^nodeid=(\d+) /.exec(detail)?.[1])
    capture(
      'tail',
      [groups.node, groups.to, groups.by].find(name => name && said.endsWith(name)),
    )
    for (const name in groups) capture(name, groups[name])
    const isDecision = program === 'muster' && (kind === 'planned' || kind === 'unplaced')
    return { ...stated, kind, ...(isDecision && decisionDetails(stated.why ?? '')) }
  }
  const kind = level ?? (errors === 'worded' && complaint.test(said) ? 'error' : undefined)
  if (!kind || brief === '' || errors === 'ignored' || (kind === 'warning' && errors !== 'stated')) return undefined
  return { kind, reason: quoted(brief) }
}

/** Returns the fact that a line of corosync states, other than about a ring. `text` is the whole line. */
export function corosyncFactIn(line: LogLine, text: string): Stated | undefined {
  const message = messageOf(line)
  const stated = message
    ? message.values && corosync[message.kind]?.(message.values)
    : (pluginFactIn(line) ?? corosyncErrorIn(line, text))
  return message?.values && !stated ? undefined : explained(stated, line.said, 'corosync')
}

function corosyncErrorIn(line: LogLine, text: string): Stated | undefined {
  const level = /(error|crit|debug) +\[/.exec(text.slice(0, line.column))?.[1]
  if (level === 'debug' || routine.test(line.said)) return undefined
  return level || complaint.test(line.said) ? { kind: 'error', reason: quoted(line.said) } : undefined
}

/** Decodes a message, which is read with one character for each byte, and bounds its length. */
function quoted(bytes: string): string {
  const text = utf8(bytes)
    .replace(/^\[ *[\d.]+\] /, '')
    .replace(/\s+/g, ' ')
    .trim()
  return text.length > longestQuote ? `${text.slice(0, longestQuote)}…` : text
}

const entities: Readonly<Record<string, string>> = { amp: '&', apos: "'", quot: '"', lt: '<', gt: '>' }

/** An agent's reason that has passed through the CIB has the escapes of XML. */
function unescaped(text: string): string {
  return text.replace(/&(amp|apos|quot|lt|gt);/g, (all, name: string) => entities[name] ?? all)
}

/** The result `1 (unknown error)` leaves a parenthesis that nothing opens. */
function balanced(text: string): string {
  return text.includes(')') && text.split('(').length < text.split(')').length ? text.replace(')', '') : text
}

export function utf8(bytes: string): string {
  return /[\u0080-\u00ff]/.test(bytes) ? Buffer.from(bytes, 'latin1').toString('utf8') : bytes
}
