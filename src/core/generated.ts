// `muster-ha/generated`: the imports of the files that `muster gen` writes. Programs use `muster-ha/core`.

export { produce } from 'immer'
export { match } from 'ts-pattern'
export { $delegated } from './delegation.ts'
export type { ConfigField, Input, Machine, Named, NodeId, Site, StateField } from './machine.ts'
export { memoised } from './memo.ts'
export * from './ops.ts'
export { partialOps } from './partial.ts'
export { quickStep } from './quick.ts'
export {
  configure,
  firstState,
  ignoring,
  onlyFor,
  type Reaction,
  type Rules,
  type Settings,
  takeStep,
} from './reduce.ts'
export type { EnumShape, RecordShape, Shape } from './shape.ts'
export { compare, List, maker, mapOf, Rec, SortedMap, SortedSet, same, setOf } from './value.ts'
export type { Given, Open, Reading, Work } from './work.ts'
