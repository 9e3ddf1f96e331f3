import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { onTestFinished } from 'vitest'
import type { Operation } from '../operation.ts'
import { createExecutor, type Executor, type ExecutorOptions } from '../run.ts'
import { realAgents } from '../system.ts'

/** A temporary folder, and an executor that searches it first for agents. Both are removed after the test. */
export interface Bench {
  readonly folder: string
  readonly executor: Executor
  readonly logged: string[]
  /** Writes a shell script; its name is relative to the folder. */
  readonly script: (name: string, lines: string) => void
}

export function bench(options: Partial<ExecutorOptions> = {}): Bench {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-agents-'))
  const logged: string[] = []
  const executor = createExecutor({
    ocfRoots: [folder, '/usr/lib/ocf'],
    fenceFolders: [path.join(folder, 'sbin'), '/usr/sbin'],
    initFolder: path.join(folder, 'init.d'),
    system: { ...realAgents, unitFolder: path.join(folder, 'units') },
    path: `${path.join(folder, 'bin')}:/usr/sbin:/usr/bin:/sbin:/bin`,
    log: text => logged.push(text),
    ...options,
  })
  onTestFinished(async () => {
    await executor.close()
    rmSync(folder, { recursive: true, force: true })
  })
  return {
    folder,
    executor,
    logged,
    script: (name, lines) => {
      const file = path.join(folder, name)
      mkdirSync(path.dirname(file), { recursive: true })
      writeFileSync(file, `#!/bin/sh\n${lines}\n`)
      chmodSync(file, 0o755)
    },
  }
}

/** An operation of the test agent `ocf:test:Agent`. `more` overrides its fields. */
export function operation(task: string, more: Partial<Operation> = {}): Operation {
  return {
    resource: 'web',
    standard: 'ocf',
    provider: 'test',
    type: 'Agent',
    task,
    interval: 0,
    timeout: 20_000,
    parameters: new Map(),
    meta: new Map([['on_node', 'alpha']]),
    ...more,
  }
}

export const agent = 'resource.d/test/Agent'
