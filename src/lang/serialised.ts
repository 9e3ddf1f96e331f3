import type { Span } from '../core/diagnostic.ts'
import type { SerialisedReference, SourceTree } from './elaborate/context.ts'
import type { FileTree, Ident, Item } from './tree.ts'

// `StateReport as "Brings"` declares a source name and a serialised name. This pass puts the serialised name into each
// declaration, and into each reference to a top-level declaration that needs no types to be resolved. The type checker
// resolves the other references (`elaborate/source-names.ts`), so later stages see serialised names only.

/** In these nodes, a capitalised name is a variant or a phase, or only the type checker can tell what it is. */
const leftToChecker = new Set(['upper', 'make', 'casePattern', 'become', 'phases', 'cases', 'use', 'violated'])
/** These nodes may name a machine without a `use`. */
const needsNoUse = new Set(['machineConfig', 'dot', 'part'])

export function withSerialisedNames(
  files: readonly SourceTree[],
  isLibrary: (file: SourceTree) => boolean,
  found: SerialisedReference[],
): SourceTree[] {
  const byModule = new Map(files.map(file => [file.module, declaredIn(file.tree.items)]))
  const [ofLibrary, ofAll] = [machinesIn(files.filter(isLibrary)), machinesIn(files)]
  return files.map(file => {
    const machines = isLibrary(file) ? ofLibrary : ofAll
    const inScope = new Map(byModule.get(file.module))
    const resolve = (name: Ident, declared: Ident | undefined): Ident => {
      if (declared?.serialised === undefined) return name
      if (name.text !== declared.serialised) return { ...name, text: declared.serialised, source: name.text }
      found.push({ file: file.file, span: name.span, source: declared.text })
      return name
    }
    const uses = file.tree.uses.map(use => ({
      ...use,
      names: use.names.map(name => {
        const declared = byModule.get(use.module.text)?.get(name.text)
        if (declared) inScope.set(name.text, declared)
        return resolve(name, declared)
      }),
    }))
    const isPlain = inScope.size === 0 && !/\bas\s*["/]|\bpart\s/.test(file.text)
    if (isPlain && ![...machines.keys()].some(name => file.text.includes(name))) return file
    const own = new Set(file.tree.items.flatMap(item => ('name' in item ? item.name : [])))
    const rename = (name: Ident, kind: string): Ident => {
      if (name.serialised !== undefined) return { text: name.serialised, source: name.text, span: name.span }
      if (!/^[A-Z]/.test(name.text) || own.has(name) || leftToChecker.has(kind)) return name
      return resolve(name, (needsNoUse.has(kind) ? machines.get(name.text) : undefined) ?? inScope.get(name.text))
    }
    const renamed = file.tree.items.map(item => mapped(item, '', rename, item.kind === 'part' ? file.file : undefined))
    return { ...file, tree: { ...file.tree, uses, items: renamed as FileTree['items'] } }
  })
}

function machinesIn(files: readonly SourceTree[]): Map<string, Ident> {
  const items = files.flatMap(file => file.tree.items)
  return declaredIn(items.filter(item => item.kind === 'machine' || item.kind === 'monitor'))
}

/** The declarations that have two names, by each of the two. */
function declaredIn(items: readonly Item[]): Map<string, Ident> {
  const names = items.flatMap(item => ('name' in item && item.name.serialised !== undefined ? item.name : []))
  return new Map(names.flatMap(name => [name.serialised as string, name.text].map(key => [key, name] as const)))
}

/** Returns a tree with its names replaced, which shares all that is unchanged. `kind` is that of the nearest node; with `file`, every span names that file. */
function mapped(value: unknown, kind: string, rename: (name: Ident, kind: string) => Ident, file?: string): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) {
    const items = value.map(one => mapped(one, kind, rename, file))
    return items.every((one, i) => one === value[i]) ? value : items
  }
  const isName = 'text' in value && !('kind' in value)
  const node = (isName ? rename(value as Ident, kind) : value) as Record<string, unknown>
  const own = typeof node.kind === 'string' ? node.kind : kind
  let copy: Record<string, unknown> | undefined
  for (const key in node) {
    const old = node[key]
    if (typeof old !== 'object' || (key === 'span' && file === undefined)) continue
    const made = key === 'span' ? { ...(old as Span), file } : mapped(old, key === 'phases' ? key : own, rename, file)
    if (made === old) continue
    copy ??= { ...node }
    copy[key] = made
  }
  return copy ?? node
}
