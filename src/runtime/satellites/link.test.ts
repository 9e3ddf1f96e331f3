import { EventEmitter } from 'node:events'
import type { Socket } from 'node:net'
import { expect, test } from 'vitest'
import { authkey } from '../ring/authkey.ts'
import { answer, greeting, proofOfParent, provesParent, provesSatellite, readGreeting, sealedAs } from './handshake.ts'
import { createLink, longestFrame } from './link.ts'

const ends = { parent: 1, satellite: 101 }
const [key, other] = [authkey(new Uint8Array(32).fill(1)), authkey(new Uint8Array(32).fill(2))]
const greeted = greeting(key, ends, new Uint8Array(32).fill(3))
const answered = answer(key, greeted, new Uint8Array(32).fill(4))

test('both sides prove that they have the key', () => {
  expect(readGreeting(key, greeted)).toEqual(ends)
  expect(readGreeting(other, greeted)).toBeUndefined()
  expect(provesSatellite(key, greeted, answered)).toBe(true)
  expect(provesSatellite(other, greeted, answered)).toBe(false)
  expect(provesParent(key, greeted, answered, proofOfParent(key, greeted, answered))).toBe(true)
  // What the satellite said is no proof for a parent.
  expect(provesParent(key, greeted, answered, answered.subarray(32))).toBe(false)
})

/** A socket that writes into `sent`, and is heard by `emit('data')`. */
function pretended() {
  const sent: Buffer[] = []
  const socket = Object.assign(new EventEmitter(), {
    ...{ writableLength: 0, write: (bytes: Uint8Array) => sent.push(Buffer.from(bytes)), setNoDelay: () => undefined },
    ...{ cork: () => undefined, uncork: () => undefined, destroy: () => undefined, destroySoon: () => undefined },
  })
  return { sent, socket: socket as unknown as Socket }
}

function linked() {
  const [parent, satellite] = [pretended(), pretended()]
  const heard: string[] = []
  const why: string[] = []
  const out = createLink({
    ...{ socket: parent.socket, sealed: sealedAs('parent', key, ends, greeted, answered) },
    ...{ take: () => undefined, closed: () => undefined },
  })
  createLink({
    ...{ socket: satellite.socket, sealed: sealedAs('satellite', key, ends, greeted, answered) },
    ...{ take: bytes => heard.push(Buffer.from(bytes).toString()), closed: one => why.push(one) },
  })
  out.send(Buffer.from('one'))
  out.send(Buffer.from('two'))
  return {
    bytes: Buffer.concat(parent.sent),
    heard,
    why,
    hears: (bytes: Buffer) => satellite.socket.emit('data', bytes),
  }
}
const turn = () => new Promise(resolve => setImmediate(resolve))

test('frames arrive in any pieces', () => {
  const { bytes, heard, hears } = linked()
  for (const byte of bytes) hears(Buffer.of(byte))
  expect(heard).toEqual(['one', 'two'])
})

test('a changed, repeated or endless frame cuts the connection', async () => {
  for (const [change, cause] of [
    [(bytes: Buffer) => bytes.fill(bytes[30] === 0 ? 1 : 0, 30, 31), 'not authentic'],
    [(bytes: Buffer) => Buffer.concat([bytes.subarray(0, bytes.length / 2), bytes]), 'not authentic'],
    [() => Buffer.from(Uint32Array.of(longestFrame + 1).buffer), 'frame too long'],
    [() => Buffer.alloc(64), 'not authentic'],
  ] as const) {
    const { bytes, why, hears } = linked()
    hears(change(bytes))
    await turn()
    expect(why).toEqual([cause])
  }
})
