import { atom, type Code, parenthesise } from '../code.ts'
import { type Doc, group, indent, join, line, softline } from '../layout.ts'

export { atom, type Code, parenthesise } from '../code.ts'

/** The precedence levels of TLA+ operators. Operands are parenthesised where TLA+ defines no relative precedence. */
export const prec = {
  /** `LET`, `IF`, `CASE`, quantifiers and `CHOOSE` extend as far to the right as possible. */
  open: 0,
  implies: 1,
  junction: 3,
  not: 4,
  compare: 5,
  merge: 6,
  pair: 7,
  set: 8,
  interval: 9,
  sum: 10,
  negate: 12,
  product: 13,
  /** `f[x]`, `r.f`. */
  select: 17,
  atom: 18,
} as const

/** A comma-separated list, on one line or with one item per line. TLA+ allows no trailing comma. */
function delimited(open: string, items: readonly Doc[], close: string): Doc {
  if (items.length === 0) return `${open}${close}`
  return group([open, indent([softline, join([',', line], items)]), softline, close])
}

/** `F(a, b)`, or `F` without arguments. */
export function apply(name: string, ...args: readonly Code[]): Code {
  return atom(args.length === 0 ? name : [name, delimited('(', docs(args), ')')])
}

export function tuple(...items: readonly Code[]): Code {
  return atom(delimited('<<', docs(items), '>>'))
}

export function setOf(...items: readonly Code[]): Code {
  return atom(delimited('{', docs(items), '}'))
}

export function record(fields: readonly (readonly [string, Code])[]): Code {
  return atom(
    delimited(
      '[',
      fields.map(([name, value]) => [name, ' |-> ', value.doc]),
      ']',
    ),
  )
}

/** `[base EXCEPT !.a = x, !.b = y]`. Each path begins with `.` or `[`. */
export function except(base: Code, changes: readonly (readonly [string, Code])[]): Code {
  const items = changes.map(([path, value]): Doc => ['!', path, ' = ', value.doc])
  return atom(group(['[', base.doc, ' EXCEPT', indent([line, join([',', line], items)]), ']']))
}

/** `of[index]`. */
export function at(of: Code, index: Code): Code {
  return { doc: [parenthesise(of, prec.select), '[', index.doc, ']'], precedence: prec.select }
}

/** `of.name`. */
export function dot(of: Code, name: string): Code {
  return { doc: [parenthesise(of, prec.select), '.', name], precedence: prec.select }
}

/** `left op right`. An operand is parenthesised unless its precedence is higher than the operator's. */
export function infix(left: Code, op: string, right: Code, precedence: number): Code {
  return {
    doc: group([parenthesise(left, precedence + 1), ' ', op, indent([line, parenthesise(right, precedence + 1)])]),
    precedence,
  }
}

/** `a /\ b /\ c`. Nested junctions of the same operator are flattened. */
export function junction(op: '/\\' | '\\/', ...parts: readonly Code[]): Code {
  const operands = parts.flatMap(part =>
    part.chain?.symbol === op ? part.chain.parts : [parenthesise(part, prec.not)],
  )
  if (parts.length === 1) return parts[0] as Code
  return {
    doc: group(
      indent(
        join(
          line,
          operands.map((part, i) => (i < operands.length - 1 ? [part, ' ', op] : part)),
        ),
      ),
    ),
    precedence: prec.junction,
    chain: { symbol: op, parts: operands },
  }
}

export function not(of: Code): Code {
  return { doc: ['~', parenthesise(of, prec.select)], precedence: prec.not }
}

/** `LET name == value IN body`. The body is not indented, so consecutive definitions line up. */
export function letIn(name: string, value: Doc, body: Code): Code {
  const head: Doc = ['LET ', name, ' ==', group(indent([line, value])), ' IN']
  return { doc: group([head, line, body.doc]), precedence: prec.open }
}

/** `LET RECURSIVE f(_) f(x) == value IN body`. */
export function letRecursive(name: string, params: readonly string[], value: Code, body: Code): Code {
  const declared: Doc = ['LET RECURSIVE ', name, '(', params.map(() => '_').join(', '), ')']
  const head: Doc = [name, '(', params.join(', '), ') ==', group(indent([line, value.doc])), ' IN']
  return { doc: group([declared, indent([line, '  ', head]), line, body.doc]), precedence: prec.open }
}

/** `IF … THEN … ELSE …`. A chain of `ELSE IF` is not indented further. */
export function ifElse(condition: Code, then: Code, otherwise: Code): Code {
  const rest: Doc =
    otherwise.chain?.symbol === 'IF' ? ['ELSE ', otherwise.doc] : group(['ELSE', indent([line, otherwise.doc])])
  return {
    doc: group(['IF ', condition.doc, line, group(['THEN', indent([line, then.doc])]), line, rest]),
    precedence: prec.open,
    chain: { symbol: 'IF', parts: [] },
  }
}

/** `IF ~condition THEN left ELSE rest`, without indenting `rest`. */
export function guarded(condition: Code, left: Code, rest: Code): Code {
  return { doc: group(['IF ', not(condition).doc, ' THEN ', left.doc, ' ELSE', line, rest.doc]), precedence: prec.open }
}

/** `\A x \in S : body`. */
export function quantify(quantifier: string, name: string, source: Code, body: Code): Code {
  return {
    doc: group([quantifier, ' ', name, ' \\in ', parenthesise(source, prec.set), ' :', indent([line, body.doc])]),
    precedence: prec.open,
  }
}

/** `{ x \in S : condition }`. */
export function setFilter(name: string, source: Code, condition: Code): Code {
  return atom(group(['{', name, ' \\in ', parenthesise(source, prec.set), ' :', indent([line, condition.doc]), '}']))
}

/** `{ value : x \in S }`. */
export function setMap(value: Code, name: string, source: Code): Code {
  return atom(
    group([
      '{',
      parenthesise(value, prec.merge),
      indent([line, ': ', name, ' \\in ', parenthesise(source, prec.set)]),
      '}',
    ]),
  )
}

/** `[x \in S |-> value]`. */
export function mapping(name: string, source: Code, value: Code): Code {
  return atom(group(['[', name, ' \\in ', parenthesise(source, prec.set), ' |->', indent([line, value.doc]), ']']))
}

/** `LAMBDA x, y : body`, as an argument. */
export function lambda(names: readonly string[], body: Code): Code {
  return { doc: group(['LAMBDA ', names.join(', '), ' :', indent([line, body.doc])]), precedence: prec.open }
}

/** A TLA+ string literal. */
export function quoted(text: string): string {
  const inner = text.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n').replaceAll('\t', '\\t').replaceAll('\r', '\\r')
  return `"${inner}"`
}

export const emptyTuple: Code = atom('<<>>')
export const emptySet: Code = atom('{}')

function docs(codes: readonly Code[]): Doc[] {
  return codes.map(code => code.doc)
}
