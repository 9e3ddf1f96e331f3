import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { answerOf, type NodeProcess, Timeout } from '../../launch/processes.ts'
import { Refusal } from '../../runtime/control/control.ts'
import { packageRoot } from '../../spec-loader/load.ts'
import { printed } from '../../testing/printed.ts'
import { run } from './cluster.ts'

const directory = mkdtempSync(path.join(tmpdir(), 'muster-'))
afterAll(() => rmSync(directory, { recursive: true }))

test('a node that does not start in time ends the run with a plain message and exit 2', async () => {
  const config = path.join(packageRoot(), 'conformance/examples/three-nodes.conf')
  const { exit, text } = await printed(() => run({ config, directory, seed: 1, startLimit: 0 }), directory)
  expect(text).toMatch(/^muster cluster: node \d did not start within 0 s\./m)
  expect(exit).toBe(2)
})

test('the nodes get test agents, unless the real ones are asked for', async () => {
  const config = path.join(packageRoot(), 'conformance/examples/three-nodes.conf')
  const cib = path.join(directory, 'site.xml')
  const resources = '<resources><primitive id="power" class="stonith" type="fence_absent"/></resources>'
  writeFileSync(cib, `<cib><configuration><crm_config/><nodes/>${resources}<constraints/></configuration></cib>`)
  const agents = []
  for (const realAgents of [false, true]) {
    await printed(() => run({ config, cib, realAgents, directory, seed: 1, startLimit: 0 }), directory)
    agents.push(readFileSync(path.join(directory, 'trial-cib.xml'), 'utf8').match(/fence_\w+/g))
  }
  expect(agents).toEqual([['fence_muster'], ['fence_absent']])
})

test('a missing answer is a timeout, and a refusal is not', async () => {
  const asked = (error: Error): Promise<unknown> =>
    answerOf({ id: 1, ask: () => Promise.reject(error) } as unknown as NodeProcess, { do: 'status' })
  await expect(asked(new Error('no answer in 5000 ms'))).rejects.toBeInstanceOf(Timeout)
  await expect(asked(new Refusal('the node is starting', 'starting'))).rejects.toBeInstanceOf(Timeout)
  await expect(asked(new Refusal('no such request'))).rejects.toBeInstanceOf(Refusal)
})
