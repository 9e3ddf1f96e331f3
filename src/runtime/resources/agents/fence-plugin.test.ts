import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { traitsIn } from './fence-traits.ts'
import { bench, operation } from './testing/operations.ts'

const stonith = { resource: 'cloud', standard: 'stonith', provider: '', type: 'external/cloud' }
const parameters = new Map([
  ['tag', 'a b'],
  ['pcmk_delay_max', '0'],
])

function withPlugin() {
  const all = bench()
  all.script(
    'lib/stonith/plugins/external/cloud',
    `case $1 in
      getinfo-xml) echo '<parameters><parameter name="tag"/><parameter name="port"/></parameters>' ;;
      gethosts) echo alpha; echo beta ;;
      *) echo "$* tag=$tag port=$port" >>${all.folder}/calls; [ "$2" != alpha ] || { echo refused >&2; exit 3; } ;;
    esac`,
  )
  const fence = (action, name) =>
    all.executor.fence({ device: { ...stonith, parameters }, action, target: { name, id: 2 }, timeout: 20_000 })
  return { ...all, fence, calls: () => readFileSync(`${all.folder}/calls`, 'utf8').trim().split('\n') }
}

test('a plugin gets its parameters as variables, and the target as an argument', async () => {
  const { executor, fence, calls } = withPlugin()
  expect(await executor.run(operation('start', { ...stonith, parameters }))).toMatchObject({ status: 0, code: 0 })
  for (const action of ['reboot', 'off', 'on']) expect(await fence(action, 'beta')).toEqual({ status: 0, code: 0 })
  expect(calls()).toEqual(['status', 'reset beta', 'off beta', 'on beta'].map(one => `${one} tag=a b port=`))
})

test('a plugin that fails has fenced nothing', async () => {
  expect(await withPlugin().fence('reboot', 'alpha')).toEqual({ status: 0, code: 1, reason: 'refused' })
})

test('only its list tells which nodes a plugin can fence, and never the health of its device', async () => {
  const { fence } = withPlugin()
  const answers = [await fence('list', 'beta'), await fence('list', 'gamma'), await fence('status', 'gamma')]
  expect(answers.map(one => one.code)).toEqual([0, 1, 1])
})

test('the metadata has the parameters of the plugin', async () => {
  const { output } = await withPlugin().executor.run(operation('meta-data', stonith))
  expect([...traitsIn(output).abilities.parameters]).toEqual(['nodename', 'port', 'tag'])
})

test('a plugin is listed and found only in its folder', () => {
  const { executor } = withPlugin()
  expect(executor.installed()).toContain('stonith:external/cloud')
  expect(executor.whyMissing(stonith)).toBeUndefined()
  expect(executor.whyMissing({ ...stonith, type: 'external/absent' })).toContain('no such agent')
  expect(executor.whyMissing({ ...stonith, type: 'external/../../../../sbin/reboot' })).toContain('not a valid')
})
