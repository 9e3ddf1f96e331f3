import type { Features } from './features.ts'
import { slot } from './heap.ts'
import type { Layout } from './layout.ts'
import { entryHead, fieldWords, netWords, range } from './macros.ts'
import type { Regions } from './regions.ts'
import { removes, rowOf, type SleepPlan, sleepPlan } from './sleep.ts'

/**
 * Generates the sleep set code of `expand`. For message word `k`, `zd${k}` holds the deliveries that are asleep or already explored,
 * and `zl${k}` the losses. `zo` holds the nodes whose spontaneous actions are. Without sleep sets it generates nothing.
 */
export class SleepText {
  readonly on: boolean
  readonly #layout: Layout
  readonly #features: Features
  readonly #regions: Regions
  readonly #plan: SleepPlan
  readonly #net: readonly number[]
  readonly #removes: boolean
  readonly #sentAt: number

  constructor(layout: Layout, features: Features, regions: Regions) {
    this.on = layout.asleep > 0
    this.#layout = layout
    this.#features = features
    this.#regions = regions
    this.#plan = sleepPlan(layout, features)
    this.#net = netWords(layout)
    this.#removes = removes(features)
    this.#sentAt = entryHead + fieldWords(layout).length
  }

  /** Loads the sleep set of the current state. `ps${k}` holds the messages that any cached step from its local states sends. */
  begin(): string {
    if (!this.on) return ''
    const { deliveries, losses, own, words } = this.#plan
    const { nodes } = this.#features
    const address = sleepAddressText('zp', 'parent', words)
    const loads = this.#net.map((k, x) => {
      const lost = losses[x] === undefined ? '' : `let zl${k} = H[zp + ${losses[x]}];`
      return `let zd${k} = H[zp + ${deliveries[x]}] & ${this.#layout.net?.[k]}; ${lost}`
    })
    const sent = this.#net.map((k, x) => {
      const all = range(nodes).map(i => `H[H[${this.#regions.sends[i]}] + l${i} * ${this.#net.length} + ${x}]`)
      return this.#removes ? `let ps${k} = ${all.join(' | ')};` : ''
    })
    return `${address} ${loads.join(' ')} let zo = H[zp + ${own.word}] >>> ${own.shift} & ${2 ** nodes - 1}; ${sent.join(' ')}`
  }

  /** Counts the sleeping actions among the messages `b` of a word, and removes from `b` the messages with no action left. */
  skip(k: number, duplicate: ((into: string, then: string) => string) | undefined): string {
    if (!this.on) return ''
    const { noOp } = this.#regions
    const x = this.#net.indexOf(k)
    const idle = range(this.#features.nodes).map(i => `H[H[${noOp[i]}] + l${i} * ${this.#net.length} + ${x}]`)
    const kept = duplicate
      ? `still = still & ~(${idle.join(' | ')}); if (still != 0) { ${duplicate('sd', 'skipped = skipped + ones(still);')} }`
      : ''
    const rest = this.#features.losesAll
      ? `skipped = skipped + ones(zl${k} & b); b = b & ~(zd${k} & zl${k});`
      : this.#features.lossy
        ? ''
        : `b = b & ~zd${k};`
    return `let still = zd${k} & b; skipped = skipped + ones(still); ${kept} ${rest}`
  }

  /** Copies `zd…` and `zo` to `cd…` and `co`, without the actions that could resend the message `bit` of word `k`. */
  resent(k: number): string {
    if (!this.on) return ''
    const copies = `${this.#net.map(one => `let cd${one} = zd${one};`).join(' ')} let co = zo;`
    if (!this.#removes) return copies
    const { senders } = rowOf(this.#layout, this.#features)
    const n = this.#net.length
    const less = this.#net.map((one, x) => `cd${one} = cd${one} & ~H[r + ${x}];`)
    return `${copies}
      if ((bit & ps${k}) != 0) {
        let sender = H[H[${this.#regions.senders}] + t];
        let r = H[rows + sender] + ${senders} + t * ${n};
        ${less.join(' ')} co = co & ~(1 << sender);
      }`
  }

  /** Runs `then` unless the action `bit` is in `set`, and afterwards adds it to the set if `tried` holds. */
  unless(set: string, bit: string, then: string, tried = '1'): string {
    if (!this.on) return then
    return `if ((${set} & ${bit}) == 0) { ${then} if (${tried}) { ${set} = ${set} | ${bit}; } }`
  }

  /** Generates the sleep set of the successor by a delivery whose entry is `at`. */
  delivered(k: number): string[] {
    if (!this.on) return []
    const n = this.#net.length
    const { commuting } = rowOf(this.#layout, this.#features)
    const kept = (x: number) =>
      `(~H[H[${this.#regions.inboxMask}] + to * ${n} + ${x}] | H[row + ${commuting} + t * ${n} + ${x}])`
    return this.#set(
      (one, x) => `cd${one} & ${kept(x)}${this.#unsent(x)}`,
      (one, x) => `zl${one}${this.#unsent(x)}${one === k ? ' & ~bit' : ''}`,
      'co & ~(1 << to)',
    )
  }

  lost(k: number): string[] {
    if (!this.on) return []
    const except = (one: number) => (one === k ? ' & ~bit' : '')
    return this.#set(
      one => `cd${one}${except(one)}`,
      one => `zl${one}${except(one)}`,
      'co',
    )
  }

  /** Generates the sleep set of the successor by a spontaneous action of a node. */
  spontaneous(node: string): string[] {
    if (!this.on) return []
    const n = this.#net.length
    return this.#set(
      (one, x) => `zd${one} & ~H[H[${this.#regions.inboxMask}] + ${node} * ${n} + ${x}]${this.#unsent(x)}`,
      (one, x) => `zl${one}${this.#unsent(x)}`,
      `zo & ~(1 << ${node})`,
    )
  }

  #unsent(x: number): string {
    return this.#removes ? ` & ~H[at + ${this.#sentAt + x}]` : ''
  }

  #set(
    delivery: (word: number, x: number) => string,
    loss: (word: number, x: number) => string,
    own: string,
  ): string[] {
    const { losses, own: at, words } = this.#plan
    const set = this.#net.map((one, x) => delivery(one, x))
    if (losses.length > 0) set.push(...this.#net.map((one, x) => loss(one, x)))
    const nodes = at.shift === 0 ? `(${own})` : `(${own}) << ${at.shift}`
    return range(words).map(word =>
      word !== at.word ? `${set[word]}` : set[word] ? `(${set[word]}) | ${nodes}` : nodes,
    )
  }
}

/** Declares a local with the address of a state's sleep set in the ring buffer. */
export function sleepAddressText(name: string, index: string, words: number): string {
  return `
    let ${name} = ${index} - H[${slot.sleepFrom}];
    ${name} = ${name} - H[${slot.sleepCapacity}] * (${name} >= H[${slot.sleepCapacity}]);
    ${name} = H[${slot.sleepBase}] + ${name} * ${words};`
}
