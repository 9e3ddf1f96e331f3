export interface TextLine {
  /** One character for each byte (latin1), without the line end. */
  readonly text: string
  /** From 1. */
  readonly number: number
  /** It goes on beyond `longestLine`; the rest is not kept. */
  readonly cut: boolean
  /** The text ends with it, and without a line end: there may have been more to come. */
  readonly open: boolean
  /** It stands for so many empty lines in a row, and has the number of the first. */
  readonly times?: number
}

/** In bytes. */
export const longestLine = 16_384

/** Splits what comes in pieces into lines; holds one piece and one line of up to `longestLine` bytes, no more. */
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
