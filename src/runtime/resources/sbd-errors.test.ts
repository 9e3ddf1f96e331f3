import fs from 'node:fs'
import { expect, test, vi } from 'vitest'
import { realFiles } from '../host/files.ts'
import { failing, replaceCalls, scratchFolder } from '../testing/disk.ts'
import { runningSbd, sbdDaemonOf } from './agents/sbd.ts'
import { sbdNodes } from './fencing/sbd-nodes.ts'
import { openRecords } from './records/records.ts'
import { emptyMemory, recordsContext } from './testing/records.ts'

test('a list that cannot be updated is removed, so that a restart does not rely on an sbd that has stopped', () => {
  const folder = scratchFolder()
  const [write, log] = [vi.fn(realFiles.write), vi.fn()]
  const memory = emptyMemory()
  function start(kept?) {
    const context = recordsContext({ ...realFiles, write }, kept, log)
    return sbdNodes(openRecords(folder, context), context, { members: () => [1, 2], setOwn: vi.fn() })
  }
  const seen = nodes => [1, 2].filter(id => nodes.lastSeen(id).size > 0)
  const running = start(memory)
  const announce = (...ids: number[]) =>
    running.handlerFor('AttributesAre')({
      written: new Map(ids.map(id => [id, new Map([['#sbd', { exact: '1 3' }]])])),
    })
  announce(1, 2)
  write.mockImplementationOnce(failing('ENOSPC'))
  announce(1)
  expect(log).toHaveBeenCalledWith('resource', expect.stringMatching(/cannot update.*ENOSPC/), 'warning')
  expect([running, start()].map(seen)).toEqual([[1], []])
  // Without a reset, the successor finds the list in memory, and stores it.
  expect([start(memory), start()].map(seen)).toEqual([[1], [1]])
})

const uuid = '0f5b1c4e-7a52-4d0c-9d53-2b6f3c8e91aa'
const healthy = {
  '/run/sbd.pid': '42\n',
  '/proc/42/cmdline': 'sbd: inquisitor\0',
  '/proc/42/fd/3': '/dev/watchdog0',
  '/proc/42/task/42/children': '43 44 ',
  '/proc/43/cmdline': `sbd: watcher: /dev/a - slot: 0 - uuid: ${uuid}\0`,
  '/etc/default/sbd': 'SBD_DEVICE="/dev/a;/dev/b"\nSBD_OPTS="-v -I 10"\n',
}

test.each([
  ['is healthy', true, {}],
  ['has died', false, { '/proc/42/cmdline': undefined }],
  ['has left its pid to another program', false, { '/proc/42/cmdline': 'sleep\0' }],
  ['has no watchdog', false, { '/proc/42/fd/3': '/dev/null' }],
  ['has no disk', false, { '/etc/default/sbd': 'SBD_PACEMAKER=yes\n' }],
  ['has unreadable settings', false, { '/etc/default/sbd': undefined }],
])('an sbd that %s counts as running: %s', (_, expected, changes) => {
  const files: Record<string, string | undefined> = { ...healthy, ...changes }
  const read = (file: string) => files[file] ?? failing('EACCES')()
  const restore = replaceCalls(fs, {
    existsSync: file => file in files,
    readFileSync: read,
    readlinkSync: read,
    readdirSync: () => ['3'],
  })
  const runs = runningSbd()
  restore()
  expect(runs).toEqual(expected ? sbdDaemonOf(2, [uuid], 10) : undefined)
})
