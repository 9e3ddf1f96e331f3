import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, it } from 'vitest'
import type { AnyMachine } from '../../../src/core/machine.ts'
import { loadDaemonSpecs } from '../../../src/spec-loader/daemons.ts'
import { boots, simulateRun, stops } from '../../suites/traces/simulate-run.ts'
import { conform } from './conform.ts'
import { linkRelease } from './linked-release.ts'

// The node has enough votes for quorum before it installs any view.
it('accepts a cluster of one node', async () => {
  const { program } = await loadDaemonSpecs()
  if (!program) throw new Error('the shipped specs have errors')
  const release = await linkRelease(program)
  const hash = (name: string) => [...program.modules.values()].flatMap(m => m.machines).find(m => m.name === name)?.hash
  const machineOf = (name: string) => release.machineOf(name, hash(name) as string) as AnyMachine
  const lines = simulateRun(machineOf, { nodes: 1, seed: 1, acts: [...boots(0, 1), ...stops(900, 1)] })
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-one-'))
  try {
    const file = path.join(folder, 'node-1.jsonl')
    writeFileSync(file, lines.map(one => `${one.line}\n`).join(''))
    const judgement = conform([file], release)
    expect(judgement).toMatchObject({ judgement: 'accepted', nodes: [1], lives: 1 })
    expect(judgement.properties).toContain('storesOneRing')
    expect(judgement.notes.join()).toContain('oneQuorate: there is no other node')
  } finally {
    rmSync(folder, { recursive: true })
  }
})
