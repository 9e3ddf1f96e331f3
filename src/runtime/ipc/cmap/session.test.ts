import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { connect } from '../testing/client.ts'
import { type CsError, errors, type Field, type Request } from '../wire.ts'
import { cmapSession, maxHandles } from './session.ts'
import { createStore } from './store.ts'
import { integer, integerOf, isKeyName, maxValueSize, str, types, u8, type Value } from './values.ts'
import { clientWrites, storeLimits } from './writes.ts'

const seed = Number(process.env.MUSTER_SEED ?? 44)
const errorIn = (response: Request | undefined) =>
  (Object.keys(errors) as CsError[]).find(name => errors[name] === response?.u32(16))

function server() {
  const store = createStore()
  const map = { ...store, write: clientWrites(store, undefined) }
  const client = connect({ name: 'cmap', open: connection => cmapSession([map, map], connection) })
  const ask = (id: number, key: string, size = 280, fields: Record<number, Field> = {}) =>
    client.ask(id, size, { 16: key.length, 24: key, ...fields }) as Request
  const set = (key: string, { type, bytes }: Value) =>
    errorIn(ask(0, key, 296 + bytes.length, { 280: bytes.length, 288: types.indexOf(type) + 1, 296: bytes }))
  const byHandle = (id: number, handle: bigint) => client.ask(id, 24, { 16: handle }) as Request
  const track = (key: string, kinds: number, theirs = 0n) => ask(7, key, 296, { 280: kinds, 288: theirs })
  return { store, client, ask, set, byHandle, track }
}

describe('the requests of libcmap', () => {
  test('get returns only the length for a buffer size of 0, and refuses a buffer that is too small', () => {
    const { ask, set } = server()
    set('a.text', { type: 'str', bytes: Buffer.from('abc') })
    const [length, small, whole] = [0n, 3n, 2n ** 63n].map(room => ask(2, 'a.text', 288, { 280: room }))
    expect([length?.u64(24), length?.u8(32), length?.bytes.length]).toEqual([4n, 11, 40])
    expect(errorIn(small)).toBe('InvalidParam')
    expect(whole?.bytes.subarray(40).toString()).toBe('abc\0')
  })

  test('a value must have the length of its type', () => {
    const { set } = server()
    expect(set('a.b', { type: 'u32', bytes: Buffer.alloc(2) })).toBe('InvalidParam')
    expect(set('a.b', { type: 'str', bytes: Buffer.from('a\0b') })).toBe('InvalidParam')
    expect(set('a.b', { type: 'bin', bytes: Buffer.alloc(maxValueSize + 1) })).toBe('InvalidParam')
    expect(set('a.b', { type: 'bin', bytes: Buffer.alloc(0) })).toBe('Ok')
  })

  test('adjusting wraps around, and takes only integers that may be written', () => {
    const { store, ask } = server()
    const values = { 'a.u8': u8(255), 'a.i64': integer('i64', 0), 'a.str': str('1'), 'runtime.x': u8(0) }
    for (const [key, value] of Object.entries(values)) store.put(key, value)
    const adjust = (key: string, step: number) => errorIn(ask(3, key, 288, { 280: step >>> 0 }))
    expect([adjust('a.u8', 1), adjust('a.i64', -1)]).toEqual(['Ok', 'Ok'])
    expect([...store.under('a.').values()].map(integerOf)).toEqual([-1n, undefined, 0n])
    expect(['a.str', 'a.none', 'runtime.x'].map(key => adjust(key, 1))).toEqual(['InvalidParam', 'NotExist', 'Access'])
  })

  test('a track gets the kinds that it asked for, with both values, until it ends', () => {
    const { store, client, track, byHandle } = server()
    const handle = track('a.', 2 | 8, 77n).u64(24)
    for (const value of [str('old'), str('old'), u8(9), undefined]) store.put('a.b', value)
    expect(byHandle(8, handle).u64(24)).toBe(77n)
    for (const value of [u8(1), u8(2)]) store.put('a.b', value)
    const seen = client.events.map(e => [
      e.u64(24),
      e.text(40, 256),
      e.u32(296),
      e.u8(304),
      e.u8(312),
      e.latin1(336, 5),
    ])
    expect(seen).toEqual([[77n, 'a.b', 2, 2, 11, '\told\0']])
    expect([errorIn(byHandle(8, handle)), errorIn(track('a.', 16))]).toEqual(['BadHandle', 'InvalidParam'])
  })

  test('the map cannot change under an iterator', () => {
    const { client, ask, byHandle } = server()
    const choose = (map: number) => errorIn(client.ask(9, 24, { 16: map }))
    const handle = ask(4, '').u64(24)
    expect(choose(1)).toBe('Busy')
    byHandle(6, handle)
    expect([choose(2), choose(1), errorIn(byHandle(5, handle))]).toEqual(['NotExist', 'Ok', 'BadHandle'])
  })

  test('iterators, tracks, keys and bytes are limited', () => {
    const { store, ask, set, track } = server()
    for (let i = 0; i < maxHandles.iterators; i++) ask(4, '')
    for (let i = 0; i < maxHandles.tracks; i++) track('other', 7)
    expect([errorIn(ask(4, '')), errorIn(track('a', 7))]).toEqual(['NoResources', 'NoResources'])
    store.put('large', { type: 'bin', bytes: Buffer.alloc(storeLimits.bytes - 1) })
    expect([set('a.b', u8(1)), set('a.c', u8(1)), set('large', u8(1))]).toEqual(['Ok', 'NoMemory', 'Ok'])
    const small = u8(0)
    for (let i = store.size().keys; i < storeLimits.keys; i++) store.put(`z.${100_000 + i}`, small)
    expect([set('a.c', u8(1)), set('a.b', u8(2))]).toEqual(['NoMemory', 'Ok'])
  })

  test(`an iteration gives the keys of its prefix in order, while they are deleted (seed ${seed})`, async () => {
    const name = (minLength: number) =>
      fc.string({ unit: fc.constantFrom('a', 'B', '.', '_'), minLength, maxLength: 4 })
    const property = fc.property(fc.uniqueArray(name(3), { maxLength: 30 }), name(0), (keys, prefix) => {
      const { store, ask, set, byHandle } = server()
      for (const key of keys) set(key, u8(1))
      const handle = ask(4, prefix).u64(24)
      const found: string[] = []
      for (let next = byHandle(5, handle); errorIn(next) === 'Ok'; next = byHandle(5, handle)) {
        found.push(next.text(32, 256))
        if (found.length % 2) ask(1, next.text(32, 256))
      }
      expect(found).toEqual(keys.filter(key => key.startsWith(prefix)).sort())
      expect(store.size().keys).toBe(keys.length - Math.ceil(found.length / 2))
    })
    await fc.assert(property, { seed, numRuns: 100 })
  })

  test(`any bytes get a response, or end the connection as malformed, and store only valid keys (seed ${seed})`, async () => {
    const number = fc.oneof(fc.nat(13), fc.nat(300), fc.nat(2 ** 31 - 1))
    const fields = { id: fc.nat(10), key: fc.string({ maxLength: 6 }), length: number, a: number, b: number }
    const request = fc.record({
      ...fields,
      rest: fc.uint8Array({ maxLength: 16 }),
      cut: fc.oneof(fc.constant(0), fc.nat(280)),
    })
    const property = fc.property(fc.array(request, { maxLength: 12 }), requests => {
      const { store, client } = server()
      for (const { id, key, length, a, b, rest, cut } of requests) {
        const bytes = Buffer.concat([Buffer.alloc(296), rest])
        for (const [at, value] of Object.entries({ 0: id, 16: length, 280: a, 288: b }))
          bytes.writeUInt32LE(value, Number(at))
        bytes.write(key, 24)
        const response = client.send(bytes.subarray(0, bytes.length - cut))
        if (!response) return void expect(client.log).toEqual([expect.stringContaining('malformed request')])
        expect(response.u32(8)).toBe(response.bytes.length)
      }
      expect([...store.under('').keys()].every(isKeyName)).toBe(true)
    })
    await fc.assert(property, { seed, numRuns: 200 })
  })
})
