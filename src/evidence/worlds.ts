import type { TModel, TWorld } from '../lang/typed.ts'
import { machinesIn, runs, type Subject } from './subjects.ts'

const unlimited = (present: boolean): number => (present ? Number.POSITIVE_INFINITY : 0)

/** How often a world permits a fault, within its joint budget and by its schedule. */
function budget(world: TWorld, fault: keyof TWorld['faults'], scheduled?: string): number {
  const free = Math.min(world.faults[fault], world.faults.faults || Number.POSITIVE_INFINITY)
  return free + world.schedule.filter(one => one.kind === scheduled).length
}

/** Without clocks, a message may take any time, unless no timer can fire while it is in flight. */
function delays({ transport, clocks, running, delay, timersEarly, timerBudgets = [] }: TWorld): boolean {
  if (transport === 'none' || transport === 'views') return false
  if (!clocks && !running) return timersEarly > 0 || timerBudgets.some(one => one.most > 0)
  return !(delay?.most.kind === 'literal' && delay.most.value === 0)
}

const kinds: Readonly<Record<string, (world: TWorld) => number>> = {
  loss: world => world.lossy,
  duplication: world => world.duplicating,
  reordering: ({ transport, views }) =>
    unlimited(transport === 'datagram' || transport === 'soup' || views?.anyOrder === true),
  delay: world => unlimited(delays(world)),
  drift: world => unlimited((world.clocks?.drift ?? 0) > 0),
  partitions: world => budget(world, 'partitions', 'split'),
  'one-way cuts': world => budget(world, 'cuts', 'cut'),
  crashes: world => budget(world, 'crashes', 'crash') + budget(world, 'reboots'),
  kills: world => (world.kills ? budget(world, 'crashes', 'crash') : 0),
  pauses: world => budget(world, 'pauses', 'pause'),
}

export const faultKinds: readonly string[] = Object.keys(kinds)

/** The faults that a world permits, with their budgets. */
export function faultsOf(model: TModel): Map<string, number> {
  const isSilent = !model.world.views && machinesIn(model).every(one => one.sends.length === 0)
  const world: TWorld = isSilent ? { ...model.world, transport: 'none' } : model.world
  return new Map(Object.entries(kinds).flatMap(([name, of]) => (of(world) > 0 ? [[name, of(world)] as const] : [])))
}

/** The signals of the operator and of the schedule. */
export function signalsOf({ operators, schedule }: TWorld): string[] {
  const given = [...operators.filter(one => one.most > 0), ...schedule.filter(one => one.kind === 'run')]
  return given.map(one => one.signal.name)
}

/** The nodes that run the subject. Others only play its environment. */
export function nodesOf({ groups }: TModel, subject: Subject): number {
  const own = groups.filter(group => group.stack.machines.some(one => runs(one, subject)))
  return own.reduce((sum, group) => sum + group.count, 0)
}

/** The faults, the operator's signals and the bounds of a model, each in a word or two. */
export function boundsOf(model: TModel): string[] {
  const { world, bounds } = model
  const limited = (name: string, most: number): string => (Number.isFinite(most) ? `${name} ≤ ${most}` : name)
  const { faults: joint } = world.faults
  return [
    ...[...faultsOf(model)].filter(([name]) => name !== 'crashes' || !world.kills).map(one => limited(...one)),
    ...world.operators.filter(one => one.most > 0).map(one => limited(`\`${one.signal.name}\``, one.most)),
    ...(joint > 0 && Number.isFinite(joint) ? [`${joint} in all`] : []),
    ...bounds.filter(one => one.condition.kind !== 'literal').map(one => `within \`${one.name}\``),
  ]
}

/** Whether a timer can fire while a message is in flight, in plain words. Nothing is said of a model without timers or links. */
export function racesOf(model: TModel): string | undefined {
  const { world } = model
  if (world.transport === 'none' || machinesIn(model).every(one => one.timers.length === 0)) return undefined
  if (world.transport === 'views') return 'a change of membership is one step'
  if (world.oneOrder) return 'messages race with nothing'
  if (!delays(world)) return 'no timeout races a message'
  if (world.clocks) return 'timeouts race messages as far as their durations allow'
  if (world.timerBudgets) return 'some timers race messages'
  if (!Number.isFinite(world.timersEarly)) return 'timeouts race messages'
  return world.timersEarly === 1 ? 'one timeout may race a message' : `${world.timersEarly} timeouts may race messages`
}
