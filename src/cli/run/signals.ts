import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import type { Readable } from 'node:stream'
import { largestMessage, parseShallow, type Shapes, shapeOf } from '../../core/codec.ts'
import type { Named } from '../../core/machine.ts'
import { fromPlain } from '../../core/plain.ts'
import { readLiteral } from './literal.ts'

/** A signal as an operator writes it: `Put(n: 1)`, `Put {"n":1}`, `{"kind":"Put","n":1}`, or the name alone. */
export function readSignal(heard: Shapes, line: string): Named {
  if (line.length > largestMessage) throw new RangeError(`a signal has at most ${largestMessage} characters`)
  const [kind = ''] = /^\w*/.exec(line.trim()) ?? []
  const fields = line.trim().slice(kind.length).trim() || '{}'
  const json = fields.startsWith('{') && { ...(parseShallow(fields) as object), ...(kind !== '' && { kind }) }
  const shape = shapeOf(heard, json || { kind })
  return fromPlain(shape, json || readLiteral(shape, line), shape.name) as Named
}

/** A job that was started with `&` must not read its terminal: the system would stop it at the next key. */
export function inBackground(): boolean {
  if (!process.stdin.isTTY) return false
  if (!existsSync('/proc/self/stat'))
    return spawnSync('ps', ['-o', 'stat=', '-p', String(process.pid)]).stdout?.includes('+') === false
  const [, , group, , , foreground] = readFileSync('/proc/self/stat', 'utf8')
    .replace(/^.*\) /s, '')
    .split(' ')
  return foreground !== group && foreground !== '-1'
}

/** Of a line that is too long for a signal, only enough is kept to tell that. */
export async function* linesOf(input: Readable): AsyncIterable<string> {
  let begun = ''
  for await (const chunk of input.setEncoding('utf8')) {
    for (const [i, part] of (chunk as string).split('\n').entries()) {
      if (i > 0) {
        yield begun
        begun = ''
      }
      if (begun.length <= largestMessage) begun += part
    }
  }
  yield begun
}
