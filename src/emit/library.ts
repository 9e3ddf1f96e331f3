import { type Aliases, shippedAliases } from '../lang/aliases.ts'
import type { TProgram } from '../lang/typed.ts'
import { generatedFor } from './exports.ts'
import { Context, importing } from './file.ts'
import { print } from './layout.ts'
import { banner, generatedModules } from './module.ts'

/**
 * The files of gen/library/, which the package exports as `muster-ha/library/…`. Each forwards to the generated code of a
 * module of the library, under its released and under its current path, and adds the names that have moved or changed.
 */
export function libraryFiles(program: TProgram, { modules, names }: Aliases = shippedAliases()): Map<string, string> {
  const context = new Context(program, true)
  const generated = new Set(['index', ...generatedModules(program).map(one => one.name)])
  const files = new Map<string, string>()
  for (const path of new Set(['index', ...modules.keys(), ...modules.values()])) {
    const from = (module: string): string => `${'../'.repeat(path.split('/').length)}${module}.ts`
    const whole = [...new Set([modules.get(path) ?? path, path])].filter(one => generated.has(one))
    const moved = [...(names.get(path) ?? [])].flatMap(([old, { module, name }]) => {
      const home = program.modules.get(module)
      const exported = home ? generatedFor(name, home, context, old) : []
      return exported.length > 0 ? print(importing('export', exported, from(module))).trimEnd() : []
    })
    const lines = [...whole.map(one => `export * from '${from(one)}'`), ...moved]
    if (lines.length > 0) files.set(`library/${path}.ts`, `// ${banner('spec/aliases.txt')}\n\n${lines.join('\n')}\n`)
  }
  return files
}
