import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'
import { sbdDaemonOf, sbdParameters } from './sbd.ts'
import { bench, operation } from './testing/operations.ts'

test.each([
  ['external/sbd', { sbd_device: '/dev/a;/dev/b', crashdump: 'true' }, '/dev/a,/dev/b'],
  ['external/sbd', {}, '/dev/x,/dev/y'],
  ['fence_sbd', {}, '/dev/x,/dev/y'],
  ['fence_sbd', { devices: '/dev/a' }, '/dev/a'],
])('%s with %o gets the devices %s', (type, given, devices) => {
  const parameters = sbdParameters(type, new Map(Object.entries(given)), { SBD_DEVICE: '/dev/x; /dev/y;' })
  expect(Object.fromEntries(parameters)).toEqual({ disable_timeout: 'true', devices })
})

test.each([
  [9, 6],
  [10, 0],
])(
  'with a watchdog of 5 s and a msgwait of %d s on one disk, a start and a fencing end with %d',
  async (msgwait, code) => {
    const { executor, script, folder } = bench()
    script('sbin/fence_sbd', `grep -q -E 'action=(off|reboot)' && touch ${folder}/written; exit 0`)
    script(
      'bin/sbd',
      `[ $2 = /dev/lost ] && exit 1; echo 'Timeout (watchdog) : 5'
    [ $2 = /dev/b ] && echo 'Timeout (msgwait)  : ${msgwait}' || echo 'Timeout (msgwait)  : 20'`,
    )
    const device = { resource: 'sbd', type: 'fence_sbd', parameters: new Map([['devices', '/dev/a,/dev/lost,/dev/b']]) }
    const started = await executor.run(operation('start', { ...device, standard: 'stonith', provider: '' }))
    const fenced = await executor.fence({ device, action: 'off', target: { name: 'beta', id: 2 }, timeout: 10_000 })
    expect([started.code, fenced.code, existsSync(`${folder}/written`)]).toEqual([code, code, code === 0])
  },
)

test.each([
  ['reads the same disks', sbdDaemonOf(3, ['a', 'b', 'c'], 3), true],
  ['has lost one of them', sbdDaemonOf(3, ['a', 'c'], 3), true],
  ['reads two others', sbdDaemonOf(3, ['a', 'x', 'y'], 3), false],
  ['reads only one', sbdDaemonOf(1, ['a'], 3), false],
  ['waits 13 s for a read', sbdDaemonOf(3, ['a', 'b'], 13), true],
  ['waits 14 s for a read', sbdDaemonOf(3, ['a', 'b'], 14), false],
])('a message is written for a target that %s: %#', async (_, daemon, isWritten) => {
  const { executor, script, folder } = bench()
  script('sbin/fence_sbd', `grep -q -E 'action=(off|reboot)' && touch ${folder}/written; exit 0`)
  script(
    'bin/sbd',
    `[ $2 = c ] && exit 1; echo "UUID : $2"; echo 'Timeout (watchdog) : 5'; echo 'Timeout (msgwait) : 20'`,
  )
  const device = { resource: 'sbd', type: 'fence_sbd', parameters: new Map([['devices', 'a,b,c']]) }
  const target = { name: 'beta', id: 2 }
  const { code } = await executor.fence({ device, action: 'off', target, timeout: 10_000, sbd: [daemon] })
  expect([code === 0, existsSync(`${folder}/written`)]).toEqual([isWritten, isWritten])
})
