import { expect, test } from 'vitest'
import { Connections } from './connections.ts'

const stack = name => ({ machines: [{ name, receives: [{ name: 'Hello' }, { name: 'Data' }] }] })

/** Parent 1 connects to satellite 2, and sends these messages. Returns the verdict on each arrival. */
function arrivals(sent, received) {
  const connections = new Connections()
  const send = one => connections.send(1, 2, stack('Satellite'), { kind: typeof one === 'number' ? 'Data' : one }, one)
  for (const one of ['Hello', ...sent]) send(one)
  return received.map(one => (typeof one === 'number' ? connections.receive(1, 2, one) : (send(one) ?? true)))
}

test('a connection may lose its first and its last messages, and those that its receiver does not know', () => {
  expect(arrivals([1, 2, 'Enquiry', 3, 4], [2, 3])).toEqual([true, true])
  expect(arrivals([1, 2, 3], [1, 'Hello', 3])).toEqual([true, true, true])
})

test.each([
  ['a gap', [1, 3]],
  ['a duplicate', [1, 1]],
  ['an overtaken message', [2, 1]],
])('%s breaks the contract', (_, received) => {
  expect(arrivals([1, 2, 3], received)).toEqual([true, false])
})

test('a connection is not judged once a receipt has been replayed before its send', () => {
  const connections = new Connections()
  const send = (kind, hash) => connections.send(1, 2, stack('Satellite'), { kind }, hash)
  send('Hello', 0)
  send('Data', 1)
  connections.receive(1, 2, 2)
  for (const hash of [2, 3]) send('Data', hash)
  expect([1, 4].map(hash => connections.receive(1, 2, hash))).toEqual([true, true])
})

test('what a satellite sends before it has received the Hello belongs to the earlier connection', () => {
  const connections = new Connections()
  const reply = hash => connections.send(2, 1, stack('Parent'), { kind: 'Data' }, hash)
  connections.send(1, 2, stack('Satellite'), { kind: 'Hello' }, 0)
  for (const hash of [1, 2]) reply(hash)
  connections.receive(1, 2, 0)
  for (const hash of [1, 3, 4, 5]) reply(hash)
  expect([1, 3, 5].map(hash => connections.receive(2, 1, hash))).toEqual([true, true, false])
})
