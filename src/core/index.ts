// `muster-ha/core`: the immutable values of the language (`value.ts`), the interface of a machine's reducer (`machine.ts`), and the
// step of a node's stack of machines (`stack.ts`). It imports no Node module. src/docs/projects.md lists every export.

export { type Codec, jsonCodec } from './codec.ts'
export { configureNode } from './configure-node.ts'
export { provide } from './external.ts'
export {
  type AnyMachine,
  Breach,
  type Context,
  type Effect,
  type Input,
  type Machine,
  type MachineState,
  type Named,
  type NodeId,
  type Step,
} from './machine.ts'
export type { Plain } from './plain.ts'
export { initialState, type Node, type NodeState, type NodeStep, nodeStep, type Stack } from './stack.ts'
export {
  compare,
  List,
  mapOf,
  type Rec,
  rec,
  type SortedMap,
  type SortedSet,
  same,
  setOf,
  type Value,
} from './value.ts'
