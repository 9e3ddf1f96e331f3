import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect, test } from 'vitest'
import { survivorsOf } from './survivors.ts'

test('the child of an agent survives unless the whole group is killed', async () => {
  const agent = spawn('sh', ['-c', 'sleep 60 & echo; wait'], { detached: true })
  await once(agent.stdout, 'data')
  agent.kill('SIGKILL')
  await once(agent, 'exit')
  const before = await survivorsOf(agent.pid)
  process.kill(-agent.pid, 'SIGKILL')
  expect([before, await survivorsOf(agent.pid)]).toEqual([1, 0])
})
