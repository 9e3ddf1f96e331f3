import fs from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { save } from '../../formats/input/unpack.ts'
import { fetchReport } from './remote.ts'
import { tarball } from './tarball.ts'

let folder: string
const at = name => path.join(folder, name)
const manifest = JSON.stringify({ nodes: [{ name: 'other', machine: 'm', problems: [] }], unreached: [] })

beforeEach(() => {
  folder = fs.mkdtempSync(path.join(tmpdir(), 'muster-remote-'))
  vi.stubEnv('PATH', `${folder}:${process.env.PATH}`)
})
afterEach(() => {
  vi.unstubAllEnvs()
  fs.rmSync(folder, { recursive: true })
})

/** `script` stands in for ssh, with the host in $2 and the command in $3. */
async function fetched(script, { name = 'beta', address = name, members = [], state } = {}) {
  fs.writeFileSync(at('ssh'), `#!/bin/sh\ncd '${folder}'; while [ "$1" != -- ]; do shift; done\n${script}\n`, {
    mode: 0o700,
  })
  const all = [['muster-report/b/versions.txt', '1'], ...members, ['muster-report/muster-report.json', manifest]]
  await save(at('answer'), tarball(all.map(([name, content]) => ({ name, content }))), Infinity)
  return fetchReport({ name, address }, { since: 5, state }, at('own'), 2 ** 20)
}

test.each(['-V', 'a b', 'a;b', '$(a)'])('the name %s does not reach ssh', async name => {
  expect(await fetched('cat answer', { name })).toEqual({ name, why: 'this is not a host name' })
})

test('a path stays one word in the remote shell', async () => {
  await fetched(`eval "printf '%s\\n' $3" >words`, { state: ["/a b/$HOME'"] })
  expect(fs.readFileSync(at('words'), 'utf8')).toContain("--since\n@5\n--state\n/a b/$HOME'\n")
})

test('the address is tried if the name fails', async () => {
  const script = '[ $2 = 192.0.2.2 ] || exit 255; cat answer'
  expect(await fetched(script, { address: '192.0.2.2' })).toMatchObject({ name: 'beta', machine: 'm' })
})

test('no member of an answer leaves its folder', async () => {
  const { members } = await fetched('cat answer', {
    members: [
      ['../../up', 'x'],
      [at('absolute'), 'x'],
    ],
  })
  expect([...members].map(one => one.name)).toEqual(['versions.txt'])
  expect(fs.readdirSync(folder)).toEqual(['answer', 'own', 'ssh'])
})

test.each([
  ['exec yes', [], 'larger than 1 MiB'],
  ['cat answer', [['muster-report/b/large', Buffer.alloc(2 ** 22)]], '1 MiB'],
  ['echo Welcome; cat answer', [], 'not a report'],
  [`printf 'unknown\\033 command\\n(see the help)\\n' >&2; exit 4`, [], 'unknown  command'],
])('a machine that answers with `%s` counts as not reached', async (script, members, why) => {
  expect((await fetched(script, { members })).why).toContain(why)
})
