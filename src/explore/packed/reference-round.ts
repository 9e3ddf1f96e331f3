import type { Visit } from '../world/actions.ts'
import type { Space } from '../world/space.ts'
import type { Buffers } from './buffers.ts'
import type { Codec } from './codec.ts'
import { type Heap, privateSlots, slot } from './heap.ts'
import { Overflow } from './layout.ts'
import { logWords, recordWords } from './macros.ts'
import type { Recorder } from './recorder.ts'
import type { SearchListener } from './rounds.ts'

export interface ReferenceContext {
  readonly space: Space
  readonly codec: Codec
  readonly heap: Heap
  readonly buffers: Buffers
  readonly listener: SearchListener
  /** It records the graph for liveness, and knows which states are new. Only those are buffered then. */
  readonly recorder: Recorder<unknown> | undefined
}

/**
 * Expands the states `from` to `to` of the log without a kernel, into the first worker's buffer. The records get no hashes. Returns
 * the number of transitions, and the address at which the records end.
 */
export function expandByReference(
  { space, codec, heap, buffers, listener, recorder }: ReferenceContext,
  from: number,
  to: number,
): { readonly generated: number; readonly end: number } {
  const { layout } = codec
  const [record, stride] = [recordWords(layout), logWords(layout)]
  const start = heap.words[privateSlots(0).buffer] as number
  const tuple = new Int32Array(space.parts.width)
  let [parent, end, generated] = [from, start, 0]
  let nextNew = heap.words[slot.count] as number

  const visit: Visit = (kind, node, arg, outcome) => {
    generated++
    const target = recorder?.add(kind, node, arg, outcome)
    for (const one of space.parts.monitors.take()) listener.failed(parent, one.property, one.text)
    if (outcome !== undefined && (outcome.breach !== undefined || outcome.unhandled)) {
      listener.stopped(parent, outcome)
      return
    }
    if (target !== undefined && target < nextNew) return
    nextNew++
    if (end + record > start + buffers.records * record) {
      buffers.records *= 2
      throw new Overflow('buffer')
    }
    const { words } = heap
    codec.encode(space.next, words, end)
    words[end + layout.words + 1] = parent
    end += record
  }

  for (; parent < to; parent++) {
    const at = (heap.words[slot.log] as number) + parent * stride
    const isEnded = (heap.words[at + layout.words] as number) < 0
    const recorded = recorder?.begin(parent, isEnded)
    if (!isEnded) space.expand(recorded ?? codec.decode(heap.words, at, tuple), visit)
  }
  return { generated, end }
}
