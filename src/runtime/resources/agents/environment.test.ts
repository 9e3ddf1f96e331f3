import { readFileSync } from 'node:fs'
import { expect, onTestFinished, test, vi } from 'vitest'
import { agent, bench, operation } from './testing/operations.ts'

function withVariables(variables) {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value)
  onTestFinished(() => void vi.unstubAllEnvs())
  return bench()
}

test.each([
  [agent, {}],
  ['init.d/app', { standard: 'lsb', type: 'app' }],
  ['sbin/fence_test', { standard: 'stonith', type: 'fence_test' }],
])('%s gets the variables of the site, and none of the daemon', async (file, more) => {
  const own = { NOTIFY_SOCKET: '/run/notify', MUSTER_OPTIONS: '-x', CIB_file: 'x', OCF_RESKEY_ip: 'x', LC_TIME: 'x' }
  const { executor, folder, script } = withVariables({ ...own, https_proxy: 'http://proxy.invalid', LC_ALL: 'x' })
  script(file, `env >${folder}/env`)
  await executor.run(operation('start', more))
  const lines = readFileSync(`${folder}/env`, 'utf8').split('\n')
  expect(lines).toEqual(expect.arrayContaining(['https_proxy=http://proxy.invalid', 'HA_debug=0', 'LC_ALL=C']))
  expect(lines.filter(line => line.split('=')[0] in own)).toEqual([])
})

test('a secret among them stays out of the exit reason', async () => {
  const { executor, script } = withVariables({ CLOUD_SECRET: 'swordfish' })
  script(agent, 'echo "ocf-exit-reason:$CLOUD_SECRET is wrong" >&2; exit 1')
  expect((await executor.run(operation('start'))).reason).toBe('*** is wrong')
})

test.runIf(process.platform === 'linux')('a fence agent can open its input by name', async () => {
  const { executor, script } = bench()
  script('sbin/fence_test', 'sleep 0.1; grep -qx action=monitor </dev/stdin')
  expect((await executor.run(operation('start', { standard: 'stonith', type: 'fence_test' }))).code).toBe(0)
})
