import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import type { Readable } from 'node:stream'
import { largestMessage, parseShallow, type Shapes, shapeOf } from '../../core/codec.ts'
import type { Named } from '../../core/machine.ts'
import { fromPlain } from '../../core/plain.ts'
import { readLiteral } from './literal.ts'

/** Parses a signal in one of the forms `Put(n: 1)`, `Put {"n":1}`, `{"kind":"Put","n":1}`, or its name alone. */
export function readSignal(accepted: Shapes, line: string): Named {
  if (line.length > largestMessage) throw new RangeError(`a signal has at most ${largestMessage} characters`)
  const [kind = ''] = /^\w*/.exec(line.trim()) ?? []
  const fields = line.trim().slice(kind.length).trim() || '{}'
  const json = fields.startsWith('{') && { ...(parseShallow(fields) as object), ...(kind !== '' && { kind }) }
  const shape = shapeOf(accepted, json || { kind })
  return fromPlain(shape, json || readLiteral(shape, line), shape.name) as Named
}

/** Whether this is a background job, which must not read its terminal: SIGTTIN would stop it. */
export function inBackground(): boolean {
  if (!process.stdin.isTTY) return false
  if (!existsSync('/proc/self/stat'))
    return spawnSync('ps', ['-o', 'stat=', '-p', String(process.pid)]).stdout?.includes('+') === false
  const [, , group, , , foreground] = readFileSync('/proc/self/stat', 'utf8')
    .replace(/^.*\) /s, '')
    .split(' ')
  return foreground !== group && foreground !== '-1'
}

/** Splits the input into lines. An overlong line is truncated, but stays long enough for `readSignal` to refuse it. */
export async function* linesOf(input: Readable): AsyncIterable<string> {
  let partial = ''
  for await (const chunk of input.setEncoding('utf8')) {
    for (const [i, part] of (chunk as string).split('\n').entries()) {
      if (i > 0) {
        yield partial
        partial = ''
      }
      if (partial.length <= largestMessage) partial += part
    }
  }
  yield partial
}
