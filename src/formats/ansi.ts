/** ESC, or its octal code as syslog daemons write it. */
const introducer = String.raw`(?:\x1b|#033)`
/** The 8-bit CSI, alone or in UTF-8. In text that is read as latin1, the same byte also ends other characters. */
const csi = String.raw`(?:\xc2|(?<![\x80-\xff]))\x9b`

/** The escape sequences of ECMA-48. No repetition matches a line end or the start of another sequence. */
const sequence = new RegExp(
  [
    // A control sequence, such as a colour. On some terminals a reset ends with Shift In.
    String.raw`(?:${introducer}\[|${csi})[0-?]*[ -/]*[@-~]\x0f?`,
    // A control string, such as a hyperlink or a window title.
    String.raw`\x1b[\]PX^_][^\x00-\x1f]*(?:\x07|\x1b\\)`,
    // Any other, such as the choice of a character set.
    String.raw`\x1b[ -/]*[0-~]|#033\(B`,
  ].join('|'),
  'g',
)

/** A quick test that is true of every text with an escape sequence. */
export function mayHaveEscapes(text: string): boolean {
  return text.includes('\x1b') || text.includes('\x9b') || text.includes('#033')
}

/** Removes ANSI escape sequences, and keeps the lines. Node's function would damage UTF-8 that is read as latin1. */
export function withoutEscapes(text: string): string {
  return mayHaveEscapes(text) ? text.replace(sequence, '') : text
}
