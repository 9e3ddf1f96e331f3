import type { Named, NodeId } from '../../../core/machine.ts'
import type { RecordShape } from '../../../core/shape.ts'
import { hears, type Node } from '../../../core/stack.ts'
import { key, rec, SortedSet, type Value } from '../../../core/value.ts'
import { getOrCompute, Interner, PairTable, Trie } from '../../tables/pairs.ts'
import type { Locals } from '../locals.ts'

export interface ViewShapes {
  readonly installed: RecordShape
  readonly multicast: RecordShape
  readonly deliver: RecordShape
  readonly turns?: RecordShape
}

interface Letter {
  readonly payload: number
  readonly from: number
}

/**
 * Interns the inputs that the abstract membership gives to nodes. Rounds deliver the same few views and payloads repeatedly, and
 * building each signal again would cost more than the cached step that it causes. Nodes are indices here.
 */
export class ViewInputs {
  readonly #views: ViewShapes
  readonly #locals: readonly Locals[]
  readonly #payloads = new Interner<Value>()
  readonly #members = new Trie()
  readonly #installs = new PairTable()
  readonly #letterIds = new PairTable()
  readonly #letters: Letter[] = []
  /** By letter (a payload with its sender) and node, the input id, or -1 until it is needed. */
  readonly #deliveries: number[] = []
  readonly #turns: readonly number[]

  constructor(views: ViewShapes, locals: readonly Locals[]) {
    this.#views = views
    this.#locals = locals
    this.#turns = locals.map(({ node }, i) => {
      const signal = turnOf(views, node)
      return signal ? this.#input(i, signal) : -1
    })
  }

  /** The input id of a node's turn, or -1 if the node has no turns. */
  turn(node: number): number {
    return this.#turns[node] as number
  }

  /** The id of the view of these nodes (ascending, not empty). */
  view(members: readonly number[]): number {
    let id = 0
    for (let i = 0; i < members.length; i++) id = this.#members.follow(id, members[i] as number)
    return id
  }

  /** The input id that installs this view at one of its members. */
  installed(node: number, members: readonly number[], view = this.view(members)): number {
    return getOrCompute(this.#installs, view, node, () => {
      const ids = members.map(one => this.#id(one))
      return this.#input(node, installed(this.#views.installed, ids))
    })
  }

  /** The payload id of a multicast signal, or -1 for any other signal. */
  said(signal: Named): number {
    const { name } = this.#views.multicast
    return signal.kind === name ? this.payload((signal as Named & { payload: Value }).payload) : -1
  }

  payload(value: Value): number {
    return this.#payloads.id(key(value), () => value)
  }

  at(payload: number): Value {
    return this.#payloads.at(payload)
  }

  /** The input id that delivers a payload to a node, which may be the sender. */
  delivered(node: number, payload: number, from: number): number {
    return this.opened(node, this.letter(payload, from))
  }

  /** The id of a payload with its sender. */
  letter(payload: number, from: number): number {
    return getOrCompute(this.#letterIds, payload, from, () => {
      for (let i = 0; i < this.#locals.length; i++) this.#deliveries.push(-1)
      return this.#letters.push({ payload, from }) - 1
    })
  }

  /** The input id that delivers a letter to a node. */
  opened(node: number, letter: number): number {
    const at = letter * this.#locals.length + node
    const known = this.#deliveries[at] as number
    if (known >= 0) return known
    const { payload, from } = this.#letters[letter] as Letter
    const made = this.#input(node, delivered(this.#views.deliver, this.at(payload), this.#id(from)))
    this.#deliveries[at] = made
    return made
  }

  #input(node: number, signal: Named): number {
    return (this.#locals[node] as Locals).input({ input: { kind: 'signal', signal } })
  }

  #id(node: number): NodeId {
    return (this.#locals[node] as Locals).node.self
  }
}

/** The signal that gives a node its turn to send in a new ring, if the node handles one. */
export function turnOf({ turns }: Pick<ViewShapes, 'turns'>, { stack }: Node): Named | undefined {
  return turns && hears(stack, turns.name) ? (rec({ kind: turns.name }) as Named) : undefined
}

/** Builds `Regular(ring, members)`. The ring id is abstracted to the lowest member. */
export function installed(shape: RecordShape, members: readonly NodeId[]): Named {
  const ring = rec({ rep: members[0] ?? 0, seq: 0 })
  return rec({ kind: shape.name, ring, members: new SortedSet([...members]) }) as Named
}

export function delivered(shape: RecordShape, payload: unknown, from: NodeId): Named {
  return rec({ kind: shape.name, payload, from }) as Named
}
