import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { type CorosyncConf, readCorosyncConf } from '../../formats/corosync-conf.ts'
import { listingOf } from '../../runtime/resources/nodelist.ts'
import { rereading } from './reread.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-reread-'))
const file = path.join(folder, 'corosync.conf')
afterAll(() => rmSync(folder, { recursive: true }))

const listing = (...ids: number[]) => `totem {\nversion: 2\nconfig_version: 7\ntransport: udpu\n}
nodelist {\ndynamic: 1\n${ids.map(id => `node {\nnodeid: ${id}\nring0_addr: 127.0.0.${id}\n}\n`).join('')}}\n`
const conf = readCorosyncConf(listing(1, 2, 3), file, 'Muster').conf as CorosyncConf

function reread(text: string, resources = true) {
  writeFileSync(file, text)
  return rereading({ conf, self: 1, resources, objection: () => undefined, log: () => undefined })()
}

test('nodes count by their ids, whatever their order', async () => {
  expect(await reread(listing(3, 1, 2))).toMatchObject({ nodes: { listing: listingOf(conf) } })
  expect(await reread(listing(4, 1, 3))).toMatchObject({
    nodes: { listing: { dynamic: true, version: 7, ids: { items: [1, 3, 4] } } },
  })
})

test.each([
  [listing(2, 3), true, /the local node 1/],
  [listing(1, 2).replace('0.0.2', '0.0.9'), true, /:14:13: a reload cannot change the nodeid or address/],
  [listing(1, 2).replace('dynamic: 1', ''), true, /cannot change while nodes run/],
  [listing(1, 2), false, /cannot change while nodes run/],
  [listing(), true, /has no nodes/],
])('is refused: %#', async (text, resources, why) => {
  expect(await reread(text, resources)).toEqual({ refused: expect.stringMatching(why) })
})
