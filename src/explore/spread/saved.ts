import type { Layout } from '../packed/layout.ts'
import { logWords } from '../packed/macros.ts'
import type { Checkpoint } from '../results/checkpoint.ts'
import { noWords, type Segment } from './frontier.ts'
import type { Page } from './visited.ts'

/** The part of a distributed checkpoint that is the same on all ranks. */
export interface CheckpointHead {
  readonly checkpoint: Checkpoint
  readonly pages: readonly Page[]
}

/**
 * One rank's share of a checkpoint, as chunks: the first state numbers of its frontier segments, as doubles; the states of each
 * segment; its states of each page. Any rank can read any part.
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

/** Reads the frontier of a part. Each call of `next` then returns the next page. */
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

/** The limit on a page's states and on its range of parents, so that its keys fit in a word. */
const stride = 2 ** 15

/** Converts the log of a single process to one part, with state 0 on its own page. `next` is the first unexpanded state. */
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
