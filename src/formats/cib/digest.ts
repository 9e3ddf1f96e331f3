import { createHash } from 'node:crypto'
import { escapeAsPacemaker } from './escape.ts'

/** Pacemaker's digest of an action's parameters: the MD5 of one element with its attributes sorted by name. */
export function digestOf(parameters: ReadonlyMap<string, string>): string {
  const sorted = [...parameters].sort(([a], [b]) => (a < b ? -1 : 1))
  const pairs = sorted.map(([name, text]) => ` ${name}="${escapeAsPacemaker(text)}"`)
  return createHash('md5')
    .update(` <parameters${pairs.join('')}/>\n`)
    .digest('hex')
}
