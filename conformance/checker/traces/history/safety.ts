import type { NodeId } from '../../../../src/core/machine.ts'
import { armed } from '../../../../src/core/stack.ts'
import { readsOf } from '../../../../src/explore/model/close.ts'
import { nameOf } from '../../../../src/explore/state/clock.ts'
import type { TWorld } from '../../../../src/lang/typed.ts'
import type { Outcome, Rejection } from '../judgement.ts'
import { Lattice, type Searched } from './cuts.ts'
import { type History, placeOf, rejectionAt, type Step } from './history.ts'
import { leftBehind, Moment, type Reading, read } from './local-states.ts'
import type { Observer } from './observer.ts'
import type { Order } from './order.ts'

export type Finding = Pick<Outcome, 'outcome' | 'detail'> & { readonly rejection?: Rejection }

/** An invariant or a monitor is violated only if it is in every order and by every reading that the traces allow. */
export function judgeSafety(observer: Observer, history: History, order: Order): Finding {
  const { model, excuse, doubt, property: claimed } = observer.claim
  const behind = claimed ? leftBehind(history, model.world) : []
  const search = (reading: Reading) =>
    new Lattice(observer, read(history, { ...reading, gone: new Set([...behind, ...reading.gone]) }), order).search()
  const first = search({ gone: new Set() })
  const { violation } = first
  if (!violation) return held(first, doubt && `as far as the traces show, but ${doubt}`)
  const fails = `${violation.property} fails at ${placeOf(violation.step)}`
  let unsure = doubt ?? (model.begins && `the model claims it only from ${model.begins.name} on`) ?? ofOrder(first)
  // Elsewhere nothing says that a node which has ended no longer counts: what it decided may well stand.
  const mortal = crashesIn(model.world) || (claimed !== undefined && readsOf(claimed.condition).up)
  for (const { reading, words, certain } of readingsOf(history, order, model.world, violation.step)) {
    if (unsure && !(certain && mortal)) break
    const other = search(reading)
    if (!other.violation && certain && mortal) return held(other, words)
    const hint = certain ? `${model.name} has no crashes` : 'a line with "stop" or "crash" would decide it'
    if (!other.violation) unsure ??= `not ${words}; ${hint}`
    else if (mortal) unsure ??= ofOrder(other)
  }
  if (excuse) return { outcome: 'not judged', detail: `${fails}, but ${excuse}` }
  if (unsure) return { outcome: 'undetermined', detail: `${fails}, but ${unsure}` }
  const { step, property, why, site, seen } = violation
  const rejection = rejectionAt(step, {
    why: `${property} does not hold after this event: ${why}`,
    ...(site && { site }),
    ...(seen && { expected: `${property} holds`, found: seen }),
  })
  return { outcome: 'violated', detail: `at ${placeOf(step)}`, rejection }
}

const remedy = 'log timestamps from one clock, or use one file for all nodes'

function held({ complete, asked }: Searched, words?: string): Finding {
  if (!asked) return { outcome: 'not judged', detail: 'the members of the views never all received the same messages' }
  const some = complete ? '' : `in the orders that were tried; the traces allow too many (${remedy})`
  return { outcome: 'held', detail: [words, some].filter(Boolean).join(', ') }
}

function ofOrder({ avoidable, complete }: Searched): string | undefined {
  if (avoidable) return `only in some of the orders that the traces allow: ${remedy}`
  return complete ? undefined : `the traces allow too many other orders to try: ${remedy}`
}

interface Alternative {
  readonly reading: Reading
  readonly words: string
  /** The traces show that these nodes went down. */
  readonly certain: boolean
}

/** Other ways to understand where lives ended. */
function* readingsOf(history: History, order: Order, world: TWorld, failing: Step): Generator<Alternative> {
  const lasts = [...history.values()].flatMap(steps => steps.at(-1) ?? [])
  const nodes = (which: (last: Step) => boolean) => lasts.filter(which).map(last => last.node.self)
  const end = order.by === 'messages' ? -Infinity : Math.max(...lasts.map(last => last.time ?? -Infinity))
  const down = nodes(
    ({ act, node }) => act === 'stop' || (act !== 'crash' && dueOf(history.get(node.self) ?? []) < end),
  )
  const silent = nodes(last => typeof last.act === 'object' && last !== failing && !down.includes(last.node.self))
  const without = (gone: readonly NodeId[], certain: boolean): Alternative => ({
    ...{ reading: { gone: new Set(gone) }, certain },
    words: `with node ${gone.join(', ')} down after its last line`,
  })
  for (const gone of eachAndAll(down)) yield without(gone, true)
  if (lasts.some(last => last.incarnation > 0))
    yield { reading: { gone: new Set(), late: true }, words: 'with each crash just before its restart', certain: false }
  if (crashesIn(world)) for (const gone of eachAndAll(silent)) yield without([...down, ...gone], false)
}

function crashesIn({ faults }: TWorld): boolean {
  return faults.crashes > 0 || faults.reboots > 0
}

function eachAndAll(nodes: readonly NodeId[]): (readonly NodeId[])[] {
  return [...nodes.slice(0, 16).map(node => [node]), ...(nodes.length > 1 ? [nodes] : [])]
}

/** By when a node would have taken another step, had it lived: the time of the first of its timers. */
function dueOf(steps: readonly Step[]): number {
  const times = new Map<string, number>()
  for (let moment = new Moment({ steps }); ; moment = moment.next) {
    for (const { machine, effect } of moment.effects)
      if (effect.kind === 'arm')
        times.set(nameOf({ machine, timer: effect.timer }), (moment.step.time ?? Infinity) + effect.most)
    if (!moment.next)
      return armed(moment.state).reduce((due, one) => Math.min(due, times.get(nameOf(one)) ?? due), Infinity)
  }
}
