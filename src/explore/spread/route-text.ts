import { slot } from '../packed/heap.ts'
import type { Layout } from '../packed/layout.ts'
import { hashText, logWords, range, recordWords } from '../packed/macros.ts'

/** The limit on the total number of shards, because the owner of a state is computed with 16-bit multiplications. */
export const maxOwners = 2 ** 16

/**
 * Generates the kernels that route successors to their owners. Each state is sent with its key (see `Page`).
 *
 * - `widest(from, to)` returns the largest number of buffered records with the same parent.
 * - `keys(from, to, before, stride)` replaces each record's hash with its key.
 * - `sort(from, to, record, owners, places, out)` copies states and keys to `out`, stably sorted by owner. It leaves each record's
 *   owner in `owners`, and the end of each owner's states in `places`.
 * - `pick(from, to, owners, places, marks)` copies the records marked as new to the log, with their sleep sets, and counts them.
 *   `places` holds the first mark bit of each owner.
 */
export function routeText(layout: Layout, owners: number): string {
  const { words: w, asleep } = layout
  const [record, log] = [recordWords(layout), logWords(layout)]
  const sibling = `let parent = H[from + ${w + 1}]; n = (n + 1) * zero(parent ^ last); last = parent;`
  return `
fn widest(from, to) {
  let last = -1; let n = 0; let most = 0;
  while (from < to) { ${sibling} if (n > most) { most = n; } from = from + ${record}; }
  return most + 1;
}
fn keys(from, to, before, stride) {
  let last = -1; let n = 0;
  while (from < to) { ${sibling} H[from + ${w}] = (before + parent) * stride + n; from = from + ${record}; }
  return 0;
}
fn sort(from, to, record, owners, places, out) {
  let i = from; let j = owners; let p = places;
  while (i < to) {
    ${ownerText(w, owners)}
    H[j] = owner; H[places + owner] = H[places + owner] + ${log};
    i = i + record; j = j + 1;
  }
  while (p < places + ${owners}) { let size = H[p]; H[p] = out; out = out + size; p = p + 1; }
  while (from < to) {
    p = places + H[owners]; let at = H[p]; H[p] = at + ${log};
    ${copyText('at', 'from', log)}
    from = from + record; owners = owners + 1;
  }
  return 0;
}
fn pick(from, to, owners, places, marks) {
  let end = H[${slot.log}]; let zp = H[${slot.sleepBase}]; let count = 0;
  while (from < to) {
    let p = places + H[owners]; let bit = H[p]; H[p] = bit + 1;
    let fresh = H[marks + (bit >>> 5)] >>> bit & 1;
    ${copyText('end', 'from', w)} H[end + ${w}] = 0;
    ${copyText('zp', `from + ${w + 2}`, asleep)}
    end = end + fresh * ${log}; zp = zp + fresh * ${asleep}; count = count + fresh;
    from = from + ${record}; owners = owners + 1;
  }
  return count;
}`
}

/**
 * Generates the kernels that an owner runs before and after the table's `insert`. `layout` must have no sleep sets.
 *
 * - `unpack(from, to, out)` turns received states into records, such that the log stores the key in place of the parent.
 * - `mark(from, to, added, end, marks)` sets a bit for each received state that is now in the log between `added` and `end`.
 */
export function admitText(layout: Layout): string {
  const { words: w } = layout
  const log = logWords(layout)
  return `
fn unpack(from, to, out) {
  while (from < to) {
    ${hashText(k => `H[from + ${k}]`, w)}
    ${copyText('out', 'from', w)} H[out + ${w}] = h; H[out + ${w + 1}] = H[from + ${w}] - 1;
    from = from + ${log}; out = out + ${recordWords(layout)};
  }
  return out;
}
fn mark(from, to, added, end, marks) {
  let n = 0;
  while (from < to && added < end) {
    let fresh = zero(H[from + ${w}] ^ H[added + ${w}]);
    let at = marks + (n >>> 5); H[at] = H[at] | fresh << n;
    added = added + fresh * ${log}; from = from + ${log}; n = n + 1;
  }
  return added;
}`
}

/** The owner is chosen by a second hash function, because each shard needs all 32 bits of the table's hash. */
function ownerText(words: number, owners: number): string {
  const mixed = range(words).map(k => `g = (g + H[i + ${k}]) * 0x7FEB352D; g = g ^ (g >>> 16);`)
  return `let g = 0; ${mixed.join(' ')} g = g * 0x846CA68B;
    let owner = ((g >>> 16) * ${owners} + ((g & 0xFFFF) * ${owners} >>> 16)) >>> 16;`
}

function copyText(to: string, from: string, words: number): string {
  return range(words)
    .map(k => `H[${to} + ${k}] = H[${from} + ${k}];`)
    .join(' ')
}
