import type { Features } from './features.ts'
import type { Layout, PackedField } from './layout.ts'
import { emitText, entryHead, fieldWords, missing, netWords, range } from './macros.ts'
import type { Regions } from './regions.ts'

/** The operands for applying a step, as kernel expressions. */
export interface Effect {
  /** The words of the state before the step. */
  readonly words: readonly string[]
  /** The local that holds the entry's address. */
  readonly entry: string
  /** Per node, the id of its inbox before the step. Only without message bits. */
  readonly inboxes?: readonly string[]
  /** The local that holds the surroundings after the step, or `s` if they are unchanged. */
  readonly surroundings: string
  /** Per message word, the mask of messages that can be sent. Without message bits, per node, whether it can be sent to. */
  readonly accepts: (which: number) => string | undefined
  /** The sleep set of the successor. */
  readonly asleep: readonly string[]
}

/** Generates the code that applies a cached step to the words of a state and emits the successor. */
export class StepText {
  readonly #layout: Layout
  readonly #features: Features
  readonly #regions: Regions
  readonly #fieldWords: number[]
  readonly #netWords: number[]

  constructor(layout: Layout, features: Features, regions: Regions) {
    this.#layout = layout
    this.#features = features
    this.#regions = regions
    this.#fieldWords = fieldWords(layout)
    this.#netWords = netWords(layout)
  }

  /** Builds `Effect.accepts` for the sender `i`, a kernel expression. A node can always send to itself. */
  accepts(i: string): (which: number) => string | undefined {
    const { splits, crashes, nodes } = this.#features
    if (!splits && !crashes) return () => undefined
    const n = this.#netWords.length
    if (this.#layout.net)
      return k => {
        const x = this.#netWords.indexOf(k)
        const up = crashes ? `(up${k} | H[H[${this.#regions.inboxMask}] + ${i} * ${n} + ${x}])` : '-1'
        return splits ? `(${up} & H[reach + shape * ${n * (nodes + 1)} + (${i} + 1) * ${n} + ${x}])` : up
      }
    return to => {
      const up = crashes ? `(up${to} != 0 || ${i} == ${to})` : '1'
      return splits ? `(${up} && H[reach + shape * ${nodes * nodes} + ${i} * ${nodes} + ${to}] != 0)` : up
    }
  }

  /** Returns the words of the current state, with word `k` replaced by `text`. */
  words(k = -1, text = ''): string[] {
    return range(this.#layout.words).map(word => (word === k ? text : `w${word}`))
  }

  /** Returns the words with the field `at` changed from the value `from` to the value `to`. */
  field(words: readonly string[], at: number, from: string, to: string): string[] {
    const { word, shift, bits } = this.#layout.fields[at] as PackedField
    if (bits === 0 || from === to) return [...words]
    return words.map((text, k) => (k === word ? `(${text} ^ ((${from} ^ ${to}) << ${shift}))` : text))
  }

  emitWith(words: readonly string[], surroundings: string, asleep: readonly string[]): string {
    return this.#emit(this.field(words, this.#regions.surroundingsAt, 's', surroundings), asleep)
  }

  /** Returns a generator of code that spends a budget, puts the new surroundings in `into` and runs `then`; only if `has`. */
  spend(budget: number, has: boolean): ((into: string, then: string) => string) | undefined {
    if (!has) return undefined
    if (this.#regions.unlimited[budget]) return (into, then) => `let ${into} = s; ${then}`
    return (into, then) => `
      let ${into} = H[spend + s * ${this.#regions.budgets} + ${budget}];
      if (${into} == 0) { missing(${missing.spend}, s, ${budget}, 0); ${into} = 1; }
      ${into} = ${into} - 2;
      if (${into} >= 0) { ${then} }`
  }

  /** Returns the effect with the messages in flight to a node removed. */
  cleared(effect: Effect, node: string): Effect {
    if (!this.#features.links) return effect
    if (this.#layout.net) {
      const n = this.#netWords.length
      const words = effect.words.map((text, k) => {
        const x = this.#netWords.indexOf(k)
        return x < 0 ? text : `(${text} & ~H[H[${this.#regions.inboxMask}] + ${node} * ${n} + ${x}])`
      })
      return { ...effect, words }
    }
    const own = Number(node)
    const words = this.field(effect.words, this.#regions.inboxAt + own, `i${own}`, '0')
    return { ...effect, words, inboxes: (effect.inboxes ?? []).map((text, k) => (k === own ? '0' : text)) }
  }

  /** Generates the code that computes and emits the successor of a step. */
  apply({ words, entry, inboxes, surroundings, accepts, asleep }: Effect): string {
    const { links, monitors, nodes } = this.#features
    let after = words.map((text, k) => {
      const x = this.#fieldWords.indexOf(k)
      return x < 0 ? text : `(${text} ^ H[${entry} + ${entryHead + x}])`
    })
    const tail = entryHead + this.#fieldWords.length
    after = this.field(after, this.#regions.surroundingsAt, 's', surroundings)
    const before: string[] = []
    if (links && this.#layout.net)
      after = after.map((text, k) => {
        const x = this.#netWords.indexOf(k)
        if (x < 0) return text
        const mask = accepts(k)
        const sent = `H[${entry} + ${tail + x}]`
        return `(${text} | ${mask === undefined ? sent : `(${sent} & ${mask})`})`
      })
    else if (links)
      for (const to of range(nodes)) {
        const inbox = inboxes?.[to] ?? `i${to}`
        const { word, shift, bits } = this.#layout.fields[this.#regions.inboxAt + to] as PackedField
        const condition = accepts(to)
        before.push(`
          let x${to} = 0; let parcel${to} = H[${entry} + ${tail + to}];
          if (parcel${to} != 0${condition === undefined ? '' : ` && ${condition}`}) {
            let n${to} = find(${this.#regions.added[to]}, ${inbox}, parcel${to});
            if (n${to} == 0) { missing(${missing.added}, ${to}, ${inbox}, parcel${to}); n${to} = 1; }
            x${to} = (n${to} - 1) ^ ${inbox};
          }`)
        if (bits > 0) after = after.map((text, k) => (k === word ? `(${text} ^ (x${to} << ${shift}))` : text))
      }
    if (monitors) {
      before.push(`
        let mx = 0; let heard = H[${entry} + 1];
        if (heard != 0) {
          let mn = find(${this.#regions.monitorSteps}, m, heard);
          if (mn == 0) { missing(${missing.monitorSteps}, m, heard, 0); mn = 1; }
          if (mn < 0) { mn = -mn; note(parent, 2, m, heard); }
          mx = (mn - 1) ^ m;
        }`)
      const { word, shift, bits } = this.#layout.fields[this.#regions.monitorAt] as PackedField
      if (bits > 0) after = after.map((text, k) => (k === word ? `(${text} ^ (mx << ${shift}))` : text))
    }
    return `{ ${before.join(' ')} ${this.#emit(after, asleep)} }`
  }

  #emit(words: readonly string[], asleep: readonly string[]): string {
    return emitText(this.#layout, words, asleep)
  }
}
