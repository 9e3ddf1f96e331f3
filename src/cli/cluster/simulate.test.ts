import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, test } from 'vitest'
import { cli, muster } from '../../testing/muster.ts'

const files = ['--config', 'conformance/examples/two-nodes.conf', '--cib', 'conformance/examples/cib/trial.xml']
const command = ['simulate', 'cluster', ...files, '--seed', '1', '--duration', '10']
/** Such runs check only the gate, so the known lapses of availability give no counterexample. */
const withoutLapses = '--faulty-scheduler'

test.each([
  ['seeds', ['--runs', '4'], { runs: 4, found: { violation: { property: 'neverFalselyCalm' } } }],
  ['steered runs', ['--runs', '20', '--steer', withoutLapses], { runs: 20, features: expect.any(Number) }],
  ['a finding', ['--runs', '50', '--mutant', 'TakesSilenceForDeath'], { found: expect.any(Object) }],
])('the result of %s does not depend on the number of workers', async (_, more, expected) => {
  const result = async workers => JSON.parse((await muster(...command, ...more, '--json', '--workers', workers)).stdout)
  const alone = await result('1')
  expect(alone).toMatchObject(expected)
  expect(await result('2')).toEqual(alone)
})

test.each([
  ['SIGINT', '1'],
  ['SIGTERM', '2'],
])(
  'a long run shows its progress in a log, and reports its seeds after %s, with %s workers',
  async (signal, workers) => {
    const child = spawn(process.execPath, [cli, ...command, withoutLapses, '--runs', '1000000', '--workers', workers])
    let stdout = ''
    child.stdout.on('data', data => (stdout += data))
    for await (const data of child.stderr.iterator({ destroyOnReturn: false }))
      if (/^\d+ s: \d+ of 1000000 runs, seeds 1 to \d+: \d+ faults/m.test(String(data))) break
    child.stderr.resume()
    child.kill(signal)
    expect(await once(child, 'close')).toEqual([2, null])
    const [, runs, next] =
      /^seeds 1 to (\d+): .*^interrupted after \1 of 1000000 runs: continue with --seed (\d+)$/ms.exec(stdout)
    expect(Number(next)).toBe(Number(runs) + 1)
  },
)

test("the promotable clone of a user's CIB is promoted, although the CIB has no scores", async () => {
  const cib = path.join(mkdtempSync(path.join(tmpdir(), 'muster-')), 'cib.xml')
  const promotable = '<meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>'
  writeFileSync(
    cib,
    `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.7"><configuration><crm_config/><nodes/><resources>
      <primitive id="power" class="stonith" type="fence_muster"/>
      <clone id="dbs">${promotable}<primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></clone>
    </resources><constraints/></configuration></cib>`,
  )
  const { stdout } = await muster(...command, '--cib', cib, '--runs', '1', '--logs')
  rmSync(path.dirname(cib), { recursive: true })
  expect(stdout).toContain('[db is promoted]')
})
