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

/** A digest that matches no parameters. */
export const outdatedDigest: string = '0'.repeat(32)

/** The attributes of an `lrm_rsc_op` whose agent can reload any parameter. */
export const nothingForcesRestart: Readonly<Record<string, string>> = {
  'op-force-restart': ' ',
  'op-restart-digest': digestOf(new Map()),
}
