import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { loadModel, type Model, type RunOptions, runNode } from '../../api/runtime.ts'
import type { AnyMachine } from '../../core/machine.ts'
import { frame } from '../ring/frames.ts'
import { example, spec } from './testing/examples.ts'
import { freeAddresses } from './testing/ports.ts'

async function cluster(name: string) {
  const model = await example(name)
  const state = mkdtempSync(path.join(tmpdir(), 'muster-run-'))
  const addresses = await freeAddresses(model.nodes.length)
  const logged: string[] = []
  onTestFinished(() => rmSync(state, { recursive: true }))
  return {
    model,
    state,
    logged,
    port: (node: number) => Number(addresses[node]?.split(':')[1]),
    start: async (node: number, options: Partial<RunOptions> = {}, of: Model = model) => {
      const running = await runNode(of, { node, state, addresses, log: text => logged.push(text), ...options })
      onTestFinished(() => running.stop().catch(() => {}))
      return running
    },
    edited: (module: string, edit: (text: string) => string) => {
      writeFileSync(path.join(state, 'edited.mu'), edit(readFileSync(path.join(spec, `${module}.mu`), 'utf8')))
      return loadModel(name, { spec: state })
    },
  }
}

describe('over UDP', () => {
  test('nodes answer each other, and come back with their durable state', async () => {
    const { start } = await cluster('Tickets')
    const [server, client] = [await start(1), await start(2)]
    client.signal({ kind: 'Want' })
    expect(await client.once('Got')).toMatchObject({ number: 1 })
    await server.stop()
    expect((await start(1)).state('Dispenser').last).toBe(server.state('Dispenser').last)
  })

  test('a foreign program takes part; its garbage is dropped, and seldom logged', async () => {
    const { start, port, logged } = await cluster('Tickets')
    await start(1)
    const [peer, stranger] = [createSocket('udp4').bind(port(2), '127.0.0.1'), createSocket('udp4')]
    onTestFinished(() => void [peer.close(), stranger.close()])
    const take = '{"kind":"Take","request":5}'
    await new Promise(sent => stranger.send(take, port(1), '127.0.0.1', sent))
    for (const text of [...Array(9).fill('{"kind":"Take"}'), take]) peer.send(text, port(1), '127.0.0.1')
    expect(String((await once(peer, 'message'))[0])).toBe('{"kind":"Taken","request":5,"number":1}')
    expect(logged.filter(line => line.includes('expected Take with the field request'))).toHaveLength(4)
  })

  test('views come from a ring', async () => {
    const { start } = await cluster('Boards')
    const [one, two] = [await start(1), await start(2)]
    while (two.state('Pinner').members.size < 2) await two.once('Board')
    two.signal({ kind: 'Post', note: 'é' })
    while (one.state('Pinner').notes.size === 0) await one.once('Board')
    expect([...one.state('Pinner').notes]).toEqual(['é'])
  })
})

describe('over TCP', () => {
  test('messages wait for a late peer, the notice follows the last one, and those of a brief run arrive', async () => {
    const { start } = await cluster('Feed')
    const two = await start(2)
    two.signal({ kind: 'Put', body: 'early' })
    const one = await start(1)
    expect(await one.once('Fed')).toMatchObject({ body: 'EARLY' })
    two.signal({ kind: 'Put', body: 'x'.repeat(200_000) })
    void two.stop()
    expect((await one.once('Fed')).body).toHaveLength(200_000)
    expect(await one.once('Broke')).toMatchObject({ peer: 2 })
    await two.ended
    const brief = await start(2)
    brief.signal({ kind: 'Put', body: 'again' })
    void brief.stop()
    expect(await one.once('Fed')).toMatchObject({ body: 'AGAIN' })
  })

  const framed = (...texts: string[]) => Buffer.concat(texts.map(text => frame(Buffer.from(text))))
  test.each([
    ['refused 127.0.0.1', Buffer.from('GET / HTTP/1.0\r\n\r\n')],
    ['handshake "muster/1 Other 2 1"', framed('muster/1 Other 2 1')],
    ['lost node 2: it sent a malformed message', framed('muster/1 Feed 2 1', '[')],
    ['more than 1048576 bytes', Buffer.concat([framed('muster/1 Feed 2 1'), Buffer.from('huge')])],
  ])('a connection is closed: %s', async (why, bytes) => {
    const { start, port, logged } = await cluster('Feed')
    await start(1)
    const socket = connect(port(1), '127.0.0.1').resume()
    socket.write(bytes)
    await once(socket, 'close')
    expect(logged.at(-1)).toContain(why)
  })
})

describe('a node halts', () => {
  test('when its app fails', async () => {
    const node = await (await cluster('Tickets')).start(2, { app: node => node.once('Gotten') })
    await expect(node.ended).rejects.toThrow('expected one of Got, found "Gotten"')
  })

  test('at a message that can never be sent', async () => {
    const node = await (await cluster('Shuffled')).start(1, { transport: 'udp' })
    expect(() => node.signal({ kind: 'Put', body: 'x'.repeat(70_000) })).toThrow('at most 65507 fit')
    await expect(node.ended).rejects.toThrow('Item cannot be sent')
  })
})

describe('a node does not start', () => {
  test.each<[string, Partial<RunOptions>]>([
    ['has the nodes 1 to 2, and no node 3', { node: 3 }],
    ['address for node 9', { addresses: { 9: '127.0.0.1' } }],
    ['and so is node 2', { addresses: { 1: '127.0.0.1:7402' } }],
    ['an address that the others reach', { addresses: { 2: '[::1]:7402' } }],
    ['invalid port 70000', { addresses: { 2: '127.0.0.1:70000' } }],
    ['expected host or host:port', { addresses: { 2: 'a:b' } }],
    ['UDP does not provide', { transport: 'udp' }],
  ])('%s', async (why, options) => {
    await expect((await cluster('Feed')).start(1, options)).rejects.toThrow(why)
  })

  test.each(['Feed', 'Tickets'])('twice, in %s', async name => {
    const { start } = await cluster(name)
    await start(1)
    await expect(start(1)).rejects.toThrow('the port is in use')
  })

  test('without its extern functions, or with stale generated code', async () => {
    const { edited, model } = await cluster('Feed')
    await expect(edited('feed', text => text)).rejects.toThrow('extern fn edited.shout has no body')
    const stale = { ...(model.machines[0] as AnyMachine), hash: 'old' }
    await expect(example('Feed', { machines: [stale] })).rejects.toThrow('run muster gen')
  })

  test.each([
    ['Dispenser.last: expected an integer from 0 to 3', 'last: int', 'last: 0..3', { last: 3 }],
    ['Dispenser.more is missing from the stored state', 'last: int', 'more: int = 0 last: int', { last: 7, more: 1 }],
    ['Dispenser.last is in the stored state, but no longer declared durable', 'durable', 'state', {}],
  ])('until its state is migrated: %s', async (why, before, after, Dispenser) => {
    const { start, edited } = await cluster('Tickets')
    await (await start(1)).stop()
    await (await start(1, { migrate: () => ({ Dispenser: { last: 7 } }) })).stop()
    const changed = await edited('tickets', text => text.replace(before, after))
    await expect(start(1, {}, changed)).rejects.toThrow(why)
    expect((await start(1, { migrate: () => ({ Dispenser }) }, changed)).state('Dispenser')).toMatchObject(Dispenser)
  })
})
