import { type RingOrder, turn } from '../state/views/order-text.ts'
import { isolateFirst, type RingGroup, type RingState } from './ring-state.ts'
import type { LocalStep } from './template.ts'
import type { Templates } from './templates.ts'

/** The state after one step in a ring. `replied` is set if a member multicast in response to a delivery. */
export interface RingSuccessor extends RingState {
  readonly replied: boolean
}

/** A step in a ring that fails. `order` ends with that step, so that a replay reaches the runtime error. */
export interface RingFailure {
  readonly breach: string
  readonly order: RingOrder
}

/** The two transitions within a ring: a member takes its turn, or a message is delivered. See `BucketShift` for `named`. */
export class RingSteps {
  readonly #templates: Templates

  constructor(templates: Templates) {
    this.#templates = templates
  }

  /**
   * The first node of a group takes its turn. It is split off into a group of its own, whose index is `sender`.
   */
  takeTurn(state: RingState, index: number): { readonly next: RingSuccessor | RingFailure; readonly sender: number } {
    const { groups, relation, sender } = isolateFirst(state, index)
    const group = groups[sender] as RingGroup
    const step = this.#templates.turn(group.template) as LocalStep
    const { next, unnamed, sent, outcome } = step
    const order = [...state.order, turn(group.nodes[0] as number)]
    if (outcome.breach !== undefined) return { next: { breach: outcome.breach, order }, sender }
    const shifted = (b: number) => (b < 0 ? b : (unnamed[b] as number))
    const successor = {
      groups: groups.with(sender, {
        ...group,
        template: next,
        queue: [...group.queue, ...sent],
        awaitsTurn: false,
        outsiders: group.outsiders.map(shifted),
      }),
      relation: relation.with(sender, (relation[sender] as readonly number[]).map(shifted)),
      monitors: this.#templates.monitorsAfter(state.monitors, step),
      order,
      replied: false,
    }
    return { next: successor, sender }
  }

  /** Delivers the oldest queued message of the first node of a group to all groups that satisfy `receives`. */
  deliver(
    state: RingState,
    index: number,
    receives: (group: RingGroup) => boolean = isUnresolved,
  ): RingSuccessor | RingFailure {
    let replied = false
    const { groups, relation, sender } = isolateFirst(state, index)
    const { queue, nodes } = groups[sender] as RingGroup
    const payload = queue[0] as number
    const order = [...state.order, nodes[0] as number]
    let monitors = state.monitors
    const nextGroups: RingGroup[] = []
    const nextRelation: number[][] = []
    for (const [i, group] of groups.entries()) {
      const row = relation[i] as readonly number[]
      const bucket = i === sender ? 0 : (row[sender] as number)
      if (!receives(group)) {
        nextGroups.push(i === sender ? { ...group, queue: group.queue.slice(1) } : group)
        nextRelation.push([...row])
        continue
      }
      const step = this.#templates.deliver(group.template, bucket, payload)
      const { next, unnamed, named, outcome, sent } = step
      if (outcome.breach !== undefined) return { breach: outcome.breach, order }
      monitors = this.#templates.monitorsAfter(monitors, step)
      replied ||= sent.length > 0
      const remaining = i === sender ? group.queue.slice(1) : group.queue
      nextGroups.push({
        ...group,
        template: next,
        queue: sent.length > 0 ? [...remaining, ...sent] : remaining,
        outsiders: group.outsiders.map(b => (b < 0 ? b : (unnamed[b] as number))),
      })
      nextRelation.push(
        row.map((b, j) => (b < 0 ? b : j === sender && i !== sender ? (named[b] as number) : (unnamed[b] as number))),
      )
    }
    return {
      groups: nextGroups,
      relation: nextRelation,
      monitors,
      order,
      replied,
    }
  }
}

function isUnresolved({ resolved }: RingGroup): boolean {
  return !resolved
}
