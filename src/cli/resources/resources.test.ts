import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { controlPath, openControl } from '../../runtime/control/control.ts'
import type { Request } from '../../runtime/protocol/request.ts'
import { muster } from '../../testing/muster.ts'
import type { Json } from '../../trace/values.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-resources-'))
afterAll(() => rmSync(folder, { recursive: true }))
const write = (name: string, text: string) => {
  writeFileSync(path.join(folder, name), text)
  return path.join(folder, name)
}
const files = {
  missing: path.join(folder, 'missing.xml'),
  folder,
  other: write('other.xml', '<crm_mon/>'),
  damaged: write('damaged.xml', '<cib>\n  <configuration>\n</cib>\n'),
}
const good = write('good.xml', '<cib><configuration><nodes/><resources/><constraints/></configuration></cib>')
const wrong = [
  ['missing', /missing\.xml cannot be read: ENOENT/],
  ['folder', /cannot be read: EISDIR/],
  ['other', /other\.xml:1:1: error CB004: expected `cib`, found `crm_mon`/],
  ['damaged', /damaged\.xml:3:\d+: error CB001: unexpected close tag/],
] as const
const config = 'conformance/examples/three-nodes.conf'

describe('an invalid CIB is refused with position and cause, before anything runs', () => {
  test.each(wrong)('%s', async (name, why) => {
    const state = path.join(folder, 'state')
    const commands = [
      ['node', '--config', config, '--id', '1', '--state', state, '--cib', files[name]],
      ['cluster', '--config', config, '--directory', state, '--cib', files[name]],
      ['cib', 'replace', files[name], '--state', state],
    ]
    for (const command of commands) {
      const { status, stderr, stdout } = await muster(...command)
      expect(stderr).toMatch(why)
      expect([status, stdout]).toEqual([4, ''])
    }
  })
})

/** Runs a command against a node that gives this answer, and returns the result and the requests. */
async function asking(answer: Json, ...args: readonly string[]) {
  const state = path.join(folder, 'node')
  mkdirSync(state, { recursive: true })
  const asked: Request[] = []
  const served = (request: Request) => {
    asked.push(request)
    return answer
  }
  const control = await openControl(controlPath(state), { answer: served, gone: () => undefined })
  const ran = await muster(...args, '--state', state)
  await control.close()
  return { ...ran, asked }
}

describe('the commands for resources', () => {
  const status = {
    quorate: true,
    settled: true,
    ring: '1.5',
    epoch: 0,
    maintenance: false,
    fencing: true,
    nodes: [],
    resources: [],
    tickets: {},
    notes: [],
    problems: [],
    waitsFor: [],
  }
  test('exits with 0 with quorum, and 2 without', async () => {
    expect(await asking(status, 'resource')).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/^Ring 1\.5: partition with quorum/),
    })
    expect(await asking({ ...status, quorate: false }, 'resource', '--json')).toMatchObject({ status: 2 })
  })
  test('a cleanup is asked of the node', async () => {
    const asked = [{ do: 'resources-cleanup', resource: 'web' }]
    expect(await asking({ done: true }, 'resource', 'cleanup', 'web')).toMatchObject({
      status: 0,
      stdout: 'done\n',
      asked,
    })
  })
  test('a replacement is asked of the node, after its preview', async () => {
    const request = { do: 'cib-replace', cib: expect.stringContaining('<cib>') }
    const xml = '<cib><configuration/></cib>'
    expect(await asking({ done: true, xml, base: xml }, 'cib', 'replace', good, '--force')).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/\ndone\n$/),
      asked: [{ ...request, dryRun: true }, request],
    })
  })
  test('exits with 1 when it is refused, and 4 when no node answers', async () => {
    const refused = await asking({ error: 'there is no node delta' }, 'node', 'standby', 'delta')
    expect(refused).toMatchObject({ status: 1, stderr: 'muster node: there is no node delta\n' })
    const nobody = await muster('resource', '--state', path.join(folder, 'nowhere'))
    expect(nobody).toMatchObject({ status: 4, stderr: expect.stringMatching(/nowhere: connect ENOENT/) })
  })
  test('the status is either watched or waited for', async () => {
    expect(await asking(status, 'resource', '--watch', '--wait')).toMatchObject({ status: 4, asked: [] })
  })
})
