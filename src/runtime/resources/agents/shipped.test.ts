import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { shippedAgent } from './shipped.ts'
import { bench, operation } from './testing/operations.ts'

test('a copy of TicketMember finds Muster under a Muster node, and elsewhere reports that it must be a link', async () => {
  const { executor, folder, script } = bench()
  const copy = 'resource.d/muster/TicketMember'
  script(copy, readFileSync(shippedAgent('ocf', 'muster', 'TicketMember')?.[1] ?? '', 'utf8'))
  const parameters = new Map([['config', path.join(folder, copy)]])
  const ended = await executor.run(operation('validate-all', { provider: 'muster', type: 'TicketMember', parameters }))
  expect(ended).toMatchObject({ status: 0, code: 0 })

  const env = { PATH: process.env.PATH, OCF_RESKEY_node: process.execPath }
  const { status, stderr } = spawnSync(path.join(folder, copy), ['validate-all'], { env, encoding: 'utf8' })
  expect([status, stderr]).toEqual([5, expect.stringContaining('make it a link')])
})
