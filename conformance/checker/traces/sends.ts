import type { Named, NodeId } from '../../../src/core/machine.ts'
import { key } from '../../../src/core/value.ts'
import { IntegerSet } from './integer-set.ts'

/** The set of messages sent so far, by sender, receiver and content. A network may lose and duplicate messages, but not invent them. */
export interface Sends {
  readonly sent: (from: NodeId, to: Iterable<NodeId>, message: Named) => void
  /** Returns a test of whether the message has been sent, which is cheap to repeat. */
  readonly sendTest: (from: NodeId, to: NodeId, message: Named) => () => boolean
}

/** Stores only a 53-bit hash for each message and receiver, since runs are long and messages are large. */
export function sends(): Sends {
  const byLink = new Map<number, IntegerSet>()
  const link = (from: NodeId, to: NodeId): IntegerSet => {
    // Two 32-bit ids do not fit in one number. Links may share a set, since the hash includes the receiver.
    const name = from * 0x10_0000 + (to % 0x10_0000)
    let seen = byLink.get(name)
    if (!seen) {
      seen = new IntegerSet()
      byLink.set(name, seen)
    }
    return seen
  }
  return {
    sent: (from, to, message) => {
      // Hashing the content is slow, so it is done once for all receivers.
      const content = hash(key(message))
      for (const one of to) link(from, one).add(forNode(content, one))
    },
    sendTest: (from, to, message) => {
      const [seen, name] = [link(from, to), forNode(hash(key(message)), to)]
      return () => seen.has(name)
    },
  }
}

interface Hash {
  readonly a: number
  readonly b: number
}

function hash(text: string): Hash {
  let a = 0x811c9dc5 | 0
  let b = 0x41c6ce57 ^ text.length
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i)
    a = Math.imul(a ^ unit, 0x01000193)
    b = Math.imul(b ^ unit, 0x5bd1e995)
    b ^= b >>> 15
  }
  return { a, b }
}

function forNode(content: Hash, node: NodeId): number {
  let a = Math.imul(content.a ^ node, 0x01000193)
  let b = Math.imul(content.b ^ node, 0x5bd1e995)
  a = Math.imul(a ^ (a >>> 16), 0x7feb352d)
  b = Math.imul(b ^ (b >>> 13), 0x846ca68b)
  return ((a ^ (a >>> 15)) >>> 0) * 0x20_0000 + ((b ^ (b >>> 16)) >>> 11)
}
