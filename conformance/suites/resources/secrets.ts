import { readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { keyPrefix } from '../../../src/trace/keys.ts'

/** The password of the fence device. */
export const password = 'made-up-4711'

/** Lists the files that leak the password or the start of a key that would decrypt it, and the traces that others can read. */
export function leaksIn(folder: string): readonly string[] {
  const traces = readdirSync(folder).filter(name => name.endsWith('.jsonl'))
  const secret = new RegExp(`${password}|${keyPrefix}(?!-*["\\\\]|-{22})`)
  return [
    ...[...traces, 'log']
      .filter(name => secret.test(readFileSync(path.join(folder, name), 'latin1')))
      .map(name => `${name} holds a secret`),
    ...traces.filter(name => statSync(path.join(folder, name)).mode & 0o077).map(name => `others can read ${name}`),
  ]
}
