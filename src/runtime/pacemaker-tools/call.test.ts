import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { packageRoot } from '../../spec-loader/project.ts'
import { call } from './call.ts'

/** `next` gives the connection of the next request, which the test answers or not. */
async function silentNode() {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-call-'))
  const file = path.join(folder, 'control')
  const server = createServer().listen(file)
  await once(server, 'listening')
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => {
    vi.useRealTimers()
    server.close()
    rmSync(folder, { recursive: true, force: true })
  })
  return { file, next: async (): Promise<Socket> => (await once(server, 'connection'))[0].resume() }
}

const reply = (socket: Socket, stdout: string) => socket.write(`${JSON.stringify({ code: 0, stdout, stderr: '' })}\n`)

test('a tool times out after a minute if the node hangs', async () => {
  const { file } = await silentNode()
  const answer = call(file, 'crm_node', ['-n'])
  vi.advanceTimersByTime(60_000)
  expect(await answer).toMatchObject({ code: 124, stderr: expect.stringContaining('does not answer') })
})

test('the script that agents call also times out if the node hangs', async () => {
  const { file } = await silentNode()
  const fastClock = `${file}.cjs`
  writeFileSync(fastClock, 'const real = setInterval; globalThis.setInterval = (work, ms) => real(work, ms / 1000)')
  const client = path.join(packageRoot(), 'dist/src/runtime/pacemaker-tools/client.cjs')
  const child = execFile(process.execPath, ['--require', fastClock, client, file, 'crm_node', '-n'])
  expect(await once(child, 'exit')).toEqual([124, null])
})

test('a tool waits for a node that is alive, however long it takes', async () => {
  const { file, next } = await silentNode()
  const answer = call(file, 'crm_resource', ['--wait'])
  const waiting = await next()
  for (let round = 0; round < 4; round++) {
    vi.advanceTimersByTime(30_000)
    const probe = await next()
    reply(probe, 'version')
    await once(probe, 'close')
  }
  reply(waiting, 'settled')
  expect(await answer).toMatchObject({ code: 0, stdout: 'settled' })
})
