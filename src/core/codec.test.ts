import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { Evs } from '../../gen/totem/evs.ts'
import { recordOf } from '../emit/testing/arbitrary.ts'
import { jsonCodec, largestMessage, messagesOf, shapeOf } from './codec.ts'
import { misfit } from './fits.ts'
import { encode } from './json.ts'
import type { AnyMachine, Named } from './machine.ts'
import { fromPlain } from './plain.ts'
import type { Field, RecordShape } from './shape.ts'
import { key, rec } from './value.ts'

const fields: Field[] = [
  { name: 'level', shape: { kind: 'int', min: 0, max: 3 } },
  { name: 'by', shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'set', of: { kind: 'node' } } } },
]
const put: RecordShape = { kind: 'record', name: 'Put', tag: true, fields }
const sending = (...sends: RecordShape[]): AnyMachine => ({ ...Evs, sends })
const machines = [sending(put)]
const shapes = messagesOf(machines)
const codec = jsonCodec(machines)
const messages = fc.oneof(...[...shapes.values()].map(shape => recordOf(shape))) as fc.Arbitrary<never>

describe('the codec of a spec', () => {
  test('reads what it writes', async () => {
    await fc.assert(fc.property(messages, message => key(codec.decode(codec.encode(message))) === key(message)))
  })

  test('decodes damaged bytes to a well-typed message, or rejects them', async () => {
    const damage = fc.oneof(
      fc.uint8Array({ maxLength: 3 }),
      fc.json({ maxDepth: 1 }).map(text => Buffer.from(text)),
    )
    await fc.assert(
      fc.property(messages, fc.nat(), fc.nat(2), damage, (message, place, gone, put) => {
        const bytes = [...codec.encode(message)]
        let read: Named
        try {
          read = codec.decode(Uint8Array.from(bytes.toSpliced(place % bytes.length, gone, ...put)))
        } catch (error) {
          return error instanceof SyntaxError || /expected|utf-8/.test(String(error))
        }
        return misfit(shapeOf(shapes, read), read) === undefined
      }),
      { numRuns: 500 },
    )
  })

  test.each([
    ['Put.level: expected an integer from 0 to 3, found 4', '{"kind":"Put","level":4,"by":[]}'],
    ['Put.by.0.1.1: expected items in ascending order', '{"kind":"Put","level":1,"by":[["a",[2,2]]]}'],
    ['no field "__proto__"', '{"kind":"Put","level":1,"by":[],"__proto__":1}'],
    ['found "constructor"', '{"kind":"constructor"}'],
    ['found nothing', 'null'],
    ['nested more than 50 levels', `{"kind":${'['.repeat(100_000)}${']'.repeat(100_000)}}`],
    ['at most 1048576 bytes', ' '.repeat(largestMessage + 1)],
  ])('says %s', (why, text) => expect(() => codec.decode(Buffer.from(text))).toThrow(why))

  test('counts no brackets within texts', () => {
    const text = JSON.stringify({ kind: 'Put', level: 0, by: [[`\\"${'['.repeat(99)}`, []]] })
    expect(Buffer.from(codec.encode(codec.decode(Buffer.from(text)))).toString()).toBe(text)
  })

  test('writes nothing that is too deep to be read', () => {
    const next: Field[] = []
    const chain: RecordShape = { ...put, fields: next }
    next.push({ name: 'next', shape: { kind: 'option', of: chain } })
    const nested = (depth: number): never => rec({ kind: 'Put', next: depth > 1 ? nested(depth - 1) : null }) as never
    const { encode, decode } = jsonCodec([sending(chain)])
    expect(decode(encode(nested(50)))).toEqual(nested(50))
    expect(() => encode(nested(51))).toThrow('nested')
  })

  test('refuses two messages of one name', () => {
    expect(() => jsonCodec([sending({ ...put, name: 'Token' })])).toThrow('two different messages are called Token')
  })
})

describe('a plain value', () => {
  test('may be the value itself, or its JSON', async () => {
    await fc.assert(
      fc.property(messages, message => {
        const shape = shapeOf(shapes, message)
        return [message, encode(shape, message)].every(given => key(fromPlain(shape, given, '')) === key(message))
      }),
    )
  })

  test('has fields and items in any order', () => {
    const made = fromPlain(put, { by: new Map([['a', new Set([2, 1])]]), level: 1 }, 'Put')
    expect(JSON.stringify(encode(put, made))).toBe('{"kind":"Put","level":1,"by":[["a",[1,2]]]}')
  })

  test('fits its type, or is rejected with a path', async () => {
    await fc.assert(
      fc.property(fc.anything({ maxDepth: 3 }), by => {
        try {
          return misfit(put, fromPlain(put, { level: 0, by }, 'Put')) === undefined
        } catch (error) {
          return String(error).startsWith('TypeError: Put.by')
        }
      }),
    )
  })
})
