import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { withDefaults } from './installed.ts'

test('--corosync-ipc neither starts a second resource manager, nor drops the resources that a node had', () => {
  const state = mkdtempSync(path.join(tmpdir(), 'muster-installed-'))
  onTestFinished(() => rmSync(state, { recursive: true }))
  expect(withDefaults({ state })).toHaveProperty('cib')
  expect(withDefaults({ state, corosyncIpc: true })).toEqual({ config: expect.any(String), state, corosyncIpc: true })
  writeFileSync(path.join(state, 'current-cib.xml'), '')
  expect(withDefaults({ state, corosyncIpc: true })).toEqual({ wrong: expect.stringContaining('add --cib') })
  expect(withDefaults({ state, corosyncIpc: true, cib: 'own.xml' })).toHaveProperty('cib', 'own.xml')
})
