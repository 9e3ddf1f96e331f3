/*
 * Formats statements and blocks as layout documents (`Doc`). Printing a node consumes the comments before it from `trivia`, so nodes
 * must be printed in source order.
 */

import { type Doc, group, indent, line, newline, stop } from './format-doc.ts'
import { argsDoc, exprDoc, hanging, matchNewline, sourceDoc, whereDoc } from './format-expr.ts'
import { identDoc, namesDoc, typeDoc } from './format-names.ts'
import { stack, type Trivia } from './format-trivia.ts'
import { writeText } from './literals.ts'
import type { Block, Place, Stmt, StmtArm, TimerRef } from './tree.ts'

/** The column by which a one-line block must end. */
const shortLine = 100

/** Formats a block. A small block (`isSmall`) stays on one line if it fits; any other has a line for each statement. */
export function blockDoc(trivia: Trivia, block: Block): Doc {
  const inner = stack(trivia, block.statements, { print: stmt => stmtDoc(trivia, stmt), end: block.span.end })
  if (block.statements.length === 0) return isEmpty(inner) ? '{}' : ['{', indent(inner), newline, '}']
  if (!isSmall(block)) return ['{', indent(inner), newline, '}']
  return group(['{', indent(withOptionalBreak(inner)), line, '}'], shortLine)
}

export function isEmpty(doc: Doc): boolean {
  return doc === '' || (Array.isArray(doc) && doc.every(isEmpty))
}

/** A block is small if it has exactly one statement, and that is not an `if`, a loop or a `match`. */
function isSmall(block: Block): boolean {
  const [first, ...more] = block.statements
  return first !== undefined && more.length === 0 && !['if', 'for', 'while', 'matchStmt'].includes(first.kind)
}

/** Makes the line break before a block's only statement optional, unless a comment in the block has a line of its own. */
function withOptionalBreak(doc: Doc): Doc {
  if (!Array.isArray(doc)) return doc
  const docs = doc as readonly Doc[]
  const only = docs.filter(one => typeof one === 'object' && 'kind' in one && one.kind === 'newline').length === 1
  return only ? docs.map(one => (typeof one === 'object' && 'kind' in one && one.kind === 'newline' ? line : one)) : doc
}

export function stmtDoc(trivia: Trivia, stmt: Stmt): Doc {
  switch (stmt.kind) {
    case 'let':
    case 'var': {
      const name = identDoc(trivia, stmt.name)
      const type: Doc = stmt.type ? [': ', typeDoc(trivia, stmt.type)] : ''
      return [`${stmt.kind} `, name, type, ' =', hanging(trivia, stmt.value)]
    }
    case 'assign': {
      const place = placeDoc(trivia, stmt.place)
      return [place, ' :=', hanging(trivia, stmt.value)]
    }
    case 'if':
      return ifStmtDoc(trivia, stmt)
    case 'for': {
      const names = namesDoc(trivia, stmt.names)
      const source = sourceDoc(trivia, stmt.source)
      return ['for ', names, ' in ', source, ' ', blockDoc(trivia, stmt.body)]
    }
    case 'while': {
      const condition = exprDoc(trivia, stmt.condition)
      const limit = exprDoc(trivia, stmt.limit)
      return ['while ', condition, ' limit ', limit, ' ', blockDoc(trivia, stmt.body)]
    }
    case 'when': {
      const condition = exprDoc(trivia, stmt.condition)
      return stmt.reason === undefined ? ['when ', condition] : elseDoc('when ', condition, stmt.reason)
    }
    case 'matchStmt': {
      const subject = exprDoc(trivia, stmt.subject)
      const arms = stmt.arms.map((arm, i) => [matchNewline(i), stmtArmDoc(trivia, arm)])
      return ['match ', subject, ' {', indent(arms, trivia.before(stmt.span.end)), newline, '}']
    }
    case 'return':
      return stmt.value ? ['return', hanging(trivia, stmt.value)] : 'return'
    default:
      return effectDoc(trivia, stmt)
  }
}

type Effect = Exclude<
  Stmt,
  { readonly kind: 'let' | 'var' | 'assign' | 'if' | 'for' | 'while' | 'when' | 'matchStmt' | 'return' }
>

function effectDoc(trivia: Trivia, stmt: Effect): Doc {
  switch (stmt.kind) {
    case 'ignore':
      return `ignore ${writeText(stmt.reason)}`
    case 'callStmt':
      return [identDoc(trivia, stmt.name), argsDoc(trivia, stmt.args, stmt.span.end)]
    case 'emit':
      return ['emit ', exprDoc(trivia, stmt.signal)]
    case 'send': {
      const message = exprDoc(trivia, stmt.message)
      return ['send ', message, ' to ', exprDoc(trivia, stmt.to)]
    }
    case 'arm': {
      const timer = timerDoc(trivia, stmt.timer)
      return stmt.duration ? ['arm ', timer, ' for ', exprDoc(trivia, stmt.duration)] : ['arm ', timer]
    }
    case 'cancel':
      return ['cancel ', timerDoc(trivia, stmt.timer)]
    case 'become':
      return ['become ', identDoc(trivia, stmt.phase)]
    case 'assert': {
      const name = identDoc(trivia, stmt.name)
      return ['assert ', name, ':', hanging(trivia, stmt.condition)]
    }
  }
}

/** Formats `when` or `require` with `else "reason"`. The reason moves to the next line if it does not fit. */
export function elseDoc(word: string, condition: Doc, reason: string): Doc {
  return group([word, condition, indent(line, 'else ', writeText(reason))])
}

/** Formats an `if` with its `else` branches. It can stay on one line only if it has at most two branches, and all are small. */
function ifStmtDoc(trivia: Trivia, stmt: Extract<Stmt, { readonly kind: 'if' }>): Doc {
  const branches: { readonly head: Doc; readonly body: Doc; readonly small: boolean }[] = []
  let at: Stmt | Block | undefined = stmt
  while (at?.kind === 'if') {
    const head: Doc = [branches.length > 0 ? ' else if ' : 'if ', exprDoc(trivia, at.condition), ' ']
    branches.push({ head, body: blockDoc(trivia, at.then), small: isSmall(at.then) })
    at = at.otherwise
  }
  if (at) branches.push({ head: ' else ', body: blockDoc(trivia, at as Block), small: isSmall(at as Block) })
  const together = branches.every(branch => branch.small) && branches.length <= 2
  const docs = branches.map(({ head, body }) => [head, together ? ungrouped(body) : broken(body)])
  return together ? group(docs, shortLine) : docs
}

/** Removes the group around a small block, so that its lines break together with those of the whole `if`. */
function ungrouped(body: Doc): Doc {
  return typeof body === 'object' && 'kind' in body && body.kind === 'group' ? body.of : body
}

/** Forces a small block onto several lines. */
function broken(body: Doc): Doc {
  return typeof body === 'object' && 'kind' in body && body.kind === 'group' ? { ...body, breaks: true, most: 0 } : body
}

function stmtArmDoc(trivia: Trivia, arm: StmtArm): Doc {
  const where = whereDoc(trivia, arm)
  return [where, ' => ', stop, arm.body.kind === 'block' ? blockDoc(trivia, arm.body) : stmtDoc(trivia, arm.body)]
}

function placeDoc(trivia: Trivia, place: Place): Doc {
  const name = identDoc(trivia, place.name)
  const path = place.path.map(step =>
    step.kind === 'field' ? ['.', identDoc(trivia, step.name)] : ['[', exprDoc(trivia, step.key), ']'],
  )
  return [name, path]
}

export function timerDoc(trivia: Trivia, timer: TimerRef): Doc {
  const name = identDoc(trivia, timer.name)
  return timer.args.length === 0 ? name : [name, argsDoc(trivia, timer.args, timer.span.end)]
}
