import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { groupedBy } from '../../../../src/core/lists.ts'
import { check } from '../../../../src/lang/check.ts'
import { linkMachines } from '../../../../src/spec-loader/load.ts'
import type { Judgement } from '../judgement.ts'
import type { Specs } from '../model-runs/specs.ts'
import { conformPlain, type PlainOptions } from '../plain/conform.ts'

export async function specsOf(text: string): Promise<Specs> {
  const { program, diagnostics } = check([{ module: 'm', file: 'm.mu', text }])
  if (!program) throw new Error(diagnostics.map(one => one.message).join('\n'))
  return { program, machineOf: await linkMachines(program) }
}

export type File = readonly (object | string)[]

/** Writes the lines to temporary files and checks them. The verdict names the files a, b, c. */
export function judged(files: readonly File[], verdictOf: PlainOptions | ((files: string[]) => Judgement)): Judgement {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-plain-'))
  try {
    const names = files.map((lines, i) => {
      const name = path.join(folder, String.fromCharCode(97 + i))
      writeFileSync(name, lines.map(line => (typeof line === 'string' ? line : JSON.stringify(line))).join('\n'))
      return name
    })
    const judgement = typeof verdictOf === 'function' ? verdictOf(names) : conformPlain(names, verdictOf)
    return JSON.parse(JSON.stringify(judgement).replaceAll(folder + path.sep, ''))
  } finally {
    rmSync(folder, { recursive: true })
  }
}

export const line = (node: number, event: string, name?: string, more: object = {}) => ({ node, event, name, ...more })

export function byNode<T extends { readonly node: number }>(lines: readonly T[]): T[][] {
  return [...groupedBy(lines, one => one.node).values()]
}
