import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test, vi } from 'vitest'
import { readXml } from '../../formats/cib/xml.ts'
import { logsOf, tailOf, whyJournalLacks } from './logs.ts'
import { Roll } from './roll.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-omissions-'))
vi.stubEnv('PATH', `${folder}:${process.env.PATH}`)
afterAll(() => {
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true })
})

const journalctl = script => writeFileSync(path.join(folder, 'journalctl'), `#!/bin/sh\n${script}\n`, { mode: 0o700 })

test.each([
  ['', false, 'a line', /journal is empty/],
  ['5000.5 host kernel: boot', false, 'a line', /begins too late/],
  ['900.5 host kernel: boot', true, '', /no line of a daemon/],
  ['900.5 host kernel: boot', false, '', /^undefined$/],
  ['900.5 host kernel: boot', true, 'a line', /^undefined$/],
])('a journal that begins with %j, case %#', async (first, hasStart, text, why) => {
  journalctl(`printf '${first}'`)
  expect(String(await whyJournalLacks({ from: 1_000_000, hasStart }, text))).toMatch(why)
})

test('the journals of the units that the CIB names are taken', async () => {
  journalctl('echo "$@"')
  const types = ['systemd" type="nginx', 'service" type="db@1', 'systemd" type="*', 'ocf" type="Dummy']
  const { root } = readXml(`<cib>${types.map(one => `<primitive class="${one}"/>`).join('')}</cib>`, 'cib')
  const read = new Map(logsOf({ since: 0 }, [root])).get('journal.log')
  expect((await tailOf(read())).text.match(/--unit=\S+/g)).toEqual(['--unit=nginx', '--unit=db@1'])
})

const node = name => ({ name, address: `${name}.example`, isNode: true })
const answer = (name, machine, config = '') => ({ name, ownName: name, machine, config })

test('a node whose name leads to another machine is tried by its address, or else named', async () => {
  const roll = new Roll('alpha', ['beta', 'gamma'].map(node))
  roll.claim(node('alpha'), 'here')
  const found = await roll.confirm(node('beta'), answer('beta', 'here'), async ({ name }) => answer(name, name))
  expect(found).toMatchObject({ name: 'beta', machine: 'beta.example' })
  const lost = await roll.confirm(node('gamma'), answer('gamma', 'here'), async ({ name }) => answer(name, 'here'))
  expect(lost).toEqual({ name: 'gamma', why: 'its name leads to the machine of alpha' })
})

test('the other nodes of a distant site are named', async () => {
  const [member, config] = [{ name: '127.0.9.2', address: '127.0.9.2' }, path.join(folder, 'corosync.conf')]
  const nodes = [1, 2].map(id => `node {\nname: b${id}\nnodeid: ${id}\nring0_addr: 127.0.2.${id}\n}\n`)
  writeFileSync(config, `totem {\nversion: 2\n}\nnodelist {\n${nodes.join('')}}\n`)
  const roll = new Roll('alpha', [member])
  await roll.confirm(member, { ...answer(member.name, 'far', config), ownName: 'b1' }, undefined)
  expect(roll.leftOut().map(one => one.name)).toEqual(['b2'])
})
