import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { type RunOptions, runNode } from '../../../api/runtime.ts'
import { example } from '../testing/examples.ts'
import { freeAddresses } from '../testing/ports.ts'
import { keysOf } from './keys.ts'

const patience = { timeout: 60_000 }

async function pair(name: string) {
  const model = await example(name)
  const state = mkdtempSync(path.join(tmpdir(), 'muster-keys-'))
  onTestFinished(() => rmSync(state, { recursive: true }))
  const [key, other] = ['key', 'other'].map(one => path.join(state, one))
  for (const file of [key, other]) writeFileSync(file, randomBytes(32), { mode: 0o600 })
  const addresses = await freeAddresses(model.nodes.length)
  const logged: string[] = []
  async function start(node: number, options: Partial<RunOptions> = { authkey: [key] }) {
    const running = await runNode(model, { node, state, addresses, log: text => logged.push(text), ...options })
    onTestFinished(() => running.stop())
    return running
  }
  return { start, key, other, logged, addresses }
}

test('beyond loopback, a node needs a key or the choice of plaintext', () => {
  const at = (host: string) => ({ listen: { host, port: 1 }, addresses: new Map([[1, { host, port: 1 }]]) })
  expect(() => keysOf(at('192.0.2.1'), {})).toThrow(/there is no key.*\.muster\/authkey.*--plaintext/)
  expect(keysOf(at('192.0.2.1'), { plaintext: true })).toBeUndefined()
  expect(keysOf(at('127.0.0.1'), {})).toBeUndefined()
})

test('over UDP, only a client with the key is served, also after a restart of the server', async () => {
  const { start, other, logged } = await pair('Tickets')
  const server = await start(1)
  for (const [options, why] of [
    [{}, 'not sealed'],
    [{ authkey: [other] }, 'unknown key'],
  ] as const) {
    const client = await start(2, options)
    client.signal({ kind: 'Want' })
    await vi.waitFor(() => expect(logged.join('\n')).toContain(`node 2 (${why})`), patience)
    await client.stop()
  }
  expect(server.state('Dispenser').last).toBe(0)
  const client = await start(2)
  client.signal({ kind: 'Want' })
  await client.once('Got')
  await server.stop()
  await start(1)
  client.signal({ kind: 'Want' })
  expect((await client.once('Got')).number).toBeGreaterThan(1)
})

test('over TCP, messages arrive in order and encrypted, and only from a peer with the key', async () => {
  const { start, key, other, logged, addresses } = await pair('Feed')
  const fed: unknown[] = []
  const first = await start(1)
  first.on('Fed', ({ body }) => fed.push(body))
  for (const [options, why] of [
    [{}, 'matches no node'],
    [{ authkey: [other] }, 'unknown key'],
  ] as const) {
    const peer = await start(2, options)
    peer.signal({ kind: 'Put', body: 'forged' })
    await vi.waitFor(() => expect(logged.join('\n')).toContain(why), patience)
    await peer.stop()
  }
  let wire = ''
  const relay = createServer(near => {
    const far = connect(Number(addresses[1].split(':')[1]), '127.0.0.1')
    for (const end of [near, far]) end.on('error', () => {}).on('data', bytes => (wire += bytes.toString('latin1')))
    near.pipe(far).pipe(near)
  })
  await once(relay.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void relay.close())
  const second = await start(2, { authkey: [key], addresses: { ...addresses, 1: `127.0.0.1:${relay.address().port}` } })
  for (const body of ['secret one', 'secret two']) second.signal({ kind: 'Put', body })
  await vi.waitFor(() => expect(fed).toEqual(['SECRET ONE', 'SECRET TWO']), patience)
  first.signal({ kind: 'Put', body: 'secret back' })
  expect(await second.once('Fed')).toMatchObject({ body: 'SECRET BACK' })
  expect(wire).toContain('muster/1 Feed 2 1 encrypted')
  expect(wire).not.toContain('secret')
})
