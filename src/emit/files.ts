import type { TProgram } from '../lang/typed.ts'
import { emitHashes, hashTable } from './hashes.ts'
import { libraryFiles } from './library.ts'
import { banner, emitIndex, emitModule, generatedModules } from './module.ts'
import { emitPage, pageNames } from './page.ts'
import type { Project } from './specifier.ts'

/** The contents of gen/, by relative path. The output is deterministic. */
export function generatedFiles(program: TProgram, project?: Project): Map<string, string> {
  const files = new Map<string, string>()
  for (const module of generatedModules(program, project))
    files.set(`${module.name}.ts`, emitModule(module, program, { types: true, project }))
  if (!project) files.set('index.ts', emitIndex(program))
  if (!project) files.set(`${hashTable}.ts`, `// ${banner('spec/')}\n\n${emitHashes(generatedModules(program))}`)
  if (!project) for (const [file, text] of libraryFiles(program)) files.set(file, text)
  for (const { machine, name } of pageNames(program)) files.set(`${name}.md`, emitPage(machine, project))
  return new Map([...files].sort(([a], [b]) => (a < b ? -1 : 1)))
}

/** Whether a file in gen/ starts with the generator's banner, and so may be replaced or removed. */
export function isGenerated(text: string): boolean {
  return /^(\/\/|<!--) Written by `npm run gen` /.test(text)
}
