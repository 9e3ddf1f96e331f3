import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { type CorosyncConf, readCorosyncConf } from '../../formats/corosync-conf.ts'
import { resolveAddresses } from '../../runtime/ring/resolve.ts'
import { loaded, type Running, reloadableConfiguration } from './reread.ts'
import { wireOf } from './wire.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-reread-'))
const file = path.join(folder, 'corosync.conf')
afterAll(() => rmSync(folder, { recursive: true }))

function confOf(transport: string, ids: readonly number[], links = [0], more = ''): string {
  const addresses = (id: number) => links.map(link => `ring${link}_addr: 127.0.${link}.${id}\n`).join('')
  const nodes = ids.map(id => `node {\nnodeid: ${id}\nname: n${id}\n${addresses(id)}}\n`)
  return `totem {\nversion: 2\ntransport: ${transport}\n${more}}\nnodelist {\n${nodes.join('')}}\n`
}
const udpu = (...ids: number[]) => confOf('udpu', ids)
const knet = (...links: number[]) => confOf('knet', [1, 2], links)
const dynamic = (...ids: number[]) => udpu(...ids).replace('nodelist {', 'nodelist {\ndynamic: 1')
const withInterface = (line: string) => confOf('knet', [1, 2], [0, 1], `interface {\nlinknumber: 1\n${line}\n}\n`)

async function reread(before: string, after: string, running: Partial<Running> = {}, from: 'file' | 'text' = 'file') {
  const logged: string[] = []
  const log = (_: string, text: string) => void logged.push(text)
  const conf = readCorosyncConf(before, file, 'Muster').conf as CorosyncConf
  const first = loaded(
    { conf, text: before },
    await resolveAddresses(conf.nodes, conf.families),
    await wireOf(conf, undefined, log),
  )
  writeFileSync(file, after)
  const options = { first, self: 1, resources: false, watchdog: false, objection: () => undefined, log, ...running }
  const read = await reloadableConfiguration(options).reread(first, from === 'text' ? after : undefined)
  return { ...read, later: logged.flatMap(line => line.split('after a restart: ').slice(1)) }
}

test('a reload adds and removes nodes by id, and the token timeout follows their number', async () => {
  expect(await reread(udpu(1, 2), udpu(4, 1, 3))).toMatchObject({
    nodes: { listing: { ids: { items: [1, 3, 4] } } },
    totem: { token: 3650 },
    later: [],
  })
})

test('with a watchdog the timers wait for a restart', async () => {
  expect(await reread(dynamic(1, 2), dynamic(1, 2, 3), { resources: true, watchdog: true })).toMatchObject({
    totem: { token: 3000 },
    later: expect.arrayContaining(['token: 3650']),
  })
})

test('with a watchdog, a reload cannot give quorum to a minority', async () => {
  const before = `${udpu(1, 2, 3)}quorum {\nprovider: corosync_votequorum\n}\n`
  const after = before.replace('nodeid: 1', 'nodeid: 1\nquorum_votes: 5')
  for (const from of ['file', 'text'] as const)
    expect(await reread(before, after, { resources: true, watchdog: true }, from)).toMatchObject({
      refused: expect.stringContaining('--watchdog cannot be used with unequal quorum_votes'),
    })
})

test('a reload adds and removes links, including link 0', async () => {
  expect(await reread(knet(0), knet(0, 1))).toMatchObject({ wire: { knet: { links: [{}, { link: 1 }] } }, later: [] })
  expect(await reread(knet(0, 1), knet(1))).toMatchObject({ wire: { knet: { links: [{ link: 1 }] } }, later: [] })
})

test('a new port needs a restart, and is refused in a reload from memory', async () => {
  const moved = withInterface('mcastport: 6000')
  expect(await reread(knet(0, 1), moved)).toMatchObject({
    wire: { knet: { links: [{ port: 5405 }, { port: 5406 }] } },
    later: ['mcastport: 6000 of link 1'],
  })
  expect(await reread(knet(0, 1), moved, {}, 'text')).toMatchObject({
    refused: expect.stringMatching(/needs a restart/),
  })
})

test.each([
  [udpu(1, 2), udpu(2, 3), false, /the local node 1/],
  [udpu(1, 2), udpu(), false, /has no nodes/],
  [udpu(1, 2), udpu(1, 2).replace('0.0.2', '0.0.9'), false, /:14:13: .* node 2 on link 0 from 127.0.0.2 to 127.0.0.9/],
  [knet(0, 1), knet(0, 1).replace('0.1.2', '0.1.9'), false, /node 2 on link 1 from 127.0.1.2 to 127.0.1.9/],
  [knet(0, 1), withInterface('knet_transport: sctp'), false, /knet_transport of link 1/],
  [knet(0), knet(0, 1).replace('ring1_addr: 127.0.1.2\n', ''), false, /error CF024: the node has no ring1_addr/],
  [udpu(1, 2), confOf('udpu', [1, 2], [0, 1]), false, /udpu has one link/],
  [knet(0), confOf('knet', [1, 2], [0], 'join: 500\nconsensus: 100\n'), false, /consensus/],
  [udpu(1, 2), udpu(1, 2, 3), true, /only if the nodelist has `dynamic: 1`/],
  [dynamic(1, 2), dynamic(1, 2).replace('nodeid: 2', 'nodeid: 3'), true, /cannot change the nodeid/],
])('is refused: %#', async (before, after, resources, why) => {
  expect(await reread(before, after, { resources })).toMatchObject({ refused: expect.stringMatching(why) })
})

test.each([
  ['watchdog_device: /dev/watchdog', 'resources.watchdog_device'],
  ['system {\nmemory_used {\nmax: 80\nrecovery: reboot\n}\n}', 'resources.system.memory_used.recovery'],
  ['watchdog_device: off', undefined],
])('a protection that Muster does not give is refused: %j', async (lines, path) => {
  const read = await reread(udpu(1, 2), `${udpu(1, 2)}resources {\n${lines}\n}\n`)
  expect('refused' in read ? /does not enforce (\S+);/.exec(read.refused)?.[1] : undefined).toBe(path)
})
