import type { Payload } from '../../../src/formats/totem/payload.ts'

/** The incomplete message of one sender. The initial value is `noFragments`. */
export interface Fragments {
  /** The previous payload's `fragmented`, which the next payload's `continuation` must equal. */
  readonly expected: number
  readonly begun: readonly Uint8Array[]
}

export const noFragments: Fragments = { expected: 0, begun: [] }
/** MESSAGE_SIZE_MAX of totemip.h, in bytes, with room for the names of groups. */
const largestMessage = 2 ** 20 + 2 ** 16

/**
 * Reassembles one sender's messages from its payloads, in order. A fragment whose beginning was missed is dropped and counted. corosync
 * then drops whole packets until one has `fragmented` 0 or 1. This function keeps the complete messages of the same payload, since it
 * serves to analyse traffic, not to deliver in agreement with other nodes.
 */
export function reassemble(
  open: Fragments,
  { fragmented, continuation, pieces }: Payload,
): { readonly messages: readonly Uint8Array[]; readonly open: Fragments; readonly lost: number } {
  const continues = continuation !== 0
  const joins = continues && continuation === open.expected
  const messages: Uint8Array[] = []
  let lost = open.expected !== 0 && !joins ? 1 : 0
  let next: Fragments = { expected: fragmented, begun: [] }
  for (const [i, piece] of pieces.entries()) {
    const headless = i === 0 && continues && !joins
    const begun = i === 0 && joins ? [...open.begun, piece] : [piece]
    const unfinished = fragmented !== 0 && i === pieces.length - 1
    const size = begun.reduce((sum, part) => sum + part.byteLength, 0)
    if (headless || size > largestMessage) {
      lost++
      if (unfinished) next = noFragments
    } else if (unfinished) next = { expected: fragmented, begun }
    else messages.push(begun.length === 1 ? piece : Uint8Array.from(Buffer.concat(begun)))
  }
  return { messages, open: pieces.length === 0 ? noFragments : next, lost }
}
