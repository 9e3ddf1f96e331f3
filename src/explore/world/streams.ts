import { hears } from '../../core/stack.ts'
import type { Breakage, Inboxes } from '../state/inbox.ts'
import type { Locals } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'

/** What streams need of the state under construction. */
interface Successor {
  readonly next: Int32Array
  readonly surroundings: number
  isUp(node: number): boolean
  set(at: number, value: number): void
}

/**
 * The connections of the `stream` transport, one per pair of nodes. A connection breaks when either direction is cut or a node goes
 * down. The ends that are up then receive the world's `notice` signal, if it has one.
 */
export class Streams {
  readonly #parts: Parts
  readonly #successor: Successor
  /** By node and peer, the input id of the notice, or -1 if the node does not handle it. */
  readonly #notices: readonly (readonly number[])[]

  constructor(parts: Parts, successor: Successor) {
    this.#parts = parts
    this.#successor = successor
    const { notice } = parts.model.world
    this.#notices = parts.locals.map(local =>
      parts.locals.map(({ node }) => {
        return notice && hears(local.node.stack, notice.name) ? local.notice(notice.name, node.self) : -1
      }),
    )
  }

  /** Breaks the connections that were intact under `before` but are not in the successor. Their messages in flight are lost. */
  disconnect(before: number): void {
    const { n, world } = this.#parts
    const after = this.#successor.surroundings
    for (let from = 0; from < n; from++)
      for (let to = 0; to < n; to++)
        if (world.reaches(before, from, to) && !world.reaches(after, from, to) && this.#successor.isUp(to))
          this.#break(from, to, this.#successor.isUp(from) ? 'cut' : 'cut after its end')
  }

  /** Closes the connections of a node that went down. Its peers still receive its messages, and then the notice. */
  hangUp(node: number): void {
    const { n, world } = this.#parts
    for (let to = 0; to < n; to++)
      if (to !== node && this.#successor.isUp(to) && world.reaches(this.#successor.surroundings, node, to))
        this.#break(node, to, 'ended')
  }

  #break(from: number, to: number, how: Breakage): void {
    const { inboxAt, inboxes, locals } = this.#parts
    const notice = (this.#notices[to] as readonly number[])[from] as number
    const sender = (locals[from] as Locals).node.self
    const now = this.#successor.next[inboxAt + to] as number
    this.#successor.set(inboxAt + to, (inboxes[to] as Inboxes).break(now, sender, notice, how))
  }
}
