import type { Span } from '../core/diagnostic.ts'
import type * as tree from '../lang/tree.ts'

/** A node of the syntax tree that has a `kind`. */
export type Syntax =
  | tree.FileTree
  | tree.Use
  | tree.Item
  | tree.Cases
  | tree.TypeExpr
  | tree.MachinePart
  | tree.Block
  | tree.Stmt
  | tree.Expr
  | tree.Arg
  | tree.Pattern
  | tree.ModelPart
  | tree.Config
  | tree.WorldClause
  | tree.Outcome
  | tree.Act

/** A name, and the nodes around it, the innermost first. */
export interface Occurrence {
  readonly name: tree.Ident
  readonly around: readonly Syntax[]
}

/** A cursor just after the last character counts as inside. */
export function covers(span: Pick<Span, 'start' | 'end'>, offset: number): boolean {
  return span.start <= offset && offset <= span.end
}

/** Yields every node and name below a value, with its ancestors. */
export function* descendants(
  value: object,
  around: readonly Syntax[] = [],
): Generator<[Syntax | tree.Ident, readonly Syntax[]]> {
  // A step in an assignment's target has a kind too, but belongs to the assignment.
  const isNode = 'span' in value && 'kind' in value && value.kind !== 'field' && value.kind !== 'key'
  if (isNode || ('span' in value && 'text' in value)) yield [value as Syntax | tree.Ident, around]
  const inside = isNode ? [value as Syntax, ...around] : around
  for (const [key, part] of Object.entries(value))
    if (typeof part === 'object' && part !== null && key !== 'span' && key !== 'comments')
      yield* descendants(part, inside)
}

export function occurrenceAt(file: tree.FileTree, offset: number): Occurrence | undefined {
  for (const [name, around] of descendants(file))
    if (!('kind' in name) && covers(name.span, offset)) return { name, around }
  return undefined
}
