import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, expect, test } from 'vitest'
import { maxStatusBytes } from '../formats/input/status-file.ts'
import { printed } from '../testing/printed.ts'
import { explainFiles } from './explain-files.ts'
import { statusReport } from './shared/status-report.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-explain-files-'))
afterAll(() => rmSync(folder, { recursive: true }))

function put(name: string, content: string | Uint8Array): string {
  writeFileSync(path.join(folder, name), content)
  return path.join(folder, name)
}

async function explained(...files: string[]): Promise<string> {
  return (await printed(() => explainFiles(files, {}), folder)).text
}

function status(minute: number, nodes: string): string {
  return `Cluster Summary:
  * Current DC: a (version 2.1.5) - partition with quorum
  * Last updated: Tue Mar  3 10:0${minute}:00 2026
Node List:
  * ${nodes}
Full List of Resources:
  * web\t(ocf:heartbeat:apache):\t Started a\n`
}

const filler = (bytes: number): string => `${'-'.repeat(1023)}\n`.repeat(bytes / 1024)
const transcript = (bytes: number): string =>
  status(1, 'Online: [ a b ]') + filler(bytes) + status(2, 'Node b: UNCLEAN (offline)\n  * Online: [ a ]')

test.each([
  ['long.txt', transcript(5 * 2 ** 20)],
  ['long.txt.gz', gzipSync(transcript(2 ** 21))],
  ['late.txt', filler(2 ** 21) + transcript(0)],
])('the last status of %s is read', async (name, content) => {
  const file = put(name, content)
  expect(await explained(file)).toMatch(/b is unclean/i)
  expect(statusReport([file], () => name)).toMatch(/b is unclean/i)
})

test('a status beyond the limit is not answered for from its start', async () => {
  const file = put('huge.txt', transcript(maxStatusBytes))
  const refusal = 'huge.txt was not read as a status or a configuration: it is larger than 16 MiB'
  const text = await explained(file)
  expect(text).toContain(refusal)
  expect(text).not.toContain('nothing wrong')
  expect(statusReport([file], path.basename)).toBe(`${refusal}.\n`)
})

test('commands of pcs beside a log are read as its configuration', async () => {
  const log = put('a.log', 'Jan 02 10:00:00 a crmd[7]: notice: Result of start operation for db on a: error\n')
  const text = await explained(log, put('db.pcs', 'pcs resource create db ocf:heartbeat:Dummy\n'))
  expect(text).toContain('start of db on a failed')
  expect(text).not.toContain('was not read')
})

test.each([
  [2, '10:30', /Over: +Yes/],
  [3, '10:30', /Over: +No recognised line/],
  [2, '09:30', /Over: +No recognised line/],
])('a status that lists two addresses, expects %i votes and is from %s', async (expected, time, over) => {
  const text = `Mar 03 10:00:00 b pmxcfs[8]: [quorum] crit: quorum_dispatch failed: CS_ERR_LIBRARY
-- Boot 0123456789abcdef0123456789abcdef --
Mar 03 10:02:00 b corosync[9]:   [KNET  ] host: host: 1 has no active links
Quorum information
Date:             Tue Mar  3 ${time}:00 2026
Nodes:            2
Node ID:          0x00000002
Quorate:          Yes
Votequorum information
Expected votes:   ${expected}
Total votes:      2
Quorum:           2
Membership information
0x00000001          1 192.0.2.1
0x00000002          1 192.0.2.2 (local)\n`
  const file = put('reboot.txt', text)
  const { text: verbose } = await printed(() => explainFiles([file], { verbose: true }), folder)
  expect(verbose.slice(verbose.indexOf('b rebooted'))).toMatch(over)
})
