import { braces, brackets, commas, type Doc, group, indent, line, newline, softline, stop } from './format-doc.ts'
import { identDoc, namesDoc, patternDoc } from './format-names.ts'
import type { Trivia } from './format-trivia.ts'
import { writeFloat, writeNumber, writeText } from './literals.ts'
import type { Arg, BinaryOp, Expr, ExprArm, Generator, NamedArg, Pair, Pattern, QuantRange, Source } from './tree.ts'

/** Precedence levels. The grammar has one rule for each. */
const levels = {
  implies: 1,
  or: 2,
  and: 3,
  not: 4,
  compare: 5,
  alternative: 6,
  sum: 7,
  product: 8,
  minus: 9,
  with: 10,
  postfix: 11,
  atom: 12,
}

const levelOfOp: Readonly<Record<BinaryOp, number>> = {
  implies: levels.implies,
  or: levels.or,
  and: levels.and,
  '??': levels.alternative,
  '==': levels.compare,
  '!=': levels.compare,
  '<': levels.compare,
  '<=': levels.compare,
  '>': levels.compare,
  '>=': levels.compare,
  in: levels.compare,
  'not in': levels.compare,
  subset: levels.compare,
  meets: levels.compare,
  '+': levels.sum,
  '-': levels.sum,
  '*': levels.product,
  '/': levels.product,
  div: levels.product,
  mod: levels.product,
  '&': levels.product,
}

/** The context of an expression: its minimum precedence, and whether it may be open to the right (`isOpen`). */
interface ExprContext {
  readonly level: number
  readonly open: boolean
}
const anywhere: ExprContext = { level: 0, open: true }
/** The context before a `:`, where an open expression needs parentheses. */
const closedContext: ExprContext = { level: 0, open: false }
/** The context after `at` and around `..` in world clauses, where a budget `<= n` may follow. */
export const besideBudget: ExprContext = { level: levels.alternative, open: false }

export function exprDoc(trivia: Trivia, expr: Expr, context: ExprContext = anywhere): Doc {
  const needsBrackets = levelOf(expr) < context.level || (!context.open && isOpen(expr))
  if (!needsBrackets) return bare(trivia, expr)
  return group(['(', indent(softline, bare(trivia, expr)), softline, ')'])
}

function levelOf(expr: Expr): number {
  switch (expr.kind) {
    case 'binary':
      return levelOfOp[expr.op]
    case 'ifx':
    case 'quantified':
      return levels.not
    case 'unary':
      return expr.op === 'not' ? levels.not : levels.minus
    case 'is':
      return levels.compare
    case 'with':
      return levels.with
    case 'dot':
    case 'index':
      return levels.postfix
    default:
      return levels.atom
  }
}

/** Whether an expression extends as far right as possible: `if`, quantifiers, and boolean operators that end in one. */
function isOpen(expr: Expr): boolean {
  let at = expr
  for (;;) {
    if (at.kind === 'ifx' || at.kind === 'quantified') return true
    if (at.kind === 'unary' && at.op === 'not') {
      if (levelOf(at.operand) < levels.not) return false
      at = at.operand
    } else if (at.kind === 'binary' && levelOfOp[at.op] <= levels.and) {
      if (levelOf(at.right) < rightLevel(at.op)) return false
      at = at.right
    } else return false
  }
}

/** `implies` is the one operator that groups to the right; comparisons do not chain. */
function leftLevel(op: BinaryOp): number {
  const level = levelOfOp[op]
  return op === 'implies' || level === levels.compare ? level + 1 : level
}
function rightLevel(op: BinaryOp): number {
  return op === 'implies' ? levels.implies : levelOfOp[op] + 1
}

function bare(trivia: Trivia, expr: Expr): Doc {
  const here = () => trivia.before(expr.span.start)
  switch (expr.kind) {
    case 'number':
      return [here(), writeNumber(expr.value)]
    case 'float':
      return [here(), writeFloat(expr.value)]
    case 'duration':
      return [here(), expr.text]
    case 'text':
      return [here(), writeText(expr.value)]
    case 'bool':
      return [here(), String(expr.value)]
    case 'empty':
      return [here(), '{', trivia.before(expr.span.end), '}']
    case 'name':
    case 'upper':
      return identDoc(trivia, expr.name)
    case 'call':
    case 'make':
      return [identDoc(trivia, expr.name), argsDoc(trivia, expr.args, expr.span.end)]
    case 'aggregate':
      return [
        identDoc(trivia, expr.name),
        '(',
        generated(trivia, () => exprDoc(trivia, expr.item), expr.gen, softline),
        ')',
      ]
    case 'unary':
      if (expr.op === 'not') return ['not ', exprDoc(trivia, expr.operand, { level: levels.not, open: true })]
      return ['-', nextMinus(expr.operand), exprDoc(trivia, expr.operand, { level: levels.minus, open: false })]
    case 'binary':
      return chain(trivia, expr)
    case 'is':
      return [
        exprDoc(trivia, expr.subject, { level: levels.alternative, open: false }),
        ' is ',
        patternDoc(trivia, expr.pattern),
      ]
    case 'ifx':
      return ifDoc(trivia, expr)
    case 'quantified':
      return quantifiedDoc(trivia, expr)
    case 'with':
      return [
        [exprDoc(trivia, expr.base, { level: levels.with, open: false }), ' with '],
        braces(
          expr.fields.map(field => namedDoc(trivia, field)),
          trivia.before(expr.span.end),
        ),
      ]
    case 'dot':
      return [exprDoc(trivia, expr.base, { level: levels.postfix, open: false }), '.', identDoc(trivia, expr.name)]
    case 'index':
      return [exprDoc(trivia, expr.base, { level: levels.postfix, open: false }), '[', exprDoc(trivia, expr.key), ']']
    default:
      return collection(trivia, expr)
  }
}

type Collection = Extract<
  Expr,
  { readonly kind: 'set' | 'map' | 'list' | 'rangeList' | 'setOf' | 'mapOf' | 'listOf' | 'match' }
>

function collection(trivia: Trivia, expr: Collection): Doc {
  const end = expr.span.end
  switch (expr.kind) {
    case 'set':
      return braces(
        expr.items.map(item => exprDoc(trivia, item)),
        trivia.before(end),
      )
    case 'map':
      return braces(
        expr.pairs.map(pair => pairDoc(trivia, pair)),
        trivia.before(end),
      )
    case 'list':
      return brackets(
        '[',
        expr.items.map(item => exprDoc(trivia, item)),
        ']',
        trivia.before(end),
      )
    case 'rangeList':
      return ['[', exprDoc(trivia, expr.from), ' .. ', exprDoc(trivia, expr.to), trivia.before(end), ']']
    case 'setOf':
      return ['{', generated(trivia, () => exprDoc(trivia, expr.item), expr.gen, line), '}']
    case 'mapOf':
      return ['{', generated(trivia, () => pairDoc(trivia, expr.pair), expr.gen, line), '}']
    case 'listOf':
      return ['[', generated(trivia, () => exprDoc(trivia, expr.item), expr.gen, softline), ']']
    case 'match': {
      const subject = exprDoc(trivia, expr.subject)
      const arms = expr.arms.map((arm, i) => [matchNewline(i), armDoc(trivia, arm)])
      return ['match ', subject, ' {', indent(arms, trivia.before(end)), newline, '}']
    }
  }
}

export function matchNewline(index: number): Doc {
  return { kind: 'newline', blank: false, flat: index === 0 ? ' ' : '  ' }
}

function armDoc(trivia: Trivia, arm: ExprArm): Doc {
  const where = whereDoc(trivia, arm)
  return [where, ' =>', bodyDoc(trivia, arm.value)]
}

/** `pattern where condition`, before the `=>` of an arm. */
export function whereDoc(trivia: Trivia, arm: { readonly pattern: Pattern; readonly where?: Expr }): Doc {
  const pattern = patternDoc(trivia, arm.pattern)
  return arm.where ? [pattern, ' where ', exprDoc(trivia, arm.where)] : pattern
}

/** Keeps `- -x` from looking like an operator of its own. */
function nextMinus(operand: Expr): Doc {
  return operand.kind === 'unary' && operand.op === '-' ? ' ' : ''
}

/** Prints a chain of operators of one precedence on one line, or else starts a line with each operator. */
function chain(trivia: Trivia, expr: Extract<Expr, { readonly kind: 'binary' }>): Doc {
  const level = levelOfOp[expr.op]
  const continuesChain = (operand: Expr) =>
    operand.kind === 'binary' && levelOfOp[operand.op] === level && level !== levels.compare
  const operands: { readonly op: BinaryOp | undefined; readonly operand: Expr; readonly context: ExprContext }[] = []
  if (expr.op === 'implies') {
    let at: Expr = expr
    let op: BinaryOp | undefined
    for (; at.kind === 'binary' && at.op === 'implies'; at = at.right) {
      operands.push({ op, operand: at.left, context: { level: leftLevel('implies'), open: false } })
      op = 'implies'
    }
    operands.push({ op, operand: at, context: { level: levels.implies, open: true } })
  } else {
    let at: Expr = expr
    for (; at === expr || continuesChain(at); at = (at as typeof expr).left) {
      const { op, right } = at as typeof expr
      operands.unshift({
        op,
        operand: right,
        context: { level: rightLevel(op), open: at === expr && level <= levels.and },
      })
    }
    operands.unshift({ op: undefined, operand: at, context: { level: leftLevel(expr.op), open: false } })
  }
  const docs = operands.map(({ op, operand, context }) => {
    const doc = exprDoc(trivia, operand, context)
    return op ? [line, `${op} `, doc] : doc
  })
  return group([docs[0] as Doc, indent(docs.slice(1))])
}

/** `if a then b`, `else if c then d`, `else e`, each on a line of its own if one line is too short. */
function ifDoc(trivia: Trivia, expr: Extract<Expr, { readonly kind: 'ifx' }>): Doc {
  const docs: Doc[] = []
  let at: Expr = expr
  for (; at.kind === 'ifx'; at = at.otherwise) {
    const condition = exprDoc(trivia, at.condition)
    const then = exprDoc(trivia, at.then)
    docs.push(group(['if ', condition, indent(line, 'then ', then)]), line, 'else ')
  }
  return group([...docs, exprDoc(trivia, at)])
}

function quantifiedDoc(trivia: Trivia, expr: Extract<Expr, { readonly kind: 'quantified' }>): Doc {
  return group([`${expr.quantifier} `, rangesDoc(trivia, expr.ranges), ':', indent(line, exprDoc(trivia, expr.body))])
}

export function rangesDoc(trivia: Trivia, ranges: readonly QuantRange[]): Doc {
  return commas(ranges.map(range => [namesDoc(trivia, range.names), ' in ', sourceDoc(trivia, range.source)]))
}

/** `item for names in source where … by …`, between brackets that are the caller's. */
function generated(trivia: Trivia, item: () => Doc, gen: Generator, edge: Doc): Doc {
  const first = item()
  const names = namesDoc(trivia, gen.names)
  const parts: Doc[] = [first, line, 'for ', names, ' in ', sourceDoc(trivia, gen.source)]
  if (gen.where) parts.push(line, 'where ', exprDoc(trivia, gen.where))
  if (gen.by.length > 0) parts.push(line, 'by ', commas(gen.by.map(key => exprDoc(trivia, key))))
  return group([indent(edge, parts), edge])
}

export function sourceDoc(trivia: Trivia, source: Source): Doc {
  if (source.kind !== 'span') return exprDoc(trivia, source)
  const from = exprDoc(trivia, source.from)
  return [from, ' .. ', exprDoc(trivia, source.to)]
}

function pairDoc(trivia: Trivia, pair: Pair): Doc {
  const key = exprDoc(trivia, pair.key, closedContext)
  return [key, ': ', exprDoc(trivia, pair.value)]
}

export function namedDoc(trivia: Trivia, { name, value }: Pick<NamedArg, 'name' | 'value'>): Doc {
  const label = identDoc(trivia, name)
  return [label, ': ', exprDoc(trivia, value)]
}

export function argsDoc(trivia: Trivia, args: readonly Arg[], end: number): Doc {
  const docs = args.map(arg => (arg.kind === 'arg' ? exprDoc(trivia, arg.value) : namedDoc(trivia, arg)))
  return brackets('(', docs, ')', trivia.before(end))
}

/** Prints the right side of `=`, `:=`, `=>` or `:`. A bracketed expression starts on the same line; others may move to the next. */
export function hanging(trivia: Trivia, expr: Expr): Doc {
  const doc = exprDoc(trivia, expr)
  return bracketed.has(expr.kind) ? [' ', doc] : group(indent(line, doc))
}

/** The body of a function or an arm goes to the next line as a whole, unless it is a `match`, whose arms have lines of their own. */
export function bodyDoc(trivia: Trivia, expr: Expr): Doc {
  return expr.kind === 'match' ? hanging(trivia, expr) : [stop, group(indent(line, exprDoc(trivia, expr)))]
}

const bracketed: ReadonlySet<Expr['kind']> = new Set<Expr['kind']>([
  ...(['call', 'make', 'aggregate', 'set', 'map', 'list', 'setOf', 'mapOf', 'listOf', 'match', 'with'] as const),
])
