import { keepsOrder, limitsEarlyTimers, type TTimerBudget, type TWorld } from '../../../src/lang/typed.ts'

/** How often a model lets each of these happen. They are the things that a report counts in a run. */
export interface Permitted {
  readonly losses: number
  /** The faults that lose messages without drawing on that budget. */
  readonly lossesThrough: readonly string[]
  readonly duplicates: number
  readonly reorderings: number
  readonly pauses: number
  /** The only nodes that may be paused, if not all. */
  readonly pausesAt: readonly number[] | undefined
  /** Timers that fire while a message is in flight, apart from those with a budget of their own. */
  readonly earlyTimers: number
  readonly timerBudgets: readonly TTimerBudget[]
  /** A node can be paused as an action of its own, and not merely be slow. */
  readonly stopsTime: boolean
}

type Clause = (world: TWorld, before: Permitted) => Partial<Permitted>

/** Without clocks and without any restriction, a pause is just one order of the steps. */
const unrestricted: Permitted = {
  losses: 0,
  lossesThrough: [],
  duplicates: 0,
  reorderings: Infinity,
  pauses: Infinity,
  pausesAt: undefined,
  earlyTimers: Infinity,
  timerBudgets: [],
  stopsTime: false,
}
const noEffect: Clause = () => ({})
const deliversFirst = { pauses: 0, earlyTimers: 0, timerBudgets: [], reorderings: 0 } as const

function withPauses(before: Permitted, more: number): Partial<Permitted> {
  return more > 0 ? { pauses: before.pauses + more, stopsTime: true } : {}
}

function withLosses(before: Permitted, faults: Readonly<Record<string, boolean>>): Partial<Permitted> {
  const more = Object.keys(faults).filter(name => faults[name])
  return { lossesThrough: [...new Set([...before.lossesThrough, ...more])] }
}

function ofFaults({ faults, transport }: TWorld, before: Permitted): Partial<Permitted> {
  const most = (fault: keyof typeof faults): number => Math.min(faults[fault], faults.faults)
  const losing = {
    crashes: most('crashes') > 0,
    reboots: most('reboots') > 0 && (transport === 'stream' || transport === 'views'),
    partitions: most('partitions') > 0,
    cuts: most('cuts') > 0,
  }
  return { ...withLosses(before, losing), ...withPauses(before, most('pauses')) }
}

function ofSchedule({ schedule }: TWorld, before: Permitted): Partial<Permitted> {
  const count = (kind: string): number => schedule.filter(one => one.kind === kind).length
  const losing = { crashes: count('crash') > 0, partitions: count('split') > 0, cuts: count('cut') > 0 }
  const paused = schedule.flatMap(one => (one.kind === 'pause' ? one.node : []))
  const others = before.pauses === 0 ? [] : before.pausesAt
  const pausesAt = paused.length > 0 && others ? [...new Set([...others, ...paused])] : before.pausesAt
  return { ...withLosses(before, losing), ...withPauses(before, paused.length), pausesAt }
}

/** What each part of a world changes, in this order. The type demands an entry for a part that is added later. */
const clauses: { readonly [Part in keyof TWorld]-?: Clause } = {
  transport: ({ transport }) => (keepsOrder(transport) ? { reorderings: 0 } : {}),
  lossy: ({ lossy }) => ({ losses: lossy }),
  duplicating: ({ duplicating }) => ({ duplicates: duplicating }),
  timersEarly: ({ timersEarly }) => (timersEarly < Infinity ? { earlyTimers: timersEarly, pauses: 0 } : {}),
  timerBudgets: world => ({ timerBudgets: world.timerBudgets ?? [], ...(limitsEarlyTimers(world) && { pauses: 0 }) }),
  oneOrder: ({ oneOrder }) => (oneOrder ? deliversFirst : {}),
  views: ({ views }) => (views ? deliversFirst : {}),
  clocks: ({ clocks }) => (clocks ? { pauses: 0 } : {}),
  running: ({ running }) => (running ? { pauses: 0 } : {}),
  faultsAt: ({ faultsAt }, { pauses }) => (pauses === 0 ? { pausesAt: faultsAt?.pauses } : {}),
  faults: ofFaults,
  schedule: ofSchedule,
  gone: ({ gone }, before) => withLosses(before, { 'nodes that leave': gone !== undefined }),
  // A message misses its delay only behind a partition or a cut.
  delay: noEffect,
  // Kills draw on the budget of crashes.
  kills: noEffect,
  notice: noEffect,
  operators: noEffect,
  initially: noEffect,
}

export function permittedBy(world: TWorld): Permitted {
  const permitted = { ...unrestricted }
  for (const clause of Object.values(clauses)) Object.assign(permitted, clause(world, permitted))
  return permitted
}

export function permitsText(model: string, most: number): string {
  return `${model} ${most === 0 ? 'has none' : most === Infinity ? 'permits them' : `permits at most ${most}`}`
}
