import { expect, test } from 'vitest'
import { agentLimitations } from './agents.ts'

test('fence_scsi gets a warning that names --corosync-ipc, unless it has its key', () => {
  const element = { attributes: { id: 'disk', class: 'stonith', type: 'fence_scsi' } }
  const of = parameters => agentLimitations({ element, parameters }, () => [])
  expect(of([])).toMatchObject([{ unsafe: false, message: expect.stringContaining('--corosync-ipc') }])
  expect(of([{ name: 'key', value: '1' }])).toEqual([])
})
