import { key, List, SortedMap, SortedSet } from '../../core/value.ts'
import { bodyOf } from '../../core/work.ts'
import type { Local, Locals } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
import type { Sites } from '../state/sites.ts'
import { kindOf } from '../world/actions.ts'
import type { Point, Step } from './stepper.ts'

/** The families of features. Each gets an equal share of the walks, so that the large ones do not drown the small ones. */
const families = { condition: 0, phases: 1, path: 2, context: 3, code: 4, race: 5 } as const

type Fields = Readonly<Record<string, unknown>>

interface Message {
  readonly body: Fields
  readonly shape: number
}

function mix(a: number, b: number): number {
  const h = Math.imul(a ^ (a >>> 15), 0x7feb352d) + b
  return Math.imul(h ^ (h >>> 13), 0x846ca68b)
}

function relation(own: unknown, theirs: unknown): number {
  if (theirs === undefined || own === theirs) return 0
  if (typeof own === 'number' && typeof theirs === 'number') return own < theirs ? 1 : 2
  return key(own) === key(theirs) ? 0 : 1
}

/**
 * Describes a step by hashes that do not depend on the size of counters:
 * - `code`: a condition's value, an assignment, or the rough change of a field;
 * - `condition`: a condition's value or an assignment, with the input and the node's phase;
 * - `phases`: the phases of all nodes, and whether the network is whole;
 * - `race`: the rough change of a field, and how it compares with the field of that name in a message on its way to the node;
 * - `path`: all conditions and assignments of the step together;
 * - `context`: the input and the phase with the rough value of one field, and how it compares with the sender's.
 */
export class Features {
  readonly #messages = new Map<number, Message>()
  readonly #names = new Map<string, number>()
  /** The sites that reducers and monitors have passed since the last step. A cached step passes none, and is not new. */
  readonly #passed = new Set<number>()

  readonly sites: Sites = (machine, site, held) => {
    this.#passed.add(mix(this.#id(machine), 2 * site + (held ? 1 : 0)) >> 2)
  }

  of(parts: Parts, point: Point, input: string, see: (family: number, feature: number) => void): void {
    const { from, move, kind } = point.last as Step
    const all = parts.locals.map((one, node) => one.states.at(point.state[node] as number))
    const healed = parts.world.isHealed(point.state[parts.surroundingsAt] as number)
    see(
      families.phases,
      all.reduce((sum, one) => (sum + this.#phase(one)) | 0, Number(healed)),
    )
    if (this.#passed.size === 0) return
    const before = (parts.locals[move.node] as Locals).states.at(from.state[move.node] as number)
    const variants = move.kind === kindOf.deliver ? this.#message(parts, move.node, move.arg).shape : 0
    const situation = mix(mix(this.#id(input), variants), this.#phase(before))
    let path = mix(situation, kind)
    for (const site of this.#passed) {
      see(families.code, site)
      see(families.condition, mix(situation, site))
      path = (path + site) | 0
    }
    this.#passed.clear()
    see(families.path, path)
    const sender = move.kind === kindOf.deliver ? (parts.locals[move.node] as Locals).sender(move.arg) : 0
    const peer =
      parts.model.nodes[sender - 1]?.stack.name === parts.model.nodes[move.node]?.stack.name
        ? all[sender - 1]
        : undefined
    const waiting = this.#waiting(parts, point, move.node)
    let position = 0
    for (const [machine, fields] of ((all[move.node] as Local).state as unknown as Fields[]).entries()) {
      const old = before.state[machine] as unknown as Fields
      const theirs = peer?.state[machine] as unknown as Fields | undefined
      for (const name in fields) {
        const [value, was] = [fields[name], old[name]]
        position++
        const rough = this.#rough(value, was)
        see(families.context, mix(mix(situation, position), rough + 8 * relation(value, theirs?.[name])))
        if (value === was) continue
        const change = mix(mix(position, Number(sender > 0)), rough)
        see(families.code, change)
        for (const { shape, body } of waiting)
          if (name in body) see(families.race, mix(mix(change, shape), relation(value, body[name])))
      }
    }
  }

  #waiting(parts: Parts, { state }: Point, node: number): Message[] {
    const inbox = parts.inboxes[node]
    return (
      inbox?.choices(state[parts.inboxAt + node] as number).map(one => this.#message(parts, node, inbox.input(one))) ??
      []
    )
  }

  #message({ locals, n }: Parts, node: number, input: number): Message {
    const id = node + n * input
    if (!this.#messages.has(id)) {
      const body = bodyOf((locals[node] as Locals).inputs.at(input).input) as unknown as Fields
      this.#messages.set(id, { body, shape: this.#variants(body) })
    }
    return this.#messages.get(id) as Message
  }

  /** The variants in a message, which often say more than its name. */
  #variants(value: unknown): number {
    if (value === null || value === undefined) return 1
    if (typeof value !== 'object' || Symbol.iterator in value) return 0
    const { kind } = value as Fields
    let all = typeof kind === 'string' ? this.#id(kind) : 0
    for (const name in value) all = mix(all, this.#variants((value as Fields)[name]))
    return all
  }

  #phase({ up, state }: Local): number {
    return state.reduce((all, one) => mix(all, this.#id(one.phase ?? '')), up ? 1 : 2)
  }

  /** A variant, a size up to three, or whether a number is zero, has risen or has fallen. */
  #rough(value: unknown, old: unknown): number {
    if (typeof value === 'number') return value === old ? Math.sign(value) : value > (old as number) ? 2 : 3
    if (typeof value !== 'object' || value === null)
      return value === old ? 4 + Number(Boolean(value)) : 6 + Number(Boolean(value))
    const size =
      value instanceof SortedMap
        ? value.keys.length
        : value instanceof List || value instanceof SortedSet
          ? value.items.length
          : undefined
    return mix(size === undefined ? this.#id(String((value as Fields).kind)) : Math.min(size, 3), value === old ? 1 : 2)
  }

  #id(name: string): number {
    if (!this.#names.has(name)) this.#names.set(name, this.#names.size + 1)
    return this.#names.get(name) as number
  }
}
