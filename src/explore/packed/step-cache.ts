import { mayHave, type NodeFault } from '../../lang/typed.ts'
import { earlyCosts } from '../state/early-timers.ts'
import type { Inboxes } from '../state/inbox.ts'
import type { Locals, Outcome } from '../state/locals.ts'
import { budgetIndex, type Parts } from '../state/parts.ts'
import { type ActionKind, kindOf } from '../world/actions.ts'
import type { Space } from '../world/space.ts'
import { crashed } from '../world/successor.ts'
import type { Codec } from './codec.ts'
import { Commuting } from './commuting.ts'
import { Connectivity } from './connectivity.ts'
import { Entries, nextPowerOfTwo } from './entries.ts'
import type { Features } from './features.ts'
import { type Heap, slot } from './heap.ts'
import { Overflow, type PackedField } from './layout.ts'
import { flag, logWords, maxNotes, missing, netWords, noEntry, noteWords, recentStates, recentWords } from './macros.ts'
import { faultsOf } from './network-faults.ts'
import { PairMap } from './pair-map.ts'
import type { Regions } from './regions.ts'
import { removes, rowOf } from './sleep.ts'

/** The codes of the spontaneous actions that are not inputs of a node. */
const lifecycle = { crash: -1, reboot: -2, restart: -3 } as const

/** The cache of local steps and other transition data that kernels read from the heap. It is filled on demand. */
export class StepCache {
  readonly #space: Space
  readonly #parts: Parts
  #earlyCost: ReturnType<typeof earlyCosts> | undefined
  readonly #codec: Codec
  readonly #heap: Heap
  readonly #features: Features
  readonly #regions: Regions
  readonly #netWords: readonly number[]
  /** The size of a local state's row, if messages are bits. */
  readonly #row: number
  readonly #entries: Entries
  readonly #commuting: Commuting | undefined
  readonly #connectivity: Connectivity
  readonly #monitorSteps: PairMap
  readonly #added: PairMap[]
  readonly #memo: (PairMap | undefined)[]
  readonly #maxCounts: { choices: number[]; own: number[]; changes: number }
  #lists = 1

  constructor(space: Space, codec: Codec, heap: Heap, features: Features, regions: Regions) {
    const { parts } = space
    this.#space = space
    this.#parts = parts
    this.#codec = codec
    this.#heap = heap
    this.#features = features
    this.#regions = regions
    this.#netWords = netWords(codec.layout)
    this.#row = rowOf(codec.layout, features).words
    this.#entries = new Entries(parts, codec, heap, features, regions)
    this.#commuting = codec.layout.asleep > 0 ? new Commuting(codec, heap, features, regions) : undefined
    this.#connectivity = new Connectivity(parts, codec, heap, features, regions)
    this.#monitorSteps = new PairMap(heap, regions.monitorSteps)
    this.#added = regions.added.map(one => new PairMap(heap, one))
    this.#memo = regions.memo.map((one, i) => ((regions.denseBits[i] ?? -1) < 0 ? new PairMap(heap, one) : undefined))
    this.#maxCounts = { choices: parts.locals.map(() => 0), own: parts.locals.map(() => 0), changes: 0 }
    this.#open()
    codec.onMessage = (bit, { to }) => this.#connectivity.newMessage(bit, to)
    for (const [bit, message] of codec.messages.entries()) if (message) this.#connectivity.newMessage(bit, message.to)
  }

  /** An upper bound on the number of successors of a state, given the cached steps. */
  get maxSuccessors(): number {
    const { choices, own, changes } = this.#maxCounts
    const messages = this.#codec.layout.net ? this.#codec.used : choices.reduce((sum, one) => sum + one, 0)
    return 4 * messages + own.reduce((sum, one) => sum + one, 0) + changes + 1
  }

  /** Replaces the state indices in notes of misses with local states, so that a rank without this log can fill them. */
  localize(notes: Int32Array): Int32Array {
    for (let n = 0; n < notes.length; n += noteWords)
      if (notes[n] === missing.delivery || notes[n] === missing.item)
        notes[n + 1] = this.#localOf(notes[n + 1] as number, notes[n + 2] as number)
    return notes
  }

  /** Fills the cache for one miss that has passed through `localize`, unless it has been filled since. */
  fill(kind: number, a: number, b: number, c: number): void {
    switch (kind) {
      case missing.delivery:
        this.#delivery(a, b, c)
        return
      case missing.own:
        this.#fillIfEmpty(this.#regions.own[a] as number, b, () => this.#spontaneous(a, b))
        return
      case missing.item:
        this.#item(a, b, c)
        return
      case missing.spend:
        this.#fillIfEmpty(this.#regions.spend, a * this.#regions.budgets + b, () => this.#spend(a, b))
        return
      case missing.shape:
        this.#fillIfEmpty(this.#regions.shapes, a, () => this.#connectivity.shape(a))
        return
      case missing.changes:
        this.#fillIfEmpty(this.#regions.changes, a, () => this.#changes(a))
        return
      case missing.choices:
        this.#fillIfEmpty(this.#regions.choices[a] as number, b, () => this.#choices(a, b))
        return
      case missing.paused:
        this.#fillIfEmpty(
          this.#regions.paused,
          a,
          () => this.#parts.world.at(a).paused.reduce((sum, i) => sum | (1 << i), 0) + 1,
        )
        return
      case missing.added:
        this.#add(a, b, c)
        return
      case missing.monitorSteps:
        this.#monitorStep(a, b)
        return
    }
  }

  #markNoOp(node: number, local: number, bit: number): void {
    const { words } = this.#heap
    const net = this.#netWords
    const at = (words[this.#regions.noOp[node] as number] as number) + local * net.length + net.indexOf(bit >>> 5)
    words[at] = (words[at] as number) | (1 << (bit & 31))
  }

  #isEmpty(region: number, at: number): boolean {
    const { words } = this.#heap
    return words[(words[region] as number) + at] === 0
  }

  #fillIfEmpty(region: number, at: number, fill: () => number): void {
    if (this.#isEmpty(region, at)) this.#set(region, at, fill())
  }

  /** Returns the outcome of an entry that has the `stop` flag. */
  stop(entry: number): Outcome {
    return this.#entries.stop(entry)
  }

  #field(at: number): PackedField {
    return this.#codec.layout.fields[at] as PackedField
  }
  #capacity(at: number): number {
    return 2 ** this.#field(at).bits
  }

  #open(): void {
    const [regions, heap, features] = [this.#regions, this.#heap, this.#features]
    const { words } = this.#codec.layout
    const [states, shapes] = [this.#capacity(regions.surroundingsAt), 16]
    for (const region of regions.recent) heap.reserve(region, recentStates * recentWords(this.#codec.layout))
    for (const region of [...regions.missing, ...regions.events]) heap.reserve(region, maxNotes * noteWords)
    heap.reserve(regions.entries, 1 << 12)
    heap.reserve(regions.lists, 1 << 12)
    heap.reserve(regions.spend, states * regions.budgets)
    heap.reserve(regions.shapes, states)
    heap.reserve(regions.changes, states)
    heap.reserve(regions.paused, states)
    heap.reserve(regions.reach, shapes * this.#connectivity.words)
    for (const region of regions.rows) heap.reserve(region, 2 * features.nodes)
    heap.reserve(regions.destinations, 32 * words)
    heap.reserve(regions.senders, 32 * words)
    heap.reserve(regions.inboxMask, features.nodes * Math.max(1, this.#netWords.length))
    for (let i = 0; i < features.nodes; i++) {
      const locals = this.#capacity(i)
      heap.reserve(regions.own[i] as number, locals)
      heap.reserve(regions.noOp[i] as number, locals * this.#netWords.length)
      heap.reserve(regions.up[i] as number, locals)
      heap.reserve(regions.sends[i] as number, locals * Math.max(1, this.#netWords.length))
      this.#memo[i]?.open()
      if (this.#codec.layout.net) heap.reserve(regions.memo[i] as number, locals * this.#row)
      if (features.links && !this.#codec.layout.net) {
        heap.reserve(regions.choices[i] as number, this.#capacity(regions.inboxAt + i))
        this.#added[i]?.open()
      }
      const known = this.#parts.locals[i] as Locals
      for (let local = 0; local < Math.min(known.states.size, locals); local++) this.#entries.admit(i, local)
    }
    this.#monitorSteps.open()
  }

  #set(region: number, at: number, value: number): void {
    const { words } = this.#heap
    words[(words[region] as number) + at] = value
  }

  #delivery(local: number, node: number, code: number): void {
    const { net } = this.#codec.layout
    const bits = this.#regions.denseBits[node] ?? 0
    const hashed = this.#memo[node]
    if (hashed) {
      if (!hashed.has(local, code)) hashed.set(local, code, this.#deliveryEntry(local, node, code))
      return
    }
    const region = this.#regions.memo[node] as number
    const cell = (net ? local * this.#row : local << bits) + code
    if (this.#isEmpty(region, cell)) this.#set(region, cell, this.#deliveryEntry(local, node, code))
  }

  /** `code` is the message's bit if there are message bits, and otherwise its input id. */
  #deliveryEntry(local: number, node: number, code: number): number {
    const { net } = this.#codec.layout
    const input = net ? (this.#codec.messages[code] as { input: number }).input : code
    const outcome = (this.#parts.locals[node] as Locals).take(local, input)
    if (this.#regions.unlimited[budgetIndex.lossy]) this.#countFired('lose')
    if (outcome.waits) return noEntry.waits
    if (outcome.idle && net) this.#markNoOp(node, local, code)
    if (!this.#features.consumes && outcome.idle) return noEntry.noOp
    const entry = this.#entries.step(node, local, outcome)
    if (outcome.breach === undefined && !outcome.unhandled)
      this.#commuting?.delivery(node, local, code, outcome.next, entry)
    return entry
  }

  /**
   * Builds the list of a node's spontaneous actions in a local state. An item has four words: the budget that must remain, the budget
   * that it spends, its entry (0 until needed) and its code. The code is one of `lifecycle`, or twice an input's id, plus 1 for a
   * crash during that input.
   */
  #spontaneous(node: number, local: number): number {
    const { up, timers } = (this.#parts.locals[node] as Locals).states.at(local)
    const items: number[] = []
    const faultCode = (fault: NodeFault): number | undefined =>
      mayHave(this.#parts.model.world, fault, node + 1) ? this.#budgetCode(budgetIndex[fault]) : undefined
    const crash = faultCode('crashes')
    const add = (input: number, needs: number | undefined) => {
      if (needs === undefined) return
      items.push(0, needs, 0, 2 * input)
      if (crash !== undefined) items.push(needs, crash, 0, 2 * input + 1)
    }
    this.#earlyCost ??= earlyCosts(this.#parts)
    for (const timer of up ? timers : []) add(timer, (this.#earlyCost(node, timer)?.budget ?? -1) + 1)
    for (const [i, { operator, at }] of this.#parts.model.operators.entries())
      if (up && at.includes(node))
        add(
          (this.#parts.operated[node] as readonly number[])[i] as number,
          this.#budgetCode(budgetIndex.operators + operator),
        )
    const [reboot, restart] = [faultCode('reboots'), this.#budgetCode(budgetIndex.restarts)]
    if (up && crash !== undefined) items.push(0, crash, 0, lifecycle.crash)
    if (up && reboot !== undefined) items.push(0, reboot, 0, lifecycle.reboot)
    if (!up && restart !== undefined) items.push(0, restart, 0, lifecycle.restart)
    if (!this.#regions.hasBudgets) this.#fillAll(node, local, items)
    this.#maxCounts.own[node] = Math.max(this.#maxCounts.own[node] as number, items.length / 4)
    return this.#list(items.length / 4, items)
  }

  /** Computes the entries of all items at once. Without finite budgets, every item is taken whenever its list is read. */
  #fillAll(node: number, local: number, items: number[]): void {
    const all = items.splice(0)
    for (let i = 3; i < all.length; i += 4) {
      const code = all[i] as number
      const entry = this.#entryFor(this.#parts.locals[node] as Locals, node, local, code)
      if (entry < 0) continue
      items.push(0, 0, entry, code)
      this.#commuting?.sends(node, local, entry)
    }
  }

  /** Computes the entry of the item with this code. An item that turns out not to be enabled is removed from the list. */
  #item(local: number, node: number, code: number): void {
    const { words } = this.#heap
    const list = words[(words[this.#regions.own[node] as number] as number) + local] as number
    const count = this.#listWord(list)
    for (let i = 0; i < count; i++) {
      const p = list + 1 + 4 * i
      if (this.#listWord(p + 3) !== code || this.#listWord(p + 2) !== 0) continue
      const entry = this.#entryFor(this.#parts.locals[node] as Locals, node, local, code)
      if (entry >= 0) {
        this.#set(this.#regions.lists, p + 2, entry)
        this.#commuting?.sends(node, local, entry)
      } else this.#remove(list, i, count)
      return
    }
  }

  #remove(list: number, item: number, count: number): void {
    const { words } = this.#heap
    const base = (words[this.#regions.lists] as number) + list + 1
    words.copyWithin(base + 4 * item, base + 4 * (item + 1), base + 4 * count)
    words[base - 1] = count - 1
  }

  #entryFor(locals: Locals, node: number, local: number, code: number): number {
    const start = this.#parts.start[node] as number
    switch (code) {
      case lifecycle.crash:
        this.#countFired('crash')
        return this.#entries.write(node, local, locals.crashed(local), flag.clear, [], crashed)
      case lifecycle.reboot:
        this.#countFired('reboot')
        return this.#entries.step(node, local, { ...locals.take(locals.crashed(local), start), torn: -1 }, crashed)
      case lifecycle.restart:
        this.#countFired('restart')
        return this.#entries.step(node, local, { ...locals.take(local, start), torn: -1 })
    }
    const outcome = locals.take(local, code >> 1)
    if (outcome.idle) return -1
    if ((code & 1) === 0) return this.#entries.step(node, local, outcome)
    const none = outcome.torn < 0 || outcome.breach !== undefined || outcome.unhandled === true
    return none ? -1 : this.#entries.write(node, local, outcome.torn, flag.clear, [], crashed)
  }

  #localOf(parent: number, node: number): number {
    const { words } = this.#heap
    return this.#codec.field(words, (words[slot.log] as number) + parent * logWords(this.#codec.layout), node)
  }
  #listWord(p: number): number {
    const { words } = this.#heap
    return words[(words[this.#regions.lists] as number) + p] as number
  }

  /** Records for coverage that an action of this kind has occurred. */
  #countFired(kind: ActionKind): void {
    const at = kindOf[kind]
    this.#space.fired[at] = (this.#space.fired[at] as number) + 1
  }

  /** Encodes a budget for a list: `undefined` if the model allows none, 0 if it is unlimited, otherwise its index + 1. */
  #budgetCode(budget: number): number | undefined {
    const first = this.#parts.world.at(0).left[budget] as number
    return first === 0 ? undefined : first < 0 ? 0 : budget + 1
  }

  #spend(s: number, budget: number): number {
    const next = this.#surroundings(this.#parts.world.spend(s, budget))
    if (next >= 0 && budget === budgetIndex.lossy) this.#countFired('lose')
    if (next >= 0 && budget === budgetIndex.duplicating) this.#countFired('deliverAndKeep')
    return next + 2
  }

  #surroundings(id: number): number {
    if (id >= 0 && (id & ~this.#field(this.#regions.surroundingsAt).mask) !== 0) throw new Overflow('surroundings')
    return id
  }

  #changes(s: number): number {
    const found = faultsOf(this.#parts, this.#features, s, kind => this.#countFired(kind))
    this.#maxCounts.changes = Math.max(this.#maxCounts.changes, found.length)
    return this.#list(
      found.length,
      found.map(one => this.#surroundings(one)),
    )
  }

  #choices(node: number, inbox: number): number {
    const inboxes = this.#parts.inboxes[node] as Inboxes
    const locals = this.#parts.locals[node] as Locals
    const choices = inboxes.choices(inbox)
    // A kernel would look up an input that does not fit into a row of steps in the next row, and might find another step there.
    const inputBits = this.#regions.denseBits[node] ?? -1
    if (inputBits >= 0 && choices.some(input => input >>> inputBits !== 0)) throw new Overflow('inputs')
    const isRemoved = removes(this.#features)
    const triples: number[] = []
    for (const input of choices)
      triples.push(input, locals.sender(input) - 1, isRemoved ? this.#inbox(node, inboxes.remove(inbox, input)) : inbox)
    this.#maxCounts.choices[node] = Math.max(this.#maxCounts.choices[node] as number, choices.length)
    return this.#list(choices.length, triples)
  }

  #inbox(node: number, id: number): number {
    if ((id & ~this.#field(this.#regions.inboxAt + node).mask) !== 0) throw new Overflow(`inbox ${node}`)
    return id
  }

  #add(node: number, inbox: number, parcel: number): void {
    if (this.#added[node]?.has(inbox, parcel)) return
    const inboxes = this.#parts.inboxes[node] as Inboxes
    let next = inbox
    for (const input of this.#entries.parcel(node, parcel)) next = inboxes.add(next, input)
    this.#added[node]?.set(inbox, parcel, this.#inbox(node, next) + 1)
  }

  #monitorStep(m: number, signalsId: number): void {
    if (this.#monitorSteps.has(m, signalsId)) return
    const { next, failed } = this.#parts.monitors.hearing(m, signalsId - 1)
    if ((next & ~this.#field(this.#regions.monitorAt).mask) !== 0) throw new Overflow('monitors')
    this.#monitorSteps.set(m, signalsId, failed.length > 0 ? -(next + 1) : next + 1)
  }

  #list(count: number, items: readonly number[]): number {
    const list = this.#lists
    this.#heap.reserve(this.#regions.lists, nextPowerOfTwo(list + items.length + 1))
    this.#lists += items.length + 1
    const { words } = this.#heap
    const at = (words[this.#regions.lists] as number) + list
    words[at] = count
    for (let i = 0; i < items.length; i++) words[at + 1 + i] = items[i] as number
    return list
  }
}
