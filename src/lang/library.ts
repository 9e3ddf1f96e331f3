import type { SerialisedReference, SourceTree } from './elaborate/context.ts'
import { bareTexts } from './elaborate/hash.ts'
import { withExportsFollowed } from './exports.ts'
import { withSerialisedNames } from './serialised.ts'
import type { Item, Use } from './tree.ts'

// The prefix of Muster's own modules when a user's specs import them as a library.

export const libraryModules = 'muster/'
export const libraryFiles = 'muster-ha/'

/** Whether a module, a model or a diagnostic is of the library, and not of the specs that use it. */
export function isLibrary({ file }: { readonly file: string }): boolean {
  return file.startsWith(`${libraryFiles}spec/`)
}

/** Whether the machines of a module exist only in models: it is, or lies below, `models`, `examples` or `testing`. */
export function isForModels(module: string): boolean {
  return /(^|\/)(models|examples|testing)(\/|$)/.test(module)
}

/** The candidate modules for `use name` in this file. The first that exists applies. */
export function candidateModules(name: string, from: { readonly file: string }): string[] {
  if (isLibrary(from)) return [libraryModules + name]
  // A single file is checked beside the shipped specs, which have no prefix then.
  return [name, name.startsWith(libraryModules) ? name.slice(libraryModules.length) : libraryModules + name]
}

/**
 * Resolves each `use`. Machines, stacks and models share one global namespace, so unused ones are pruned from the library to leave their
 * names free.
 */
export function linked(files: readonly SourceTree[], references: SerialisedReference[] = []): SourceTree[] {
  const modules = new Map(files.map(one => [one.module, one]))
  const all = withSerialisedNames(withExportsFollowed(files.map(one => resolved(one, modules))), isLibrary, references)
  const own = all.filter(one => !isLibrary(one))
  const library = all.filter(isLibrary).map(one => ({ ...one, bare: one.bare ?? bareTexts(one.text, one.tree) }))
  const needed = neededOf(library, own)
  // The library comes first, so that a duplicate name is reported in the user's file.
  return [...library.map(one => pruned(one, needed)), ...own]
}

function resolved(file: SourceTree, modules: ReadonlyMap<string, SourceTree>): SourceTree {
  const uses = file.tree.uses.map((use): Use => {
    const text = candidateModules(use.module.text, file).find(one => modules.has(one)) ?? use.module.text
    return { ...use, module: { ...use.module, text } }
  })
  return { ...file, tree: { ...file.tree, uses } }
}

type Library = Required<SourceTree>

const idOf = (module: string, name: string) => `${module} ${name}`

/** Types, constants and functions always stay: they are part of the hashes of machines. */
const prunable: readonly Item['kind'][] = ['machine', 'monitor', 'stack', 'model']

/** The library declarations that the user's files need, directly or transitively. */
function neededOf(library: readonly Library[], own: readonly SourceTree[]): Set<string> {
  const needed = new Set(own.flatMap(file => importsOf(file).map(([, id]) => id)))
  const mentions = new Map<string, string[]>()
  for (const file of library) {
    const imports = new Map(importsOf(file))
    for (const item of file.tree.items)
      if ('name' in item && item.name.source) imports.set(item.name.source, idOf(file.module, item.name.text))
    for (const [i, item] of file.tree.items.entries()) {
      if (item.kind === 'scenario' || item.kind === 'mutant' || item.kind === 'part') continue
      const id = idOf(file.module, item.name.text)
      const names = /^(fn|stack|model)$/.test(item.kind) ? (file.bare[i]?.match(/\b[A-Z]\w*/g) ?? []) : []
      mentions.set(
        id,
        names.map(name => imports.get(name) ?? idOf(file.module, name)),
      )
      if (!prunable.includes(item.kind)) needed.add(id)
    }
  }
  for (const id of needed) for (const other of mentions.get(id) ?? []) needed.add(other)
  return needed
}

function importsOf({ tree }: SourceTree): [name: string, id: string][] {
  return tree.uses.flatMap(use =>
    use.names.map(({ text, source = text }): [string, string] => [source, idOf(use.module.text, text)]),
  )
}

function pruned(file: Library, needed: ReadonlySet<string>): SourceTree {
  const stays = file.tree.items.map(
    item =>
      item.kind === 'part' ||
      (item.kind !== 'scenario' && item.kind !== 'mutant' && needed.has(idOf(file.module, item.name.text))),
  )
  const uses = file.tree.uses.map(use => ({
    ...use,
    names: use.names.filter(name => needed.has(idOf(use.module.text, name.text))),
  }))
  const items = file.tree.items.filter((_, i) => stays[i])
  return { ...file, bare: file.bare.filter((_, i) => stays[i]), tree: { ...file.tree, uses, items } }
}
