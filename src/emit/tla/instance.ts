import type { AnyMachine, Input, MachineState, Named, NodeId } from '../../core/machine.ts'
import { awaits, chooses as hasChoices, type Node, type NodeState } from '../../core/stack.ts'
import type { NodeFault, TModel, TProgram } from '../../lang/typed.ts'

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
  /** The choices of `initially`: in this order, each node takes one of its signals. */
  readonly initially?: readonly { readonly node: number; readonly inputs: readonly (Input & { kind: 'signal' })[] }[]
  /** The actions to which the model is fair, or why they are unknown. Absent without liveness properties. */
  readonly fair?: readonly FairStep[] | string
}

/** One action to which a model is fair. Nodes are ids. */
export type FairStep = { readonly strong: boolean } & (
  | { readonly kind: 'input'; readonly node: NodeId; readonly input: Input; readonly machine: number | undefined }
  | { readonly kind: 'operator'; readonly node: NodeId; readonly index: number }
  | { readonly kind: 'restart' | 'resume'; readonly node: NodeId }
  | { readonly kind: 'mend'; readonly from: NodeId; readonly to: NodeId }
  | { readonly kind: 'heal' }
)

/** A global state with full budgets and a fully connected network. */
export interface Beginning {
  readonly states: readonly NodeState[]
  /** The messages in flight. Those of one sender are in the order of sending. */
  readonly mail: readonly { readonly from: NodeId; readonly to: NodeId; readonly message: Named }[]
  readonly monitors: readonly MachineState[]
}

/** The features that the model's world uses. The module omits the variables and actions of the others. */
export interface Features {
  readonly links: 'datagram' | 'soup' | 'fifo' | 'stream' | undefined
  readonly views: boolean
  /** Nodes may be down. */
  readonly downs: boolean
  /** Messages stay in flight while their receiver is down. */
  readonly kills: boolean
  readonly parts: boolean
  readonly cuts: boolean
  readonly pauses: boolean
  /** A step may have several results. */
  readonly chooses: boolean
  /** A handler has an `await`. */
  readonly defers: boolean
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
  const links = transport === 'views' || transport === 'none' ? undefined : transport
  const downs = faults.crashes > 0 || (views && faults.restarts > 0)
  const parts = several && faults.partitions > 0
  const cuts = several && faults.cuts > 0
  const given: readonly (readonly [string, number, boolean])[] = [
    ['lossy', lossy, links !== undefined],
    ['duplicating', duplicating, links !== undefined],
    ['early', timersEarly, links !== undefined],
    ...(model.world.timerBudgets ?? []).map((one, i) => [`early${i + 1}`, one.most, links !== undefined] as const),
    ['partitions', faults.partitions, parts],
    ['crashes', faults.crashes, true],
    ['restarts', faults.restarts, downs],
    ['reboots', faults.reboots, true],
    ['cuts', faults.cuts, cuts],
    ['pauses', faults.pauses, true],
    ...operators.map((one, i) => [`operator${i + 1}`, one.most, true] as const),
  ]
  const budgets = new Map(
    given.flatMap(([name, most, used]) => (used && most > 0 && Number.isFinite(most) ? [[name, most] as const] : [])),
  )
  const monitors = model.monitors.length > 0
  const pauses = faults.pauses > 0
  const variables = [
    'node',
    ...(downs ? ['up'] : []),
    ...(links ? ['inbox'] : []),
    ...(parts ? ['parts'] : []),
    ...(cuts ? ['cuts'] : []),
    ...(pauses ? ['paused'] : []),
    ...(budgets.size > 0 ? ['left'] : []),
    ...(monitors ? ['monitor', 'failed'] : []),
  ]
  const [kills, chooses] = [model.world.kills === true, nodes.some(one => hasChoices(one.stack))]
  const defers = nodes.some(one => awaits(one.stack))
  return { links, views, downs, kills, parts, cuts, pauses, chooses, defers, monitors, budgets, variables }
}

/** Binds `r` to the result of a step or, with choices, to any of its results. */
export function withResult(step: string, { chooses }: Features): string {
  return chooses ? `\\E r \\in ${step} :` : `LET r == ${step} IN`
}

/** The set of the nodes that can take a step. */
export function running({ pauses }: Features): string {
  return pauses ? '(Alive \\ paused)' : 'Alive'
}

/** The conjuncts that limit a fault of the node `n` to its groups. */
export function exposed({ model }: ModelInstance, fault: NodeFault): string[] {
  const nodes = model.world.faultsAt?.[fault]
  return nodes ? [`n \\in {${nodes.join(', ')}}`] : []
}

/** A disjunct of `Next`, with its name. */
export interface Action {
  /** The formula that stands in `Next`. */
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

/** The parameters of an action, and the quantifiers that bind them in `Next`. */
export interface Instances {
  readonly params: string
  readonly over: string
}

/** Like `action`, for an action with parameters, to whose instances a model can be fair. */
export function actionOf(
  doc: string,
  name: string,
  { params, over }: Instances,
  bounds: string,
  lines: readonly string[],
  primed: readonly string[],
  features: Features,
): Action {
  const head = `${name}(${params})`
  return { name: `${over} ${head}`, text: action(doc, head, bounds, lines, primed, features).text }
}

/** The conjunct that decrements a budget, and the variable that it primes. Both are empty if there is no such budget. */
export function spendBudget(name: string, features: Features): { readonly lines: string[]; readonly primed: string[] } {
  if (!features.budgets.has(name)) return { lines: [], primed: [] }
  return { lines: [`Spend("${name}")`], primed: ['left'] }
}
