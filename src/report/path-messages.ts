import { showIn } from '../explore/model/difference.ts'
import type { Locals } from '../explore/state/locals.ts'
import type { Parts } from '../explore/state/parts.ts'
import { keepsOrder } from '../lang/typed.ts'
import type { Arrow, StoryStep } from './story.ts'

/** A message by the index of its receiver, and its input id there. */
export interface Post {
  readonly to: number
  readonly input: number
}

interface Sent extends Post {
  readonly arrow: Arrow
  isTaken: boolean
}

/**
 * Matches the receipts and losses of a path with its sends. The steps say what was sent and taken, and the inboxes only which sends are
 * still in flight. Equal messages are assumed to arrive in the order of sending.
 */
export class PathMessages {
  readonly #parts: Parts
  readonly #all: Sent[] = []
  #inFlight: Sent[] = []

  constructor(parts: Parts) {
    this.#parts = parts
  }

  /** The messages in the inboxes of a state. The notice of a broken connection is no message. */
  postsIn(state: Int32Array): Post[] {
    const { inboxes, inboxAt } = this.#parts
    return inboxes
      .flatMap((inbox, to) =>
        inbox.contents(state[inboxAt + to] as number).map(one => ({ to, input: inbox.input(one) })),
      )
      .filter(one => this.#nameOf(one) !== undefined)
  }

  /** Follows the step with the index `at`, which has taken one input, has sent `posts`, and has led to `next`. */
  follow(
    at: number,
    taken: (Post & { readonly isLost: boolean }) | undefined,
    posts: readonly Post[],
    next: Int32Array,
  ): Pick<StoryStep, 'takes' | 'sends'> {
    const { world, surroundingsAt } = this.#parts
    const left = this.postsIn(next)
    const send = taken && this.#sendOf(taken, left)
    if (send) send.isTaken = true
    const sent = posts.map(({ to, input }): Sent => {
      const from = (this.#parts.locals[to] as Locals).sender(input) - 1
      return { to, input, isTaken: false, arrow: { sent: at, from, to, name: this.#nameOf({ to, input }) ?? '' } }
    })
    this.#all.push(...sent)
    const posted = sent.filter(({ arrow }) => world.reaches(next[surroundingsAt] as number, arrow.from, arrow.to))
    const all = [...this.#inFlight.filter(one => one !== send || !taken?.isLost), ...posted]
    this.#inFlight = all.filter((one, i) =>
      this.#isSet()
        ? left.some(equalTo(one))
        : all.slice(i).filter(equalTo(one)).length <= left.filter(equalTo(one)).length,
    )
    return { ...(send && { takes: send.arrow }), sends: sent.map(({ arrow: { to, name } }) => ({ to, name })) }
  }

  undelivered(): Arrow[] {
    return this.#all.flatMap(one => (one.isTaken ? [] : one.arrow))
  }

  #sendOf(taken: Post & { readonly isLost: boolean }, left: readonly Post[]): Sent | undefined {
    const equal = this.#inFlight.filter(equalTo(taken))
    // A set has one element for all equal messages, which may be delivered any number of times.
    if (this.#isSet()) return equal.find(one => !one.isTaken) ?? equal.at(-1)
    if (!taken.isLost || !keepsOrder(this.#parts.model.world.transport)) return equal[0]
    // A queue may lose a message behind its head.
    const local = this.#parts.locals[taken.to] as Locals
    const queueOf = (all: readonly Post[]): string =>
      all
        .flatMap(({ to, input }) => (to === taken.to && local.sender(input) === local.sender(taken.input) ? input : []))
        .join()
    return equal.find(one => queueOf(this.#inFlight.filter(other => other !== one)) === queueOf(left))
  }

  #isSet(): boolean {
    return this.#parts.model.world.transport === 'soup'
  }

  #nameOf({ to, input }: Post): string | undefined {
    const { inputs, node } = this.#parts.locals[to] as Locals
    const one = inputs.at(input).input
    return one.kind === 'message' ? showIn(node.stack.machines, one.message) : undefined
  }
}

function equalTo({ to, input }: Post): (other: Post) => boolean {
  return other => other.to === to && other.input === input
}
