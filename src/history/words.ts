import { listed } from '../core/lists.ts'
import type { Lack } from './coverage.ts'
import type { Entry } from './entries.ts'
import type { History } from './history.ts'
import type { Outage } from './outages.ts'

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

/** The length of an outage. It is a range if the monitors leave its beginning open, and a bound if the traces lack a part of it. */
export function downText({ from, until, doubt, mayBeLonger, mayBeShorter }: Outage): string {
  if (mayBeShorter) return mayBeLonger ? 'an unknown time' : `at most ${lengthText(until - from)}`
  if (mayBeLonger) return `at least ${lengthText(until - from - doubt)}`
  return doubt > 2500 ? `${lengthText(until - from - doubt)} to ${lengthText(until - from)}` : lengthText(until - from)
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

/** `detection 8.1 s, fencing 3.1 s, start 0.3 s` */
export function phasesText({ phases }: Outage): string {
  const names = [...new Set(phases.map(one => one.name))]
  const total = (name: string): number =>
    phases.reduce((sum, one) => sum + (one.name === name ? one.until - one.from : 0), 0)
  return names.map(name => `${name} ${lengthText(total(name))}`).join(', ')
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
    case 'stall':
      return `${by} stalled for ${length}`
    case 'slow-save':
      return `a save on ${by} took ${length}`
    case 'gap':
      return `the trace of ${by} has a gap of ${length}: ${entry.why}`
    case 'halt':
      return `${by} halted: ${entry.why}`
    case 'rejection':
      return `a step of ${by} is rejected: ${entry.why}`
  }
}

export function fencingText({ nameOf }: History, { node, executor, means, isDone }: Entry<'fencing'>): string {
  if (!isDone) return `${nameOf(executor)} failed to fence ${nameOf(node)}`
  if (means === 'operator') return `an operator confirmed that ${nameOf(node)} was off`
  return means === 'watchdog'
    ? `${nameOf(node)} was reset by its watchdog`
    : `${nameOf(executor)} fenced ${nameOf(node)}`
}
