const mostPieces = 8

/** Patterns for the start of each kind of long status line, and for a part that only a complete line has. */
const long: readonly (readonly [begins: RegExp, whole: RegExp])[] = [
  [/^[>\s*]*\S+_\d+ on(?: |$)/, /exec=\d+ms/],
  [/^[>\s*]*\S+_\d+ \(node=/, /\): \S/],
  [/^[>\s*]*\S+ (?:\S+-interval )?\w+ on \S+ (?:returned|could not be)/, / at \w{3} \w{3} +\d+ [\d:]+ \d{4}/],
  [/^[>\s*]*Current DC: /, /quorum|NONE/],
]

/** Rejoins the long lines that a mail program or a terminal has wrapped. The lines keep their numbers. */
export function unwrapped(text: string): string {
  const lines = text.split(/\r\n?|\n/)
  for (const [i, line] of lines.entries()) {
    const [, whole] = long.find(([begins]) => begins.test(line.slice(0, 400))) ?? []
    if (!whole || line.length > 400 || whole.test(line)) continue
    // A terminal breaks within words, into lines of one length.
    const glue =
      lines[i + 1]?.length === line.length && !/^[>\s]/.test(lines[i + 1] ?? '') && line.length > 50 ? '' : ' '
    let joined = line
    for (const [n, piece] of lines.slice(i + 1, i + mostPieces).entries()) {
      if (piece.trim() === '' || piece.length > 400 || long.some(([begins]) => begins.test(piece))) break
      joined += glue + (glue ? piece.replace(/^[>\s]+/, '') : piece)
      if (!whole.test(joined)) continue
      lines.fill('', i + 1, i + n + 2)[i] = joined
      break
    }
  }
  return lines.join('\n')
}
