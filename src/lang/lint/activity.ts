import { partsOfStmt, routineCalledBy } from '../interpret/walk.ts'
import type { TAct, TBlock, TExpr, THandler, TMachine, TModel, TStmt } from '../typed.ts'

/** An over-approximation of the behaviour of a model, which assumes that every guard can hold. */
export interface Activity {
  readonly handlers: ReadonlySet<THandler>
  /** The names of the messages that may be sent. */
  readonly sent: ReadonlySet<string>
  readonly canOccur: (machine: TMachine, handler: THandler) => boolean
  /** Whether a field, or `phase`, may be assigned. */
  readonly writes: (machine: string, field: string) => boolean
}

export function machinesIn({ groups, monitors }: TModel): TMachine[] {
  return [...new Set([...groups.flatMap(group => (group.count > 0 ? group.stack.machines : [])), ...monitors])]
}

/** Computes the reachable handlers as a fixed point. `acts` are the actions of a scenario on the model. */
export function activityOf(model: TModel, acts: readonly TAct[] = []): Activity {
  const machines = machinesIn(model)
  const facts = new Set([
    ...signalsOfWorld(model, acts).map(name => `signal ${name}`),
    ...machines.map(one => `phase ${one.name}.${one.phases[0]}`),
  ])
  const canOccur = ({ name }: TMachine, { input, shape }: THandler) =>
    !shape || facts.has(input === 'timer' ? `timer ${name}.${shape.name}` : `${input} ${shape.name}`)
  const enabled = (machine: TMachine, handler: THandler) =>
    canOccur(machine, handler) &&
    (handler.phases.length === 0 || handler.phases.some(phase => facts.has(`phase ${machine.name}.${phase}`)))
  const handlers = new Set<THandler>()
  for (let known = -1; known < handlers.size;) {
    known = handlers.size
    for (const machine of machines)
      for (const handler of machine.handlers) {
        if (handlers.has(handler) || !enabled(machine, handler)) continue
        handlers.add(handler)
        for (const fact of factsOf(machine.name, handler.body)) facts.add(fact)
      }
  }
  const sent = new Set(
    machines.flatMap(one => one.sends.map(({ name }) => name)).filter(name => facts.has(`message ${name}`)),
  )
  return { handlers, sent, canOccur, writes: (machine, field) => facts.has(`field ${machine}.${field}`) }
}

/** The signals that the world injects. An operator with a budget of 0 counts, since it marks a signal as omitted on purpose. */
function signalsOfWorld({ world }: TModel, acts: readonly TAct[]): string[] {
  const { views, running, notice, operators, initially = [], schedule } = world
  return [
    ...[views?.installed, views?.deliver, views?.turns, running?.tells, running?.leaving, notice],
    ...[...operators, ...initially].map(one => one.signal),
    ...[...schedule, ...acts].map(act => (act.kind === 'run' ? act.signal : undefined)),
  ].flatMap(shape => shape?.name ?? [])
}

// Many models share a machine, and many handlers a routine.
const factsCache = new WeakMap<TBlock, ReadonlySet<string>>()

/** The possible effects of a body, including those of the routines that it calls. */
export function factsOf(machine: string, body: TBlock): ReadonlySet<string> {
  const known = factsCache.get(body)
  if (known) return known
  const facts = new Set<string>()
  const visit = (stmt: TStmt): void => {
    const routine = routineCalledBy(stmt)
    for (const fact of routine ? factsOf(machine, routine.body) : []) facts.add(fact)
    for (const fact of ownFacts(machine, stmt)) facts.add(fact)
    for (const block of partsOfStmt(stmt).blocks) block.forEach(visit)
  }
  body.forEach(visit)
  factsCache.set(body, facts)
  return facts
}

function ownFacts(machine: string, stmt: TStmt): string[] {
  const nameOf = ({ type }: TExpr) => (type.kind === 'record' ? type.name : '')
  switch (stmt.kind) {
    case 'send':
      return [`message ${nameOf(stmt.message)}`]
    case 'emit':
      return [`signal ${nameOf(stmt.signal)}`]
    case 'arm':
      return [`timer ${machine}.${stmt.timer.name}`]
    case 'become':
      return [`phase ${machine}.${stmt.phase}`, `field ${machine}.phase`]
    case 'assign':
      return 'field' in stmt.target ? [`field ${machine}.${stmt.target.field}`] : []
    default:
      return []
  }
}
