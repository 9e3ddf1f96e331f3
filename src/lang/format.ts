import { type Doc, render } from './format-doc.ts'
import { exprDoc } from './format-expr.ts'
import { itemDoc, useDoc } from './format-item.ts'
import { isEmpty, stmtDoc } from './format-stmt.ts'
import { docLines, noTrivia, stack, triviaOf } from './format-trivia.ts'
import type { Expr, FileTree, Item, Stmt } from './tree.ts'

/**
 * Formats a file: two spaces of indentation, 120 columns, no consecutive blank lines, and all comments preserved. The output parses to
 * the same tree, and formatting is idempotent.
 */
export function format(tree: FileTree): string {
  const trivia = triviaOf(tree)
  const head: Doc = tree.doc.length > 0 ? [docLines(trivia, tree.doc), { kind: 'newline', blank: true, flat: ' ' }] : ''
  const first = tree.items[0]?.span.start ?? tree.span.end
  const uses = stack(trivia, tree.uses, { print: use => useDoc(trivia, use), end: 0 })
  const between: Doc = tree.uses.length > 0 && first > 0 ? trivia.trailing(first) : ''
  const items = stack(trivia, tree.items, {
    print: item => itemDoc(trivia, item),
    end: Number.POSITIVE_INFINITY,
    apart,
  })
  const gap: Doc = tree.uses.length > 0 && !isEmpty(items) ? { kind: 'newline', blank: true, flat: ' ' } : ''
  const text = render([head, uses, between, gap, items], 'lines')
  return text === '' ? '' : `${text}\n`
}

/** An expression on one line, with no more brackets than it needs. */
export function formatExpr(expr: Expr): string {
  return render(exprDoc(noTrivia, expr), 'one line')
}

/** A statement on one line, blocks included. */
export function formatStmt(stmt: Stmt): string {
  return render(stmtDoc(noTrivia, stmt), 'one line')
}

/** Prints a declaration on one line, without comments and documentation. */
export function canonical(item: Item): string {
  return render(itemDoc(noTrivia, item), 'one line')
}

const large: ReadonlySet<Item['kind']> = new Set<Item['kind']>(['machine', 'monitor', 'part', 'scenario', 'mutant'])

/** Whether a blank line is forced between two declarations. Elsewhere the author's blank lines are kept. */
function apart(a: Item, b: Item): boolean {
  return large.has(a.kind) || large.has(b.kind)
}
