import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { expect, onTestFinished, test } from 'vitest'
import { reservePort } from './ports.ts'

test.runIf(process.platform === 'linux')('two clusters whose nodes have yet to start get different ports', async () => {
  const first = await reservePort(['127.0.0.1'], 15_405)
  expect(await reservePort(['127.0.0.1'], first)).not.toBe(first)
})

test('a port that another program has is not chosen', async () => {
  const socket = createSocket('udp4').bind(0, '127.0.0.1')
  onTestFinished(() => void socket.close())
  await once(socket, 'listening')
  const { port } = socket.address()
  expect(await reservePort(['127.0.0.1'], port)).not.toBe(port)
})
