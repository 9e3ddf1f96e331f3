import { keepsOrder, limitsEarlyTimers, type TWorld } from '../../../src/lang/typed.ts'

/** How often a model lets each of these happen. They are the things that a report counts in a run. */
export interface Permitted {
  readonly losses: number
  readonly duplicates: number
  readonly reorderings: number
  readonly pauses: number
  /** Timers that fire while a message is in flight. */
  readonly earlyTimers: number
  /** A node can be paused as an action of its own, and not merely be slow. */
  readonly stopsTime: boolean
}

type Clause = (world: TWorld, before: Permitted) => Partial<Permitted>

/** Without clocks and without any restriction, a pause is just one order of the steps. */
const unrestricted: Permitted = {
  losses: 0,
  duplicates: 0,
  reorderings: Infinity,
  pauses: Infinity,
  earlyTimers: Infinity,
  stopsTime: false,
}
const noEffect: Clause = () => ({})
const deliversFirst = { pauses: 0, earlyTimers: 0, reorderings: 0 } as const

function withPauses(before: Permitted, more: number): Partial<Permitted> {
  return more > 0 ? { pauses: before.pauses + more, stopsTime: true } : {}
}

/** What each part of a world changes, in this order. The type demands an entry for a part that is added later. */
const clauses: { readonly [Part in keyof TWorld]-?: Clause } = {
  transport: ({ transport }) => (keepsOrder(transport) ? { reorderings: 0 } : {}),
  lossy: ({ lossy }) => ({ losses: lossy }),
  duplicating: ({ duplicating }) => ({ duplicates: duplicating }),
  timersEarly: ({ timersEarly }) => (timersEarly < Infinity ? { earlyTimers: timersEarly, pauses: 0 } : {}),
  timerBudgets: (world, { earlyTimers }) => ({
    earlyTimers: (world.timerBudgets ?? []).reduce((sum, one) => sum + (one.peer ? Infinity : one.most), earlyTimers),
    ...(limitsEarlyTimers(world) && { pauses: 0 }),
  }),
  oneOrder: ({ oneOrder }) => (oneOrder ? deliversFirst : {}),
  views: ({ views }) => (views ? deliversFirst : {}),
  clocks: ({ clocks }) => (clocks ? { pauses: 0 } : {}),
  running: ({ running }) => (running ? { pauses: 0 } : {}),
  faults: ({ faults }, before) => withPauses(before, Math.min(faults.pauses, faults.faults)),
  schedule: ({ schedule }, before) => withPauses(before, schedule.filter(one => one.kind === 'pause').length),
  delay: noEffect,
  faultsAt: noEffect,
  kills: noEffect,
  notice: noEffect,
  gone: noEffect,
  operators: noEffect,
  initially: noEffect,
}

export function permittedBy(world: TWorld): Permitted {
  const permitted = { ...unrestricted }
  for (const clause of Object.values(clauses)) Object.assign(permitted, clause(world, permitted))
  return permitted
}
