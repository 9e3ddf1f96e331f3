import type { Parts } from '../state/parts.ts'
import { Vectors } from '../tables/vectors.ts'
import type { Codec } from './codec.ts'
import { logWords, range } from './macros.ts'

// Before a layout gives up message bits, every inbox that occurs in a stored state must be interned.

/** Returns the distinct inboxes in the logs, each as a packed state in which only that inbox's bits are set. */
export function inboxesIn(logs: Iterable<Int32Array>, codec: Codec, parts: Parts): Int32Array {
  const { words } = codec.layout
  const masks = parts.inboxes.map(() => new Int32Array(words))
  for (const [bit, message] of codec.messages.entries()) {
    const mask = message && masks[message.to]
    if (mask) mask[bit >>> 5] = (mask[bit >>> 5] as number) | (1 << bit)
  }
  const [seen, inbox] = [new Vectors(words), new Int32Array(words)]
  const found: number[] = []
  for (const log of logs)
    for (let at = 0; at < log.length; at += logWords(codec.layout))
      for (const mask of masks) {
        for (let k = 0; k < words; k++) inbox[k] = (log[at + k] as number) & (mask[k] as number)
        if (seen.id(inbox) * words === found.length) found.push(...inbox)
      }
  return Int32Array.from(found)
}

/** Interns inboxes in sorted order, so that their ids do not depend on which rank held which state. */
export function internInboxes(inboxes: Int32Array, codec: Codec, parts: Parts): void {
  const { words } = codec.layout
  const compare = (a: number, b: number) => {
    let k = 0
    while (k < words - 1 && inboxes[a + k] === inboxes[b + k]) k++
    return (inboxes[a + k] as number) - (inboxes[b + k] as number)
  }
  const offsets = range(inboxes.length / words).map(i => i * words)
  const tuple = new Int32Array(parts.width)
  for (const at of offsets.sort(compare)) codec.decode(inboxes, at, tuple)
}
