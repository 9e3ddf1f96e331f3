import { bracketed, type Doc } from './layout.ts'

/** A code fragment with the precedence of its outermost operator, which decides where parentheses are needed. */
export interface Code {
  readonly doc: Doc
  readonly precedence: number
  /** The operands of a chain such as `a && b && c`, so that the line breaks at every operator or at none. */
  readonly chain?: { readonly symbol: string; readonly parts: readonly Doc[] }
}

/** The precedence levels of JavaScript operators. */
export const prec = {
  arrow: 1,
  ternary: 2,
  orElse: 3,
  or: 4,
  and: 5,
  equal: 8,
  relational: 9,
  sum: 12,
  product: 13,
  unary: 14,
  call: 17,
  atom: 18,
} as const

export function atom(doc: Doc): Code {
  return { doc, precedence: prec.atom }
}
/** `f(a, b)`. */
export function calling(name: Doc, ...args: readonly Doc[]): Code {
  return { doc: [name, bracketed('(', args, ')')], precedence: prec.call }
}
/** `f(…, { a, b })`. The argument list never breaks, so the braces of a record hug the parentheses. */
export function hugging(name: Doc, ...args: readonly Doc[]): Code {
  return { doc: [name, '(', ...args.flatMap((arg, i) => (i === 0 ? [arg] : [', ', arg])), ')'], precedence: prec.call }
}
/** Adds parentheses if the code's precedence is lower than the required one. */
export function parenthesise(code: Code, precedence: number): Doc {
  return code.precedence < precedence ? ['(', code.doc, ')'] : code.doc
}
/** The text of a fragment that is a single string, such as a name or a literal. Such code is safe to repeat. */
export function textOf(code: Code): string | undefined {
  return typeof code.doc === 'string' ? code.doc : undefined
}
