import type { ClosedProperty, View } from '../model/closed.ts'
import { type Ruling, rulingOf } from '../state/judge.ts'
import { packed } from '../tables/packing.ts'
import { Interner } from '../tables/pairs.ts'
import { arranged, inOrder, merged, written } from './counter-state.ts'
import type { Orbit } from './successors.ts'
import { sketchOf } from './projection.ts'
import type { Templates } from './templates.ts'

/** A template as a property sees it. */
export interface Seen {
  readonly kind: number
  /** By bucket, what it says of those in it. */
  readonly marks: readonly number[]
}

/** The value of one property in every state, remembered on just what it reads, without names. */
export class Verdicts {
  readonly property: ClosedProperty
  readonly #templates: Templates
  readonly #texts = new Interner<true>()
  readonly #seen: Seen[] = []
  readonly #known = new Map<string, Ruling>()

  constructor(property: ClosedProperty, templates: Templates) {
    this.property = property
    this.#templates = templates
  }

  /** `seen`: the state as properties see it, for where nothing is remembered of one like it. */
  ruling(state: Orbit, seen: () => View): Ruling {
    const { reads } = this.property
    const { groups, of } = state.crowd
    const all = groups.map(one => this.see(one.kind))
    const shown = groups.map((one, g) => ({
      ...{ kind: (all[g] as Seen).kind, who: one.who, block: reads.network ? one.block : 0, open: 0 },
    }))
    const marks = of.map((row, i) => row.map(b => (b < 0 ? b : ((all[i] as Seen).marks[b] as number))))
    const one = merged(shown, marks)
    const crowd = inOrder(one, arranged(one))
    const name = packed([reads.monitors ? state.monitors : 0, ...written(crowd)])
    const known = this.#known.get(name)
    if (known !== undefined) return known
    const made = rulingOf(() => this.property.evaluate(seen()))
    this.#known.set(name, made)
    return made
  }

  see(kind: number): Seen {
    const known = this.#seen[kind]
    if (known) return known
    const { fields, up: reads } = this.property.reads
    const { role, up, leaves } = this.#templates.at(kind)
    const seen = sketchOf(this.#templates, kind, fields)
    const text = `${role} ${reads ? up && !leaves : ''} ${seen.text}`
    const buckets = seen.marks.map(one => this.#texts.id(one, () => true))
    const made = { kind: this.#texts.id(text, () => true), marks: buckets }
    this.#seen[kind] = made
    return made
  }
}
