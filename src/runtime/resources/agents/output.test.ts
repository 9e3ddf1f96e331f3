import { expect, test } from 'vitest'
import { openPipe } from './pipes.ts'
import { agent, bench, operation } from './testing/operations.ts'

test('an agent can open /dev/stdout and /dev/stderr', async ({ skip }) => {
  const pipe = openPipe('output') ?? skip('koffi is not installed')
  pipe.closeTheirs()
  const { executor, script } = bench()
  script(agent, 'set -e; echo out >/dev/stdout; echo ocf-exit-reason:why >/dev/stderr')
  expect(await executor.run(operation('validate-all'))).toEqual({ status: 0, code: 0, reason: 'why', output: 'out\n' })
})

test('control characters are escaped in the reason and in the log', async () => {
  const { executor, script, logged } = bench()
  script(agent, String.raw`printf 'a\rb\nocf-exit-reason:\033[2Jgone\n' >&2; exit 1`)
  expect((await executor.run(operation('start'))).reason).toBe('\\x1b[2Jgone')
  expect(logged).toEqual(['web start: a\\x0db'])
})

test('secrets that agents print are masked, also where a line is cut', async () => {
  const { executor, script, logged } = bench()
  const parameters = new Map(Object.entries({ passwd: 'hunter2', pcmk_off_retries: '1' }))
  script(
    agent,
    `printf '%496s%s\\n' - $OCF_RESKEY_passwd >&2; echo "ocf-exit-reason:mysql -p$OCF_RESKEY_passwd" >&2; exit 1`,
  )
  script('sbin/fence_echo', 'cut -d= -f2 | xargs >&2; exit 1')
  expect((await executor.run(operation('start', { parameters }))).reason).toBe('mysql -p***')
  const device = { resource: 'power', type: 'fence_echo', parameters }
  const { reason } = await executor.fence({ device, action: 'off', target: { name: 'beta', id: 2 }, timeout: 20_000 })
  expect(reason).toMatch(/^off .*\*\*\*/)
  expect(logged.map(line => line.slice(-3))).toEqual(['***', '***'])
})
