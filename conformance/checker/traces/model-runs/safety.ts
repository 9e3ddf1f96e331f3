import type { NodeId } from '../../../../src/core/machine.ts'
import { readsOf } from '../../../../src/explore/model/close.ts'
import type { TWorld } from '../../../../src/lang/typed.ts'
import type { Outcome, Rejection } from '../judgement.ts'
import { Lattice, type SearchResult } from './cuts.ts'
import { crashesIn, type Ends, eachAndAll } from './ends.ts'
import { type History, locationOf, rejectionAt, type Step } from './history.ts'
import { type Interpretation, interpret, leftBehind } from './local-states.ts'
import type { Observer } from './observer.ts'
import type { Order } from './order.ts'

export type Finding = Pick<Outcome, 'outcome' | 'detail'> & { readonly rejection?: Rejection }

/** An invariant or a monitor counts as violated only if it fails in every interleaving and interpretation that the traces allow. */
export function checkSafety(observer: Observer, history: History, order: Order, ends: Ends): Finding {
  const { model, notBinding, uncertainty, property: claimed } = observer.claim
  const behind = claimed ? leftBehind(history, model.world) : []
  const search = (interpretation: Interpretation) =>
    new Lattice(
      observer,
      interpret(history, { ...interpretation, gone: new Set([...behind, ...interpretation.gone]) }),
      order,
    ).search()
  // A node that is down loses its state only if the model has crashes or the property reads `up`. Otherwise its decisions still stand.
  const crashesCount = crashesIn(model.world) || (claimed !== undefined && readsOf(claimed.condition).up)
  const down = crashesCount ? ends.down : []
  const first = search({ gone: new Set(down) })
  const { violation } = first
  if (!violation)
    return held(
      first,
      down.length > 0 && downText(down),
      uncertainty && `as far as the traces show, but ${uncertainty}`,
    )
  const fails = `${violation.property} fails at ${locationOf(violation.step)}`
  let unsure =
    uncertainty ?? (model.begins && `the model claims it only from ${model.begins.name} on`) ?? orderUncertainty(first)
  if (down.length > 0 && !crashesIn(model.world) && !search({ gone: new Set() }).violation)
    unsure ??= `only ${downText(down)}, and ${model.name} has no crashes`
  for (const { interpretation, description, certain } of interpretationsOf(
    history,
    ends,
    down,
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

function held({ complete, evaluated }: SearchResult, ...remarks: readonly (string | false | undefined)[]): Finding {
  if (!evaluated)
    return { outcome: 'not judged', detail: 'the members of the views never all received the same messages' }
  const some = complete ? '' : `in the orders that were tried; the traces allow too many (${remedy})`
  return { outcome: 'held', detail: [...remarks, some].filter(Boolean).join(', ') }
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

export function downText(nodes: readonly NodeId[]): string {
  return `with node ${nodes.toSorted((a, b) => a - b).join(', ')} down after its last line`
}

/** Yields the other interpretations of where incarnations ended. The nodes of `down` are down in all of them. */
function* interpretationsOf(
  history: History,
  ends: Ends,
  down: readonly NodeId[],
  world: TWorld,
  failing: Step,
): Generator<Alternative> {
  const ended = [...ends.down, ...ends.ending].filter(node => !down.includes(node))
  const silent = ends.silent.filter(node => history.get(node)?.at(-1) !== failing)
  const without = (more: readonly NodeId[], certain: boolean): Alternative => ({
    interpretation: { gone: new Set([...down, ...more]) },
    certain,
    description: downText([...down, ...more]),
  })
  for (const gone of eachAndAll(ended)) yield without(gone, true)
  if ([...history.values()].some(steps => (steps.at(-1)?.incarnation ?? 0) > 0))
    yield {
      interpretation: { gone: new Set(down), late: true },
      description: 'with each crash just before its restart',
      certain: false,
    }
  if (crashesIn(world)) for (const gone of eachAndAll(silent)) yield without([...ended, ...gone], false)
}
