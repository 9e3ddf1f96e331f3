import type { SourceTree } from './elaborate/context.ts'
import type { Use } from './tree.ts'

/** Resolves re-exports (`export use`), so that every name is imported from the module that declares it. */
export function withExportsFollowed(files: readonly SourceTree[]): readonly SourceTree[] {
  const reexports = new Map<string, string>()
  for (const { module, tree } of files)
    for (const use of tree.uses)
      if (use.exported) for (const name of use.names) reexports.set(`${module} ${name.text}`, use.module.text)
  if (reexports.size === 0) return files

  const originOf = (module: string, name: string): string => {
    // A set ends a cycle, which is reported with the other cycles of modules.
    const chain = new Set<string>([module])
    for (const one of chain) chain.add(reexports.get(`${one} ${name}`) ?? one)
    return [...chain].at(-1) as string
  }
  const followed = (use: Use): Use[] => {
    const origins = use.names.map(name => originOf(use.module.text, name.text))
    // The module that was named stays in use, even if it declares none of the names.
    return [...new Set([use.module.text, ...origins])].map(text => ({
      ...use,
      module: { ...use.module, text },
      names: use.names.filter((_, i) => origins[i] === text),
    }))
  }
  return files.map(file => ({ ...file, tree: { ...file.tree, uses: file.tree.uses.flatMap(followed) } }))
}
