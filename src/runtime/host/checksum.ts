import { createHash } from 'node:crypto'

export const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex')

/** Formats a line, followed by a line with its SHA-256 to detect corruption. */
export function withChecksum(line: string): string {
  return `${line}\n${sha256(line)}\n`
}

/** Reads the result of `withChecksum` from the beginning of a text. Returns `undefined` if it is damaged. */
export function checkedLine(text: string): { readonly line: string; readonly sum: string } | undefined {
  const [line = '', sum = ''] = text.split('\n', 2)
  return text.startsWith(withChecksum(line)) ? { line, sum } : undefined
}
