export interface TextLine {
  /** One character for each byte (latin1), without the line end. */
  readonly text: string
  /** From 1. */
  readonly number: number
  /** The line is longer than `longestLine`, and was truncated. */
  readonly cut: boolean
  /** This is the last line and has no line end, so it may be incomplete. */
  readonly open: boolean
  /** The number of consecutive empty lines that this entry represents. `number` is that of the first. */
  readonly times?: number
}

/** In bytes. */
export const longestLine = 16_384

/** Splits a stream of chunks into lines. Between chunks it holds only one partial line of up to `longestLine` bytes. */
export function lineSplitter(): {
  readonly take: (piece: Uint8Array) => TextLine[]
  readonly end: () => TextLine[]
} {
  let rest = ''
  let cut = false
  let number = 0

  function add(more: string): void {
    const available = longestLine - rest.length
    rest += more.length > available ? more.slice(0, available) : more
    cut ||= more.length > available
  }
  function finish(open: boolean): TextLine {
    const text = rest.endsWith('\r') ? rest.slice(0, -1) : rest
    const line = { text, number: ++number, cut, open }
    rest = ''
    cut = false
    return line
  }
  return {
    take(piece) {
      const bytes = Buffer.from(piece.buffer, piece.byteOffset, piece.byteLength)
      const lines: TextLine[] = []
      let from = 0
      for (let at = bytes.indexOf(10); at >= 0; at = bytes.indexOf(10, from)) {
        // Each line is a string of its own: a slice of the piece would keep all of it in memory.
        add(bytes.toString('latin1', from, at))
        const line = finish(false)
        from = at + 1
        if (line.text === '') while (bytes[from] === 10) from++
        number += from - at - 1
        lines.push(from > at + 1 ? { ...line, times: from - at } : line)
      }
      add(bytes.toString('latin1', from))
      return lines
    },
    end: () => (rest === '' ? [] : [finish(true)]),
  }
}
