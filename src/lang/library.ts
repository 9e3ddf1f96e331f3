import { aliased, type Qualified } from './aliases.ts'
import type { SerialisedReference, SourceTree } from './elaborate/context.ts'
import { bareTexts } from './elaborate/hash.ts'
import { withExportsFollowed } from './exports.ts'
import { withSerialisedNames } from './serialised.ts'
import type { Ident, Item, Use } from './tree.ts'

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

/** Where the table of aliases puts a name of the module that `use` names, as a path that `meanings` resolves. */
export function aliasedUse(module: string, name: string): Qualified {
  const prefix = module.startsWith(libraryModules) ? libraryModules : ''
  const target = aliased({ module: module.slice(prefix.length), name })
  return { module: prefix + target.module, name: target.name }
}

function resolved(file: SourceTree, modules: ReadonlyMap<string, SourceTree>): SourceTree {
  const find = (path: string): SourceTree | undefined =>
    candidateModules(path, file).flatMap(one => modules.get(one) ?? [])[0]
  const uses = file.tree.uses.flatMap((use): Use[] => {
    const named = find(use.module.text)
    const home = named ?? find(aliasedUse(use.module.text, '').module)
    const byModule = new Map<string, Ident[]>(
      home || use.names.length === 0 ? [[home?.module ?? use.module.text, []]] : [],
    )
    for (const name of use.names) {
      // An alias applies only where the name is missing, so the specs of earlier releases keep their meaning.
      const alias = provides(named, name.text) ? undefined : aliasedUse(named?.module ?? use.module.text, name.text)
      const target = alias && (modules.get(alias.module) ?? find(alias.module))
      const applies = alias && target && provides(target, alias.name)
      const module = (applies ? target : home)?.module ?? use.module.text
      const now = applies && alias.name !== name.text ? { ...name, text: alias.name, source: name.text } : name
      byModule.set(module, [...(byModule.get(module) ?? []), now])
    }
    return [...byModule].map(([text, names]) => ({ ...use, module: { ...use.module, text }, names }))
  })
  return { ...file, tree: { ...file.tree, uses } }
}

/** Whether a module declares or re-exports a name. */
function provides(file: SourceTree | undefined, name: string): boolean {
  const { items = [], uses = [] } = file?.tree ?? {}
  return (
    items.some(item => 'name' in item && (item.name.text === name || item.name.serialised === name)) ||
    uses.some(use => use.exported && use.names.some(one => one.text === name))
  )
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
