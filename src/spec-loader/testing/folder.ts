import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { onTestFinished, vi } from 'vitest'

/** Creates a folder with these files, and removes it when the test ends. */
export function folderWith(files: Readonly<Record<string, string>>): string {
  const root = mkdtempSync(path.join(tmpdir(), 'muster-project-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(root, name)), { recursive: true })
    writeFileSync(path.join(root, name), text)
  }
  return root
}

/** Runs a command, and returns its exit code with its output on stdout and stderr. */
export async function runCapturingOutput(verb: () => Promise<number>): Promise<{ code: number; text: string }> {
  const chunks: unknown[] = []
  const spies = [process.stdout, process.stderr].map(stream =>
    vi.spyOn(stream, 'write').mockImplementation(chunk => chunks.push(chunk) > 0),
  )
  try {
    return { code: await verb(), text: chunks.join('') }
  } finally {
    for (const spy of spies) spy.mockRestore()
  }
}
