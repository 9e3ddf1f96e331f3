import { partitionPoint } from '../../core/sorted.ts'
import { type Fact, type FactKind, lastTime, minute, second } from '../facts/fact.ts'
import { groupedBy } from '../grouped.ts'
import type { Aspect } from './aspects.ts'
import { closedAt, type Period, periodsIn } from './periods.ts'

/** A search for facts. Its times are widened to whole seconds, since some logs have no fractions. `any` needs a host. */
export type Search = readonly [
  kinds: FactKind | readonly FactKind[] | 'any',
  details?: { readonly [Key in 'node' | 'host' | 'resource' | 'program']?: string | undefined },
  from?: number,
  until?: number,
]

type Aspects = Aspect | readonly Aspect[]

/** A cured fault may still have effects for this many milliseconds. */
export const aftermath: number = 10 * second

/** The state of a cluster over time: its facts, and the periods during which an aspect of it was bad. */
export class State {
  readonly facts: readonly Fact[]
  /** The resources that have instances or a promoted role. */
  readonly clones: ReadonlySet<string | undefined>
  readonly #byKind: ReadonlyMap<FactKind, readonly Fact[]>
  readonly #byHost: ReadonlyMap<string | undefined, readonly Fact[]>
  readonly #byResource: ReadonlyMap<string, readonly Fact[]>
  readonly #periods: ReadonlyMap<Aspect, readonly Period[]>

  constructor(facts: readonly Fact[]) {
    this.facts = facts
    this.clones = new Set(
      facts.flatMap(one => (one.instance || /^(?:pro|de)mote$/i.test(one.action ?? '') ? one.resource : [])),
    )
    this.#byKind = groupedBy(facts, ({ kind }) => kind)
    // These two only tell whether a reset took effect, and do not mark where a log ends.
    this.#byHost = groupedBy(
      facts.filter(({ kind }) => kind !== 'booted' && kind !== 'outlived'),
      ({ host }) => host,
    )
    this.#byResource = groupedBy(facts, ({ kind, resource }) => `${kind} ${resource}`)
    this.#periods = groupedBy(periodsIn(facts), ({ aspect }) => aspect)
  }

  /** Returns the matching facts, in order. */
  all(...[kinds, { node, host, resource, program } = {}, from = -Infinity, until = Infinity]: Search): Fact[] {
    const indexAt = (all: readonly Fact[], time: number) => partitionPoint(all, ({ at }) => at < time)
    const ofKind = (kind: FactKind) => (resource ? this.#byResource.get(`${kind} ${resource}`) : this.#byKind.get(kind))
    return (kinds === 'any' ? [this.#byHost.get(host)] : [kinds].flat().map(ofKind))
      .flatMap((all = []) => all.slice(indexAt(all, startOf(from)), indexAt(all, startOf(until) + second)))
      .filter(one => (node ?? one.node) === one.node && (host ?? one.host) === one.host)
      .filter(one => (resource ?? one.resource) === one.resource && (program ?? one.program) === one.program)
      .sort((a, b) => a.order - b.order)
  }

  first(...search: Search): Fact | undefined {
    return this.all(...search)[0]
  }

  /** The number of hosts that have written a line. */
  get hosts(): number {
    return [...this.#byHost.keys()].filter(host => !host?.startsWith('the ')).length
  }

  /** Whether the log of a host reaches the second of a time. */
  reaches(host: string, time: number): boolean {
    return (this.#byHost.get(host)?.at(-1)?.at ?? -Infinity) >= startOf(time)
  }

  /** Returns the periods of each of these aspects in turn, of one node or of all. */
  periods(aspects: Aspects, node?: string): Period[] {
    const all = [aspects].flat().flatMap(aspect => this.#periods.get(aspect) ?? [])
    return node === undefined ? all : all.filter(one => one.node === node)
  }

  /** Returns the periods that began within `span` before or after `at`, and were not yet closed. */
  near(aspects: Aspects, at: number, span: number, node?: string): Period[] {
    return this.periods(aspects, node).filter(one => Math.abs(one.first.at - at) <= span && at <= closedAt(one))
  }

  /** Returns the periods that had begun by `at`, showed within `span` before it, and were not yet over. */
  current(aspects: Aspects, at: number, span: number, node?: string): Period[] {
    return this.near(aspects, at, Infinity, node).filter(({ first, facts, end, restart }) => {
      if (first.at >= startOf(at) + second || ((restart ?? end)?.at ?? at) < at - aftermath) return false
      return facts.some(one => one.at < startOf(at) + second && lastTime(one) >= at - span)
    })
  }

  /** Finds the latest period of a node that was current at a time, of the first aspect that has one. */
  causeAmong(aspects: Aspects, node: string, at: number, span: number = 2 * minute): Period | undefined {
    return [aspects].flat().flatMap(aspect => this.current(aspect, at, span, node).slice(-1))[0]
  }
}

function startOf(time: number): number {
  return Math.floor(time / second) * second
}
