import { isNamed } from '../lang/elaborate/source-names.ts'
import type { TModule } from '../lang/typed.ts'
import { type Context, importing } from './file.ts'
import type { Doc } from './layout.ts'
import { Names, reserved } from './names.ts'
import { specifier } from './specifier.ts'
import { isValueFunction } from './value-functions.ts'

/** For each `export use`, a statement that re-exports the declarations generated for its names. */
export function reExports(module: TModule, context: Context): Doc[] {
  return module.uses.flatMap(use => {
    const home = context.program.modules.get(use.module)
    const names =
      use.exported && home ? use.names.flatMap((name, i) => generatedFor(name, home, context, use.written[i])) : []
    return names.length > 0 ? importing('export', names, specifier(`gen/${use.module}`, module.name, context)) : []
  })
}

/** The export specifiers for a declaration. If `written` is its name before it was renamed, they carry that name. */
export function generatedFor(name: string, home: TModule, context: Context, written = name): string[] {
  const declared = [...home.types.map(one => one.shape), ...home.machines].find(
    one => 'name' in one && isNamed(one, written) && isNamed(one, name),
  )
  if (declared && 'name' in declared) return specifiersOf(declared.name, home, context)
  const old = new Names(reserved).claim(written)
  return specifiersOf(name, home, context).map(one => {
    const suffix = one
      .replace(/^type /, '')
      .slice(name.length)
      .replace(/^_+$/, '')
    return written === name ? one : `${one} as ${suffix === '' ? old : written + suffix}`
  })
}

function specifiersOf(name: string, home: TModule, context: Context): string[] {
  const { of, names, released } = context.exportsOf(home.name)
  const types = (...all: (string | undefined)[]): string[] => (context.types ? all.map(one => `type ${one}`) : [])
  const type = home.types.find(one => one.name === name)
  if (type) {
    const both = (key: unknown): string[] =>
      [of.get(key), released.get(of.get(key) as string)].flatMap(one => one ?? [])
    return [...types(...both(type.shape)), ...both(`shape ${name}`)]
  }
  const machine = home.machines.find(one => one.name === name)
  if (machine) {
    const parts = ['Config', ...(machine.phases.length > 0 ? ['Phase'] : []), 'State'].map(part => name + part)
    return [of.get(machine) as string, ...types(...parts.map(part => (names.has(part) ? `${part}_` : part)))]
  }
  const fn = home.fns.find(one => one.name === name && isValueFunction(one))
  const value = of.get(fn ?? `const ${name}`)
  return value === undefined ? [] : [value]
}

/** Exports each type that has two names under its serialised name too, with its shape. */
export function releasedNames(module: TModule, context: Context): Doc[] {
  const { of, released } = context.exportsOf(module.name)
  return module.types.flatMap(({ name, shape }) => {
    const [type, constant] = [of.get(shape), of.get(`shape ${name}`)] as [string, string]
    if (!released.has(type)) return []
    return [`export type ${released.get(type)} = ${type}`, `export const ${released.get(constant)} = ${constant}`]
  })
}
