import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { built } from '../../../testing/muster.ts'

// In a process of its own, since tests run in threads.
const program = `
import { posixSpawn } from ${JSON.stringify(built('src/runtime/resources/agents/posix-spawn.js'))}
const alive = setTimeout(() => {}, 60_000)
const run = (script, env = {}, file = '/bin/sh') => new Promise(resolve => {
  const child = posixSpawn(file, ['-c', script], env, [1, 1])
  child ? child.once('exit', (...how) => resolve(how)) : resolve('left to Node')
})
const inspect = 'read -r pid _ _ _ _ session _ </proc/$$/stat; echo $((pid == session)) "$A" $(grep -E "^Sig(Ign|Blk)" /proc/$$/status)'
const all = [run(inspect, { A: 'é b' }), run('exit 7'), run('kill -9 $$'), run('', { A: 'a\\0b' }), run('', {}, '/none')]
console.log(JSON.stringify(await Promise.all(all)))
clearTimeout(alive)`

test.runIf(process.platform === 'linux')(
  'a child of posix_spawn has its own session and default signals, and its exit is reported',
  () => {
    const [output, ends] = execFileSync(process.execPath, ['--input-type=module', '-e', program], {
      encoding: 'utf8',
    }).split('\n')
    expect(output).toMatch(/^1 é b SigBlk: [0-9a-f]+ SigIgn: 0+$/)
    expect(JSON.parse(ends ?? '')).toEqual([[0, null], [7, null], [null, 'SIGKILL'], 'left to Node', 'left to Node'])
  },
)
