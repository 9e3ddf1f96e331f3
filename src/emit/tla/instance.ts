import type { AnyMachine, Input, MachineState, Named, NodeId } from '../../core/machine.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import type { TModel, TProgram } from '../../lang/typed.ts'

/** The input of the translation: a type-checked model with configured nodes and enumerated operator commands. */
export interface ModelInstance {
  readonly model: TModel
  readonly program: TProgram
  /** In the order of their ids. */
  readonly nodes: readonly Node[]
  readonly monitors: readonly { readonly machine: AnyMachine; readonly context: { readonly config: unknown } }[]
  /** Each command that the operator can give: the index of its clause, the indices of its target nodes, and its signal. */
  readonly operators: readonly {
    readonly operator: number
    readonly at: readonly number[]
    readonly input: Input & { kind: 'signal' }
  }[]
  /** The initial state of a model with `begins`. */
  readonly beginning?: Beginning
}

/** A global state with full budgets and a fully connected network. */
export interface Beginning {
  readonly states: readonly NodeState[]
  /** The messages in flight. Those of one sender are in the order of sending. */
  readonly mail: readonly { readonly from: NodeId; readonly to: NodeId; readonly message: Named }[]
  readonly monitors: readonly MachineState[]
}

/** The features that the model's world uses. The module omits the variables and actions of the others. */
export interface Features {
  readonly links: 'datagram' | 'soup' | 'stream' | undefined
  readonly views: boolean
  /** Nodes may be down. */
  readonly downs: boolean
  /** Messages stay in flight while their receiver is down. */
  readonly kills: boolean
  readonly parts: boolean
  readonly cuts: boolean
  readonly monitors: boolean
  /** The finite, non-zero budgets of faults and operator commands, by name. */
  readonly budgets: ReadonlyMap<string, number>
  /** The variables of the module, in order. */
  readonly variables: readonly string[]
}

export function featuresOf({ model, nodes }: ModelInstance): Features {
  const { transport, lossy, duplicating, timersEarly, faults, operators } = model.world
  const several = nodes.length > 1
  const views = transport === 'views'
  const links = transport === 'datagram' || transport === 'soup' || transport === 'stream' ? transport : undefined
  const downs = faults.crashes > 0 || (views && faults.restarts > 0)
  const parts = several && faults.partitions > 0
  const cuts = several && faults.cuts > 0
  const given: readonly (readonly [string, number, boolean])[] = [
    ['lossy', lossy, links !== undefined],
    ['duplicating', duplicating, links !== undefined],
    ['early', timersEarly, links !== undefined],
    ['partitions', faults.partitions, parts],
    ['crashes', faults.crashes, true],
    ['restarts', faults.restarts, downs],
    ['reboots', faults.reboots, true],
    ['cuts', faults.cuts, cuts],
    ...operators.map((one, i) => [`operator${i + 1}`, one.most, true] as const),
  ]
  const budgets = new Map(
    given.flatMap(([name, most, used]) => (used && most > 0 && Number.isFinite(most) ? [[name, most] as const] : [])),
  )
  const monitors = model.monitors.length > 0
  const variables = [
    'node',
    ...(downs ? ['up'] : []),
    ...(links ? ['inbox'] : []),
    ...(parts ? ['parts'] : []),
    ...(cuts ? ['cuts'] : []),
    ...(budgets.size > 0 ? ['left'] : []),
    ...(monitors ? ['monitor', 'failed'] : []),
  ]
  return { links, views, downs, kills: model.world.kills === true, parts, cuts, monitors, budgets, variables }
}

/** A disjunct of `Next`, with its name. */
export interface Action {
  readonly name: string
  readonly text: string
}

/** Builds an action from its conjuncts. Variables that are not in `primed` are `UNCHANGED`. */
export function action(
  doc: string,
  name: string,
  bounds: string,
  lines: readonly string[],
  primed: readonly string[],
  features: Features,
): Action {
  const same = features.variables.filter(one => !primed.includes(one))
  const all = [...lines, ...(same.length > 0 ? [`UNCHANGED <<${same.join(', ')}>>`] : [])]
  const indent = bounds === '' ? '  ' : '    '
  const head = [`\\* ${doc}`, `${name} ==`, ...(bounds === '' ? [] : [`  ${bounds}`])]
  return { name, text: [...head, ...all.map(one => `${indent}/\\ ${one}`)].join('\n') }
}

/** The conjunct that decrements a budget, and the variable that it primes. Both are empty if there is no such budget. */
export function spendBudget(name: string, features: Features): { readonly lines: string[]; readonly primed: string[] } {
  if (!features.budgets.has(name)) return { lines: [], primed: [] }
  return { lines: [`Spend("${name}")`], primed: ['left'] }
}
