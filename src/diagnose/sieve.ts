import { mayHaveEscapes, withoutEscapes } from '../formats/ansi.ts'
import { logLine } from '../formats/corosync-log.ts'
import type { Pieces } from '../formats/input/decompressed.ts'
import { fromJournal } from '../formats/input/journal.ts'
import { plainLine } from '../formats/input/plain-line.ts'
import { decoded } from '../formats/input/text.ts'
import { logTime } from '../formats/log-times.ts'
import { programLine } from '../formats/program-line.ts'
import { quickTest, requiredWords } from '../formats/required-words.ts'
import { longestLine } from '../formats/text-lines.ts'
import { type WordSearch, wordSearch } from '../formats/word-search.ts'
import { complaint, factIn, readerOf } from './facts/match.ts'
import { linesAfterFencing, linesAfterReset } from './facts/read.ts'
import { earlyInBoot } from './facts/wordings/kernel.ts'
import { lost } from './lines.ts'
import { meaningsOf } from './meanings/lookup.ts'
import { transitionPatterns, transitionPrograms } from './transitions.ts'

/** This many initial bytes are not filtered. They identify the type of the file, and cover any posted excerpt. */
const untouchedBytes = 2 ** 18

/**
 * Filters a log by emptying the lines that no reader uses, so that the others keep their line numbers. A line is emptied
 * only if it has a known prefix; all other lines are left to the readers.
 */
export async function* sieved(pieces: Pieces, untouched = untouchedBytes): AsyncGenerator<Uint8Array> {
  const useOf = uses()
  let read = 0
  let rest = ''
  /** The number of lines emptied since the last retained one. `last` is the latest of them. */
  let emptied = 0
  let last = ''
  let watched = 0
  const isOfFenced = fencedHosts()

  function pass(line: string, bytes: Uint8Array | undefined, offset: number): string {
    const use = read > untouched ? useOf(line, bytes, offset) : 'unknown'
    if (use !== 'none' && mayBeReset.test(line)) watched = 2 * linesAfterReset
    if (use === 'unknown' && /^(?:-- |\0)/.test(line)) watched = Math.max(watched, 1)
    if (!isOfFenced(line, use !== 'none') && use === 'none' && watched-- <= 0) {
      emptied++
      last = line
      return ''
    }
    const kept = use === 'unknown' || mayBeStart.test(line) ? flushed(line) : '\n'.repeat(emptied) + line
    emptied = 0
    return `${kept}\n`
  }

  for await (const piece of decoded(pieces)) {
    const text = Buffer.from(piece.buffer, piece.byteOffset, piece.byteLength).toString('latin1')
    const unusual = isDamaged(text) || mayHaveEscapes(text) || mayBeLost.test(text)
    let kept = ''
    let from = 0
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', from)) {
      kept += pass(bounded(rest + text.slice(from, end)), unusual || rest !== '' ? undefined : piece, from)
      read += end + 1 - from
      rest = ''
      from = end + 1
    }
    rest = bounded(rest + text.slice(from))
    if (emptied > 2 ** 16) {
      kept += '\n'.repeat(emptied - 1)
      emptied = 1
    }
    if (kept !== '') yield Buffer.from(kept, 'latin1')
  }
  const end = flushed(rest)
  if (end !== '') yield Buffer.from(end, 'latin1')

  /** Retains the line before a boot, before a line without prefix, and at the end: it shows until when its host was running. */
  function flushed(line: string): string {
    return emptied > 0 ? `${'\n'.repeat(emptied - 1)}${last}\n${line}` : line
  }
}

/** Returns a test that takes each line in turn, and says whether it names a node whose fencing was reported shortly before. */
function fencedHosts(): (line: string, mayReport: boolean) => boolean {
  let nodes: string[] = []
  let left = 0
  return (line, mayReport) => {
    const parsed = mayReport && mayBeFencing.test(line) ? programLine(plainLine(line.trimEnd())) : undefined
    const { kind, node } = (parsed && factIn(parsed)) ?? {}
    if (kind === 'fenced' && node)
      [nodes, left] = [[...new Set([node, ...nodes])].slice(0, mostFenced), linesAfterFencing + 1]
    return left-- > 0 && nodes.some(one => line.includes(one))
  }
}

const mayBeFencing = /fenc|stonith|terminated|is off|watchdog/i
const mostFenced = 16

/** Truncates a line to one byte over the limit, so that the reader still sees that it was too long. */
function bounded(line: string): string {
  return line.length > longestLine ? line.slice(0, longestLine + 1) : line
}

/**
 * The prefixes of syslog and the journal, and of pacemaker.log in 2.0 or later and in 1.1. Each captures host and program. Their length
 * is tested afterwards, since a counted repetition takes twice the time.
 */
const prefix = new RegExp(
  String.raw`^${logTime} (?:([\w.-]+ [^\s:[]+)(?:(?:\[\d+\])?: | *\[\d+\] +\([\w@.:-]+\)\s)|\[\d+\] ([\w.-]+ +[\w-]+): )`,
)
const longestWriter = 200
/** Detects the damage that `plainLine` and `linesOf` repair before a line is parsed. */
function isDamaged(text: string): boolean {
  return text.includes('\0') || text.includes('\u00a0') || text.includes('\\[')
}

const corosyncTag = /\[(?:[A-Z]{2,6}|pcmk) {0,4}\]/
const mayBeReset = /Rebooting system|watchdog expired|resets this machine/
const mayBeStart = new RegExp(` Linux version |Cluster Engine|kernel: ${earlyInBoot.source.slice(1)}`)
const mayBeLost = quickTest([lost])
const mostWriters = 10_000

/** Which lines of one program are needed. */
interface Filter {
  /** Each line that is needed has one of these words behind its prefix. */
  readonly hasWord: WordSearch
  readonly isNeeded: (line: string, from: number) => boolean
}

/**
 * Classifies a line, which `bytes` has at `offset`. They are left out if the line may be damaged, coloured or report lost lines, which is
 * faster to test per chunk.
 */
type Classifier = (line: string, bytes: Uint8Array | undefined, offset: number) => 'some' | 'none' | 'unknown'

function uses(): Classifier {
  const writers = new Map<string, Filter>()
  return (raw, bytes, offset) => {
    const uncoloured = bytes ? raw : withoutEscapes(raw)
    const line = (uncoloured.startsWith('{') && fromJournal(uncoloured)) || uncoloured
    const found = raw.length > longestLine ? null : prefix.exec(line)
    const writer = found?.[1] ?? found?.[2]
    if (!found || writer === undefined || writer.length > longestWriter) return 'unknown'
    const isPlain = bytes && line === raw
    if (!isPlain && isDamaged(line)) return 'unknown'
    if (!isPlain && lost.test(line)) return 'some'
    const from = found[0].length
    if (line.includes('[', from) && corosyncTag.test(line) && logLine(line)) return 'some'
    let filter = writers.get(writer)
    if (!filter) {
      // `programLine` identifies the program: `node 1: ` in Muster's own log only looks like a host and a program.
      const program = programLine(line)?.program
      if (program === undefined) return 'unknown'
      filter = filterFor(program)
      if (writers.size < mostWriters) {
        // The key is copied, since a slice would keep its whole chunk in memory.
        writers.set(Buffer.from(writer).toString(), filter)
        // The first line of a program shows that what follows is not the start of an excerpt.
        return 'some'
      }
    }
    const hasWord = isPlain
      ? filter.hasWord(bytes, offset + from, offset + line.length)
      : filter.hasWord(Buffer.from(line, 'latin1'), from, line.length)
    return hasWord && filter.isNeeded(line, from) ? 'some' : 'none'
  }
}

const searches = new Map<string, WordSearch>()
/** Of a program outside the cluster, only this many errors a minute are retained. */
const mostComplaints = 5

function filterFor(program: string): Filter {
  const { wordings, errors } = readerOf(program)
  const plans = transitionPrograms.test(program) ? transitionPatterns : []
  const known = [...wordings, ...meaningsOf(program)].flatMap(([kind, pattern]) => (kind ? pattern : []))
  const ofFacts = errors === 'stated' ? [...known, stated] : known
  const mayStateFact = searchFor(ofFacts)
  let [minute, complaints] = ['', 0]

  function isNeeded(line: string, from: number): boolean {
    if (mayStateFact(Buffer.from(line, 'latin1'), from, line.length) && statesFact(line)) return true
    if (plans.some(pattern => pattern.test(line.trimEnd()))) return true
    if (errors !== 'worded' || !complaint.test(line)) return false
    const now = /.*?\d\d:\d\d/.exec(line)?.[0] ?? ''
    if (now !== minute) [minute, complaints] = [now, 0]
    return ++complaints <= mostComplaints
  }
  return { hasWord: searchFor([...ofFacts, ...plans, ...(errors === 'worded' ? [complaint] : [])]), isNeeded }
}

function searchFor(patterns: readonly RegExp[]): WordSearch {
  const key = patterns.join()
  const search = searches.get(key) ?? wordSearch(patterns.flatMap(requiredWords))
  searches.set(key, search)
  return search
}

const stated = /emerg|alert|crit|err|warn|ERROR|CRIT|WARN/

function statesFact(text: string): boolean {
  const line = programLine(plainLine(text.replace(/\r$/, '')))
  return line !== undefined && factIn(line) !== undefined
}
