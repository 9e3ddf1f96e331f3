import type { Span } from '../../core/diagnostic.ts'
import { type Module, type Program, warn } from './context.ts'

/** A property or bound. `level` is the index of its model in the chain of derivation, with 0 for the root. */
export interface Declared<T extends { readonly name: string }> {
  readonly name: string
  readonly span: Span
  readonly module: Module
  readonly level: number
  /** False for the properties of a monitor, which replace none. */
  readonly overrides: boolean
  readonly elaborate: () => T
}

/** The declarations that no derived model overrides. If several have one name, the last keeps it and the others get a numeric suffix. */
export function inEffect<T extends { readonly name: string }>(program: Program, all: readonly Declared<T>[]): T[] {
  const names = new Set(all.map(one => one.name))
  return [...names].flatMap(name => {
    const sameName = all.filter(one => one.name === name)
    const kept = sameName.filter(one => !sameName.some(other => other.overrides && other.level > one.level))
    const last = kept.at(-1) as Declared<T>
    return kept.map(one => {
      if (one === last) return one.elaborate()
      let number = 1
      while (names.has(`${name}_${number}`)) number++
      names.add(`${name}_${number}`)
      warnRenamed(program, one, `${name}_${number}`, last)
      return { ...one.elaborate(), name: `${name}_${number}` }
    })
  })
}

function warnRenamed(program: Program, one: Declared<{ name: string }>, as: string, last: typeof one): void {
  // Every derived model and scenario meets the same pair again.
  if (program.diagnostics.some(({ code, span }) => code === 'MU084' && span === one.span)) return
  warn(
    { program, module: one.module },
    'MU084',
    one.span,
    `\`${one.name}\` is declared again at ${last.module.file}:${last.span.line}:${last.span.column}`,
    `both apply, and this one is reported as \`${as}\`; rename one`,
  )
}
