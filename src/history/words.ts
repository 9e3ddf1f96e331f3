import { listed } from '../core/lists.ts'
import type { Lack } from './coverage.ts'
import type { Entry } from './entries.ts'
import type { History } from './history.ts'
import { isWide, type Moment } from './moments.ts'
import { lengthOf, type Outage, type Phase } from './outages.ts'
import type { Skew } from './timebase.ts'

/** `0.4 s`, `11.3 s`, `4 min 10 s`, `2 h 5 min`. */
export function lengthText(ms: number): string {
  if (ms < 95) return `${Math.round(ms)} ms`
  if (ms < 119_950) return `${(ms / 1000).toFixed(1)} s`
  const seconds = Math.round(ms / 1000)
  const minutes = Math.floor(seconds / 60)
  return minutes < 120 ? `${minutes} min ${seconds % 60} s` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`
}

/** In UTC, as ISO 8601. A time that no date can express is printed as a number. */
export function isoText(at: number): string {
  return new Date(at).toJSON() ?? String(at)
}

export function clockText(at: number): string {
  return isoText(at).replace(/^.*T|\.\d+Z$/g, '')
}

/** `at 10:00:05`, or `between 10:00:05 and 10:00:23`. */
export function momentText(moment: Moment): string {
  const [from, until] = [clockText(moment.from), clockText(Math.ceil(moment.until / 1000) * 1000)]
  return isWide(moment) ? `between ${from} and ${until}` : `at ${from}`
}

/** The length of an outage: one figure if the traces fix it, and otherwise its bounds. */
export function downText(outage: Outage): string {
  const { least, most } = lengthOf(outage)
  if (most === Infinity) return outage.mayBeShorter || least === 0 ? 'an unknown time' : `at least ${lengthText(least)}`
  if (!outage.mayBeShorter && !isWide({ from: least, until: most })) return lengthText(most)
  const isOpen = outage.isSilent || outage.cut !== undefined || !isWide({ from: 0, until: least })
  return isOpen ? `at most ${lengthText(most)}` : `between ${lengthText(least)} and ${lengthText(most)}`
}

/** ` (up to 12.3 s if it had failed unnoticed)`, which follows the length of an outage. It is empty if that adds no more than a second. */
export function unnoticedText({ most, unnoticed }: Record<'most' | 'unnoticed', number>, subject = 'it'): string {
  if (most === Infinity || !isWide({ from: most, until: unnoticed })) return ''
  return ` (${unnoticed === Infinity ? 'longer' : `up to ${lengthText(unnoticed)}`} if ${subject} had failed unnoticed)`
}

/** A system clock that is wrong by less is no news. */
const leastSkewMs = 500

/** Says which system clocks differed from the time base. It is empty if none did. */
export function clocksText({ clocks: { skews }, nameOf }: History): string {
  const errorOf = ({ least, most }: Skew): number => (most > -least ? most : least)
  const wrong = skews.filter(one => Math.abs(errorOf(one)) >= leastSkewMs)
  const clauses = wrong.slice(0, mostLacks).map(one => {
    const error = `${one.most - one.least >= leastSkewMs ? 'up to ' : ''}${lengthText(Math.abs(errorOf(one)))}`
    return `the clock of ${nameOf(one.machine)} was ${error} ${errorOf(one) > 0 ? 'ahead' : 'behind'}`
  })
  const right = skews.find(one => !wrong.includes(one))
  const base = right ? `the clock of ${nameOf(right.machine)}` : 'the setting that the clocks had for most of the time'
  const more = wrong.length > mostLacks ? [`${wrong.length - mostLacks} more were wrong`] : []
  return wrong.length > 0 ? `T${listed([...clauses, ...more]).slice(1)}. All times from traces follow ${base}.` : ''
}

/** `there is no trace of op2 and op3, and the trace of op1 ends at 10:00:05`. It is empty if nothing is missing. */
export function lacksText(lacks: readonly Lack[]): string {
  const absent = new Set(lacks.flatMap(one => (one.from === undefined && one.until === undefined ? one.name : [])))
  const partial = lacks.flatMap(({ name, from, until }) => {
    if (from === undefined) return until === undefined ? [] : `the trace of ${name} begins at ${clockText(until)}`
    const gap =
      until === undefined ? `ends at ${clockText(from)}` : `has a gap from ${clockText(from)} to ${clockText(until)}`
    return `the trace of ${name} ${gap}`
  })
  const all = [...(absent.size > 0 ? [`there is no trace of ${listed([...absent], 5)}`] : []), ...new Set(partial)]
  const shown = all.length > mostLacks ? [...all.slice(0, mostLacks), 'more is missing'] : all
  return shown.join(', and ')
}

const mostLacks = 3
const longestReason = 240

/** `detection 8.1 s, fencing 3.1 s, start 0.3 s` */
export function phasesText({ phases }: Outage): string {
  const names = [...new Set(phases.map(one => one.name))]
  return names
    .map(name => {
      const own = phases.filter(one => one.name === name)
      const total = own.reduce((sum, one) => sum + one.until - one.from, 0)
      return phaseText({ name, from: 0, until: total, isBound: own.some(one => one.isBound) })
    })
    .join(', ')
}

export function phaseText({ name, from, until, isBound }: Phase): string {
  // The clocks of two machines are compared no more precisely.
  if (until - from < 95) return `${name} under 0.1 s`
  return `${name} ${isBound ? 'at most ' : ''}${lengthText(until - from)}`
}

/** An entry as a clause. Those that only serve other conclusions have none. */
export function entryText(history: History, entry: Entry): string | undefined {
  const { nameOf } = history
  const by = nameOf(entry.by)
  const length = 'until' in entry ? lengthText(entry.until - entry.at) : ''
  switch (entry.kind) {
    case 'traced':
      return entry.isStart ? `${by} started` : undefined
    case 'contact':
    case 'role':
    case 'uncertain':
      return undefined
    case 'ring':
      return entry.isFound ? undefined : `${by} joined ring ${entry.id} of ${listed(entry.members.map(nameOf), 8)}`
    case 'quorum':
      return entry.isFound ? undefined : `${by} has ${entry.quorate ? '' : 'no '}quorum`
    case 'gathering':
      return entry.isFound ? undefined : `${by} ${entry.isTokenLost ? 'lost the token' : 'began to form a new ring'}`
    case 'lost':
      return `${by} lost ${nameOf(entry.node)}, which was last heard at ${clockText(entry.since)}`
    case 'shutdown':
      return `${nameOf(entry.node)} asked to shut down`
    case 'action':
      return `on ${nameOf(entry.node)}, ${entry.text}${entry.until > entry.at ? ` (${length})` : ''}`
    case 'decision':
      return entry.text
    case 'fence-call': {
      const result = {
        pending: 'no result is recorded',
        done: `done after ${length}`,
        failed: `failed after ${length}`,
      }
      return `${by} called ${entry.device} to ${entry.action === 'reboot' ? 'reboot' : 'switch off'} ${nameOf(entry.node)}: ${result[entry.result]}`
    }
    case 'fencing':
      return fencingText(history, entry)
    case 'ticket':
      return `ticket ${entry.ticket} ${{ granted: 'was granted', standby: 'was put in standby', revoked: 'was revoked', expired: 'expired' }[entry.state]} in the CIB of ${history.siteWithNodes(entry.by)}`
    case 'lease':
      return `${history.siteWithNodes(entry.by)} acquired ticket ${entry.ticket}`
    case 'parent':
      return entry.parent
        ? `${nameOf(entry.parent)} became the parent of ${nameOf(entry.node)}`
        : `${nameOf(entry.node)} has no parent`
    case 'cib':
      return `the CIB changed to epoch ${entry.epoch}`
    case 'command':
      return `${nameOf(entry.node)} got the command "${entry.text}"`
    case 'state-lost':
      return `${by} started without its state, because ${entry.why}`
    case 'second-primary':
      return `a monitor found a second primary of ${entry.resource} on ${by}, beside that on ${listed(entry.others.map(nameOf), 3)}`
    case 'stall':
      return `${by} stalled for ${length}`
    case 'slow-save':
      return `a save on ${by} took ${length}`
    case 'gap':
      return `the trace of ${by} has a gap of ${length}: ${entry.why}`
    case 'halt':
      return `${by} halted (${entry.why})`
    case 'rejection':
      return `event ${entry.index} of ${by} was rejected${reasonText(entry.why)}`
  }
}

function reasonText(why: string): string {
  const [, property, meaning] = /^(\S+) does not hold after this event: (.*)/s.exec(why) ?? []
  const text = property ? ` by the property ${property}: ${meaning}` : `: ${why}`
  return text.length > longestReason ? `${text.slice(0, longestReason)}…` : text
}

function fencingText({ nameOf }: History, { node, executor, means, isDone }: Entry<'fencing'>): string {
  if (!isDone) return `${nameOf(executor)} failed to fence ${nameOf(node)}`
  if (means === 'operator') return `an operator confirmed that ${nameOf(node)} was off`
  return means === 'watchdog'
    ? `${nameOf(node)} was reset by its watchdog`
    : `${nameOf(executor)} fenced ${nameOf(node)}`
}
