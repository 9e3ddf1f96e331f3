import type { Qualified } from './aliases.ts'
import type { SourceTree } from './elaborate/context.ts'
import type { Use } from './tree.ts'

/** Resolves re-exports (`export use`), so that every name is imported from the module that declares it. */
export function withExportsFollowed(files: readonly SourceTree[]): readonly SourceTree[] {
  const reexports = new Map<string, Qualified>()
  for (const { module, tree } of files)
    for (const use of tree.uses)
      if (use.exported)
        for (const name of use.names)
          reexports.set(`${module} ${name.source ?? name.text}`, { module: use.module.text, name: name.text })
  if (reexports.size === 0) return files

  const originOf = (module: string, name: string): Qualified => {
    // A set ends a cycle, which is reported with the other cycles of modules.
    const chain = new Set<Qualified>([{ module, name }])
    for (const one of chain) chain.add(reexports.get(`${one.module} ${one.name}`) ?? one)
    return [...chain].at(-1) as Qualified
  }
  const followed = (use: Use): Use[] => {
    const origins = use.names.map(name => originOf(use.module.text, name.text))
    // The module that was named stays in use, even if it declares none of the names.
    return [...new Set([use.module.text, ...origins.map(one => one.module)])].map(text => ({
      ...use,
      module: { ...use.module, text },
      names: use.names.flatMap((name, i) => {
        const origin = origins[i] as Qualified
        if (origin.module !== text) return []
        return origin.name === name.text ? name : { ...name, text: origin.name, source: name.source ?? name.text }
      }),
    }))
  }
  return files.map(file => ({ ...file, tree: { ...file.tree, uses: file.tree.uses.flatMap(followed) } }))
}
