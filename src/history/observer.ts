import type { Named, NodeId } from '../core/machine.ts'
import type { Body, Entry, Key, Machine, Recorded, Resource } from './entries.ts'
import { eachSignal, type Journal, type Step, type Watcher } from './step.ts'
import { watchCommands } from './watch-commands.ts'
import { watchFencing } from './watch-fencing.ts'
import { watchMembers } from './watch-members.ts'
import { watchResources } from './watch-resources.ts'
import { watchTickets } from './watch-tickets.ts'

interface Life {
  readonly stretch: object
  readonly traced: Entry<'traced'>
  saveBegan?: number | undefined
  uncertain?: Entry<'uncertain'>
}

const maxEntries = 500_000
/** Shorter pauses and saves are no news. */
const stallMs = 1000
const slowSaveMs = 2000

/** Derives the entries of one recording from its steps, in the order of the replay. */
export class Observer implements Journal {
  readonly #recording: string
  readonly #machines = new Map<NodeId, Machine>()
  readonly #resources = new Map<string, Resource>()
  readonly #lives = new Map<NodeId, Life>()
  readonly #entries: Entry[] = []
  readonly #fencings = new Map<Key, Entry<'fencing'>>()
  readonly #notes = new Set<string>()
  readonly #watchers: readonly Watcher[]
  readonly #handlers = new Map<string, Watcher['signals'][string][]>()

  constructor(recording: string) {
    this.#recording = recording
    this.#watchers = [
      watchMembers(this),
      watchFencing(this),
      watchCommands(this),
      watchResources(this, one => this.#resources.set(one.name, { ...one, recording })),
      watchTickets(this, recording),
    ]
    for (const [name, handler] of this.#watchers.flatMap(({ signals }) => Object.entries(signals)))
      this.#handlers.set(name, [...(this.#handlers.get(name) ?? []), handler])
  }

  readonly keyOf = (id: NodeId): Key => this.machine(id).key

  readonly fencingOf = (id: NodeId): Entry<'fencing'> | undefined => this.#fencings.get(this.keyOf(id))

  machine(id: NodeId): Machine {
    const recording = this.#recording
    const known = this.#machines.get(id) ?? {
      key: `${recording}/${id}`,
      id,
      recording,
      name: `node ${id}`,
      kind: 'node',
    }
    this.#machines.set(id, known)
    return known
  }

  add<B extends Body>({ node, index, time }: Step, body: B, at: number = time): Entry<B['kind']> {
    const entry = { ...body, at, by: this.keyOf(node.self), index } as Entry
    this.#entries.push(entry)
    if (entry.kind === 'fencing') this.#fencings.set(entry.node, entry)
    return entry as Entry<B['kind']>
  }

  observe(step: Step): void {
    if (this.#entries.length > maxEntries) {
      this.#notes.add(`The history of ${this.#recording} is full, and ends early: select a later time with --since.`)
      return
    }
    try {
      this.#follow(step)
      const { input } = step
      if (input?.kind === 'message') for (const one of this.#watchers) one.received?.(step, input.from, input.message)
      for (const { effect } of step.result?.effects ?? [])
        if (effect.kind === 'send') for (const one of this.#watchers) one.sent?.(step, effect.to, effect.message)
      eachSignal(step, (signal: Named) => {
        for (const handle of this.#handlers.get(signal.kind) ?? []) handle(step, signal as never)
      })
    } catch (error) {
      // The values of an earlier release, or of an edited spec, may lack a field.
      if (!(error instanceof TypeError)) throw error
      this.#notes.add(
        `The history lacks some steps of ${this.#recording}, which another version of the specs has taken.`,
      )
    }
  }

  recorded(): Recorded {
    const [machines, resources] = [[...this.#machines.values()], [...this.#resources.values()]]
    return { machines, resources, entries: this.#entries, notes: [...this.#notes] }
  }

  #follow(step: Step): void {
    const { node, stretch, time, input, seen = [], slack = 0 } = step
    let life = this.#lives.get(node.self)
    if (life?.stretch !== stretch) {
      const traced = this.add(step, { kind: 'traced', until: time, isStart: input?.kind === 'start', isStopped: false })
      life = { stretch, traced }
      this.#lives.set(node.self, life)
      for (const one of this.#watchers) one.begin?.(step)
    }
    if (slack > 0 && life.uncertain?.ms === slack) life.uncertain.until = time
    else if (slack > 0) life.uncertain = this.add(step, { kind: 'uncertain', ms: slack, until: time })
    // Observations date from between the previous step and this one.
    const previous = life.traced.until
    for (const one of seen) {
      if (one.kind === 'pause' && one.ms >= stallMs) this.add(step, { kind: 'stall', until: time }, time - one.ms)
      if (one.kind === 'saveBegan') life.saveBegan = previous
      if (one.kind !== 'save' && one.kind !== 'saveFailed') continue
      // Only a save that a machine awaits ends with a step, so the others are known to have lasted until the previous one.
      const until =
        input?.kind === 'signal' && /^(?:SaveEnded|StoredChecked)$/.test(input.signal.kind) ? time : previous
      if (until - (life.saveBegan ?? until) >= slowSaveMs) this.add(step, { kind: 'slow-save', until }, life.saveBegan)
      life.saveBegan = undefined
    }
    life.traced.until = Math.max(previous, time)
    life.traced.isStopped = step.isStop
  }
}
