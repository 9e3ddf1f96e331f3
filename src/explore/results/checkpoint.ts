import type { ClosedModel } from '../model/closed.ts'
import type { EngineState } from '../packed/engine.ts'
import type { Local, LocalInput } from '../state/locals.ts'
import type { Space } from '../world/space.ts'
import type { Coverage, SiteCounts } from './coverage.ts'
import { Deferred, restore, type Saved, save } from './saved-values.ts'

/** The data that a breadth-first search needs to resume as if it had never stopped. */
export interface Checkpoint {
  readonly muster: 'checkpoint'
  readonly version: 1
  readonly model: string
  /** Identifies the model and its machines (`hashOf`). */
  readonly hash: string
  /** Identifies all that the model uses. It is absent up to release 0.5.0. */
  readonly fingerprint?: string
  /** The same with the declarations that the names within its machines mean. It is absent up to release 0.6.0. */
  readonly resolved?: string
  readonly parts: Saved
  readonly coverage: Saved
  readonly engine: Omit<EngineState, 'log'>
  readonly search: SearchState
}

/** Called while a checkpoint is read, with the bytes that are about to be allocated. It throws if they do not fit. */
export type Admit = (more: number) => void

/** The position of a search (its level and the next state to expand), and its findings. */
export interface SearchState {
  readonly depth: number
  readonly bounded: number
  readonly from: number
  readonly parent: number
  readonly to: number
  readonly unseen: readonly number[]
  readonly closed: readonly number[]
  readonly found: readonly object[]
}

/** The parts of a model that every release compares. They also say which release has its machines. */
export function hashOf(model: ClosedModel): string {
  const { nodes, monitors, world, operators, properties, bounds, begins } = model
  const { transport, lossy, duplicating, faults, timersEarly } = world
  return JSON.stringify([
    nodes.map(({ stack, self, contexts }) => [
      self,
      stack.machines.map(one => `${one.name} ${one.hash}`),
      contexts.map(one => save(one.config)),
    ]),
    monitors.map(one => one.machine.hash),
    [transport, ...[lossy, duplicating, timersEarly, ...Object.values(faults)].map(String)],
    [
      world.clocks,
      world.views?.anyOrder,
      world.views?.turns?.name,
      world.notice?.name,
      world.gone?.name,
      model.delay,
      save(model.schedule),
    ],
    operators.map(one => [one.operator, one.at, save(one.input.signal)]),
    [...properties, ...bounds, ...(begins ? [begins] : [])].map(one => `${one.temporal} ${one.name} ${one.text}`),
    ...(world.kills ? ['kills'] : []),
    ...(world.oneOrder ? ['one order'] : []),
    ...(model.initial ? [initialOf(model)] : []),
  ])
}

function initialOf({ initial }: ClosedModel): unknown {
  const choices = initial?.choices.map(one => [one.node, one.inputs.map(input => save(input.signal))])
  return [choices, initial?.conditions.map(one => one.text)]
}

export function checkpointOf(
  space: Space,
  coverage: Coverage,
  engine: Checkpoint['engine'],
  search: SearchState,
): Checkpoint {
  const { model } = space
  return {
    muster: 'checkpoint',
    version: 1,
    model: model.name,
    hash: hashOf(model),
    fingerprint: model.fingerprint('hash'),
    resolved: model.fingerprint('tree'),
    parts: saveParts(space),
    coverage: save(coverage.counts),
    engine,
    search,
  }
}

export function belongsTo({ hash, fingerprint, resolved }: Checkpoint, model: ClosedModel): boolean {
  if (hash !== hashOf(model)) return false
  if (resolved !== undefined) return resolved === model.fingerprint('tree')
  return fingerprint === undefined || fingerprint === model.fingerprint('hash')
}

/** What the report of a resumed search says about its checkpoint. */
export function resumeNotes(checkpoint: Checkpoint | undefined): string[] {
  if (!checkpoint || checkpoint.fingerprint !== undefined) return []
  return [
    "the checkpoint is from an earlier release, so the operators' budgets, the bounds, and the functions and constants in properties could not be compared; if you have changed one, search again",
  ]
}

/** The machines of the nodes, as `hashOf` lists them. */
export function machinesIn({ hash }: Checkpoint): { readonly name: string; readonly hash: string }[] {
  const [nodes] = JSON.parse(hash) as [[unknown, string[]][]]
  const all = nodes.flatMap(([, machines]) => machines.map(one => one.split(' ')))
  return all.map(([name = '', hash = '']) => ({ name, hash }))
}

/** Serialises the interned values of a space in the order of their ids. */
function saveParts({ parts, fired }: Space): Saved {
  const { locals, inboxes, world, monitors } = parts
  const all = <T>(from: { readonly size: number; readonly at: (id: number) => T }) =>
    [...Array(from.size).keys()].map(id => new Deferred(from.at(id)))
  return save([
    ...[[...fired], all(world), all(monitors), inboxes.map(one => one.all.map(letters => new Deferred(letters)))],
    locals.map(one => ({ inputs: all(one.inputs), states: all(one.states), taken: one.taken, acted: one.acts })),
  ])
}

/** Interns the saved values in a fresh space, and begins it. Throws if an id differs, which means that the file is from another model. */
export function restoreParts(space: Space, saved: Saved, admit: Admit = () => {}): void {
  const [fired, worlds, monitors, inboxes, locals] = restore(saved, () => admit(0)) as [
    number[],
    Parameters<typeof space.parts.world.id>[0][],
    Parameters<typeof space.parts.monitors.adopt>[0][],
    number[][][],
    { inputs: LocalInput[]; states: Local[]; taken: string[]; acted: number[] }[],
  ]
  const same = (found: number, wanted: number) => {
    admit(0)
    if (found !== wanted) throw new Error('the checkpoint does not belong to this model')
  }
  for (const [i, one] of locals.entries()) {
    const known = space.parts.locals[i]
    if (!known) throw new Error('the checkpoint has different nodes')
    for (const [id, input] of one.inputs.entries()) same(known.input(input), id)
    for (const [id, state] of one.states.entries()) same(known.adopt(state), id)
    known.remember(one.taken, one.acted)
  }
  for (const [i, all] of inboxes.entries())
    for (const [id, contents] of all.entries()) same(space.parts.inboxes[i]?.adopt(contents) ?? -1, id)
  for (const [id, one] of worlds.entries()) same(space.parts.world.id(one), id)
  for (const [id, one] of monitors.entries()) same(space.parts.monitors.adopt(one), id)
  space.begin()
  space.fired.set(fired)
  // An earlier release knew no root here, so its search lacks the other initial states.
  if (space.hasRoot && space.parts.world.size > worlds.length)
    throw new Error('the checkpoint covers only one delivery order of the first ring: start the search again')
}

export function restoreCoverage(coverage: Coverage, saved: Saved): void {
  coverage.adopt(restore(saved) as Record<string, SiteCounts>)
}
