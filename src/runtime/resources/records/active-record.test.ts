import { expect, test } from 'vitest'
import { random } from '../../../core/random.ts'
import { createDisk } from '../../../simulate/cluster/hosts/disk.ts'
import { runNow } from '../../host/file-work.ts'
import { activeRecordFile } from './active-record.ts'

test('the list of active resources survives a restart while the disk is full', () => {
  let full = false
  const disk = createDisk(random(1), () => 0, { full: () => full, fsyncFails: () => false })
  const open = () => {
    const file = activeRecordFile(disk, '/state/active-resources.json')
    return { save: list => runNow(disk, file.save(list)), list: file.load() }
  }
  open().save(['first'])
  full = true
  open().save(['second'])
  expect(open().list).toEqual(['second'])
  full = false
  open().save(['third'])
  expect(open().list).toEqual(['third'])
})
