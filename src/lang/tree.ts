import type {
  Comment,
  ConstDecl,
  EpochDecl,
  FnDecl,
  MachineDecl,
  MessageDecl,
  MonitorDecl,
  OpaqueDecl,
  PartDecl,
  SignalDecl,
  TreeNode,
  TypeDecl,
  Use,
} from './tree-machine.ts'
import type { ModelDecl, MutantDecl, ScenarioDecl, StackDecl } from './tree-model.ts'

export interface FileTree extends TreeNode {
  readonly kind: 'file'
  /** The `///` lines at the head of the file, before the first `use` or set off by a blank line. */
  readonly doc: readonly string[]
  readonly uses: readonly Use[]
  readonly items: readonly Item[]
  /** `//` comments by position; `///` is in the `doc` of the item, part or field that follows (elsewhere a comment). */
  readonly comments: readonly Comment[]
  /** The offsets that follow a blank line, ascending. Only `format` needs them. */
  readonly gaps: readonly number[]
}

export * from './tree-machine.ts'
export * from './tree-model.ts'

export type Item =
  | TypeDecl
  | EpochDecl
  | OpaqueDecl
  | SignalDecl
  | MessageDecl
  | ConstDecl
  | FnDecl
  | MachineDecl
  | MonitorDecl
  | PartDecl
  | StackDecl
  | ModelDecl
  | MutantDecl
  | ScenarioDecl
