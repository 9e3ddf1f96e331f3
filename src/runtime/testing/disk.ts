import { mkdtempSync, rmSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { onTestFinished } from 'vitest'

/** A folder that is removed after the test. */
export function scratchFolder(): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-scratch-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

/** A system call that fails with this code. Unlike a missing permission, it also fails for root. */
export function failing(code: string): () => never {
  return () => {
    throw Object.assign(new Error(code), { code })
  }
}

/** Replaces functions of a built-in module, also for the modules that have imported them, until the test ends or the result is called. */
export function replaceCalls(module: object, calls: Readonly<Record<string, unknown>>): () => void {
  const originals = Object.fromEntries(Object.keys(calls).map(name => [name, Reflect.get(module, name)]))
  const install = (functions: object): void => {
    Object.assign(module, functions)
    syncBuiltinESMExports()
  }
  install(calls)
  onTestFinished(() => install(originals))
  return () => install(originals)
}
