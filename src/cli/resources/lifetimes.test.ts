import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { controlPath } from '../../runtime/control/control.ts'
import { call } from '../../runtime/pacemaker-tools/call.ts'
import { type LoneNode, loneNode } from '../../runtime/resources/operator/testing/lone-node.ts'
import { trial } from '../../runtime/resources/testing/cib.ts'
import { muster } from '../../testing/muster.ts'

const cib = `<cib><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes/><resources>${trial('db')}${trial('web')}</resources><constraints/>
</configuration></cib>`

let node: LoneNode
beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: Date.UTC(2031, 4, 7) })
  node = await loneNode(cib)
})
afterEach(async () => {
  vi.useRealTimers()
  await node.close()
})

const typed = (line: string) => muster(...line.split(' '), '--state', node.folder)
const crmResource = (line: string) => call(controlPath(node.folder), 'crm_resource', line.split(' '))

test('a ban with a lifetime is predicted, shown with its end, and has no effect after that', async () => {
  expect((await typed('resource ban web --lifetime PT30M --dry-run')).stdout).toMatch(/Stop +web/)
  expect((await typed('resource ban web --lifetime PT30M --wait')).stdout).toContain('applies for PT30M, or until')
  expect((await typed('resource status')).stdout).toContain('web may not run on alpha until 2031-05-07 00:30:00Z')
  vi.setSystemTime(Date.UTC(2031, 4, 7, 0, 29, 59))
  await typed('node attribute alpha rack=1 --wait')
  expect(node.calls).toEqual(['stop web'])
  vi.setSystemTime(Date.UTC(2031, 4, 7, 0, 30))
  await typed('node attribute alpha rack=2 --wait')
  expect(node.calls).toEqual(['stop web', 'start web'])
})

test('a clock that is set back a little does not bring a ban back, but a correction of hours does', async () => {
  await typed('resource ban web --lifetime PT30M --wait')
  for (const [minute, calls] of [
    [31, 2],
    [28, 2],
    [-60, 3],
  ] as const) {
    vi.setSystemTime(Date.UTC(2031, 4, 7, 0, minute))
    await typed(`node attribute alpha minute=${minute} --wait`)
    expect(node.calls).toHaveLength(calls)
  }
})

test('crm_resource --clear --expired removes only what has ended, and only of the resource that it names', async () => {
  expect((await crmResource('--ban -r web -N alpha -u PT1M')).stdout).toContain('until: 2031-05-07 00:01:00Z')
  await crmResource('--ban -r db -N alpha -u PT2M')
  expect((await crmResource('--clear --expired')).stdout).toBe('')
  vi.setSystemTime(Date.UTC(2031, 4, 8))
  expect((await crmResource('--clear --expired -r db')).stdout).toBe('Removing constraint: cli-ban-db-on-alpha\n')
  expect((await crmResource('--clear --expired')).stdout).toBe('Removing constraint: cli-ban-web-on-alpha\n')
})

test('an invalid lifetime changes nothing', async () => {
  expect(await typed('resource ban web --lifetime soon')).toMatchObject({
    status: 4,
    stderr: expect.stringContaining('such as 30m'),
  })
  expect(await typed('resource ban web --lifetime P99999Y')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('too long'),
  })
  expect((await typed('resource clear web --lifetime PT1M')).status).toBe(4)
  expect((await crmResource('--ban -r web -u 300')).code).toBe(64)
  expect((await typed('cib export')).stdout).not.toContain('cli-ban')
})

test('a lifetime may have a plain unit', async () => {
  const { difference } = JSON.parse((await typed('resource ban web --lifetime 30m --json')).stdout)
  const end = Date.parse(
    /\d{4}-[\d-]+[ T][\d:]+ ?(?:Z|[+-][\d:]+)/.exec(difference.join())[0].replace(' ', 'T').replace(' ', ''),
  )
  expect(Math.round((end - Date.now()) / 60_000)).toBe(30)
})
