import { mkdtempSync, rmSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { ask } from './control.ts'

test('a request waits for as long as `keepWaiting` says so', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-ask-'))
  const file = path.join(folder, 'control')
  const server = createServer()
  await new Promise<void>(resolve => server.listen(file, resolve))
  onTestFinished(() => {
    server.close()
    rmSync(folder, { recursive: true })
  })
  const client = new Promise<Socket>(resolve => server.once('connection', resolve))
  let silences = 0
  const answer = await ask(file, { do: 'status' }, 5, async () => {
    if (++silences === 3) (await client).end('{"done":true}\n')
    return true
  })
  expect(answer).toEqual({ done: true })
  await expect(ask(file, { do: 'status' }, 5, async () => false)).rejects.toThrow('no answer in 5 ms')
})
