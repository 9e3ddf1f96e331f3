import type { TModule } from '../lang/typed.ts'
import { type Context, importing } from './file.ts'
import type { Doc } from './layout.ts'
import { specifier } from './specifier.ts'
import { isValueFunction } from './value-functions.ts'

/** For each `export use`, a statement that re-exports the declarations generated for its names. */
export function reExports(module: TModule, context: Context): Doc[] {
  return module.uses.flatMap(use => {
    const home = context.program.modules.get(use.module)
    const names = use.exported && home ? use.names.flatMap(name => specifiersOf(name, home, context)) : []
    return names.length > 0 ? importing('export', names, specifier(`gen/${use.module}`, module.name, context)) : []
  })
}

/** The export specifiers for a declaration. */
function specifiersOf(name: string, home: TModule, context: Context): string[] {
  const { of, names } = context.exportsOf(home.name)
  const types = (...all: (string | undefined)[]): string[] => (context.types ? all.map(one => `type ${one}`) : [])
  const type = home.types.find(one => one.name === name)
  if (type) return [...types(of.get(type.shape)), of.get(`shape ${name}`) as string]
  const machine = home.machines.find(one => one.name === name)
  if (machine) {
    const parts = ['Config', ...(machine.phases.length > 0 ? ['Phase'] : []), 'State'].map(part => name + part)
    return [of.get(machine) as string, ...types(...parts.map(part => (names.has(part) ? `${part}_` : part)))]
  }
  const fn = home.fns.find(one => one.name === name && isValueFunction(one))
  const value = of.get(fn ?? `const ${name}`)
  return value === undefined ? [] : [value]
}
