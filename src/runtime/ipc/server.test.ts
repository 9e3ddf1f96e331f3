import { constants } from 'node:os'
import { expect, test } from 'vitest'
import type { Libqb } from './libqb.ts'
import { bufferSize, openServer } from './server.ts'

/** A server on a stand-in for libqb, whose client has asked for buffers of this size. */
function serve(asked: number) {
  const callbacks: ((...given: unknown[]) => number)[] = []
  const copied: number[] = []
  const own: Record<string, unknown> = {
    callback: (_: unknown, body: () => number) => BigInt(callbacks.push(body)),
    bufferSize: () => asked,
    copy: (_into: Buffer, _from: number, length: number) => copied.push(length),
  }
  const qb = new Proxy(own, { get: (_, name: string) => own[name] ?? (() => 0) }) as unknown as Libqb
  openServer(qb, { name: 'cpg', admit: () => 0, serveChannel: () => ({ requests() {}, closed() {} }) as never })
  const [accept, , request] = callbacks
  return { accept: () => accept?.(1, 0, 0), request: (size: number) => request?.(1, 2, size), copied }
}

// libqb reports the client's unsigned size as an int, so 4 GiB less one byte arrives as -1.
test.each([-1, -(2 ** 31), bufferSize + 1])('a client that asks for buffers of %i bytes is refused', asked => {
  expect(serve(asked).accept()).toBe(-constants.errno.EMSGSIZE)
})

test('a client that asks for the usual buffers is accepted', () => {
  expect(Math.abs(serve(bufferSize).accept() as number)).toBe(0)
})

test.each([
  [24, 24],
  [-1, 0],
  [bufferSize + 1, 0],
])('of a request that claims %i bytes, %i are read', (size, read) => {
  const { request, copied } = serve(bufferSize)
  request(size)
  expect(copied).toEqual([read])
})
