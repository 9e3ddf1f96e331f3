/**
 * The syntax tree of the kernel language. The explorer's inner loops are written in it once, and printed as JavaScript or WebAssembly.
 * Its only values are wrapping 32-bit integers, and its only memory is the array of words `H`.
 */
export type Expr =
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'local'; readonly name: string }
  | { readonly kind: 'load'; readonly at: Expr }
  | { readonly kind: 'unary'; readonly op: '-' | '~' | '!'; readonly of: Expr }
  | { readonly kind: 'binary'; readonly op: BinaryOp; readonly left: Expr; readonly right: Expr }
  | { readonly kind: 'call'; readonly fn: string; readonly args: readonly Expr[] }

/** `>>>` is logical and `>>` arithmetic. Comparisons are signed. They, and the short-circuiting `&&` and `||`, yield 0 or 1. */
export type BinaryOp = (typeof binaryOps)[number]
export const binaryOps = [
  ...(['||', '&&', '|', '^', '&', '==', '!=', '<', '<=', '>', '>='] as const),
  ...(['<<', '>>', '>>>', '+', '-', '*'] as const),
] as const

export type Stmt =
  /** The parser renames shadowing locals, so each name denotes one local of the function. */
  | { readonly kind: 'set'; readonly name: string; readonly value: Expr }
  | { readonly kind: 'store'; readonly at: Expr; readonly value: Expr }
  | { readonly kind: 'if'; readonly test: Expr; readonly then: readonly Stmt[]; readonly else: readonly Stmt[] }
  | { readonly kind: 'while'; readonly test: Expr; readonly body: readonly Stmt[] }
  | { readonly kind: 'return'; readonly value: Expr }
  | { readonly kind: 'run'; readonly call: Expr }

export interface Fn {
  readonly name: string
  readonly params: readonly string[]
  readonly locals: readonly string[]
  /** A function that reaches the end of its body returns 0. */
  readonly body: readonly Stmt[]
}

export interface Kernel {
  readonly fns: readonly Fn[]
  /** The functions that are called but not defined, which the host must provide. */
  readonly imports: readonly { readonly name: string; readonly arity: number }[]
}

/**
 * The built-in functions, each of which takes a few machine instructions:
 * - `ctz(x)` counts trailing zero bits (32 for 0), `ones(x)` counts set bits, and `zero(x)` is 1 if `x` is 0, otherwise 0.
 * - `like4(at, mask, x)` returns four bits, of which bit `i` says whether `H[at + i] & mask` equals `x`.
 * - `among4(at, x, y, …)` is 1 if, for some `i` below 4, `H[at + i]` is `x`, `H[at + 4 + i]` is `y`, and so on; otherwise 0.
 */
export const intrinsics = ['ctz', 'ones', 'zero', 'like4', 'among4'] as const
