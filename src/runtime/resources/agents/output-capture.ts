import type { Readable } from 'node:stream'

/** The most output that is captured from each stream. */
export const largest = 64 * 1024

export interface KeptOutput {
  readonly text: () => string
  /** Reads the remaining output without throttling. Called when the program has exited. */
  readonly hurry: () => void
}

/**
 * Captures the beginning or the end of a stream. Excess output is read at a limited rate and dropped: a program that prints endlessly
 * blocks on its pipe instead of keeping this process busy, and one that merely prints a lot still finishes.
 */
export function keepOutput(stream: Readable, part: 'beginning' | 'end'): KeptOutput {
  const room = part === 'beginning' ? largest : 2 * largest
  let held = Buffer.alloc(0)
  let size = 0
  let seen = 0
  let hurried = false

  function take(bytes: Buffer): void {
    if (held.length === 0) held = Buffer.allocUnsafe(room)
    if (part === 'beginning') {
      size += bytes.copy(held, size)
      return
    }
    const last = bytes.subarray(-largest)
    if (size + last.length > room) size = held.copy(held, 0, size - (largest - last.length), size)
    size += last.copy(held, size)
  }

  stream.on('data', (bytes: Buffer) => {
    take(bytes)
    seen += bytes.length
    if (seen <= largest || hurried) return
    stream.pause()
    setTimeout(() => stream.resume(), 10)
  })
  // A broken pipe is treated as the end of the output.
  stream.on('error', () => {})

  return {
    text: () => held.toString('utf8', part === 'end' ? Math.max(0, size - largest) : 0, size),
    hurry: () => {
      hurried = true
      stream.resume()
    },
  }
}
