import type { LogLine } from '../../formats/corosync-log.ts'
import { messageOf } from '../../formats/corosync-messages.ts'
import { millisecondsOf, timeIn } from '../../formats/log-times.ts'
import { type ProgramLine, programLine } from '../../formats/program-line.ts'
import type { LoggedLine } from '../lines.ts'
import { commandIn } from '../status/transcript.ts'
import { type Fact, minute, type Stated, unnamedHost, unnamedProgram } from './fact.ts'
import { attributed } from './foreground.ts'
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
/** In a log of several hosts, a fenced one is looked for in this many further lines. */
export const linesAfterFencing = 5_000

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
  /** The time of each host's latest boot, and whether the kernel has logged its version in it. */
  const boots = new Map<string, { readonly at: number; hasVersion: boolean }>()
  /** The last line of each host that has closely followed the report of its fencing. */
  const outliving = new Map<string, Origin>()
  /** The first line of each host. */
  const firsts = new Map<string, Origin>()
  /** The last command behind a shell's prompt. */
  let command = ''
  /** The line at which each node was last reported as fenced. */
  const fenced = new Map<string, number>()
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

  function hear(logged: LoggedLine): void {
    const { text, number, found } = logged
    const parsed = found || text === '' ? undefined : (programLine(text) ?? unnamedLine(text))
    const line = parsed && attributed(parsed, command)
    if (!found && !line) {
      hearOther(logged)
      return
    }
    const before = last
    const host = (found ?? line)?.host ?? (line?.program === 'kernel' ? dmesg.hostOf(text, number) : unnamedHost)
    last = { text, line: number, host, program: line?.program ?? 'corosync' }
    if (!firsts.has(host) && firsts.size < mostHosts) firsts.set(host, last)
    if (number <= (fenced.get(host) ?? -Infinity) + linesAfterFencing) outliving.set(host, last)
    if (mark) Object.assign(mark, { span: `${Math.max(0, placed({ kind: 'boot' }, last).at - mark.at) || 0}ms` })
    mark = undefined
    if (found) addToRing(found, last)
    if (line) identify(line, last)
    add(found ? corosyncFactIn(found, text) : line && factIn(line), last, before)
    // A line that was cut off within its prefix does not say which host a later boot mark is of.
    if (line?.program === unnamedProgram && before && before.host !== host) last = before
  }

  /** Takes a line that is not of a log. */
  function hearOther({ text, number, gap }: LoggedLine): void {
    dmesg.other(text)
    command = commandIn(text)?.command ?? command
    if (!last) return
    const origin = { ...last, line: number, program: 'journal' }
    if (bootMark.test(text) || text.startsWith('\0')) {
      markedAt = number
      addLastLine(last)
      mark = store.add(placed({ kind: text.startsWith('\0') ? 'zeros' : 'boot' }, origin))
    } else if (gap) store.add(placed({ kind: 'gap' }, origin))
  }

  function identify({ id, program }: ProgramLine, origin: Origin): void {
    const isNew = (key: string) => !identified.has(key) && identified.add(key).size < mostHosts
    if (id && isNew(origin.host)) store.add(placed({ kind: 'node-id', value: id }, origin))
    const [, name, resource] = (program.endsWith(')') && /^([\w-]+)\(([^:)]+)/.exec(program)) || []
    if (name && resource && isNew(program)) store.add(placed({ kind: 'agent-type', name, resource }, origin))
  }

  function add(stated: Stated | undefined, origin: Origin, before: Origin | undefined): void {
    const kind = stated?.kind
    // The kernel's first line is no reboot at the start of a file, nor after the journal's mark of the same boot.
    if (stated && kind === 'boot' && (!beginsBoot(placed(stated, origin)) || !before || origin.line - markedAt < 50))
      return
    // An agent cannot run before the cluster starts, so its line is the last of the previous run.
    const endsRun =
      kind === 'boot' || (kind === 'started' && origin.program === 'corosync' && before?.program.endsWith(')'))
    if (endsRun && before) addLastLine(before)
    if (stated ?? watched-- > 0)
      store.add(placed(kind === 'boot' ? { kind } : (stated ?? { kind: 'last-line' }), origin))
    if (kind === 'fenced' && stated?.node && fenced.size < mostHosts) fenced.set(stated.node, origin.line)
    if (kind === 'self-reset' || kind === 'watchdog-expired') watched = linesAfterReset
  }

  /** The kernel logs several signs of one boot, and its version only once. */
  function beginsBoot({ host, at, name }: Fact): boolean {
    const [known, hasVersion] = [boots.get(host), name === 'version']
    if (known && !(Math.abs(at - known.at) > minute) && !(hasVersion && known.hasVersion)) {
      known.hasVersion ||= hasVersion
      return false
    }
    if (known || boots.size < mostHosts) boots.set(host, { at, hasVersion })
    return true
  }

  /** The span of the fact is the time since the first line of its host. */
  function addLastLine(origin: Origin): void {
    const fact = placed({ kind: 'last-line' }, origin)
    const since = placed({ kind: 'last-line' }, firsts.get(origin.host) ?? origin).at
    store.add({ ...fact, span: `${fact.at - since || 0}ms` })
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
      for (const own of outliving.values()) store.add(placed({ kind: 'outlived' }, own))
      if (last) addLastLine(last)
      return store.all()
    },
  }
}
