import { readFileSync } from 'node:fs'

// The table `spec/aliases.txt` lists the modules of the library, and where released modules and names are now.

/** A declaration, by its module and its name. */
export interface Qualified {
  readonly module: string
  readonly name: string
}

export interface Aliases {
  /** The current path of each module of the library, by its released path. */
  readonly modules: ReadonlyMap<string, string>
  /** The names that have left their module or were renamed, by released path and released name. */
  readonly names: ReadonlyMap<string, ReadonlyMap<string, Qualified>>
}

/** Reads lines of the forms `path`, `old/path -> new/path` and `old/path -> new/path: name, oldName = newName`. */
export function parseAliases(text: string): Aliases {
  const modules = new Map<string, string>()
  const names = new Map<string, Map<string, Qualified>>()
  for (const [i, line] of text.split(/\r?\n/).entries()) {
    if (/^(#|$)/.test(line)) continue
    const refuse = (problem: string): never => {
      throw new SyntaxError(`spec/aliases.txt:${i + 1}: ${problem}`)
    }
    const [, released = '', module = released, list] =
      /^([\w/-]+)(?: -> ([\w/-]+)(?:: (.+))?)?$/.exec(line) ?? refuse('expected `old/path -> new/path: old = new`')
    if (list === undefined) {
      if (modules.has(released)) refuse(`${released} is given twice`)
      modules.set(released, module)
      continue
    }
    const moved = names.get(released) ?? new Map<string, Qualified>()
    names.set(released, moved)
    for (const entry of list.split(', ')) {
      const [, old = '', name = old] = /^(\w+)(?: = (\w+))?$/.exec(entry) ?? refuse('expected `name` or `old = new`')
      if (moved.has(old)) refuse(`${old} of ${released} is given twice`)
      moved.set(old, { module, name })
    }
  }
  return { modules, names }
}

let shipped: Aliases | undefined

export function shippedAliases(): Aliases {
  const root = /\/dist\/src\/lang\/[^/]*$/.test(import.meta.url) ? '../../../' : '../../'
  shipped ??= parseAliases(readFileSync(new URL(`${root}spec/aliases.txt`, import.meta.url), 'utf8'))
  return shipped
}

/** Where the table puts a name of a released module. A name that it does not list moves with its module. */
export function aliased({ module, name }: Qualified, { modules, names }: Aliases = shippedAliases()): Qualified {
  return names.get(module)?.get(name) ?? { module: modules.get(module) ?? module, name }
}

/** The current name of a released model or mutant. These are known by their names alone. */
export function currentName(name: string, { names }: Aliases = shippedAliases()): string {
  return [...names.values()].find(moved => moved.has(name))?.get(name)?.name ?? name
}

/** Whether the package exports a module under `muster-ha/library/`. */
export function isExported(module: string, { modules }: Aliases = shippedAliases()): boolean {
  return [...modules.values()].includes(module)
}
