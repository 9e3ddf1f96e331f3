import { key, SortedMap, type Value } from '../../core/value.ts'
import { type Environment, evaluate } from '../../lang/interpret/evaluate.ts'
import { partsOf } from '../../lang/interpret/walk.ts'
import type { Slot, TExpr, TProperty, TRange } from '../../lang/typed.ts'
import type { Obligation, View } from './closed.ts'
import { show } from './difference.ts'

type Choice = Readonly<Record<string, Value>>

/** Lists the goals of a liveness property that are due in a state: with `for`, one for each instance. None is due while a ring is open. */
export function obligationsOf(
  { each = [], condition, goal, deadline, file }: TProperty,
  environment: (view: View) => Environment,
): (view: View) => Obligation[] {
  const value = (expr: TExpr, view: View, choice: Choice) =>
    evaluate(expr, Object.create(environment(view), { locals: { value: choice } }), file)
  const holds = (expr: TExpr, view: View, choice: Choice) =>
    value(each.length > 0 && expr.kind === 'quantified' ? expr.body : expr, view, choice) === true
  const slots = each.flatMap(range => range.slots)
  return view => {
    let choices: Choice[] = view.settled ? [{}] : []
    for (const range of each)
      choices = choices.flatMap(choice => extended(choice, range, value(range.source, view, choice)))
    return choices
      .filter(choice => !goal || holds(condition, view, choice))
      .map(choice => ({
        key: slots.map(({ slot }) => key(choice[slot])).join(),
        instance: () => slots.map(one => bindingText(one, choice)).join(', '),
        met: later => !later.settled || holds(goal ?? condition, later, choice),
        within: now => (deadline ? (value(deadline, now, choice) as number) : Infinity),
      }))
  }
}

/** Finds the first values of the quantified variables for which a condition is false. It follows `and` and the right of `implies`. */
export function witnessOf(
  { condition, file }: TProperty,
  environment: (view: View) => Environment,
): (view: View) => string | undefined {
  return view => {
    const value = (expr: TExpr, choice: Choice) =>
      evaluate(expr, Object.create(environment(view), { locals: { value: choice } }), file)
    function* choices([range, ...rest]: readonly TRange[], outer: Choice): Generator<Choice> {
      if (!range) yield outer
      else for (const one of extended(outer, range, value(range.source, outer))) yield* choices(rest, one)
    }
    const refuting = (expr: TExpr, outer: Choice): string[] => {
      if (expr.kind === 'binary' && (expr.op === 'and' || expr.op === 'implies') && !mayBind(expr.left))
        return refuting(value(expr.left, outer) === true ? expr.right : expr.left, outer)
      if (expr.kind !== 'quantified' || expr.quantifier === 'exists') return []
      const isNo = expr.quantifier === 'no'
      for (const choice of choices(expr.ranges, outer)) {
        if (value(expr.body, choice) !== isNo) continue
        const named = expr.ranges.flatMap(range => range.slots).filter(one => one.name !== '_')
        return [...named.map(one => bindingText(one, choice)), ...(isNo ? [] : refuting(expr.body, choice))]
      }
      return []
    }
    return refuting(condition, {}).join(', ') || undefined
  }
}

function bindingText({ name, slot, type }: Slot, choice: Choice): string {
  return `${name} = ${show(choice[slot], type.kind === 'view' ? undefined : type)}`
}

/** The names that `is` binds are unknown when the operands are evaluated apart. */
function mayBind(expr: TExpr): boolean {
  return expr.kind === 'is' || partsOf(expr).some(mayBind)
}

function extended(choice: Choice, { slots }: TRange, source: Value): Choice[] {
  const rows = source instanceof SortedMap ? [...source] : Array.from(source as Iterable<Value>, item => [item])
  return rows.map(row => ({ ...choice, ...Object.fromEntries(slots.map(({ slot }, i) => [slot, row[i] as Value])) }))
}
