import { key } from '../../core/value.ts'
import { emptyOutcome, type Outcome } from '../state/locals.ts'
import { budgetIndex, type Parts } from '../state/parts.ts'
import type { OpenRing } from '../state/surroundings.ts'
import { type TimerSet, union } from '../state/timer-sets.ts'
import { interruptedText, openText, orderText } from '../state/views/order-text.ts'
import type { Emission, Ring, RingOrders, RingResult } from '../state/views/ring-orders.ts'
import { Trie } from '../tables/pairs.ts'
import type { Successor } from './successor.ts'

/** One possible result of a membership change, as a difference from the successor. */
interface Branch {
  readonly locals: ReadonlyMap<number, number>
  /** By node, its undelivered multicasts. */
  readonly pending: ReadonlyMap<number, OpenRing['pending'][number]>
  readonly left: readonly Emission[]
  readonly open: readonly OpenRing[]
  readonly surroundings: number
  readonly why: readonly string[]
  readonly arms?: TimerSet
  readonly breach?: string
}

type Then = (outcome: Outcome | undefined) => void

/**
 * Generates the successors of membership changes in worlds where multicasts are delivered in any order or rings may be interrupted.
 * Properties are not evaluated while a ring is open.
 */
export class Rings {
  readonly #parts: Parts
  readonly #successor: Successor
  readonly #orders: RingOrders
  readonly #sequences = new Trie()
  readonly #formed = new Map<number, readonly Branch[]>()

  constructor(parts: Parts, successor: Successor, orders: RingOrders) {
    this.#parts = parts
    this.#successor = successor
    this.#orders = orders
  }

  /**
   * Installs the views of these components (ascending), each completely or as an open ring that may still be interrupted. The node
   * `rebooted` (-1 for none) takes no part in its previous ring.
   */
  install(components: readonly (readonly number[])[], rebooted: number, then: Then): void {
    const now = this.#start()
    const moved = new Set(components.flat())
    const touched = now.open.filter(ring => ring.members.some(one => moved.has(one) || !this.#successor.isUp(one)))
    const left = { ...now, open: now.open.filter(ring => !touched.includes(ring)) }
    let branches: readonly Branch[] = [left]
    for (const ring of touched)
      branches = extendAll(branches, branch => this.#interrupt(branch, ring, components, rebooted))
    for (const members of components)
      if (members.length > 0) branches = extendAll(branches, branch => this.#form(branch, members))
    for (const branch of branches) this.#report(branch, then)
  }

  /** Installs the view of these members (ascending) and delivers all multicasts, without interruption. */
  form(members: readonly number[], then: Then): void {
    for (const branch of this.#completed(this.#start(), members)) this.#report(branch, then)
  }

  /** Completes an open ring: its pending multicasts are delivered to all members. */
  complete(index: number, then: Then): void {
    const now = this.#start()
    const ring = now.open[index] as OpenRing
    const branch = { ...now, open: now.open.toSpliced(index, 1) }
    for (const one of this.#settle(branch, this.#ringOf(branch, ring))) this.#report(one, then)
  }

  /** Applies a member's step. Its multicasts are delivered at once, or queued if its ring is open. */
  speak(node: number, { next, signals, emitted, arms }: Outcome, members: readonly number[], then: Then): void {
    const now = this.#start()
    const payloads = this.#orders.said(signals)
    const left = emitted.length > 0 ? [{ node, signals: emitted }] : []
    const branch: Branch = { ...now, left, arms, locals: new Map([[node, next]]) }
    const at = now.open.findIndex(ring => ring.members.includes(node))
    const ring = now.open[at]
    if (ring) {
      const place = ring.members.indexOf(node)
      const pending = ring.pending.with(place, [...(ring.pending[place] ?? []), ...payloads])
      this.#report({ ...branch, open: now.open.with(at, { ...ring, pending }) }, then)
      return
    }
    const pending = members.map(one => (one === node ? payloads : []))
    const mute = members.map(() => false)
    for (const one of this.#settle(branch, this.#ringOf(branch, { members, pending, mute }))) this.#report(one, then)
  }

  #start(): Branch {
    const { surroundings } = this.#successor
    const { open } = this.#parts.world.at(surroundings)
    return { locals: new Map(), pending: new Map(), left: [], open, surroundings, why: [] }
  }

  /** Interrupts an open ring. Members that are in the same new component continue as one group. */
  #interrupt(
    branch: Branch,
    ring: OpenRing,
    components: readonly (readonly number[])[],
    rebooted: number,
  ): readonly Branch[] {
    const survives = (one: number) => this.#successor.isUp(one) && one !== rebooted
    const there = ring.members.filter((_, i) => ring.there[i])
    const groups = components.map(members =>
      there.flatMap((one, i) => (members.includes(one) && survives(one) ? [i] : [])),
    )
    const ends = this.#orders.abandoned(
      this.#ringOf(branch, {
        members: there,
        pending: ring.pending.filter((_, i) => ring.there[i]),
        mute: ring.mute.filter((_, i) => ring.there[i]),
      }),
      groups.filter(one => one.length > 0),
    )
    const before = new Map(branch.pending)
    for (const [i, one] of ring.members.entries())
      if (!ring.there[i] && survives(one)) before.set(one, ring.pending[i] ?? [])
    const branches = ends.map(end => {
      const pending = new Map(before)
      for (const [i, one] of end.members.entries()) if (survives(one)) pending.set(one, end.pending[i] ?? [])
      const why = interruptedText(there, end.order, one => this.#id(one))
      return { ...after(branch, end), pending, why: [...branch.why, why] }
    })
    // The pending multicasts of a member that went down are dropped, which can make branches equal.
    return ring.members.every(survives) ? branches : unique(branches)
  }

  #form(branch: Branch, members: readonly number[]): Branch[] {
    const spent = this.#parts.world.spend(branch.surroundings, budgetIndex.abandoned)
    const fresh = members.every(one => (branch.pending.get(one) ?? []).length === 0)
    const heard = fresh
      ? this.#cachedCompleted(branch, members).map(made => joined(branch, made))
      : this.#completed(branch, members)
    return spent < 0 ? heard : [...heard, ...this.#leftOpen({ ...branch, surroundings: spent }, members)]
  }

  /** The members install their view and deliver all multicasts. */
  #completed(branch: Branch, members: readonly number[]): Branch[] {
    const formed = this.#installed(branch, members, members)
    return this.#settle(formed.branch, formed.ring)
  }

  /** `#completed` for members without pending multicasts, cached on their local states. The caller joins the result to its branch. */
  #cachedCompleted(branch: Branch, members: readonly number[]): readonly Branch[] {
    let id = 0
    for (const node of members) {
      const local = branch.locals.get(node) ?? (this.#successor.next[node] as number)
      id = this.#sequences.follow(this.#sequences.follow(id, node), local)
    }
    const known = this.#formed.get(id)
    if (known) return known
    const { breach: _, ...rest } = branch
    const alone = { ...rest, arms: undefined, left: [], open: [], why: [], pending: new Map() }
    const made = this.#completed({ ...alone, locals: kept(branch.locals, members) }, members)
    this.#formed.set(id, made)
    return made
  }

  /** Leaves the ring open: no multicast is delivered yet, and any non-empty subset of the members has installed the view. */
  #leftOpen(branch: Branch, members: readonly number[]): Branch[] {
    return subsets(members)
      .filter(one => one.length < members.length)
      .map(missing => {
        const there = members.filter(one => !missing.includes(one))
        const formed = this.#installed(branch, there, members)
        const open = [...branch.open, this.#openRing(formed, there, members)]
        const why = openText(members, missing, one => this.#id(one))
        open.sort((a, b) => (a.members[0] ?? 0) - (b.members[0] ?? 0))
        return { ...formed.branch, open, why: [...branch.why, why] }
      })
  }

  /** Extends the ring of the members that installed the view with those that did not. */
  #openRing(
    { branch, ring }: { branch: Branch; ring: Ring },
    there: readonly number[],
    members: readonly number[],
  ): OpenRing {
    const place = (one: number) => there.indexOf(one)
    return {
      members,
      there: members.map(one => there.includes(one)),
      pending: members.map(one => (there.includes(one) ? ring.pending[place(one)] : branch.pending.get(one)) ?? []),
      mute: members.map(one => ring.mute[place(one)] ?? false),
    }
  }

  /** Installs the view of `members` at the nodes `there`. Their new multicasts queue behind those still pending. */
  #installed(branch: Branch, there: readonly number[], members: readonly number[]): { branch: Branch; ring: Ring } {
    const locals = new Map(branch.locals)
    const pending = new Map(branch.pending)
    const left = [...branch.left]
    const mute = new Map<number, boolean>()
    let { breach, arms } = branch
    for (const node of there) {
      const made = this.#orders.install(node, locals.get(node) ?? (this.#successor.next[node] as number), members)
      locals.set(node, made.next)
      mute.set(node, made.mute)
      pending.set(node, [...(pending.get(node) ?? []), ...made.said])
      if (made.heard) left.push(made.heard)
      arms = union(arms, made.arms)
      breach ??= made.breach
    }
    const made = { ...branch, locals, left, arms, ...(breach !== undefined && { breach }) }
    const ring = this.#ringOf(made, {
      members: there,
      pending: there.map(one => pending.get(one) ?? []),
      mute: there.map(one => mute.get(one) ?? false),
    })
    for (const node of there) pending.delete(node)
    return { branch: { ...made, pending }, ring }
  }

  #settle(branch: Branch, ring: Ring): Branch[] {
    if (branch.breach !== undefined) return [branch]
    return this.#orders.settled(ring).map(end => {
      const why = orderText(end.order, one => this.#id(one))
      return { ...after(branch, end), why: why === undefined ? branch.why : [...branch.why, why] }
    })
  }

  #ringOf(branch: Branch, { members, pending, mute }: Pick<OpenRing, 'members' | 'pending' | 'mute'>): Ring {
    return {
      members,
      pending,
      mute,
      locals: members.map(one => branch.locals.get(one) ?? (this.#successor.next[one] as number)),
    }
  }

  /** Writes a branch into the successor, calls `then`, and undoes the changes. */
  #report({ locals, left, open, surroundings, why, arms, breach }: Branch, then: Then): void {
    const { monitorAt, world } = this.#parts
    const successor = this.#successor
    const [monitors, before] = [successor.next[monitorAt] as number, successor.surroundings]
    const was = [...locals.keys()].map(node => [node, successor.next[node] as number] as const)
    for (const [node, local] of locals) if (successor.isUp(node)) successor.set(node, local)
    for (const { node, signals } of left) successor.hear(node, signals)
    successor.surroundings = world.opened(surroundings, open)
    const armed = successor.arms
    successor.arms = union(armed, arms)
    const text = why.join('; ')
    then(
      breach === undefined && text === ''
        ? undefined
        : { ...emptyOutcome, ...(text !== '' && { why: text }), ...(breach !== undefined && { breach }) },
    )
    for (const [node, local] of was) successor.set(node, local)
    successor.set(monitorAt, monitors)
    successor.surroundings = before
    successor.arms = armed
  }

  #id(node: number): number {
    return this.#parts.model.nodes[node]?.self ?? node + 1
  }
}

function after(branch: Branch, { members, locals, left, arms, breach }: RingResult): Branch {
  const all = new Map(branch.locals)
  for (const [i, node] of members.entries()) all.set(node, locals[i] as number)
  return {
    ...branch,
    locals: all,
    arms: union(branch.arms, arms),
    left: [...branch.left, ...left],
    ...(breach !== undefined && { breach }),
  }
}

/** Extends a branch with a result that was computed for some members in isolation. */
function joined(branch: Branch, { locals, left, why, arms, breach }: Branch): Branch {
  return {
    ...branch,
    locals: branch.locals.size === 0 ? locals : new Map([...branch.locals, ...locals]),
    left: [...branch.left, ...left],
    why: [...branch.why, ...why],
    arms: union(branch.arms, arms),
    ...(breach !== undefined && { breach: branch.breach ?? breach }),
  }
}

function kept(locals: ReadonlyMap<number, number>, members: readonly number[]): Map<number, number> {
  return new Map([...locals].filter(([node]) => members.includes(node)))
}

function subsets(items: readonly number[]): number[][] {
  const found: number[][] = [[]]
  for (const one of items) found.push(...found.map(set => [...set, one]))
  return found
}

/** Extends each branch, and removes duplicates. The extensions of a single branch are already distinct. */
function extendAll(branches: readonly Branch[], next: (branch: Branch) => readonly Branch[]): readonly Branch[] {
  return branches.length === 1 ? next(branches[0] as Branch) : unique(branches.flatMap(next))
}

/** Removes branches that differ only in their description. */
function unique(branches: readonly Branch[]): readonly Branch[] {
  if (branches.length < 2) return branches
  const found = new Map<string, Branch>()
  for (const branch of branches) {
    const { locals, pending, left, open, surroundings, breach } = branch
    const said = [...pending].map(([node, all]) => `${node} ${all.map(key)}`)
    const heard = left.map(({ node, signals }) => `${node} ${signals.map(key)}`)
    const rings = open.map(one => `${one.members} ${one.there} ${one.mute} ${one.pending.map(all => all.map(key))}`)
    const name = [[...locals].join(), said.join(), heard.join(), rings.join(';'), surroundings, breach].join('|')
    const first = found.get(name)
    found.set(name, first ? { ...first, arms: union(first.arms, branch.arms) } : branch)
  }
  return [...found.values()]
}
