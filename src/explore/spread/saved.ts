import type { Layout } from '../packed/layout.ts'
import { logWords } from '../packed/macros.ts'
import type { Checkpoint } from '../results/checkpoint.ts'
import { noWords, type Segment } from './frontier.ts'
import type { Page } from './visited.ts'

/** What all ranks know of a search that is put away. */
export interface Head {
  readonly checkpoint: Checkpoint
  readonly pages: readonly Page[]
}

/**
 * What one rank held, in chunks: the first numbers of its segments of the frontier, as doubles; the states of each; its
 * states of each page. Any rank can read any part.
 */
export type Part = Iterable<Int32Array>

export function* partOf(
  segments: readonly Omit<Segment, 'asleep'>[],
  pages: number,
  page: (index: number) => Int32Array,
): Part {
  yield new Int32Array(Float64Array.from(segments, one => one.first).buffer)
  for (const one of segments) yield one.states
  for (let index = 0; index < pages; index++) yield page(index)
}

/** The frontier of a part, and what gives one page after the other. */
export function openPart(part: Part): { readonly segments: Segment[]; readonly next: () => Int32Array } {
  const chunks = part[Symbol.iterator]()
  const next = () => {
    const { done, value } = chunks.next()
    if (done) throw new Error('a part of the checkpoint is truncated')
    return value
  }
  const firsts = new Float64Array(next().slice().buffer)
  return { segments: [...firsts].map(first => ({ first, states: next(), asleep: noWords })), next }
}

/** A page of a log has no more states and spans no more parents: so its keys fit in a word. */
const stride = 2 ** 15

/** The log of a single process as one part, the first state on a page of its own; `next` is the first state that it has not expanded. */
export function pagedLog(log: Int32Array, layout: Layout, next: number): { pages: Page[]; part: Part } {
  const width = logWords(layout)
  const count = log.length / width
  const parentOf = (index: number) => ((log[index * width + layout.words] as number) & 0x7fff_ffff) - 1
  const pages: Page[] = []
  for (let index = 0; index < count; index++) {
    const last = pages.at(-1)
    if (!last || last.from < 0 || index - last.first >= stride || parentOf(index) - last.from >= stride)
      pages.push({ first: index, from: parentOf(index), stride })
  }
  const page = (index: number) => {
    const { first, from } = pages[index] as Page
    const states = log.slice(first * width, (pages[index + 1]?.first ?? count) * width)
    for (let i = 0; i * width < states.length; i++)
      states[i * width + layout.words] = (parentOf(first + i) - from) * stride + i
    return states
  }
  const segments = []
  for (let first = next; first < count; first += stride)
    segments.push({ first, states: log.subarray(first * width, (first + stride) * width) })
  return { pages, part: partOf(segments, pages.length, page) }
}
