import fs from 'node:fs'
import { expect, test, vi } from 'vitest'
import { realFiles } from '../host/files.ts'
import { failing, replaceCalls, scratchFolder } from '../testing/disk.ts'
import { sbdRuns } from './agents/sbd.ts'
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
  const running = start(memory)
  const announce = (...ids: number[]) =>
    running.handlerFor('AttributesAre')({ written: new Map(ids.map(id => [id, new Map([['#sbd', {}]])])) })
  announce(1, 2)
  write.mockImplementationOnce(failing('ENOSPC'))
  announce(1)
  expect(log).toHaveBeenCalledWith('resource', expect.stringMatching(/cannot update.*ENOSPC/), 'warning')
  expect([running.agreed().items, start().agreed().items]).toEqual([[1], []])
  // Without a reset, the successor finds the list in memory, and stores it.
  expect([start(memory).agreed().items, start().agreed().items]).toEqual([[1], [1]])
})

const healthy = {
  '/run/sbd.pid': '42\n',
  '/proc/42/cmdline': 'sbd: inquisitor\0',
  '/proc/42/fd/3': '/dev/watchdog0',
  '/etc/default/sbd': 'SBD_DEVICE=/dev/a\n',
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
  const runs = sbdRuns()
  restore()
  expect(runs).toBe(expected)
})
