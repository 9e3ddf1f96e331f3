import type { Effect } from '../core/machine.ts'
import type { NodeStep } from '../core/stack.ts'
import { List, setOf, type Value } from '../core/value.ts'
import { effectMonitors } from '../lang/elaborate/effects.ts'
import { within } from '../lang/interpret/walk.ts'
import type { TAct } from '../lang/typed.ts'

/** The effects of all nodes during the latest step of a scenario. It keeps only those that the scenario asks about. */
export class LatestEffects {
  readonly #wanted: ReadonlySet<string>
  #effects: Effect[] = []

  constructor(acts: readonly TAct[]) {
    const exprs = acts.flatMap(act => (act.kind === 'expectThat' ? [...within(act.condition)] : []))
    this.#wanted = new Set(exprs.flatMap(one => (one.kind === 'monitorField' ? [one.name] : [])))
  }

  add({ parts }: NodeStep): void {
    for (const { effects } of parts)
      for (const one of effects) if (this.#wanted.has(nameOf(one))) this.#effects.push(one)
  }

  clear(): void {
    this.#effects = []
  }

  /** The value of `monitor(name)`, if that is one of the built-in monitors. */
  field(monitor: string, name: string): Value | undefined {
    if (!effectMonitors.has(monitor)) return undefined
    const all = this.#effects.filter(one => nameOf(one) === name)
    if (monitor === 'emitted') return new List(all.flatMap(one => (one.kind === 'emit' ? [one.signal] : [])))
    const sends = all.filter(one => one.kind === 'send')
    return monitor === 'sent' ? new List(sends.map(one => one.message)) : setOf(sends.flatMap(one => one.to.items))
  }
}

function nameOf(effect: Effect): string {
  return effect.kind === 'emit' ? effect.signal.kind : effect.kind === 'send' ? effect.message.kind : ''
}
