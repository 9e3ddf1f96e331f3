import type { AnyMachine } from '../../core/machine.ts'
import { sourceNameOf } from '../../core/source-names.ts'
import type { ClosedModel } from '../model/closed.ts'
import { type Budget, budgetIndex, type Parts } from '../state/parts.ts'
import type { Sites } from '../state/sites.ts'
import { type ActionKind, actionKinds, kindOf } from '../world/actions.ts'
import type { Space } from '../world/space.ts'
import { actText } from './step-text.ts'

/** How often the steps of a machine evaluated each condition and executed each assignment. */
export interface SiteCounts {
  /** By site: how often it was true, false or (an assignment) executed. Steps are cached, so these are not frequencies. */
  readonly held: readonly number[]
  readonly failed: readonly number[]
  readonly made: readonly number[]
}

/** Collects the condition and assignment coverage of a model's machines. */
export class Coverage {
  readonly #machines: ReadonlyMap<string, AnyMachine>
  readonly #counts = new Map<string, { held: number[]; failed: number[]; made: number[] }>()

  constructor(model: ClosedModel) {
    const machines = [...model.nodes.flatMap(node => node.stack.machines), ...model.monitors.map(one => one.machine)]
    this.#machines = new Map(machines.map(one => [one.name, one]))
    for (const one of this.#machines.values()) {
      const none = () => one.sites.map(() => 0)
      this.#counts.set(one.name, { held: none(), failed: none(), made: none() })
    }
  }

  get counts(): Record<string, SiteCounts> {
    return Object.fromEntries(this.#counts)
  }
  /** Adds the counts of another search. */
  adopt(counts: Readonly<Record<string, SiteCounts>>): void {
    for (const [name, { held, failed, made }] of Object.entries(counts)) {
      const own = this.#counts.get(name)
      if (!own) continue
      for (let i = 0; i < own.held.length; i++) {
        own.held[i] = (own.held[i] ?? 0) + (held[i] ?? 0)
        own.failed[i] = (own.failed[i] ?? 0) + (failed[i] ?? 0)
        own.made[i] = (own.made[i] ?? 0) + (made[i] ?? 0)
      }
    }
  }

  readonly sites: Sites = (machine, site, held) => {
    const counts = this.#counts.get(machine)
    if (!counts) return
    const of = held === undefined ? counts.made : held ? counts.held : counts.failed
    of[site] = (of[site] ?? 0) + 1
  }

  /** The conditions that were not both true and false. Assertions are excluded, since they should never be false. */
  oneSided(): OneSided[] {
    return [...this.#machines.values()].flatMap(machine =>
      machine.sites.flatMap((site, i) => {
        const counts = this.#counts.get(machine.name)
        const seen = ((counts?.held[i] ?? 0) > 0 ? 1 : 0) + ((counts?.failed[i] ?? 0) > 0 ? 2 : 0)
        if (site.kind === 'assign' || site.kind === 'assert' || seen === 3) return []
        return [{ machine: machine.name, site: i, seen: (['never', 'true', 'false'] as const)[seen] ?? 'never' }]
      }),
    )
  }
}

/** The inputs that a machine declares but never received on any node. */
export function neverTaken({ locals }: Parts): { readonly machine: string; readonly input: string }[] {
  const untaken = new Map<string, Set<string>>()
  const took = (name: string) => (input: string) =>
    locals.some(local => local.node.stack.machines.some((one, i) => one.name === name && local.took(i, input)))
  for (const machine of new Set(locals.flatMap(local => local.node.stack.machines))) {
    const inputs = [...machine.receives, ...machine.hears, ...machine.timers].map(shape => shape.name)
    untaken.set(machine.name, new Set(inputs.filter(input => !took(machine.name)(input))))
  }
  return [...untaken].flatMap(([machine, inputs]) => [...inputs].map(input => ({ machine, input })))
}

/** For each fault: its budget, its clause in `world` and the action that it enables. */
const faults: readonly (readonly [Budget, string, ActionKind])[] = [
  ['lossy', 'lossy', 'lose'],
  ['duplicating', 'duplicating', 'deliverAndKeep'],
  ['partitions', 'partitions', 'split'],
  ['crashes', 'crashes', 'crash'],
  ['restarts', 'restarts', 'restart'],
  ['reboots', 'reboots', 'reboot'],
  ['cuts', 'cuts', 'cut'],
  ['pauses', 'pauses', 'pause'],
]

/** Reports the first action of the schedule that no run reached. */
function scheduleLeft({ model, world }: Parts): string[] {
  const act = model.schedule[world.furthest]
  return act ? [`action ${world.furthest + 1} of the schedule, ${actText(model, act)}, never happened`] : []
}

/** Reports faults and inputs that the world allows but that never occurred, and undeliverable messages. Both indicate vacuity. */
export function neverFired({ parts, fired, model }: Space): string[] {
  const { world, operators } = model
  const left = parts.world.at(0).left
  // Unlimited duplication has no action of its own: a delivered message stays in flight.
  const allowed = faults.filter(
    ([budget]) => left[budgetIndex[budget]] !== 0 && (budget !== 'duplicating' || left[budgetIndex[budget]] !== -1),
  )
  const unfired = allowed.filter(([, , kind]) => fired[actionKinds.indexOf(kind)] === 0)
  const ran = (operator: number) =>
    operators.some((one, i) => one.operator === operator && one.at.some(node => parts.ran(node, i)))
  const unasked = world.operators.filter((one, i) => one.most > 0 && !ran(i))
  return [
    ...unfired.map(([, name]) => `${name === 'crashes' && world.kills ? 'kills' : name} never happened`),
    ...scheduleLeft(parts),
    ...(model.initial && fired[kindOf.initial] === 0 ? ['`initially` allows no initial state'] : []),
    ...(world.clocks && fired[kindOf.tick] === 0 ? ['a tick never passed'] : []),
    ...(world.gone && fired[kindOf.leave] === 0 ? ['no node ever left'] : []),
    ...unasked.map(one => `operator ${sourceNameOf(one.signal)} never happened`),
    ...[...parts.unheard].map(name => `${name} never arrived: the world has no \`links\``),
  ]
}

export interface OneSided {
  readonly machine: string
  readonly site: number
  readonly seen: 'never' | 'true' | 'false'
}
