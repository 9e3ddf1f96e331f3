import { expect, onTestFinished, test } from 'vitest'
import { controlPath } from '../control/control.ts'
import type { ToolName } from '../protocol/tool-requests.ts'
import type { ActionResult } from '../resources/agents/operation.ts'
import { type LoneNode, loneNode } from '../resources/operator/testing/lone-node.ts'
import { cib, meta, trial, withIds } from '../resources/testing/cib.ts'
import { call } from './call.ts'
import { runLocalTool } from './local-tools.ts'
import type { Output } from './tool.ts'

const properties = meta({ 'stonith-enabled': 'false' }, 'cluster_property_set')
const configuration = withIds(
  cib(`<group id="site">${trial('vip')}${trial('web')}</group>`).replace(
    '<crm_config/>',
    `<crm_config>${properties}</crm_config>`,
  ),
)

async function start(): Promise<{ node: LoneNode; run: (line: string) => Promise<Output> }> {
  const node = await loneNode(configuration)
  onTestFinished(() => node.close())
  function run(line: string): Promise<Output> {
    const [tool, ...args] = line.split(' ') as [ToolName | 'crm_simulate', ...string[]]
    const socket = controlPath(node.folder)
    return tool === 'crm_simulate' ? runLocalTool(socket, tool, args) : call(socket, tool, args)
  }
  return { node, run }
}

test.each([
  ['cluster-infrastructure', 'corosync'],
  ['dc-version', '2.1.5-muster'],
  ['have-watchdog', 'false'],
])('the property %s is %s until it is set, and is in no export', async (name, value) => {
  const { run } = await start()
  expect((await run(`crm_attribute -q -n ${name}`)).stdout).toBe(`${value}\n`)
  expect((await run(`cibadmin -Q -A //nvpair[@name='${name}']`)).stdout).toContain(`value="${value}"`)
  expect((await run(`cibadmin -Q -A //nvpair[@name='${name}']/..`)).code).toBe(105)
  expect((await run('cibadmin -Q')).stdout).not.toContain(name)
  expect(await run(`crm_attribute -D -n ${name}`)).toMatchObject({ code: 0, stdout: '' })
  await run(`crm_attribute -n ${name} -v true`)
  expect((await run(`crm_attribute -q -n ${name}`)).stdout).toBe('true\n')
})

test('the status has the time and the node of the last change', async () => {
  const { run } = await start()
  const time = String.raw`\w{3} \w{3} [ \d]\d [\d:]{8} \d{4}`
  expect((await run('crm_mon -X')).stdout).toMatch(new RegExp(`<last_change time="${time}" .*origin=""`))
  await run('crm_attribute -n colour -v blue')
  expect((await run('crm_mon -1')).stdout).toMatch(new RegExp(`Last change: +${time} on alpha`))
})

test('a refresh writes a dampened value, and keeps the dampening', async () => {
  const { run } = await start()
  const written = async (): Promise<string> => (await run('crm_attribute -l reboot -n slow -q -d none')).stdout
  await run('attrd_updater -n slow -B 1 -d 600s')
  await run('attrd_updater -n slow -U 2')
  expect(await written()).not.toBe('2\n')
  await run('attrd_updater -R')
  await run('attrd_updater -n slow -U 3')
  expect(await written()).toBe('2\n')
})

test('a node counts as busy until its resources have stopped', async () => {
  const { node, run } = await start()
  const summary = async (): Promise<string | undefined> =>
    /Transition Summary:(.*)Executing Cluster Transition:/s.exec((await run('crm_simulate -LS')).stdout)?.[1]?.trim()
  const stop = Promise.withResolvers<ActionResult>()
  node.results.set('stop web', stop.promise)
  expect(await summary()).toBe('')
  await run('crm_attribute -N alpha -n standby -v on')
  await expect.poll(() => node.calls, { timeout: 60_000 }).toContain('stop web')
  expect(await summary()).toMatch(/^\* Stop +vip /)
  expect((await run('crm_resource --list-operations -N alpha')).stdout).toMatch(/web_stop_0 .*: pending$/m)
  stop.resolve({ status: 0, code: 0 })
  await run('crm_resource --wait')
  expect([await summary(), (await run('crm_resource --list-operations -N alpha')).stdout]).toEqual(['', ''])
})

test('crm_simulate fails if no node answers, and without --live-check', async () => {
  const { node, run } = await start()
  expect(await run('crm_simulate -S')).toMatchObject({ code: 64, stdout: '' })
  expect(await runLocalTool(`${node.folder}/absent`, 'crm_simulate', ['-LS'])).toMatchObject({
    code: 102,
    stdout: '',
    stderr: expect.stringMatching(/^crm_simulate: not connected/),
  })
})
