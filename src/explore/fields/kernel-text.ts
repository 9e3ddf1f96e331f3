import { privateOffset, slot } from '../packed/heap.ts'
import type { Layout } from '../packed/layout.ts'
import { emitText, fieldText, findText, logWords, meText, range } from '../packed/macros.ts'
import { node } from './forest.ts'

/** The constants of a model and a team on which the kernels depend, besides the layout. */
export interface KernelShape {
  readonly workers: number
  readonly actions: number
  /** Per property: whether it has its wanted value in every state with an enabled action, as a check for deadlock does. */
  readonly holdsIfEnabled: readonly boolean[]
  readonly regions: FieldRegions
}

/** The slots of the heap's regions. Each worker has its own `scratch`, `counters` and `recent`, in consecutive slots. */
export interface FieldRegions {
  readonly forest: number
  readonly pairs: number
  /** The states whose properties the interpreter must evaluate. */
  readonly undecided: number
  readonly scratch: number
  readonly counters: number
  readonly recent: number
}

/** The forest begins with the empty leaf, then the roots of the actions, of the properties and of the guards. */
export const emptyLeaf = [0, 0] as const
export function rootsOf({ actions, holdsIfEnabled }: KernelShape): Record<'actions' | 'properties' | 'guards', number> {
  const first = emptyLeaf.length
  return { actions: first, properties: first + actions, guards: first + actions + holdsIfEnabled.length }
}

/** A worker's scratch area holds the unpacked state, a bit for each action, and the leaf of each guard and action. */
export function scratchWords(layout: Layout, { actions }: KernelShape): number {
  return layout.fields.length + Math.ceil(actions / 32) + 2 * actions
}

/**
 * Generates the kernels that the team runs.
 *
 * - `expand(parent, end, guards)` buffers the successors of a range of the log. It returns the state at which it stopped, because the
 *   buffer is full or a tree lacks a branch. It finds all leaves of a state before it applies any, so that state has left no trace.
 * - `check(from, to, offset)` lists, from `offset` on, the states in which some property is not known to have its wanted value.
 *
 * A leaf of a guard or an action begins with the index of its counter and a number of items. An item of a guard is a word of the
 * actions' bits and the mask to keep. An item of an action is a successor: for each word of the state, the bits to keep and to set.
 */
export function teamText(layout: Layout, shape: KernelShape): string {
  return [findText, rareChildText(shape.regions), expandText(layout, shape), checkText(layout, shape)].join('\n')
}

/** Generates `push(parent)`, which buffers the packed state at the start of the worker's scratch area. */
export function pushText(layout: Layout, shape: KernelShape): string {
  const words = range(layout.words).map(k => `H[vector + ${k}]`)
  return `fn push(parent) { ${openText(shape)} ${emitText(layout, words, [])} ${closeText} }`
}

function expandText(layout: Layout, shape: KernelShape): string {
  const { actions, regions } = shape
  const roots = rootsOf(shape)
  const maskWords = Math.ceil(actions / 32)
  const allEnabled = range(maskWords).map(k => `H[enabled + ${k}] = ${2 ** Math.min(32, actions - 32 * k) - 1};`)
  const successor = range(layout.words).map(k => `(w${k} & H[item + ${2 * k}] | H[item + ${2 * k + 1}])`)
  const keepLeaf = 'missed = missed | zero(n); H[last] = forest - n; last = last + 1;'
  const takeLeaf = 'let leaf = H[p]; p = p + 1; let counter = counters + H[leaf]; H[counter] = H[counter] + 1;'
  return `
fn expand(parent, end, guards) {
  ${openText(shape)}
  let stop = H[me + ${privateOffset.stop}]; let counters = H[${regions.counters} + worker];
  let enabled = vector + ${layout.fields.length}; let leaves = enabled + ${maskWords};
  while (parent < end && bn < stop) {
    let state = H[${slot.log}] + parent * ${logWords(layout)};
    if (H[state + ${layout.words}] >= 0) {
      ${unpackText(layout)}
      ${allEnabled.join(' ')}
      let missed = 0; let last = leaves; let k = 0;
      while (k < guards) {
        ${descendText(`${roots.guards} + k`)} ${keepLeaf}
        let item = forest - n + 2; let left = H[item - 1];
        while (left > 0) { let at = enabled + H[item]; H[at] = H[at] & H[item + 1]; item = item + 2; left = left - 1; }
        k = k + 1;
      }
      k = 0;
      while (k < ${maskWords}) {
        let bits = H[enabled + k];
        while (bits != 0) { ${descendText(`${roots.actions} + k * 32 + ctz(bits)`)} ${keepLeaf} bits = bits & (bits - 1); }
        k = k + 1;
      }
      if (missed != 0) { ${closeText} return parent; }
      let p = leaves;
      while (p < leaves + guards) { ${takeLeaf} }
      while (p < last) {
        ${takeLeaf}
        let item = leaf + 2; let left = H[leaf + 1];
        while (left > 0) { ${emitText(layout, successor, [])} item = item + ${2 * layout.words}; left = left - 1; }
      }
    }
    parent = parent + 1;
  }
  ${closeText}
  return parent;
}`
}

function checkText(layout: Layout, shape: KernelShape): string {
  const { actions, holdsIfEnabled, regions } = shape
  const roots = rootsOf(shape)
  const findEnabled = `
    let k = 0; let successors = 0;
    while (k < ${actions} && (successors | missed) == 0) {
      ${descendText(`${roots.actions} + k`)} missed = zero(n); successors = H[forest - n + 1]; k = k + 1;
    }`
  const properties = holdsIfEnabled.map(
    (skips, q) =>
      `${skips ? 'if (successors == 0)' : ''} { ${descendText(`${roots.properties + q}`)} missed = missed | zero(n); }`,
  )
  return `
fn check(from, to, offset) {
  ${basesText(regions)}
  let list = H[${regions.undecided}] + offset; let listed = 0;
  while (from < to) {
    let state = H[${slot.log}] + from * ${logWords(layout)}; let missed = 0;
    ${unpackText(layout)}
    ${holdsIfEnabled.includes(true) ? findEnabled : ''}
    ${properties.join('\n')}
    H[list + listed] = from; listed = listed + missed; from = from + 1;
  }
  return listed;
}`
}

function basesText({ forest, scratch }: FieldRegions): string {
  return `${meText} let forest = H[${forest}]; let vector = H[${scratch} + worker];`
}

/** Declares the locals that `emitText` uses. `closeText` writes them back. */
function openText({ regions }: KernelShape): string {
  const own = privateOffset
  return `${basesText(regions)} let recent = H[${regions.recent} + worker];
  let bn = H[me + ${own.filled}]; let skipped = H[me + ${own.skipped}];`
}
const closeText = `H[me + ${privateOffset.filled}] = bn; H[me + ${privateOffset.skipped}] = skipped;`

/** Loads the state at the address `state`. The scratch area must be written in full, because `push` uses it too. */
function unpackText(layout: Layout): string {
  return [
    ...range(layout.words).map(k => `let w${k} = H[state + ${k}];`),
    ...layout.fields.map((_, i) => `H[vector + ${i}] = ${fieldText(layout, i, 'w')};`),
  ].join(' ')
}

/** Follows a tree from the pointer at `root`. Afterwards `n` is the negated address of the leaf, or 0. */
function descendText(root: string): string {
  return `
    let n = H[forest + ${root}];
    while (n > 0) {
      let at = forest + n; let id = H[vector + H[at]];
      if (id < H[at + ${node.fanOut}]) { n = H[at + id + ${node.children}]; } else { n = rareChild(n, H[at + ${node.query}], id); }
    }`
}

function rareChildText({ pairs }: FieldRegions): string {
  return `
fn rareChild(n, query, id) {
  if (query != 0) { id = find(${pairs}, query, id); id = id - 1; }
  return find(${pairs}, n, id);
}`
}
