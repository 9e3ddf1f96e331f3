import { expect, test } from 'vitest'
import { failing, scratchFolder } from '../testing/disk.ts'
import { runNow } from './file-work.ts'
import { realFiles } from './files.ts'
import { openStore } from './store.ts'

test('a disk that refuses a probe is full, whatever free space it reports, until a probe succeeds', () => {
  const store = openStore(scratchFolder(), { name: 'Empty', machines: [] }, 1)
  runNow({ ...realFiles, write: failing('ENOSPC') }, store.probing())
  expect([store.checkDisk(), store.disk.isFull(), store.awaitsProbe()]).toEqual([false, true, true])
  runNow(realFiles, store.probing())
  expect([store.checkDisk(), store.awaitsProbe()]).toEqual([true, false])
  store.save([])
  expect(store.disk.isFull()).toBe(false)
})
