import { expect, test } from 'vitest'
import { readCorosyncConf } from '../../formats/corosync-conf.ts'
import { thorough } from '../../testing/random.ts'
import { deviceDecides } from './device-split.ts'
import type { ExploreLimits } from './explore.ts'
import { exploreCluster } from './no-provider.ts'
import { recommended } from './recommend.ts'
import { recommendedText } from './report.ts'

/** Proofs are skipped, because they take longer than everything else. */
const searching = { proofWork: 0, abandoned: 0 }

function read(nodes: number, options: readonly string[]) {
  const list = Array.from({ length: nodes }, (_, i) => `node {\n nodeid: ${i + 1}\n ring0_addr: 127.0.0.${i + 1}\n}`)
  const quorum = ['provider: corosync_votequorum', ...options].map(one => `  ${one}`).join('\n')
  const text = `totem {\n version: 2\n transport: udpu\n}\nnodelist {\n${list.join('\n')}\n}\nquorum {\n${quorum}\n}\n`
  const { conf } = readCorosyncConf(text, 'x.conf')
  if (!conf) throw new Error('no configuration')
  return { conf, text }
}

async function advice(nodes: number, options: readonly string[], limits: Partial<ExploreLimits> = {}) {
  const { conf, text } = read(nodes, options)
  const { explored, properties } = await exploreCluster(conf, { ...searching, faults: 1 })
  const told = { conf, text, properties, diagnostics: [], check: { ...explored, file: 'x.conf', faults: 1 } }
  return await recommended(told, { ...searching, ...limits })
}

test('a two_node pair is advised to use fencing and a quorum device', async () => {
  const found = await advice(2, ['two_node: 1'])
  expect(found).toMatchObject({ fencing: true, device: { gone: ['oneQuorate'], left: [], nodes: 2 } })
  const text = recommendedText(found)
  expect(text).toMatch(/fencing\. Configure it in Pacemaker/)
  expect(text).toMatch(/\n {4}\+ {2}device \{\n/)
  expect(text).toMatch(/\n {4}- {2}two_node: 1\n/)
})

test('a device is recommended only if its check was complete', async () => {
  expect(await advice(2, [], { maxStates: 2 })).toEqual({})
})

test('an odd number of nodes has no halves', async () => {
  expect(await advice(3, [])).toEqual({})
})

test.runIf(thorough)('the warnings that a device introduces are reported', async () => {
  expect((await advice(4, [])).device).toMatchObject({ gone: [], left: ['reachAlike'], nodes: 4 })
})

test('a device decides between halves if it votes for one of them', async () => {
  const device = (algorithm: string) =>
    read(4, ['device {', 'model: net', 'votes: 1', 'net {', 'host: 192.0.2.1', `algorithm: ${algorithm}`, '}', '}'])
      .conf
  expect(await deviceDecides(device('ffsplit'), {})).toBe(true)
  expect(await deviceDecides(device('test'), {})).toBe(false)
  expect(await deviceDecides(read(4, []).conf, {})).toBe(false)
})
