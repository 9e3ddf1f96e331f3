import { createHash } from 'node:crypto'
import { lex } from '../lexer.ts'
import type { FileTree, MachineDecl, MonitorDecl, PartDecl } from '../tree.ts'
import type { Module, Program } from './context.ts'

/**
 * The hash of a machine and of everything that it can use: its own tokens with those of its parts, and those of the types, messages, signals,
 * constants and functions of its module and of all modules that are used from there. Layout and comments do not count.
 */
export function hashOf(
  program: Program,
  module: Module,
  decl: MachineDecl | MonitorDecl,
  parts: readonly { readonly module: Module; readonly decl: PartDecl }[],
): string {
  const hash = createHash('sha256')
  hash.update(module.bare()[module.tree.items.indexOf(decl)] ?? '')
  const seen = new Set<string>()
  const add = (of: Module): void => {
    if (seen.has(of.name)) return
    seen.add(of.name)
    for (const [i, item] of of.tree.items.entries())
      if (['type', 'opaque', 'signal', 'message', 'const', 'fn'].includes(item.kind)) hash.update(of.bare()[i] ?? '')
    for (const use of of.tree.uses) {
      const next = program.modules.get(use.module.text)
      if (next) add(next)
    }
  }
  add(module)
  for (const part of parts) {
    hash.update(part.module.bare()[part.module.tree.items.indexOf(part.decl)] ?? '')
    add(part.module)
  }
  return hash.digest('hex')
}

/**
 * A digest of what the hash leaves open: which module each `use` takes a name from, if several of the machine's modules declare that
 * name. It is absent if none does. It cannot be a part of the hash, by which stored traces find their specs.
 */
export function importsOf(program: Program, roots: readonly Module[]): string | undefined {
  const modules = new Set(roots)
  for (const one of modules)
    for (const use of one.tree.uses) {
      const next = program.modules.get(use.module.text)
      if (next) modules.add(next)
    }
  const declarations = [...modules].flatMap(one =>
    one.tree.items.flatMap(item => ('name' in item ? item.name.text : [])),
  )
  const counts = Map.groupBy(declarations, name => name)
  const order = [...modules].map(one => one.name)
  const choices = [...modules].flatMap((one, user) =>
    one.tree.uses.flatMap(({ module, names }) =>
      names.flatMap(({ text }) =>
        (counts.get(text)?.length ?? 0) > 1 ? `${user} ${text} ${order.indexOf(module.text)}` : [],
      ),
    ),
  )
  return choices.length > 0 ? createHash('sha256').update(choices.sort().join()).digest('hex').slice(0, 16) : undefined
}

/** The tokens of each declaration of a file, on one line each. The result is independent of layout and comments. */
export function bareTexts(text: string, tree: FileTree): string[] {
  return tree.items.map(({ span }) => {
    const { tokens } = lex(text.slice(span.start, span.end), '')
    return `${tokens.map(token => token.text).join(' ')}\n`
  })
}
