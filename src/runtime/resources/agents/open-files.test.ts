import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { clusterAccount } from '../../../os/accounts.ts'
import { built } from '../../../testing/muster.ts'

/** The output of a shell agent, without and with input, under a node that starts with a soft limit of 2,000 open files. */
function printed(script: string, env: NodeJS.ProcessEnv = {}, more = ''): readonly string[] {
  const program = `
import { realAgents as system } from ${JSON.stringify(built('src/runtime/resources/agents/system.js'))}
const control = { system, until: system.clock.now() + 60_000, signal: new AbortController().signal, holds: () => {} }
for (const input of [undefined, '\\n']) {
  const args = ['-c', ${JSON.stringify(`read -r line; ${script}`)}]
  process.stdout.write((await system.spawn({ file: '/bin/sh', args, env: {}, input, ${more} }, control)).output)
}`
  const args = ['-c', 'ulimit -Sn 2000; "$@"; exit', 'sh', process.execPath, '--input-type=module', '-e', program]
  return execFileSync('/bin/sh', args, { encoding: 'utf8', env }).trim().split('\n')
}

test.runIf(process.platform === 'linux')('agents get the limit on open files from before Node raised it', () => {
  expect(printed('ulimit -Sn')).toEqual(['2000', '2000'])
  expect(printed('ulimit -Sn', { MUSTER_AGENT_NOFILE: '3000' })).toEqual(['3000', '3000'])
})

test.runIf(process.geteuid?.() === 0 && clusterAccount())('alert agents of root run as hacluster', () => {
  expect(printed('id -un', {}, 'account: system.alertAccount()')).toEqual(['hacluster', 'hacluster'])
})
