import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { simulateStores } from '../../conformance/suites/viewer/simulated.ts'
import { printed } from '../testing/printed.ts'
import { run } from './explain.ts'

const root = mkdtempSync(path.join(tmpdir(), 'muster-explain-'))
afterAll(() => rmSync(root, { recursive: true }))

function explainFolder(name: string, files: Record<string, string>) {
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(root, name, file)), { recursive: true })
    writeFileSync(path.join(root, name, file), `${text}\n`)
  }
  return printed(() => run([path.join(root, name)]), root)
}

test('the outputs in a folder are found under names of their own, and notes are left out', async () => {
  const { text } = await explainFolder('collected', {
    'alpha/drbdadm_status.log': 'r0 role:Primary\n  disk:UpToDate\n  beta connection:StandAlone',
    'alpha/status.md': 'Current DC: NONE',
  })
  expect(text).toMatch(/^What: +DRBD resource r0 on this node is StandAlone/)
  expect(text).not.toMatch(/No DC/)
})

test.each(['localhost', 'localhost.localdomain'])(
  'the connection of one %s does not end the loss of another',
  async host => {
    const line = (time: string, change: string) => `Jan  2 ${time} ${host} kernel: drbd r0: conn( ${change} )`
    const { text } = await explainFolder(host, {
      'one/log/messages': line('10:00:00', 'Connected -> NetworkFailure'),
      'two/log/messages': line('10:00:30', 'Connecting -> Connected'),
    })
    expect(text).toMatch(/on the node of one lost its peer.*Over: +No recognised line/s)
  },
)

test('a configuration beside the traces does not hide their incidents', async () => {
  const acts = [{ at: 30_000, kind: 'crash', node: 2 }]
  await simulateStores(path.join(root, 'traced'), { nodes: 3, resources: 0, ms: 60_000, acts })
  const { text } = await explainFolder('traced', { 'corosync.conf': 'totem {\n  version: 2\n}' })
  expect(text).toContain('node-2 fell silent')
})
