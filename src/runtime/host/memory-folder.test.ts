import fs, { mkdirSync, renameSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { failing, replaceCalls, scratchFolder } from '../testing/disk.ts'
import { recordFolder, recordsOf } from './memory-folder.ts'

function machine() {
  const [state, memory] = ['state', 'memory'].map(name => path.join(scratchFolder(), name))
  mkdirSync(state)
  return { state, memory }
}

test('the records of a state folder that was moved aside are discarded, except those of running agents', () => {
  const { state, memory } = machine()
  for (const name of ['active-web', 'action-1']) recordsOf(state, memory).write(name, '{}')
  expect(recordsOf(state, memory).names()).toEqual(['action-1', 'active-web'])
  renameSync(state, `${state}.before`)
  mkdirSync(state)
  expect(recordsOf(state, memory).names()).toEqual(['action-1'])
})

test('a probe restores the records that another program has deleted, and none that the daemon has removed', () => {
  const { state, memory: root } = machine()
  const memory = path.join(root, 'records')
  mkdirSync(root, 0o700)
  for (const name of ['active-web', 'action-1']) recordsOf(state, memory).write(name, name)
  recordsOf(state, memory).remove('action-1')
  fs.rmSync(root, { recursive: true })
  expect(recordsOf(state, memory).probe()).toBeUndefined()
  expect(recordFolder(memory).names().map(recordFolder(memory).read)).toEqual(['active-web'])
})

test('the records of 0.7.0 name no folder, and are kept', () => {
  const { state, memory } = machine()
  recordFolder(memory).write('active-web', '{}')
  expect(recordsOf(state, memory).read('active-web')).toBe('{}')
})

test('a full file system is reported, and records take the space of the reserve', () => {
  const { state, memory } = machine()
  const records = recordsOf(state, memory)
  expect(records.probe()).toBeUndefined()
  const { writeFileSync, ftruncateSync, fstatSync } = fs
  let free = 0
  const restore = replaceCalls(fs, {
    writeSync: failing('ENOSPC'),
    writeFileSync: (handle: number, text: string) => {
      if (free < 4096) failing('ENOSPC')()
      free -= 4096
      writeFileSync(handle, text)
    },
    ftruncateSync: (handle: number, size: number) => {
      free += fstatSync(handle).size - size
      ftruncateSync(handle, size)
    },
  })
  expect(records.probe()).toMatch(/is full/)
  for (let i = 0; i < 100; i++) records.write(`action-${i}`, '{}')
  expect([records.names().length, records.probe()]).toEqual([100, expect.stringContaining('is full')])
  restore()
  expect(records.probe()).toBeUndefined()
})
