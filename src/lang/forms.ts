import type { Builtin, TExpr, TOp } from './typed.ts'

/**
 * Every form of expression, with the facts that the reductions of the model checker rely on. The tables are exhaustive,
 * so a new form does not compile until it is classified here, and the twin tests fail until their models use it.
 */

/**
 * How a form behaves when node ids are permuted.
 * - `equivariant`: permuting its operands permutes its result.
 * - `compares`: the same, unless its operands contain node ids, which it orders.
 * - `enumerates`: the same, unless it iterates over a set or map in the order of node ids.
 * - `bag`: like `equivariant`, and the order of a list operand does not matter.
 * - `inspected`: `SymmetryAnalysis` has a rule of its own for it.
 */
export type Permuted = 'equivariant' | 'compares' | 'enumerates' | 'bag' | 'inspected'

/** The part of a state that a form reads itself, apart from its operands. */
export type StateRead = 'nothing' | 'machine' | 'node' | 'up' | 'network' | 'links' | 'mail' | 'monitor'

export const expressionForms: Readonly<Record<TExpr['kind'], readonly [Permuted, StateRead]>> = {
  literal: ['inspected', 'nothing'],
  local: ['equivariant', 'nothing'],
  field: ['equivariant', 'machine'],
  config: ['equivariant', 'nothing'],
  self: ['equivariant', 'nothing'],
  phase: ['equivariant', 'machine'],
  const: ['inspected', 'nothing'],
  call: ['inspected', 'nothing'],
  extern: ['inspected', 'nothing'],
  builtin: ['inspected', 'nothing'],
  armed: ['equivariant', 'machine'],
  left: ['equivariant', 'machine'],
  record: ['equivariant', 'nothing'],
  case: ['equivariant', 'nothing'],
  none: ['equivariant', 'nothing'],
  some: ['equivariant', 'nothing'],
  not: ['equivariant', 'nothing'],
  negate: ['equivariant', 'nothing'],
  binary: ['inspected', 'nothing'],
  is: ['inspected', 'nothing'],
  if: ['inspected', 'nothing'],
  quantified: ['inspected', 'nothing'],
  with: ['equivariant', 'nothing'],
  get: ['equivariant', 'nothing'],
  index: ['equivariant', 'nothing'],
  set: ['equivariant', 'nothing'],
  list: ['equivariant', 'nothing'],
  map: ['equivariant', 'nothing'],
  setOf: ['inspected', 'nothing'],
  listOf: ['inspected', 'nothing'],
  mapOf: ['inspected', 'nothing'],
  range: ['equivariant', 'nothing'],
  match: ['inspected', 'nothing'],
  viewField: ['equivariant', 'node'],
  viewCall: ['inspected', 'nothing'],
  viewConfig: ['equivariant', 'nothing'],
  viewId: ['equivariant', 'nothing'],
  viewUp: ['equivariant', 'up'],
  viewPaused: ['equivariant', 'network'],
  viewOf: ['equivariant', 'nothing'],
  group: ['inspected', 'nothing'],
  healed: ['equivariant', 'network'],
  connected: ['inspected', 'links'],
  inFlight: ['inspected', 'mail'],
  monitorField: ['equivariant', 'monitor'],
}

export const operatorForms: Readonly<Record<TOp, Permuted>> = {
  and: 'equivariant',
  or: 'equivariant',
  implies: 'equivariant',
  eq: 'equivariant',
  ne: 'equivariant',
  lt: 'compares',
  le: 'compares',
  gt: 'compares',
  ge: 'compares',
  inSet: 'equivariant',
  notInSet: 'equivariant',
  inMap: 'equivariant',
  notInMap: 'equivariant',
  inList: 'inspected',
  notInList: 'inspected',
  subset: 'equivariant',
  meets: 'equivariant',
  orElse: 'equivariant',
  add: 'equivariant',
  sub: 'equivariant',
  mul: 'equivariant',
  div: 'equivariant',
  mod: 'equivariant',
  fadd: 'equivariant',
  fsub: 'equivariant',
  fmul: 'equivariant',
  fdiv: 'equivariant',
  union: 'equivariant',
  without: 'equivariant',
  intersect: 'equivariant',
  concat: 'equivariant',
  mapPlus: 'equivariant',
  mapWithout: 'equivariant',
  mapKeep: 'equivariant',
} as const

export const builtinForms: Readonly<Record<Builtin, Permuted>> = {
  size: 'bag',
  toSet: 'bag',
  indices: 'bag',
  sum: 'inspected',
  min: 'inspected',
  max: 'inspected',
  least: 'compares',
  greatest: 'compares',
  first: 'enumerates',
  last: 'enumerates',
  values: 'enumerates',
  toList: 'enumerates',
  keys: 'equivariant',
  get: 'equivariant',
  append: 'equivariant',
  take: 'equivariant',
  drop: 'equivariant',
  before: 'equivariant',
  reverse: 'equivariant',
  abs: 'equivariant',
  float32: 'equivariant',
  rounded: 'equivariant',
  // Permuting the set permutes the set of results.
  oneOf: 'equivariant',
} as const

export function stateReadBy(expr: TExpr): StateRead {
  return expr.kind === 'group' && expr.group === 'alive' ? 'up' : expressionForms[expr.kind][1]
}
