import type { Readable } from 'node:stream'

/** The most output that is captured from a stream by default. */
export const maxBytes = 64 * 1024

interface CapturedOutput {
  readonly text: () => string
  /** Reads the remaining output without throttling. Called when the program has exited. */
  readonly drain: () => void
}

/**
 * Captures the beginning or the end of a stream. Excess output is read at a limited rate and dropped: a program that prints endlessly
 * blocks on its pipe instead of keeping this process busy, and one that merely prints a lot still finishes.
 */
export function captureOutput(stream: Readable, part: 'beginning' | 'end', limit: number = maxBytes): CapturedOutput {
  const capacity = part === 'beginning' ? limit : 2 * limit
  let buffer = Buffer.alloc(0)
  let size = 0
  let seen = 0
  let draining = false

  function take(bytes: Buffer): void {
    if (buffer.length < Math.min(capacity, size + bytes.length))
      buffer = Buffer.concat([buffer], Math.min(capacity, 2 * (size + bytes.length)))
    if (part === 'beginning') {
      size += bytes.copy(buffer, size)
      return
    }
    const last = bytes.subarray(-limit)
    if (size + last.length > capacity) size = buffer.copy(buffer, 0, size - (limit - last.length), size)
    size += last.copy(buffer, size)
  }

  stream.on('data', (bytes: Buffer) => {
    take(bytes)
    seen += bytes.length
    if (seen <= limit || draining) return
    stream.pause()
    setTimeout(() => stream.resume(), 10)
  })
  // A broken pipe is treated as the end of the output.
  stream.on('error', () => {})

  return {
    text: () => buffer.toString('utf8', part === 'end' ? Math.max(0, size - limit) : 0, size),
    drain: () => {
      draining = true
      stream.resume()
    },
  }
}
