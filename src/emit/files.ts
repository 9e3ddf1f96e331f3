import type { TProgram } from '../lang/typed.ts'
import { emitHashes, hashTable } from './hashes.ts'
import { banner, emitIndex, emitModule, generatedModules } from './module.ts'
import { emitPage, pageNames } from './page.ts'
import type { Project } from './specifier.ts'
import { emitTags } from './tags.ts'

/** The contents of gen/, by relative path. The output is deterministic. */
export function generatedFiles(program: TProgram, project?: Project): Map<string, string> {
  const files = new Map<string, string>()
  for (const module of generatedModules(program, project))
    files.set(`${module.name}.ts`, emitModule(module, program, { types: true, project }))
  if (!project) for (const [file, text] of tables(program)) files.set(file, text)
  for (const { machine, name } of pageNames(program)) files.set(`${name}.md`, emitPage(machine))
  return new Map([...files].sort(([a], [b]) => (a < b ? -1 : 1)))
}

/** The files of Muster's own gen/ that cover all modules. */
function tables(program: TProgram): [string, string][] {
  const modules = generatedModules(program)
  const head = `// ${banner('spec/')}\n\n`
  return [
    ['index.ts', emitIndex(program)],
    [`${hashTable}.ts`, head + emitHashes(modules)],
    ['tags.ts', head + emitTags(modules)],
  ]
}

/** Whether a file in gen/ starts with the generator's banner, and so may be replaced or removed. */
export function isGenerated(text: string): boolean {
  return /^(\/\/|<!--) Written by `npm run gen` /.test(text)
}
