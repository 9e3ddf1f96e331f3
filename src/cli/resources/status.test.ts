import { mkdirSync } from 'node:fs'
import path from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { ask, controlPath } from '../../runtime/control/control.ts'
import { serveReaders } from '../../runtime/control/readers.ts'
import { loneNode } from '../../runtime/resources/operator/testing/lone-node.ts'
import { trial } from '../../runtime/resources/testing/cib.ts'
import { muster } from '../../testing/muster.ts'

const cib = `<cib><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes/><resources>${trial('web')}</resources><constraints/>
</configuration></cib>`

test('the status exits with 1 while a resource is down after a failure, and with 0 if it is disabled or has recovered', async () => {
  const node = await loneNode(cib)
  onTestFinished(node.close)
  const typed = (line: string) => muster(...line.split(' '), '--state', node.folder)
  await typed('resource disable web --wait')
  expect((await typed('resource status')).status).toBe(0)
  node.results.set('start web', Promise.resolve({ status: 0, code: 1 }))
  await typed('resource enable web --wait')
  expect(await typed('resource status --wait')).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('Problems:\n  * Stopped after a failure: web\n'),
  })
  node.results.clear()
  await typed('resource cleanup web')
  await vi.waitFor(() => expect(node.active).toContain('web'), 60_000)
  expect((await typed('resource status --wait')).status).toBe(0)
})

test('stop-all-resources is a problem until it ends', async () => {
  const node = await loneNode(cib)
  onTestFinished(node.close)
  const typed = (line: string) => muster(...line.split(' '), '--state', node.folder)
  expect((await typed('property set stop-all-resources=true --wait')).status).toBe(0)
  expect(await typed('resource status')).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('Problems:\n  * Everything is stopped: stop-all-resources is on'),
  })
  await typed('property set stop-all-resources= --wait')
  expect((await typed('resource status')).status).toBe(0)
})

test("a reader's --wait is refused, and does not look like a timeout", async () => {
  const node = await loneNode(cib)
  onTestFinished(node.close)
  const folder = path.join(node.folder, 'reader')
  mkdirSync(folder)
  onTestFinished(await serveReaders(controlPath(folder), request => ask(controlPath(node.folder), request)))
  expect((await muster('resource', 'status', '--state', folder)).status).toBe(0)
  const { status, stdout } = await muster('resource', 'status', '--wait', '--json', '--state', folder)
  expect([status, JSON.parse(stdout).code]).toEqual([1, 'denied'])
})
