import { chmodSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, test, vi } from 'vitest'
import { realAgents } from './system.ts'
import { agent, bench, operation } from './testing/operations.ts'

const dummy = { provider: 'heartbeat', type: 'Dummy' }
const installed = existsSync('/usr/lib/ocf/resource.d/heartbeat/Dummy')

describe.skipIf(!installed)('ocf:heartbeat:Dummy (package resource-agents)', () => {
  test('starts, is monitored and stops', async () => {
    const { executor, folder } = bench()
    const given = { ...dummy, parameters: new Map([['state', path.join(folder, 'dummy.state')]]) }
    const codes: number[] = []
    for (const task of ['monitor', 'start', 'monitor', 'stop', 'monitor', 'stop', 'validate-all', 'sing']) {
      const ended = await executor.run(operation(task, given))
      expect(ended.status).toBe(0)
      codes.push(ended.code)
    }
    expect(codes).toEqual([7, 0, 0, 0, 7, 0, 0, 3])
  })

  test('gives a reason when a recurring monitor does not find it', async () => {
    const { executor, folder } = bench()
    const given = { ...dummy, interval: 10_000, parameters: new Map([['state', path.join(folder, 'dummy.state')]]) }
    expect(await executor.run(operation('monitor', given))).toEqual({
      status: 0,
      code: 7,
      reason: 'No process state file found',
    })
  })

  test('fails to start where it cannot keep its state', async () => {
    const { executor } = bench()
    const given = { ...dummy, parameters: new Map([['state', '/nowhere/dummy.state']]) }
    expect(await executor.run(operation('start', given))).toMatchObject({ status: 0, code: 1 })
  })
})

describe('an agent', () => {
  test('does not time out if it has exited while the daemon was stalled', async () => {
    const { executor, folder, script } = bench()
    script(agent, `touch ${folder}/begun; while [ ! -e ${folder}/go ]; do sleep 0.01; done`)
    const ended = executor.run(operation('monitor', { timeout: 1500 }))
    await vi.waitUntil(() => existsSync(`${folder}/begun`), { timeout: 1400, interval: 5 })
    // A stall that begins after the loop's poll phase lets the timer run before the exit is seen.
    await new Promise(setImmediate)
    writeFileSync(`${folder}/go`, '')
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1600)
    expect(await ended).toMatchObject({ status: 0, code: 0 })
  })

  test('receives all its input in its environment', async () => {
    const { executor, folder, script } = bench({ system: { ...realAgents, siteVariables: () => ({}) } })
    script(agent, `env | sort > ${folder}/env; echo "$@" > ${folder}/arguments`)
    const parameters = new Map([
      ['port', '80 "and" more'],
      ['OCF_CHECK_LEVEL', '10'],
    ])
    const meta = new Map([['clone-max', '2']])
    await executor.run(operation('monitor', { resource: 'web:1', interval: 10_000, parameters, meta }))
    expect(readFileSync(`${folder}/arguments`, 'utf8')).toBe('monitor\n')
    // The shell adds these, and Node the last while coverage is measured.
    const given = readFileSync(`${folder}/env`, 'utf8').replace(/^(PWD|_|SHLVL|OLDPWD|NODE_V8_COVERAGE)=.*\n/gm, '')
    expect(given.replaceAll(folder, 'FOLDER')).toBe(
      [
        'HA_cluster_type=corosync',
        'HA_debug=0',
        'HA_quorum_type=corosync',
        'LC_ALL=C',
        'OCF_CHECK_LEVEL=10',
        'OCF_EXIT_REASON_PREFIX=ocf-exit-reason:',
        'OCF_OUTPUT_FORMAT=text',
        'OCF_RA_VERSION_MAJOR=1',
        'OCF_RA_VERSION_MINOR=1',
        'OCF_RESKEY_CRM_meta_clone_max=2',
        'OCF_RESKEY_CRM_meta_interval=10000',
        'OCF_RESKEY_CRM_meta_timeout=20000',
        'OCF_RESKEY_port=80 "and" more',
        'OCF_RESOURCE_INSTANCE=web:1',
        'OCF_RESOURCE_PROVIDER=test',
        'OCF_RESOURCE_TYPE=Agent',
        'OCF_ROOT=/usr/lib/ocf',
        'PATH=FOLDER/bin:/usr/sbin:/usr/bin:/sbin:/bin',
        '',
      ].join('\n'),
    )
  })

  test.each([
    [0, 0],
    [6, 6],
    [9, 9],
    [10, 1],
    [190, 190],
    [255, 1],
  ])('that exits with %i has code %i', async (exit, code) => {
    const { executor, script } = bench()
    script(agent, `exit ${exit}`)
    expect(await executor.run(operation('monitor'))).toEqual({ status: 0, code })
  })

  test('reports the last of its exit reasons', async () => {
    const { executor, script } = bench()
    script(agent, 'echo ocf-exit-reason:first >&2; echo ocf-exit-reason:second >&2; echo more >&2; exit 6')
    expect(await executor.run(operation('start'))).toEqual({ status: 0, code: 6, reason: 'second' })
  })

  test('that another process kills has an error status', async () => {
    const { executor, script } = bench()
    script(agent, 'kill -TERM $$')
    expect(await executor.run(operation('start'))).toMatchObject({ status: 4, code: 1 })
  })

  test('that is missing, not executable or outside the roots is not installed, and is not run', async () => {
    const { executor, folder, script } = bench()
    script('outside', `touch ${folder}/was-run`)
    script('resource.d/outside', `touch ${folder}/was-run`)
    script('resource.d/test/Agent', 'exit 0')
    chmodSync(path.join(folder, 'resource.d/test/Agent'), 0o644)
    for (const [provider, type, reason] of [
      ['test', 'Missing', 'resource.d/test/Missing'],
      ['..', 'outside', 'resource.d/../outside'],
      ['test', '../../outside', 'resource.d/test/../../outside'],
      ['', 'outside', 'resource.d//outside'],
      ['.', 'outside', 'resource.d/./outside'],
      ['test', 'Agent', 'resource.d/test/Agent: not executable'],
      ['heartbeat', '\0', 'heartbeat'],
    ] as const) {
      const ended = await executor.run(operation('start', { provider, type }))
      expect(ended).toMatchObject({ status: 7, code: 5 })
      expect(ended.reason).toContain(reason)
    }
    expect(existsSync(`${folder}/was-run`)).toBe(false)
  })

  test('is not run if a parameter cannot be put in the environment', async () => {
    const { executor, script } = bench()
    script(agent, 'exit 0')
    const parameters = new Map([['bad', 'a\0b']])
    expect(await executor.run(operation('start', { parameters }))).toMatchObject({ status: 4, code: 1 })
  })
})
