import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { checkConf } from './check.ts'
import { edited } from './edit.ts'
import { fixOf } from './fix.ts'
import { addProvider } from './fix-provider.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-uncounted-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function check(quorum: string, nodes = 3) {
  const node = (id: number) => `  node {\n    ring0_addr: 10.0.0.${id}\n    nodeid: ${id}\n  }\n`
  const list = Array.from({ length: nodes }, (_, i) => node(i + 11)).join('')
  const file = path.join(folder, 'corosync.conf')
  writeFileSync(file, `totem {\n  version: 2\n  transport: udpu\n}\nnodelist {\n${list}}\n${quorum}`)
  const told = await checkConf(file, { faults: 0 })
  if (typeof told === 'string') throw new Error(told)
  return told
}

describe('a file without a quorum provider', () => {
  it.each([
    ['has no section quorum', '', ['add quorum { provider: corosync_votequorum }']],
    ['has it in a comment', 'quorum {\n  # provider: corosync_votequorum\n}\n', ['add provider: corosync_votequorum']],
    ['has a misspelt section', 'Quorum {\n  provider: corosync_votequorum\n}\n', ['write quorum instead of Quorum']],
    [
      'has neither',
      'quorom {\n  wait_for_all: 1\n}',
      ['write quorum instead of quorom', 'add provider: corosync_votequorum'],
    ],
  ])('%s: every partition is quorate, and the fix adds a provider', async (_, quorum, changes) => {
    const told = await check(quorum)
    expect(told.check.verdict).toBe('violated')
    expect(told.check.findings.map(one => [one.property, one.severity])).toEqual([['oneQuorate', 'error']])
    expect(told.check.findings[0]?.schedule.at(-1)?.views).toEqual(['{11} quorate', '{12} quorate'])
    const fix = await fixOf(told, { proofWork: 0 })
    expect(fix?.changes).toEqual(changes)
    expect(edited(told.text, addProvider(told.conf, told.text).edit)).toMatch(
      /\nquorum \{\n(.*\n)*? {2}provider: corosync_votequorum\n/,
    )
    expect(fix?.left.filter(one => one.severity === 'error')).toEqual([])
  })
  it('cannot partition a cluster of one node', async () => {
    expect((await check('', 1)).check.verdict).toBe('holds')
  })
})
