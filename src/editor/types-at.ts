import type { Span } from '../core/diagnostic.ts'
import type { Ident } from '../lang/tree.ts'
import type { Slot, TExpr, TModule, TStmt, Type } from '../lang/typed.ts'
import { covers } from './syntax.ts'

/** The type checker's results for one module, by source span. */
export interface Types {
  readonly at: (span: Span) => TExpr | TStmt | undefined
  /** Returns the type of a local variable, given the name that binds it. */
  readonly ofLocal: (name: Ident) => Type | undefined
}

/** The walk skips these fields, which refer to declarations elsewhere. */
const references = new Set([
  'span',
  'type',
  'shape',
  'decl',
  'fn',
  'routine',
  'stack',
  'stacks',
  'monitors',
  'model',
  'mutants',
])

const known = new WeakMap<TModule, Map<string | undefined, Types>>()

/** With `part`, the types within the parts of the module's machines that lie in that file. */
export function typesOf(module: TModule, part?: string): Types {
  const byPart = known.get(module) ?? new Map<string | undefined, Types>()
  const types = byPart.get(part) ?? indexOf(module, part)
  known.set(module, byPart.set(part, types))
  return types
}

function indexOf(module: TModule, part: string | undefined): Types {
  const idOf = ({ start, end, line }: Span) => `${start} ${end} ${line}`
  const nodes = new Map<string, TExpr | TStmt>()
  const slots: { readonly slot: Slot; readonly within: Span }[] = []
  const seen = new Set<object>()
  const visit = (value: unknown, around: Span | undefined): void => {
    if (typeof value !== 'object' || value === null || seen.has(value)) return
    seen.add(value)
    if ('file' in value && value.file !== module.file) return
    const within = 'span' in value ? (value.span as Span) : around
    const isHere = within !== undefined && within.file === part
    if (isHere && 'span' in value && 'kind' in value) nodes.set(idOf(within), value as TExpr | TStmt)
    if (isHere && 'slot' in value && 'name' in value) slots.push({ slot: value as Slot, within })
    for (const [key, inner] of value instanceof Map ? value : Object.entries(value))
      if (!references.has(key)) visit(inner, within)
  }
  visit(module, undefined)
  return {
    at: span => nodes.get(idOf(span)),
    ofLocal: name =>
      slots.findLast(one => one.slot.name === name.text && covers(one.within, name.span.start))?.slot.type,
  }
}
