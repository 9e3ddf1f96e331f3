import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { packageRoot } from '../../spec-loader/load.ts'
import { printed } from '../../testing/printed.ts'
import { type ClusterOptions, run } from './cluster.ts'

const examples = path.join(packageRoot(), 'conformance/examples')

function played(script: string, more: Partial<ClusterOptions>): ReturnType<typeof printed> {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const faults = path.join(folder, 'faults')
  writeFileSync(faults, script)
  const options = {
    config: path.join(examples, 'three-nodes.conf'),
    directory: path.join(folder, 'run'),
    faultScript: faults,
  }
  return printed(() => run({ ...options, ...more }), folder)
}

test('resources recover from a node that the script leaves killed', async () => {
  const { exit, text } = await played('3s kill 2\n3s stop\n', { cib: path.join(examples, 'cib/trial.xml') })
  expect(text).toContain("agents' journal: holds\nrecovery: holds\n")
  expect(exit).toBe(0)
})

test('the script begins in a full ring, and a ring that misses the limit of its recovery gives exit 1', async () => {
  // The token timeout is long, so the survivors stay in the first ring.
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const config = path.join(folder, 'patient.conf')
  writeFileSync(
    config,
    readFileSync(path.join(examples, 'three-nodes.conf'), 'utf8').replace(/token: \d+/, 'token: 30000'),
  )
  const { exit, text } = await played('0s pause 3\n0s stop\n', { config, recoveryLimit: 0 })
  expect(text).toContain('recovery: violated\n  the ring of 1 2 has not formed: 1 is Operational with 1 2 3')
  expect(exit).toBe(1)
})
