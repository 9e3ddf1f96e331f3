import type { NodeId } from '../../../src/core/machine.ts'
import type { TModel } from '../../../src/lang/typed.ts'
import { daemonStacks } from '../../../src/spec-loader/daemons.ts'
import type { Event } from '../../../src/trace/format.ts'
import { addressesOf } from '../booth/traces.ts'
import type { Coverage, Gap, Traffic } from './judgement.ts'
import { isSimulated } from './runtime/check.ts'
import { effectLines, lacksOf, limitsOf, uncheckedSignals } from './runtime/effects.ts'
import { assumptionsOf } from './runtime/report.ts'
import { noOmissions, type Omissions, type Tally } from './runtime/rules.ts'
import { type Stretch, wallTimeOf } from './stretch.ts'
import type { Warning } from './warnings.ts'

const nothing: Tally = { timers: 0, saves: 0, sends: 0, agents: 0, dropped: 0, pauses: 0, longestPause: 0 }

/** Counts what a pass has checked within its window, and what it could not. */
export class Extent {
  readonly tally: Tally = { ...nothing }
  readonly notes = new Set<string>()
  /** By what they say, so that a monitor that keeps finding the same is reported once. */
  readonly warnings = new Map<string, Warning>()
  readonly omissions: Omissions = noOmissions()
  /** The names of the deadlines that some node was held to. */
  readonly deadlines = new Set<string>()
  events = 0
  lives = 0
  crashes = 0
  unverified = 0
  readonly #since: number
  readonly #traffic: Traffic
  readonly #gaps: Gap[] = []
  readonly #unobserved = new Set<string>()
  readonly #limits = new Set<string>()
  readonly #signals = new Map<string, readonly string[]>()
  readonly #untraced = new Set<NodeId>()
  #from = Infinity
  /** The time of each node's last event. An earlier event may have a later time, if the clock was set back. */
  readonly #lastTimes = new Map<NodeId, number>()

  constructor(since: number, traffic: Traffic) {
    this.#since = since
    this.#traffic = traffic
  }

  /** Returns whether this is the first event of the window. The counts of the time before are then dropped. */
  reach(node: NodeId, time: number): boolean {
    const isFirst = this.#lastTimes.size === 0
    this.#from = Math.min(this.#from, time)
    this.#lastTimes.set(node, time)
    if (!isFirst) return false
    Object.assign(this.tally, nothing)
    Object.assign(this.#traffic, { messages: 0, lost: 0, duplicated: 0, reordered: 0 })
    return true
  }

  gap(gap: Gap): void {
    if ((gap.until ?? Infinity) >= this.#since) this.#gaps.push(gap)
  }

  warn(warning: Warning): void {
    const name = warning.note ?? warning.text
    if (!this.warnings.has(name)) this.warnings.set(name, warning)
  }

  halts({ node, input }: Event): void {
    if (input.kind === 'stop' && input.error !== undefined)
      this.notes.add(
        `why node ${node} had to halt, as the spec demands, with ${JSON.stringify(input.error.slice(0, 200))}`,
      )
  }

  untraced(node: NodeId): void {
    this.#untraced.add(node)
  }

  begins({ header, time, node }: Stretch): void {
    if (isSimulated(header, time)) this.#unobserved.add('timers, saves and sends of a simulated run')
    else if (!header.observed) this.#unobserved.add('saves, sends and agents in traces that do not record them')
    if (!header.observed || header.model !== undefined || !daemonStacks.includes(header.stack)) return
    for (const lack of lacksOf(header, node.stack)) this.#unobserved.add(lack)
    for (const limit of limitsOf(node.stack)) this.#limits.add(limit)
    for (const [effect, signals] of uncheckedSignals(node.stack))
      this.#signals.set(effect, [...new Set([...(this.#signals.get(effect) ?? []), ...signals])])
  }

  ends(stretch: Stretch): void {
    if (wallTimeOf(stretch) < this.#since) return
    for (const call of stretch.rules?.open() ?? [])
      this.#unobserved.add(`where a trace of node ${stretch.header.node} ends, ${call}`)
  }

  coverage(stretches: ReadonlyMap<NodeId, Stretch>, model: TModel | undefined): Omit<Coverage, 'properties' | 'notes'> {
    const all = [...stretches.values()]
    const addresses = all.flatMap(one => addressesOf(one.node))
    const offsets = all.filter(one => one.life).map(one => one.offset - one.clockStep)
    const clockOffset = Math.max(0, Math.floor(Math.max(...offsets) - Math.min(...offsets)))
    const untraced = [...this.#untraced].filter(node => !stretches.has(node))
    const limits = [...this.#limits, ...effectLines(this.#signals)]
    return {
      ...(addresses.length > 0 && { addresses: Object.fromEntries(addresses) }),
      events: this.events,
      nodes: [...stretches.keys()].sort((a, b) => a - b),
      lives: this.lives,
      crashes: this.crashes,
      unverified: this.unverified,
      ...(this.#lastTimes.size > 0 && { period: { from: this.#from, until: Math.max(...this.#lastTimes.values()) } }),
      gaps: [...untraced.map(node => ({ node, why: 'it has no trace here' })), ...this.#gaps],
      runtime: { ...this.tally, ...this.#traffic, clockOffset, assumptions: assumptionsOf(model) },
      unobserved: [...this.#unobserved, ...omissionLines(this.omissions), ...limits],
      limits,
      ...(this.#signals.size > 0 && { uncheckedSignals: [...this.#signals.values()].flat() }),
    }
  }
}

const maxNamed = 8

function omissionLines({ uncompared, unstarted }: Omissions): string[] {
  const listed = (names: ReadonlySet<string>): string =>
    [...names].slice(0, maxNamed).join(', ') + (names.size > maxNamed ? ` and ${names.size - maxNamed} more` : '')
  const causes = 'as on a satellite, with a template, or after an earlier daemon has started it'
  return [
    ...(uncompared.size > 0 ? [`the parameters of some calls of ${listed(uncompared)}, ${causes}`] : []),
    ...(unstarted.size > 0 ? [`why some calls of ${listed(unstarted)} failed before their agent ran`] : []),
  ]
}
