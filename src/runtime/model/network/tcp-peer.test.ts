import type { Socket } from 'node:net'
import { PassThrough } from 'node:stream'
import { expect, test, vi } from 'vitest'
import { plainChannel } from './channel.ts'
import { Peer } from './tcp-peer.ts'

function afterAnHour(peer: Peer): string {
  peer.send(Buffer.from('old '))
  peer.expire(performance.now() + 3_600_000)
  peer.send(Buffer.from('new'))
  const written: Uint8Array[] = []
  const write = (bytes: Uint8Array) => void written.push(bytes)
  peer.connected({ ...plainChannel(new PassThrough() as unknown as Socket), write })
  return String(Buffer.concat(written))
}

test('messages wait for the first connection, and expire only after a break', () => {
  const peer = new Peer(1, { lost: () => {}, log: () => {} })
  expect(afterAnHour(peer)).toBe('old new')
  peer.break('cut')
  expect(afterAnHour(peer)).toBe('new')
})

test('an excessive backlog breaks the connection, which is reported once', () => {
  const lost = vi.fn()
  const peer = new Peer(1, { lost, log: () => {} })
  const megabyte = Buffer.alloc(2 ** 20)
  for (let i = 0; i < 40; i++) peer.send(megabyte)
  expect(lost.mock.calls).toEqual([[1]])
})
