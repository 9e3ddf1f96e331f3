import type { Random } from '../../core/random.ts'
import { keepsOrder } from '../../lang/typed.ts'
import { faultKinds, kindOf } from '../world/actions.ts'
import type { Move, Point, Step, Stepper } from './stepper.ts'

/** A walk may begin with a fault at the node of a rare step. It ends without faults, so that their effects show. */
export type Stage = { readonly aim: number } | 'stormy' | 'calm'

const repairs: ReadonlySet<number> = new Set([kindOf.restart, kindOf.heal, kindOf.mend, kindOf.resume])
/** These moves belong to no node. */
export const ofNetwork: ReadonlySet<number> = new Set([kindOf.split, kindOf.heal, kindOf.cut, kindOf.mend, kindOf.tick])
/** The weight of a move that is taken only if little else can be. */
const lastResort = 1e-5
/** The name of the group of deliveries that are held back. */
const heldBack = -1

interface Group {
  readonly weight: number
  readonly moves: Move[]
}

/**
 * The odds of one walk, as in swarm testing (Groce and others, ISSTA 2012). It leaves out half of the kinds of fault and signal, has a
 * random rate for each of the others, and holds some messages back. A rate is relative to the normal course, which delivers
 * messages, or else lets time pass.
 */
export class Swarm {
  readonly #stepper: Stepper
  readonly #chance: Random
  readonly #rates = new Map<string | number, number>()
  readonly #held = new Map<string, boolean>()
  readonly #intensity: number
  /** When nothing is in flight, each timer is this many times as likely as the next longer one. */
  readonly #patience: number
  /** Faults last, so that the protocol runs without its redundancy. */
  readonly #neglects: boolean
  readonly #holding: number
  readonly #holdsBy: 'message' | 'link' | 'name'

  constructor(stepper: Stepper, chance: Random) {
    this.#stepper = stepper
    this.#chance = chance
    this.#intensity = 1 / (1 << chance.between(3, 6))
    this.#patience = chance.pick([2, 4])
    this.#neglects = chance.chance(0.4)
    this.#holding = chance.pick([0, 0, 0.05, 0.15, 0.3])
    this.#holdsBy = chance.pick(['message', 'link', 'name'] as const)
  }

  /** Yields successors in a random order. The caller takes the first that is within the bounds. */
  *successors(from: Point, stage: Stage): Generator<Point> {
    const [stepper, chance] = [this.#stepper, this.#chance]
    const groups = this.#groups(from, stage)
    while (groups.length > 0) {
      let rest = (groups.reduce((sum, one) => sum + one.weight, 0) * chance.next()) / 2 ** 32
      let at = 0
      for (; at < groups.length - 1 && rest >= (groups[at] as Group).weight; at++) rest -= (groups[at] as Group).weight
      const { moves } = groups[at] as Group
      const move = moves.splice(chance.between(0, moves.length - 1), 1)[0] as Move
      if (moves.length === 0) groups.splice(at, 1)
      const faulty = stage === 'calm' ? [] : this.#faulty(from, move)
      if (faulty.length > 0) yield this.#delayed(chance.pick(faulty), stage)
      const plain = stepper.take(from, move)
      if (plain.length > 0) yield this.#delayed(chance.pick(plain), stage)
    }
  }

  /** Marks the messages that a step leaves behind. They stay late in all walks that continue this run, unless they are sent again. */
  #delayed(point: Point, stage: Stage): Point {
    const { move, kind, posts } = point.last as Step
    let { late } = point
    const mark = (node: number, input: number, is: boolean): void => {
      const id = this.#idOf(node, input)
      if (late.has(id) !== is) late = new Set(is ? [...late, id] : [...late].filter(one => one !== id))
    }
    const stays =
      kind === kindOf.deliverAndKeep || this.#stepper.space.model.world.duplicating === Number.POSITIVE_INFINITY
    if (move.kind === kindOf.deliver) mark(move.node, move.arg, stays)
    for (let i = 0; i < posts.length; i += 2) {
      const [node, arg] = [posts[i] as number, posts[i + 1] as number]
      mark(node, arg, stage !== 'calm' && this.#isHeld({ kind: kindOf.deliver, node, arg }))
    }
    return { ...point, late }
  }

  #idOf(node: number, input: number): number {
    return node + this.#stepper.space.parts.n * input
  }

  #faulty(from: Point, move: Move): Point[] {
    const kind = this.#chance.chance(0.75) ? kindOf.deliverAndKeep : kindOf.crashWithin
    const rate = this.#rate(kind) * (kind === kindOf.deliverAndKeep ? 8 : 1)
    return this.#chance.chance(rate) ? this.#stepper.take(from, move, kind) : []
  }

  /** Moves of one kind share a weight, so that a fault is not frequent merely because there are many links. */
  #groups(from: Point, stage: Stage): Group[] {
    const moves = this.#stepper.moves(from)
    const isLate = ({ kind, node, arg }: Move): boolean =>
      kind === kindOf.deliver && from.late.has(this.#idOf(node, arg))
    const busy = moves.some(one => one.kind === kindOf.deliver && !isLate(one))
    const groups = new Map<string | number, Move[]>()
    for (const move of moves) {
      const { kind, node } = move
      if (
        typeof stage === 'object' &&
        ((kind === kindOf.deliver && !isLate(move)) || !(ofNetwork.has(kind) || node === stage.aim))
      )
        continue
      const isNamed = kind === kindOf.timer || kind === kindOf.operator
      const name = isNamed ? this.#stepper.name(move) : isLate(move) ? heldBack : kind
      if (!groups.get(name)?.push(move)) groups.set(name, [move])
    }
    const timers = busy ? [] : this.#byDuration(groups)
    return [...groups].map(([name, moves]) => {
      const { kind } = moves[0] as Move
      if (typeof stage === 'object')
        return { moves, weight: kind === kindOf.restart ? 20 : kind === kindOf.operator || ofNetwork.has(kind) ? 1 : 2 }
      if (timers.includes(name)) return { moves, weight: 1 / this.#patience ** timers.indexOf(name) }
      return { moves, weight: this.#weight(kind, name, busy, stage === 'calm') }
    })
  }

  /** The names of the timers, shortest first. Without clocks any may fire, but a protocol makes progress only if timeouts are rare. */
  #byDuration(groups: ReadonlyMap<string | number, readonly Move[]>): (string | number)[] {
    const { locals } = this.#stepper.space.parts
    const timers = [...groups].flatMap(([name, [first]]) =>
      first?.kind === kindOf.timer ? [{ name, ms: locals[first.node]?.durations.get(name as string) ?? 0 }] : [],
    )
    return timers.sort((a, b) => a.ms - b.ms).map(one => one.name)
  }

  #weight(kind: number, name: string | number, busy: boolean, calm: boolean): number {
    if (name === kindOf.deliver || (kind === kindOf.tick && !busy)) return 1
    if (kind === kindOf.timer && this.#stepper.space.parts.clock) return 1
    const rate = this.#rate(name)
    if (name === heldBack)
      return keepsOrder(this.#stepper.space.model.world.transport) ? (calm ? 0.3 : 0.02) : rate + 0.005
    if (repairs.has(kind) && this.#neglects) return 0.002
    if (repairs.has(kind)) return calm ? 0.5 : 4 * rate + 0.005
    if (kind === kindOf.operator) return (calm ? rate / 4 : 2 * rate) + 0.005
    if (kind === kindOf.timer || kind === kindOf.tick || kind === kindOf.drop || faultKinds.has(kind))
      return lastResort + (calm ? 0 : rate / (kind === kindOf.lose ? 1 : 4))
    return 0.2
  }

  #rate(name: string | number): number {
    if (!this.#rates.has(name))
      this.#rates.set(name, this.#chance.chance(0.5) ? 0 : this.#intensity / (1 << this.#chance.between(0, 2)))
    return this.#rates.get(name) as number
  }

  #isHeld(move: Move): boolean {
    if (this.#holdsBy === 'message') return this.#chance.chance(this.#holding)
    const name = `${move.node} ${this.#holdsBy === 'name' ? this.#stepper.name(move) : this.#stepper.sender(move)}`
    if (!this.#held.has(name)) this.#held.set(name, this.#chance.chance(this.#holding))
    return this.#held.get(name) as boolean
  }
}
