import type { NodeId } from '../../../../src/core/machine.ts'
import { armed } from '../../../../src/core/stack.ts'
import { readsOf } from '../../../../src/explore/model/close.ts'
import { nameOf } from '../../../../src/explore/state/clock.ts'
import type { TWorld } from '../../../../src/lang/typed.ts'
import type { Outcome, Rejection } from '../judgement.ts'
import { Lattice, type SearchResult } from './cuts.ts'
import { type History, locationOf, rejectionAt, type Step } from './history.ts'
import { type Interpretation, interpret, LocalState, leftBehind } from './local-states.ts'
import type { Observer } from './observer.ts'
import type { Order } from './order.ts'

export type Finding = Pick<Outcome, 'outcome' | 'detail'> & { readonly rejection?: Rejection }

/** An invariant or a monitor counts as violated only if it fails in every interleaving and interpretation that the traces allow. */
export function checkSafety(observer: Observer, history: History, order: Order): Finding {
  const { model, notBinding, uncertainty, property: claimed } = observer.claim
  const behind = claimed ? leftBehind(history, model.world) : []
  const search = (interpretation: Interpretation) =>
    new Lattice(
      observer,
      interpret(history, { ...interpretation, gone: new Set([...behind, ...interpretation.gone]) }),
      order,
    ).search()
  const first = search({ gone: new Set() })
  const { violation } = first
  if (!violation) return held(first, uncertainty && `as far as the traces show, but ${uncertainty}`)
  const fails = `${violation.property} fails at ${locationOf(violation.step)}`
  let unsure =
    uncertainty ?? (model.begins && `the model claims it only from ${model.begins.name} on`) ?? orderUncertainty(first)
  // A terminated node is discounted only if the model has crashes or the property reads `up`. Otherwise its decisions still stand.
  const crashesCount = crashesIn(model.world) || (claimed !== undefined && readsOf(claimed.condition).up)
  for (const { interpretation, description, certain } of interpretationsOf(
    history,
    order,
    model.world,
    violation.step,
  )) {
    if (unsure && !(certain && crashesCount)) break
    const other = search(interpretation)
    if (!other.violation && certain && crashesCount) return held(other, description)
    const hint = certain ? `${model.name} has no crashes` : 'a line with "stop" or "crash" would decide it'
    if (!other.violation) unsure ??= `not ${description}; ${hint}`
    else if (crashesCount) unsure ??= orderUncertainty(other)
  }
  if (notBinding) return { outcome: 'not judged', detail: `${fails}, but ${notBinding}` }
  if (unsure) return { outcome: 'undetermined', detail: `${fails}, but ${unsure}` }
  const { step, property, why, site, seen } = violation
  const rejection = rejectionAt(step, {
    why: `${property} does not hold after this event: ${why}`,
    ...(site && { site }),
    ...(seen && { expected: `${property} holds`, found: seen }),
  })
  return { outcome: 'violated', detail: `at ${locationOf(step)}`, rejection }
}

const remedy = 'log timestamps from one clock, or use one file for all nodes'

function held({ complete, evaluated }: SearchResult, description?: string): Finding {
  if (!evaluated)
    return { outcome: 'not judged', detail: 'the members of the views never all received the same messages' }
  const some = complete ? '' : `in the orders that were tried; the traces allow too many (${remedy})`
  return { outcome: 'held', detail: [description, some].filter(Boolean).join(', ') }
}

function orderUncertainty({ avoidable, complete }: SearchResult): string | undefined {
  if (avoidable) return `only in some of the orders that the traces allow: ${remedy}`
  return complete ? undefined : `the traces allow too many other orders to try: ${remedy}`
}

interface Alternative {
  readonly interpretation: Interpretation
  readonly description: string
  /** The traces show that these nodes went down. */
  readonly certain: boolean
}

/** Yields the other interpretations of where incarnations ended. */
function* interpretationsOf(history: History, order: Order, world: TWorld, failing: Step): Generator<Alternative> {
  const lasts = [...history.values()].flatMap(steps => steps.at(-1) ?? [])
  const nodes = (which: (last: Step) => boolean) => lasts.filter(which).map(last => last.node.self)
  const end = order.by === 'messages' ? -Infinity : Math.max(...lasts.map(last => last.time ?? -Infinity))
  const down = nodes(
    ({ action, node }) =>
      action === 'stop' || (action !== 'crash' && nextTimerDeadline(history.get(node.self) ?? []) < end),
  )
  const silent = nodes(last => typeof last.action === 'object' && last !== failing && !down.includes(last.node.self))
  const without = (gone: readonly NodeId[], certain: boolean): Alternative => ({
    interpretation: { gone: new Set(gone) },
    certain,
    description: `with node ${gone.join(', ')} down after its last line`,
  })
  for (const gone of eachAndAll(down)) yield without(gone, true)
  if (lasts.some(last => last.incarnation > 0))
    yield {
      interpretation: { gone: new Set(), late: true },
      description: 'with each crash just before its restart',
      certain: false,
    }
  if (crashesIn(world)) for (const gone of eachAndAll(silent)) yield without([...down, ...gone], false)
}

function crashesIn({ faults }: TWorld): boolean {
  return faults.crashes > 0 || faults.reboots > 0
}

function eachAndAll(nodes: readonly NodeId[]): (readonly NodeId[])[] {
  return [...nodes.slice(0, 16).map(node => [node]), ...(nodes.length > 1 ? [nodes] : [])]
}

/** The deadline of the first timer that is armed at the end of a trace. A running node would have taken a step by then. */
function nextTimerDeadline(steps: readonly Step[]): number {
  const times = new Map<string, number>()
  for (let local = new LocalState({ steps }); ; local = local.next) {
    for (const { machine, effect } of local.effects)
      if (effect.kind === 'arm')
        times.set(nameOf({ machine, timer: effect.timer }), (local.step.time ?? Infinity) + effect.most)
    if (!local.next)
      return armed(local.state).reduce((due, one) => Math.min(due, times.get(nameOf(one)) ?? due), Infinity)
  }
}
