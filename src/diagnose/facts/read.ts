import type { LogLine } from '../../formats/corosync-log.ts'
import { messageOf } from '../../formats/corosync-messages.ts'
import { millisecondsOf, timeIn } from '../../formats/log-times.ts'
import { programLine } from '../../formats/program-line.ts'
import type { LoggedLine } from '../lines.ts'
import { type Fact, type Stated, unnamedHost, unnamedProgram } from './fact.ts'
import { kernelHosts } from './kernel-hosts.ts'
import { corosyncFactIn, factIn, utf8 } from './match.ts'
import { wholeMessages } from './messages.ts'
import { ringAssembler } from './rings.ts'
import { type FileFacts, factStore } from './store.ts'
import { unnamedLine } from './unnamed.ts'

/** A line with its writer. */
interface Origin {
  readonly text: string
  readonly line: number
  readonly host: string
  readonly program: string
}

const bootMark = /^-- (?:Reboot|Boot \w+) --/
const mostHosts = 1_000
/** After a reset this many further lines are noted, since they show whether the host kept running. */
export const linesAfterReset = 20

/** Syslog has whole seconds. Muster's own timestamp in the message puts the lines of several hosts in order within one. */
function withOwnFraction(at: number, text: string): number {
  const [, seconds, fraction] = /: [\d-]+T\d\d:\d\d:(\d\d)\.(\d{3})Z /.exec(text.slice(0, 200)) ?? []
  return at % 60_000 === Number(seconds) * 1_000 ? at + Number(fraction) : at
}

/** Turns the lines of one file into facts, in bounded memory. */
export function factReader(file: string): { readonly hear: (line: LoggedLine) => void; readonly all: () => FileFacts } {
  const store = factStore()
  const dmesg = kernelHosts()
  const rings = new Map<string, { readonly assemble: ReturnType<typeof ringAssembler>; fact?: Fact }>()
  /** The hosts whose id, and the agents whose type, has been noted. */
  const identified = new Set<string>()
  /** The last line with a prefix. A boot mark has neither time nor host, and takes those of this line. */
  let last: Origin | undefined
  /** A boot mark that no line has followed yet. */
  let mark: Fact | undefined
  let watched = 0
  let markedAt = Number.NEGATIVE_INFINITY

  function placed(stated: Stated, { text, line, host, program }: Origin): Fact {
    // Pacemaker's test suite repeats lines behind a time of its own.
    const time = timeIn(utf8(text.slice(0, 120)).replace(/^.{1,40}BadNews: /, ''))
    const at = time === undefined ? undefined : millisecondsOf(time)
    const told = { file, line, ...(time !== undefined && { time }), ...(at !== undefined && { at }) }
    const exact = program === 'muster' && at !== undefined ? withOwnFraction(at, text) : at
    return { node: host, ...stated, program, host, told, at: exact ?? Number.NaN, order: 0 }
  }

  function hear({ text, number, found, gap }: LoggedLine): void {
    const line = found || text === '' ? undefined : (programLine(text) ?? unnamedLine(text))
    const before = last
    if (!found && !line) dmesg.other(text)
    if (found || line) {
      const host = (found ?? line)?.host ?? (line?.program === 'kernel' ? dmesg.hostOf(text, number) : unnamedHost)
      last = { text, line: number, host, program: line?.program ?? 'corosync' }
      if (mark) Object.assign(mark, { span: `${Math.max(0, placed({ kind: 'boot' }, last).at - mark.at) || 0}ms` })
      mark = undefined
      if (found) addToRing(found, last)
      if (line?.id && !identified.has(host) && identified.add(host).size < mostHosts)
        store.add(placed({ kind: 'node-id', value: line.id }, last))
      const [, name, resource] = (line?.program.endsWith(')') && /^([\w-]+)\(([^:)]+)/.exec(line.program)) || []
      if (name && resource && !identified.has(last.program) && identified.add(last.program).size < mostHosts)
        store.add(placed({ kind: 'agent-type', name, resource }, last))
      const stated = found ? corosyncFactIn(found, text) : line && factIn(line)
      // The kernel's first line is no reboot at the start of a file, nor after the journal's mark of the same boot.
      if (stated?.kind === 'boot' && (!before || number - markedAt < 50)) return
      // An agent cannot run before the cluster starts, so its line is the last of the previous run.
      const endsRun = stated?.kind === 'boot' || (stated?.kind === 'started' && found && before?.program.endsWith(')'))
      if (endsRun && before) store.add(placed({ kind: 'last-line' }, before))
      if (stated ?? watched-- > 0) store.add(placed(stated ?? { kind: 'last-line' }, last))
      if (stated?.kind === 'self-reset' || stated?.kind === 'watchdog-expired') watched = linesAfterReset
      // A line that was cut off within its prefix does not say which host a later boot mark is of.
      if (line?.program === unnamedProgram && before && before.host !== host) last = before
    } else if (before && (bootMark.test(text) || text.startsWith('\0'))) {
      markedAt = number
      store.add(placed({ kind: 'last-line' }, before))
      const kind = text.startsWith('\0') ? 'zeros' : 'boot'
      mark = store.add(placed({ kind }, { ...before, line: number, program: 'journal' }))
    } else if (before && gap) store.add(placed({ kind: 'gap' }, { ...before, line: number, program: 'journal' }))
  }

  function addToRing(line: LogLine, origin: Origin): void {
    const message = messageOf(line)
    if (!message || !/^(?:start|sync|formed|leaveMissed|members)/.test(message.kind)) return
    // The journal may have a second copy of each line from standard error, in other batches.
    const key = `${origin.host} ${line.caught}`
    const own = rings.get(key) ?? { assemble: ringAssembler() }
    if (rings.size < mostHosts) rings.set(key, own)
    const fact = placed({ kind: 'ring' }, origin)
    const ring = own.assemble(message, fact.at)
    if (ring && ring !== own.fact?.ring) own.fact = store.add({ ...fact, ring })
    else if (ring && own.fact && message.kind === 'formed') own.fact.told = fact.told
  }

  const whole = wholeMessages(hear)
  return {
    hear: whole.hear,
    all: () => {
      whole.end()
      if (last) store.add(placed({ kind: 'last-line' }, last))
      return store.all()
    },
  }
}
