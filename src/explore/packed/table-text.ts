import { firstPrivate, privateOffset, privateSlots, privateStride, slot } from './heap.ts'
import type { Layout } from './layout.ts'
import { hashText, logWords, meText, ownerText, range, recordWords } from './macros.ts'
import { sleepAddressText } from './sleep-text.ts'

/** States of up to this many words are stored in the table itself. For wider ones it stores a log index and a hash tag. */
const inlineWords = 2
/** The number of buckets that are prefetched before the first of them is searched. */
const prefetchCount = 512
/** A bucket takes at most half a cache line. Its cells are compared together, without a branch for each. */
const bucketCells = { inline: 4, indexed: 8 } as const
/** The number of words in one SIMD comparison. An inline bucket stores the first words of its states, then the second ones. */
const simdWords = 4

export function isInline(layout: Layout): boolean {
  return layout.words <= inlineWords
}
/** Returns the size of a bucket in words, and the number of states that it holds. */
export function bucketOf(layout: Layout): { words: number; cells: number } {
  const cells = isInline(layout) ? bucketCells.inline : bucketCells.indexed
  return { words: isInline(layout) ? cells * layout.words : cells, cells }
}

/**
 * Generates the kernels of the visited set. Each state belongs to one owner by its hash, and all owners run the same code. The bucket
 * index is the hash's high bits times a small factor, so the table's size is within an eighth of what is needed. A full bucket
 * overflows into its neighbour in the cache line, then into later lines. Buckets are prefetched to overlap cache misses.
 *
 * - With one owner, `insert(from, to)` appends the new states among the buffered successors to the log, in order.
 * - With several, `distribute()` lists the records of the worker's buffer by their owners.
 *   `insert()` looks up the owner's successors from all buffers, in order, and sets a mark bit for each new one.
 *   `append(count, to)` then copies the marked records of the worker's own buffer to that range of the log.
 * - `rebuild(from, to)` inserts states from the log into a table that contains none of them.
 */
export function tableText(layout: Layout, owners: number): string {
  const table = new TableText(layout, owners)
  return [
    owners === 1 ? table.insert() : `${table.distribute()} ${table.insertOwn()} ${table.append()}`,
    table.rebuild(),
  ].join('\n')
}

/** Generates `hash(at)`, which fills in the hash of a buffered state. */
export function hashFnText({ words }: Layout): string {
  return `
fn hash(at) {
  ${hashText(k => `H[at + ${k}]`, words)}
  H[at + ${words}] = h;
  return h;
}`
}

class TableText {
  readonly #layout: Layout
  readonly #inline: boolean
  readonly #bucket: { words: number; cells: number }
  readonly #log: number
  readonly #owners: number

  constructor(layout: Layout, owners: number) {
    this.#layout = layout
    this.#owners = owners
    this.#inline = isInline(layout)
    this.#bucket = bucketOf(layout)
    this.#log = logWords(layout)
  }

  insert(): string {
    const { words: w } = this.#layout
    const record = recordWords(this.#layout)
    const copy = range(w).map(k => `H[end + ${k}] = v${k};`)
    return `
fn insert(from, to) {
  ${this.#head()}
  let sum = 0; let i = from;
  let count = H[${slot.count}]; let end = L + count * ${this.#log};
  ${this.#sleepCursor()}
  while (i < to) {
    let stop = i + ${prefetchCount * record}; if (stop > to) { stop = to; }
    let j = i;
    while (j < stop) { sum = sum ^ H[T + ((H[j + ${w}] >>> 4) * factor >>> shift) * ${this.#bucket.words}]; j = j + ${record}; }
    while (i < stop) {
    ${this.#load('i')} let h = H[i + ${w}];
    ${this.#bucketAt()}
    let known = ${this.#found()};
    ${this.#overflow('known == 0 && ', `known = ${this.#found()};`)}
    if (known == 0) {
      ${this.#store('count + 1')}
      ${copy.join(' ')} H[end + ${w}] = H[i + ${w + 1}] + 1;
      ${this.#copySleepSet()}
      end = end + ${this.#log}; count = count + 1;
    }
    i = i + ${record};
    }
  }
  H[${privateSlots(0).sink}] = sum;
  H[${slot.count}] = count;
  return count;
}
${this.#inline ? '' : this.#probe()}`
  }

  distribute(): string {
    const own = privateOffset
    const begin = range(this.#owners).map(o => `H[ends + ${o}] = H[me + ${own.lists}] + ${o} * H[${slot.listed}];`)
    return `
fn distribute() {
  ${meText}
  let ends = me + ${own.ends}; ${begin.join(' ')}
  let i = H[me + ${own.buffer}]; let filled = H[me + ${own.filled}];
  while (i < filled) {
    let end = ends + ${ownerText(`H[i + ${this.#layout.words}]`, this.#owners)};
    let place = H[end]; H[place] = i; H[end] = place + 1;
    i = i + ${recordWords(this.#layout)};
  }
  return 0;
}`
  }

  /** The buffers are contiguous, so each record has a number. An indexed table stores it until the state has its log index. */
  insertOwn(): string {
    const { words: w } = this.#layout
    const record = recordWords(this.#layout)
    const own = privateOffset
    return `
fn insert() {
  ${this.#head()}
  let sum = 0; let all = 0; let from = 0;
  let count = H[${slot.count}]; let first = H[${privateSlots(0).buffer}]; let marks = H[me + ${own.marks}];
  while (from < ${this.#owners}) {
  let other = ${firstPrivate} + from * ${privateStride};
  let mine = H[other + ${own.lists}] + worker * H[${slot.listed}]; let end = H[other + ${own.ends} + worker]; let added = 0;
  while (mine < end) {
    let stop = mine + ${prefetchCount}; if (stop > end) { stop = end; }
    let j = mine;
    while (j < stop) { sum = sum ^ H[T + ((H[H[j] + ${w}] >>> 4) * factor >>> shift) * ${this.#bucket.words}]; j = j + 1; }
    while (mine < stop) {
      let i = H[mine]; mine = mine + 1;
      ${this.#load('i')} let h = H[i + ${w}];
      ${this.#bucketAt()}
      let known = ${this.#found()};
      ${this.#overflow('known == 0 && ', `known = ${this.#found()};`)}
      if (known == 0) {
        let n = ${divideText('i - first', record)};
        ${this.#store('n + count + 1')}
        let k = marks + (n >>> 5); H[k] = H[k] | 1 << n; added = added + 1;
        ${this.#inline ? '' : `H[i + ${w}] = at;`}
      }
    }
  }
  H[me + ${own.added} + from] = added; all = all + added; from = from + 1;
  }
  H[me + ${own.sink}] = sum;
  H[${slot.owned} + worker] = H[${slot.owned} + worker] + all;
  return all;
}
${this.#inline ? '' : this.#probe()}`
  }

  /**
   * For an indexed table, a new record holds the address of its cell in place of its hash. The cells get their log indices in a second
   * loop, whose independent memory accesses overlap. The worker's lists are free by now, and hold the addresses meanwhile.
   */
  append(): string {
    const { words: w } = this.#layout
    const record = recordWords(this.#layout)
    const { buffer, lists } = privateOffset
    const owners = range(this.#owners)
    const marks = owners.map(o => `let b${o} = H[${privateSlots(o).marks}] + first;`)
    const copy = range(w).map(k => `H[end + ${k}] = H[i + ${k}];`)
    const saveCell = this.#inline ? '' : `H[place] = H[i + ${w}]; place = place + 1;`
    const patchCells = `
      let low = (1 << H[${slot.indexBits}]) - 1; let all = place; place = H[me + ${lists}];
      while (place < all) { let at = H[place]; begin = begin + 1; H[at] = (H[at] & ~low) | begin; place = place + 1; }`
    return `
fn append(count, to) {
  ${meText}
  let first = worker * H[${slot.listed}] >>> 5; ${marks.join(' ')}
  let group = H[me + ${buffer}]; let end = H[${slot.log}] + count * ${this.#log};
  let place = H[me + ${lists}]; let begin = count;
  ${this.#sleepCursor()}
  while (count < to) {
    let m = ${owners.map(o => `H[b${o}]`).join(' | ')};
    ${owners.map(o => `H[b${o}] = 0; b${o} = b${o} + 1;`).join(' ')}
    while (m != 0) {
      let i = group + ctz(m) * ${record}; m = m & (m - 1);
      ${copy.join(' ')} H[end + ${w}] = H[i + ${w + 1}] + 1;
      ${saveCell} ${this.#copySleepSet()}
      count = count + 1; end = end + ${this.#log};
    }
    group = group + ${32 * record};
  }
  ${this.#inline ? '' : patchCells}
  return count;
}`
  }

  rebuild(): string {
    const several = this.#owners > 1
    return `
fn rebuild(from, to) {
  ${this.#head()}
  let count = from; let end = L + from * ${this.#log}; let own = 0; let fetched = from; let sum = 0;
  while (count < to) {
    if (count == fetched) {
      while (fetched < to && fetched < count + ${prefetchCount}) {
        let ahead = L + fetched * ${this.#log}; fetched = fetched + 1;
        ${hashText(k => `H[ahead + ${k}]`, this.#layout.words)}
        ${several ? `h = h & -zero(${ownerText('h', this.#owners)} ^ worker);` : ''}
        sum = sum ^ H[T + ((h >>> 4) * factor >>> shift) * ${this.#bucket.words}];
      }
    }
    ${this.#load('end')} ${hashText(k => `v${k}`, this.#layout.words)}
    if (${several ? `${ownerText('h', this.#owners)} == worker` : '1'}) {
      ${this.#bucketAt()}
      ${this.#overflow('', '')}
      ${this.#store('count + 1')}
      own = own + 1;
    }
    end = end + ${this.#log}; count = count + 1;
  }
  H[${slot.owned}${several ? ' + worker' : ''}] = own;
  H[${several ? `me + ${privateOffset.sink}` : privateSlots(0).sink}] = sum;
  return 0;
}`
  }

  #sleepCursor(): string {
    const { asleep } = this.#layout
    if (asleep === 0) return ''
    return `${sleepAddressText('zp', 'count', asleep)} let zsize = H[${slot.sleepCapacity}] * ${asleep}; let zend = H[${slot.sleepBase}] + zsize;`
  }

  /** Copies the sleep set of a new state to the ring buffer. */
  #copySleepSet(): string {
    const { asleep, words } = this.#layout
    if (asleep === 0) return ''
    const copy = range(asleep).map(k => `H[zp + ${k}] = H[i + ${words + 2 + k}];`)
    return `${copy.join(' ')} zp = zp + ${asleep}; zp = zp - zsize * (zp == zend);`
  }

  #head(): string {
    const several = this.#owners > 1
    return `
    ${several ? meText : ''}
    let T = H[${slot.table}]${several ? ` + worker * H[${slot.capacity}] * ${this.#bucket.words}` : ''}; let factor = H[${slot.factor}]; let shift = H[${slot.shift}]; let L = H[${slot.log}];
    let size = H[${slot.capacity}] * ${this.#bucket.words}; let last = T + size - 1;
    let indexBits = H[${slot.indexBits}]; let low = (1 << indexBits) - 1;`
  }

  #load(from: string): string {
    return range(this.#layout.words)
      .map(k => `let v${k} = H[${from} + ${k}];`)
      .join(' ')
  }

  #bucketAt(): string {
    const tag = this.#inline ? '' : 'let tag = h << indexBits;'
    return `let at = T + ((h >>> 4) * factor >>> shift) * ${this.#bucket.words}; ${tag}`
  }

  /**
   * Generates the probe loop: while `condition` holds and the bucket is full, move on and run `lookup`. It alternates between the
   * other bucket of the cache line and a bucket of the next line, so it visits every bucket.
   */
  #overflow(condition: string, lookup: string): string {
    const { cells, words } = this.#bucket
    return `let other = 1;
    while (${condition}H[at + ${cells - 1}] != 0) {
      if (other) { at = T + ((at - T) ^ ${words}); } else { at = at + ${2 * words}; at = at - size * (at > last); }
      other = 1 - other;
      ${lookup}
    }`
  }

  /** Generates the test whether the bucket holds the state. An indexed table compares only the states with a matching tag. */
  #found(): string {
    const { words } = this.#layout
    if (!this.#inline)
      return this.#owners === 1 ? 'probe(at, tag, low, L, i)' : 'probe(at, tag, low, L, i, count, first)'
    return `among4(at, ${range(words)
      .map(k => `v${k}`)
      .join(', ')})`
  }

  #probe(): string {
    const { words } = this.#layout
    const tags = [0, simdWords].map(p => `like4(at + ${p}, ~low, tag) << ${p}`)
    const same = range(words).map(k => `(H[o + ${k}] ^ H[i + ${k}])`)
    const several = this.#owners > 1
    const where = several
      ? `let o = L + (x - 1) * ${this.#log}; if (x > count) { o = first + (x - 1 - count) * ${recordWords(this.#layout)}; }`
      : `let o = L + (x - 1) * ${this.#log};`
    return `
fn probe(at, tag, low, L, i${several ? ', count, first' : ''}) {
  let m = ${tags.join(' | ')};
  while (m != 0) {
    let x = H[at + ctz(m)] & low;
    if (x != 0) {
      ${where}
      if ((${same.join(' | ')}) == 0) { return 1; }
    }
    m = m & (m - 1);
  }
  return 0;
}`
  }

  /** Stores the state in the first free cell of a bucket that is not full. An indexed table stores `index`, which starts at 1. */
  #store(index: string): string {
    const before = [0, 1, 2].map(k => `zero(H[at + ${k}])`)
    const free = this.#inline
      ? `3 - (${before.join(' + ')})`
      : `ctz(${[0, simdWords].map(p => `like4(at + ${p}, -1, 0) << ${p}`).join(' | ')})`
    const store = this.#inline
      ? range(this.#layout.words).map(k => `H[at + ${k * simdWords}] = v${k};`)
      : [`H[at] = tag | (${index});`]
    return `at = at + ${free}; ${store.join(' ')}`
  }
}

/** Generates the division of an offset by the record size as a shift and a multiplication, exact up to 2^31. */
function divideText(words: string, record: number): string {
  const twos = Math.log2(record & -record)
  const odd = record >>> twos
  // Newton's iteration gives the inverse of an odd number modulo 2^32. The division is exact since the dividend is a multiple.
  let inverse = odd
  for (let i = 0; i < 5; i++) inverse = Math.imul(inverse, 2 - Math.imul(odd, inverse))
  return `(${words} >>> ${twos}) * ${inverse >>> 0}`
}
