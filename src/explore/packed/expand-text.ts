import { budgetIndex } from '../state/parts.ts'
import type { Features } from './features.ts'
import { privateOffset, slot } from './heap.ts'
import type { Layout } from './layout.ts'
import { fieldText, flag, meText, missing, netWords, noEntry, noteFnText, postponeText, range } from './macros.ts'
import type { Regions } from './regions.ts'
import { rowOf } from './sleep.ts'
import { SleepText } from './sleep-text.ts'
import { type Effect, StepText } from './step-text.ts'

/**
 * Generates `expand(next, end)`, which writes the successors of the states in that range of `Regions.todo` to the worker's buffer. It
 * returns the position at which it stopped, which is before `end` only if the buffer is full. An enabled action costs one cache lookup,
 * a few integer operations and a hash. A cache miss is recorded with `missing`, and postpones its state to the next pass.
 */
export function expandText(layout: Layout, features: Features, regions: Regions): string {
  return new ExpandText(layout, features, regions).text()
}

class ExpandText {
  readonly #layout: Layout
  readonly #features: Features
  readonly #regions: Regions
  readonly #step: StepText
  readonly #sleep: SleepText
  readonly #netWords: number[]
  /** Whether to track messages that `await` defers. They do not count as deliverable when a timer would fire early. */
  readonly #notesWaiting: boolean

  constructor(layout: Layout, features: Features, regions: Regions) {
    this.#layout = layout
    this.#features = features
    this.#regions = regions
    this.#step = new StepText(layout, features, regions)
    this.#sleep = new SleepText(layout, features, regions)
    this.#netWords = netWords(layout)
    this.#notesWaiting = features.awaits && features.early
  }

  text(): string {
    const { words } = this.#layout
    const { nodes, links } = this.#features
    const own = privateOffset
    return `
${noteFnText('missing', own.missing, this.#regions.missing[0] as number)}
${noteFnText('note', own.events, this.#regions.events[0] as number)}
fn expand(next, end) {
  ${meText}
  let bn = H[me + ${own.filled}]; let stop = H[me + ${own.stop}]; let skipped = H[me + ${own.skipped}];
  ${this.#bases()}
  while (next < end && bn < stop) {
    let parent = H[H[${this.#regions.todo}] + next];
    let start = bn; let skippedBefore = skipped;
    let eventsBefore = H[me + ${own.events}]; let missesBefore = H[me + ${own.missing}];
    let from = H[${slot.log}] + parent * ${words + 1};
    if (H[from + ${words}] >= 0) {
      ${range(words)
        .map(k => `let w${k} = H[from + ${k}];`)
        .join(' ')}
      let s = ${fieldText(this.#layout, this.#regions.surroundingsAt, 'w')};
      let m = ${fieldText(this.#layout, this.#regions.monitorAt, 'w')};
      ${range(nodes)
        .map(i => `let l${i} = ${fieldText(this.#layout, i, 'w')};`)
        .join(' ')}
      ${this.#connectivity()}
      ${this.#sleep.begin()}
      ${links ? (this.#layout.net ? this.#messages() : this.#inboxes()) : ''}
      ${this.#allSpontaneous()}
      ${this.#features.splits || this.#features.pauses ? this.#network() : ''}
      if (H[me + ${own.missing}] != missesBefore) { ${postponeText(this.#layout, this.#regions.todo)} }
    }
    next = next + 1;
  }
  H[me + ${own.filled}] = bn; H[me + ${own.skipped}] = skipped;
  return next;
}`
  }

  #bases(): string {
    const { entries, lists, spend, shapes, reach, paused } = this.#regions
    const [recent, rows] = [`${this.#regions.recent[0]} + worker`, `${this.#regions.rows[0]} + worker`]
    const names = { entries, lists, spend, shapes, reach, paused, recent, rows }
    return Object.entries(names)
      .map(([name, region]) => `let ${name} = H[${region}];`)
      .join(' ')
  }

  /** Declares `shape` and, per node, `up…`. With message bits, `ok…` masks deliverable messages and `up…` those to live nodes. */
  #connectivity(): string {
    const { splits, crashes, nodes, links, pauses } = this.#features
    const { inboxMask, up } = this.#regions
    const stopped = pauses
      ? `let pm = H[paused + s]; if (pm == 0) { missing(${missing.paused}, s, 0, 0); pm = 1; } pm = pm - 1;`
      : ''
    const network = splits
      ? `let shape = H[shapes + s];
         if (shape == 0) { missing(${missing.shape}, s, 0, 0); shape = 1; } shape = shape - 1;`
      : ''
    const shape = `${stopped} ${network}`
    if (!links || !this.#layout.net) return shape + (crashes ? this.#ups() : '')
    const n = this.#netWords.length
    const deliverable = this.#netWords.map((k, x) => {
      const reached = splits ? `H[reach + shape * ${n * (nodes + 1)} + ${x}]` : `${this.#layout.net?.[k]}`
      const sleep = range(nodes).map(i => `(H[H[${inboxMask}] + ${i * n + x}] & -(pm >>> ${i} & 1))`)
      return `let ok${k} = ${reached}${pauses ? ` & ~(${sleep.join(' | ')})` : ''};`
    })
    const sendable = this.#netWords.map((k, x) => {
      if (!crashes) return ''
      const downs = range(nodes).map(i => `(H[H[${inboxMask}] + ${i * n + x}] & (H[H[${up[i]}] + l${i}] - 1))`)
      return `let up${k} = ~(${downs.join(' | ')});`
    })
    return `${shape} ${deliverable.join(' ')} ${sendable.join(' ')}`
  }

  #ups(): string {
    const { up } = this.#regions
    return range(this.#features.nodes)
      .map(i => `let up${i} = H[H[${up[i]}] + l${i}];`)
      .join(' ')
  }

  /** Generates deliveries and losses for message bits. A message's number `t` is its bit position in the state. */
  #messages(): string {
    const { memo, destinations } = this.#regions
    const { nodes } = this.#features
    const lost = this.#step.spend(budgetIndex.lossy, this.#features.lossy)
    const stride = rowOf(this.#layout, this.#features).words
    const duplicate = this.#step.spend(budgetIndex.duplicating, this.#features.duplicates)
    const rowsText = range(nodes)
      .map(i => `H[rows + ${i}] = H[${memo[i]}] + l${i} * ${stride};`)
      .join(' ')
    const loops = this.#netWords.map(k => {
      const without = this.#step.words(k, `(w${k} ^ bit)`)
      const taken = this.#features.consumes ? without : this.#step.words()
      const sleep = this.#sleep.delivered(k)
      const delivery = `
          let to = H[H[${destinations}] + t]; let row = H[rows + to];
          let e = H[row + t];
          if (e == 0) {
            missing(${missing.delivery}, parent, to, t); e = -1;
          }
          ${this.#notesWaiting ? `if (e == ${noEntry.waits}) { waiting${k} = waiting${k} | bit; }` : ''}
          if (e > 0) {
            let at = entries + e;
            ${this.#delivery(taken, this.#step.words(), 'to', sleep)}
            ${this.#sleep.on ? `tried = zero(flags & ${flag.stop});` : ''}
          }`
      const loss = lost?.('sl', this.#step.emitWith(without, 'sl', this.#sleep.lost(k)))
      return `
      ${this.#notesWaiting ? `let waiting${k} = 0;` : ''}
      {
      let b = w${k} & ${this.#layout.net?.[k]}${this.#withoutNoOps(k)};
      ${this.#sleep.skip(k, duplicate)}
      while (b != 0) {
        let bit = b & -b; b = b ^ bit;
        let t = ctz(bit) + ${k * 32};
        ${this.#sleep.resent(k)}
        ${this.#features.splits || this.#features.pauses ? `if ((bit & ok${k}) != 0) {` : '{'}
          ${this.#sleep.on ? 'let tried = 0;' : ''}
          ${this.#sleep.unless(`zd${k}`, 'bit', delivery, 'tried')}
        }
        ${loss ? (this.#features.losesAll ? this.#sleep.unless(`zl${k}`, 'bit', loss) : `{ ${loss} }`) : ''}
      }
      }`
    })
    return `${rowsText} ${loops.join('\n')}`
  }

  /** Masks out messages that are never removed and that do not change their receiver in its current state. */
  #withoutNoOps(k: number): string {
    if (this.#features.consumes || this.#features.lossy) return ''
    const { noOp } = this.#regions
    const n = this.#netWords.length
    const x = this.#netWords.indexOf(k)
    const masks = range(this.#features.nodes).map(i => `H[H[${noOp[i]}] + l${i} * ${n} + ${x}]`)
    return ` & ~(${masks.join(' | ')})`
  }

  /** Generates deliveries and losses for interned inboxes. Each choice is a triple: input, sender, inbox without the input. */
  #inboxes(): string {
    const { choices } = this.#regions
    const { nodes, splits } = this.#features
    const inboxAt = (j: number) => fieldText(this.#layout, this.#regions.inboxAt + j, 'w')
    const lost = this.#step.spend(budgetIndex.lossy, this.#features.lossy)
    const loops = range(nodes).map(j => {
      const without = this.#step.field(this.#step.words(), this.#regions.inboxAt + j, `i${j}`, 'less')
      const inboxes = (own: string) => range(nodes).map(k => (k === j ? own : `i${k}`))
      const reached = splits ? [`H[reach + shape * ${nodes * nodes} + sender * ${nodes} + ${j}] != 0`] : []
      const awake = this.#features.pauses ? [`(pm >>> ${j} & 1) == 0`] : []
      const conditions = [...reached, ...awake]
      const arrives = conditions.length > 0 ? `if (${conditions.join(' && ')}) {` : '{'
      return `
      if (i${j} != 0) {
        let c = H[H[${choices[j]}] + i${j}];
        if (c == 0) { missing(${missing.choices}, ${j}, i${j}, 0); }
        let left = H[lists + c]; c = c + 1;
        while (left > 0) {
          left = left - 1;
          let input = H[lists + c]; let sender = H[lists + c + 1]; let less = H[lists + c + 2];
          ${arrives}
            let e = ${this.#memo(j)};
            ${this.#notesWaiting ? `if (e != ${noEntry.waits}) { busy = 1; }` : 'busy = 1;'}
            if (e == 0) { missing(${missing.delivery}, parent, ${j}, input); }
            if (e > 0) {
              let at = entries + e;
              ${this.#delivery(
                this.#features.consumes ? without : this.#step.words(),
                this.#step.words(),
                `${j}`,
                [],
                inboxes(this.#features.consumes ? 'less' : `i${j}`),
                inboxes(`i${j}`),
              )}
            }
          }
          ${lost ? `{ ${lost('sl', this.#step.emitWith(without, 'sl', []))} }` : ''}
          c = c + 3;
        }
      }`
    })
    return `let busy = 0; ${range(nodes)
      .map(j => `let i${j} = ${inboxAt(j)};`)
      .join(' ')} ${loops.join('\n')}`
  }

  #memo(j: number): string {
    const { memo, denseBits } = this.#regions
    const bits = denseBits[j] ?? -1
    return bits >= 0 ? `H[H[${memo[j]}] + (l${j} << ${bits}) + input]` : `find(${memo[j]}, l${j}, input)`
  }

  /** Generates the successors of one delivery: the plain one, one that keeps a duplicate, and a crash during the step. */
  #delivery(
    taken: readonly string[],
    kept: readonly string[],
    node: string,
    sleep: readonly string[],
    inboxes?: readonly string[],
    keptInboxes?: readonly string[],
  ): string {
    const accepts = this.#step.accepts(node)
    const effect = (words: readonly string[], surroundings: string, of?: readonly string[]): string =>
      this.#step.apply({ words, entry: 'at', surroundings, accepts, asleep: sleep, ...(of && { inboxes: of }) })
    const duplicate = this.#step.spend(budgetIndex.duplicating, this.#features.duplicates)
    const dup = duplicate
      ? duplicate(
          'sd',
          `if ((flags & ${flag.stop}) != 0) { note(parent, 1, at - entries, 0); } else { ${effect(kept, 'sd', keptInboxes)} }`,
        )
      : ''
    return `
      let flags = H[at];
      if ((flags & ${flag.stop}) != 0) { note(parent, 1, at - entries, 0); }
      else { ${effect(taken, 's', inboxes)} }
      ${dup ? `if ((flags & ${flag.idle}) == 0) { ${dup} }` : ''}
      ${this.#torn(node, keptInboxes)}`
  }

  /** Generates the successor for a crash during a step, which has its own entry. */
  #torn(node: string, inboxes: readonly string[] | undefined): string {
    const spend = this.#step.spend(budgetIndex.crashes, this.#features.crashes)
    if (!spend) return ''
    const effect: Effect = {
      words: this.#step.words(),
      entry: 'torn',
      surroundings: 'st',
      accepts: () => undefined,
      asleep: [],
      ...(inboxes && { inboxes }),
    }
    return `
      let torn = H[at + 2];
      if (torn != 0) { torn = torn + entries; ${spend('st', this.#step.apply(this.#step.cleared(effect, node)))} }`
  }

  /** Generates the spontaneous actions of all nodes: timers, operator commands, crashes and restarts. */
  #allSpontaneous(): string {
    const { nodes, links } = this.#features
    const { own } = this.#regions
    if (links && !this.#layout.net)
      return range(nodes)
        .map(i => `{ let p = H[H[${own[i]}] + l${i}]; ${this.#awake(`${i}`, this.#spontaneous(`${i}`, `l${i}`))} }`)
        .join('\n')
    const at = (i: number) => `H[rows + ${nodes + i}] = H[${own[i]}] + l${i};`
    if (this.#sleep.on && !this.#regions.hasBudgets) {
      // Sleeping actions are counted for all nodes at once. Without budgets, a list's length is its number of enabled actions.
      const count = range(nodes).map(i => `(H[lists + H[H[${own[i]}] + l${i}]] & -(zo >>> ${i} & 1))`)
      return `
      ${range(nodes).map(at).join(' ')}
      skipped = skipped + (${count.join(' + ')});
      let todo = ~zo & ${2 ** nodes - 1};
      while (todo != 0) {
        let node = ctz(todo); todo = todo & (todo - 1);
        let row = H[rows + ${nodes} + node];
        let p = H[row];
        ${this.#spontaneous('node', undefined)}
      }`
    }
    return `
      ${range(nodes).map(at).join(' ')}
      let node = 0;
      while (node < ${nodes}) {
        let row = H[rows + ${nodes} + node];
        let p = H[row];
        ${this.#awake('node', this.#spontaneous('node', undefined))}
        node = node + 1;
      }`
  }

  /** Runs `body` unless the node is paused. */
  #awake(node: string, body: string): string {
    return this.#features.pauses ? `if ((pm >>> ${node} & 1) == 0) { ${body} }` : body
  }

  /** Generates the loop over a node's list of spontaneous actions. `StepCache` describes the items of the list. */
  #spontaneous(node: string, local: string | undefined): string {
    const { links, crashes, early, firstTimerBudget } = this.#features
    const isTimer = (code: string): string =>
      `(${code} == ${budgetIndex.early + 1}${firstTimerBudget === undefined ? '' : ` || ${code} > ${firstTimerBudget}`})`
    const inboxes = links && !this.#layout.net ? range(this.#features.nodes).map(k => `i${k}`) : undefined
    const free = !this.#regions.hasBudgets
    const effect: Effect = {
      words: this.#step.words(),
      entry: 'at',
      surroundings: free ? 's' : 'so',
      accepts: this.#step.accepts(node),
      asleep: this.#sleep.spontaneous(node),
      ...(inboxes && { inboxes }),
    }
    const spend = (code: string, into: string) => `
      ${early ? `if (${isTimer(code)} && ${this.#idle()}) { ${code} = 0; }` : ''}
      if (${code} > 0) {
        ${into} = H[spend + s * ${this.#regions.budgets} + ${code} - 1];
        if (${into} == 0) { missing(${missing.spend}, s, ${code} - 1, 0); ${into} = 1; }
        ${into} = ${into} - 2;
      }`
    const applied = crashes
      ? `if ((H[at] & ${flag.clear}) != 0) { ${this.#step.apply(this.#step.cleared(effect, node))} } else { ${this.#step.apply(effect)} }`
      : this.#step.apply(effect)
    const sleep = this.#sleep.on
    const taken = `
      let at = H[lists + p + 2];
      if (at == 0) { missing(${missing.item}, parent, ${node}, H[lists + p + 3]); }
      if (at > 0) {
        at = at + entries;
        if ((H[at] & ${flag.stop}) != 0) { note(parent, 1, at - entries, 0);${sleep ? ' tried = 0;' : ''} }
        else { ${sleep && !free ? `if (os != 0) { skipped = skipped + 1; } else { ${applied} }` : applied} }
      }`
    const budgeted = `
      let asked = H[lists + p]; let spent = H[lists + p + 1];
      let sa = s; let so = s;
      ${spend('asked', 'sa')}
      if (sa >= 0) {
        ${spend('spent', 'so')}
        if (so >= 0) { ${taken} }
      }`
    return `
      if (p == 0) { missing(${missing.own}, ${node}, ${local ?? `row - H[${this.#regions.own[0]} + ${node}]`}, 0); }
      let left = H[lists + p]; p = p + 1;
      ${sleep && !free ? `let os = zo >>> ${node} & 1;` : ''} ${sleep ? 'let tried = 1;' : ''}
      while (left > 0) {
        left = left - 1;
        ${free ? taken : budgeted}
        p = p + 4;
      }
      ${sleep ? `zo = zo | (tried << ${node});` : ''}`
  }

  /** Generates the condition that no message is deliverable. The delivery loops have set `busy` and `waiting…`. */
  #idle(): string {
    const { links, splits, pauses } = this.#features
    if (!links) return '1'
    if (this.#layout.net) {
      const ready = (k: number) => (this.#notesWaiting ? `(w${k} ^ waiting${k})` : `w${k}`)
      const any = this.#netWords.map(k => `(${ready(k)} & ${splits || pauses ? `ok${k}` : this.#layout.net?.[k]})`)
      return any.length === 0 ? '1' : `(${any.join(' | ')}) == 0`
    }
    return 'busy == 0'
  }

  /** Generates partitions, cuts, pauses and their ends, which change only the surroundings. */
  #network(): string {
    const { changes } = this.#regions
    return `
      {
        let p = H[H[${changes}] + s];
        if (p == 0) { missing(${missing.changes}, s, 0, 0); }
        let left = H[lists + p]; p = p + 1;
        while (left > 0) {
          left = left - 1;
          let sn = H[lists + p]; p = p + 1;
          ${this.#step.emitWith(this.#step.words(), 'sn', [])}
        }
      }`
  }
}
