import type { TExpr } from './typed.ts'

// Shapes exist at run time too, so the defaults of fields and parameters are stored beside them.

const defaults = new WeakMap<object, TExpr>()

/** The default of a typed field or parameter. */
export function defaultOf(declaration: object): TExpr | undefined {
  return defaults.get(declaration)
}

export function withDefault<T extends object>(declaration: T, value: TExpr | undefined): T {
  if (value) defaults.set(declaration, value)
  return declaration
}
