/* The clauses of a world that apply only to some nodes or to some timers. */

import type { WorldClause } from '../tree.ts'
import type { TTimerBudget, TWorld } from '../typed.ts'
import { didYouMean, report, type Scope } from './context.ts'
import { named } from './source-names.ts'

/** The ids of the nodes after `at`. */
export function nodesAt(scope: Scope, { fault, at = [], span }: Extract<WorldClause, { kind: 'faults' }>): number[] {
  if (!['kills', 'crashes', 'reboots', 'pauses'].includes(fault))
    report(
      scope,
      'MU070',
      span,
      `\`${fault}\` cannot be limited to a group`,
      '`at` is for kills, crashes, reboots and pauses',
    )
  return at.flatMap(({ text, span }) => {
    const ids = scope.model?.idsOf(text)
    if (!ids)
      report(
        scope,
        'MU020',
        span,
        `this model has no group \`${text}\``,
        didYouMean(text, scope.model?.groups.keys() ?? []),
      )
    return ids ?? []
  })
}

/** One budget for each timer that the clause names, in each machine that has such a timer. */
export function timerBudgetsOf(
  scope: Scope,
  { timers, most = Infinity, peer }: Extract<WorldClause, { kind: 'timerEarly' }>,
): TTimerBudget[] {
  const machines = [...new Set([...(scope.model?.groups.values() ?? [])].flat())]
  const all = machines.flatMap(
    machine => scope.model?.machine(machine)?.timers.map(({ shape }) => ({ machine, timer: shape, most })) ?? [],
  )
  return timers.flatMap(name => {
    const found = all.filter(one => named(scope, [one.timer], name))
    const hint = () =>
      didYouMean(
        name.text,
        all.map(one => one.timer.name),
      )
    if (found.length === 0)
      report(scope, 'MU020', name.span, `no machine of this model has a timer \`${name.text}\``, hint())
    return found.map(one => {
      const parameter = peer && named(scope, one.timer.fields, peer)
      if (peer && parameter?.shape.kind !== 'node')
        report(scope, 'MU033', peer.span, `the timer \`${name.text}\` has no parameter \`${peer.text}\` that is a node`)
      return parameter ? { ...one, peer: parameter.name } : one
    })
  })
}

/** These parts of a world, each of which is absent if it is empty. */
export function scopesOf(
  faultsAt: ReadonlyMap<string, readonly number[]>,
  timerBudgets: ReadonlyMap<string, TTimerBudget>,
): Pick<TWorld, 'faultsAt' | 'timerBudgets'> {
  return {
    ...(faultsAt.size > 0 && { faultsAt: Object.fromEntries(faultsAt) }),
    ...(timerBudgets.size > 0 && { timerBudgets: [...timerBudgets.values()] }),
  }
}
