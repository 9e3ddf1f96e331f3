import { type AnyMachine, Breach, type Input, type Named, type NodeId } from '../../core/machine.ts'
import type { RecordShape } from '../../core/shape.ts'
import { awaits, type Node } from '../../core/stack.ts'
import { type List, rec, type Value } from '../../core/value.ts'
import { type StateRead, stateReadBy } from '../../lang/forms.ts'
import { type Environment, evaluate } from '../../lang/interpret/evaluate.ts'
import { interpretMachine } from '../../lang/interpret/machine.ts'
import { partsOf, partsOfStmt, statementsIn } from '../../lang/interpret/walk.ts'
import { losesWithinQueues } from '../../lang/reads-state.ts'
import { isLive } from '../../lang/temporal.ts'
import { isTotal } from '../../lang/total.ts'
import type {
  TExpr,
  TFn,
  TMachine,
  TModel,
  TOperator,
  TProgram,
  TProperty,
  TScheduled,
  TWorld,
} from '../../lang/typed.ts'
import { renumbered } from '../tables/packing.ts'
import { antecedentsOf } from './antecedents.ts'
import type { ClosedAct, ClosedModel, ClosedProperty, FieldRead, Reads, View } from './closed.ts'
import { fingerprintOf } from './fingerprint.ts'
import { instancesOf } from './instances.ts'
import { obligationsOf, witnessOf } from './obligations.ts'

/** The limit on initial states. They are all successors of one root, so one expansion stores them all. */
const mostCombinations = 10_000_000

/** Closes a model: configures its machines, enumerates the operator's inputs and prepares the properties for evaluation. */
export function close(model: TModel, program: TProgram, machineOf: (name: string) => AnyMachine): ClosedModel {
  const ids = idsOf(model)
  const refused: string[] = []
  const nodes: Node[] = model.groups.flatMap(group =>
    [...Array(group.count).keys()].map(i => {
      const self = group.first + i
      const machines = group.stack.machines.map(one => machineOf(one.name))
      const contexts = machines.map((machine, at) => {
        const given: Record<string, unknown> = {}
        for (const { name, value } of group.configs.get(machine.name) ?? [])
          given[name] = evaluate(value, configuring(program, ids), model.file)
        const { configure } = model.hasFormerDefaults
          ? withFormerDefaults(group.stack.machines[at] as TMachine, program)
          : machine
        const made = configure(self, given)
        if ('refused' in made) refused.push(...made.refused.map(why => `node ${self}, ${machine.name}: ${why}`))
        return { self, config: 'config' in made ? made.config : {} }
      })
      return { stack: { name: group.stack.name, machines }, self, contexts }
    }),
  )
  const monitors = model.monitors.map(one => {
    const machine = machineOf(one.name)
    const made = machine.configure(0, {})
    if ('refused' in made) refused.push(...made.refused.map(why => `${machine.name}: ${why}`))
    return { machine, context: { self: 0, config: 'config' in made ? made.config : {} } }
  })
  const value = (expr: TExpr) => evaluate(expr, configuring(program, ids), model.file)
  const delay = delayOf(model.world, expr => value(expr) as number)
  if (delay && delay.least > delay.most) refused.push('the minimum message delay exceeds the maximum')
  const offered = (one: Omit<TOperator, 'most'>) => {
    const lists = one.choices.map(choice => [...(value(choice) as Iterable<Value>)])
    const at = one.at ? [...(value(one.at) as Iterable<number>)].map(id => id - 1) : nodes.map((_, i) => i)
    return { at, inputs: product(lists).map(values => signalOf(one.signal, values)) }
  }
  const operators = model.world.operators.flatMap((one, operator) => {
    const { at, inputs } = offered(one)
    return inputs.map(input => ({ operator, at, input }))
  })
  for (const node of new Set(operators.flatMap(one => one.at)))
    if (!nodes[node]) refused.push(`\`operator\`: there is no node ${node + 1}`)
  const { initially } = model.world
  const choices = (initially ?? []).map(offered).flatMap(({ at, inputs }) => at.map(node => ({ node, inputs })))
  for (const { node } of choices) if (!nodes[node]) refused.push(`\`initially\`: there is no node ${node + 1}`)
  if (choices.reduce((all, one) => all * one.inputs.length, 1) > mostCombinations)
    refused.push('`initially` has more than ten million combinations of values')
  const opening = model.world.faults.abandoned > 0
  const property = (
    one: Pick<TProperty, 'name' | 'condition' | 'monitor'> & Partial<Loose<TProperty>>,
  ): ClosedProperty => {
    const reads = readsOf(one.deadline ? [one.condition, one.deadline] : one.condition, one.monitor)
    const instances = opening
      ? undefined
      : instancesOf(one.condition, ids, view => environment(program, ids, view), one.file ?? model.file)
    return {
      name: one.name,
      temporal: one.temporal ?? 'always',
      text: one.text ?? '',
      file: one.file ?? model.file,
      line: one.condition.span.line,
      reads: { ...reads, network: reads.network || opening },
      // Properties are not evaluated while a ring is open: invariants count as true, and `sometimes` as false.
      evaluate: view =>
        opening && !view.settled
          ? one.temporal !== 'sometimes'
          : evaluate(one.condition, environment(program, ids, view), one.file ?? model.file) === true,
      ...(instances && { instances }),
      ...(one.goal && {
        goal: property({ ...one, condition: one.goal, goal: undefined, deadline: undefined, temporal: 'always' }),
      }),
    }
  }
  const abstraction = (abstract: TModel): ClosedModel => {
    const closed = close(abstract, program, machineOf)
    refused.push(...closed.refused.map(why => `${abstract.name}: ${why}`))
    return closed
  }
  return {
    name: model.name,
    fingerprint: machines => fingerprintOf(model, program, machines),
    program,
    nodes,
    monitors,
    world: model.world,
    operators,
    refused,
    schedule: model.world.schedule.map(act => closedAct(act, nodes.length, expr => value(expr))),
    ...(delay && { delay }),
    ...(initially && {
      initial: {
        choices,
        conditions: initially.flatMap(({ where }) => (where ? [property({ name: 'initially', ...where })] : [])),
      },
    }),
    ...(nodes.some(one => awaits(one.stack)) && { awaits: true }),
    properties: [
      ...model.properties.map(one => ({
        ...property(one),
        ...(one.temporal === 'sometimes' && { isTotal: isTotal(one.condition) }),
        witness: witnessOf(one, view => environment(program, ids, view)),
        ...(one.mapped && {
          mapping: {
            texts: one.mapped,
            values: (view: View) => evaluate(one.condition, environment(program, ids, view), one.file) as List<Value>,
          },
        }),
        ...(one.abstract && { abstract: abstraction(one.abstract) }),
        ...(one.each && { isQuantified: true as const }),
        ...(one.deadline && { hasDeadline: true as const }),
        ...(isLive(one) && { obligations: obligationsOf(one, view => environment(program, ids, view)) }),
      })),
      ...(model.deadlock ? [deadlockFree(property({ name: 'deadlock', ...model.deadlock }))] : []),
    ],
    antecedents: model.properties.flatMap(one =>
      antecedentsOf(one).map(({ condition, ...antecedent }, i) => {
        const made = property({ ...one, name: `${one.name} ${i}`, condition, goal: undefined, temporal: 'sometimes' })
        return { ...(antecedent.optional ? unguarded(made) : made), antecedent }
      }),
    ),
    bounds: model.bounds.map(property),
    ...(model.begins && { begins: property(model.begins) }),
    fair: model.fair,
    fairNames: model.fairNames,
    assumedBounds: model.assumedBounds,
    losesWithin: losesWithinQueues(model),
  }
}

/** The invariant that a state is a valid end state or has an enabled action other than a fault. */
function deadlockFree({ instances: _, ...valid }: ClosedProperty): ClosedProperty {
  return {
    ...valid,
    reads: { ...valid.reads, stuck: true },
    evaluate: view => view.stuck?.() !== true || valid.evaluate(view),
  }
}

/** A conjunct is evaluated without those that guard it, so a runtime error in it counts as false. */
function unguarded({ instances, ...conjunct }: ClosedProperty): ClosedProperty {
  const safely = <T extends Pick<ClosedProperty, 'evaluate'>>(one: T): T => ({
    ...one,
    evaluate: (view: View) => {
      try {
        return one.evaluate(view)
      } catch (error) {
        if (error instanceof Breach) return false
        throw error
      }
    },
  })
  return { ...safely(conjunct), ...(instances && { instances: { ...instances, each: instances.each.map(safely) } }) }
}

function signalOf(shape: RecordShape, values: readonly unknown[]): Input & { kind: 'signal' } {
  const fields = Object.fromEntries(shape.fields.map((field, i) => [field.name, values[i]]))
  return { kind: 'signal', signal: rec({ kind: shape.name, ...fields }) as Named }
}

/** Converts the message delay to ticks, rounding the minimum down and the maximum up. */
function delayOf({ clocks, running, delay }: TWorld, value: (expr: TExpr) => number): ClosedModel['delay'] {
  const tick = clocks?.tick ?? (running ? 1 : undefined)
  if (tick === undefined || !delay) return undefined
  return { least: Math.floor(value(delay.least) / tick), most: Math.ceil(value(delay.most) / tick) }
}

function closedAct(act: TScheduled, nodes: number, value: (expr: TExpr) => Value): ClosedAct {
  switch (act.kind) {
    case 'heal':
      return { kind: 'heal' }
    case 'split': {
      // Nodes in none of the groups are one more group.
      const group = (id: number) => act.groups.findIndex(one => one.includes(id))
      return { kind: 'split', blocks: renumbered([...Array(nodes).keys()].map(i => group(i + 1))) }
    }
    case 'cut':
    case 'mend':
      return { kind: act.kind, from: act.from - 1, to: act.to - 1 }
    case 'run':
      return { kind: 'run', node: act.at - 1, input: signalOf(act.signal, act.args.map(value)) }
    default:
      return { kind: act.kind, node: act.node - 1 }
  }
}

/** Allows `undefined` for every field. */
type Loose<T> = { [K in keyof T]: T[K] | undefined }

function idsOf(model: TModel): Map<string, readonly NodeId[]> {
  const groups = model.groups.map(
    group => [group.name, [...Array(group.count).keys()].map(i => group.first + i)] as const,
  )
  return new Map([...groups, ['nodes', groups.flatMap(([, ids]) => ids)]])
}

/** The environment for constant expressions: groups are sets of ids, and reading state is an error. */
function configuring(program: TProgram, ids: ReadonlyMap<string, readonly NodeId[]>): Environment {
  const none = (): never => {
    throw new Error('a configuration reads state')
  }
  return {
    program,
    viewField: none,
    viewConfig: none,
    viewUp: none,
    viewPaused: none,
    group: name => ids.get(name) ?? [],
    healed: true,
    connected: none,
    monitorField: none,
  }
}

const environments = new WeakMap<View, Environment>()

/** Adapts a view to the interpreter. The result is cached, since one view is reused for many states. */
export function environment(program: TProgram, ids: ReadonlyMap<string, readonly NodeId[]>, view: View): Environment {
  const known = environments.get(view)
  if (known) return known
  const made: Environment = {
    program,
    connected: view.connected,
    viewUp: view.up,
    viewPaused: view.paused,
    inFlight: view.inFlight,
    get healed() {
      return view.healed
    },
    viewField: (node, machine, name) => view.field(node, machine, name) as Value,
    viewConfig: (node, machine) => view.config(node, machine) as Value,
    monitorField: (name, field) => view.monitorField(name, field) as Value,
    group: name => (name === 'alive' ? (ids.get('nodes') ?? []).filter(view.up) : (ids.get(name) ?? [])),
  }
  environments.set(view, made)
  return made
}

function product(lists: readonly (readonly Value[])[]): Value[][] {
  return lists.reduce<Value[][]>((all, list) => all.flatMap(head => list.map(item => [...head, item])), [[]])
}

/** The parts of a state that an expression reads, directly or through the functions that it calls. */
export function readsOf(exprs: TExpr | readonly TExpr[], monitor?: string): Reads {
  const fields = new Map<string, FieldRead>()
  const read = new Set<StateRead>(monitor === undefined ? [] : ['monitor'])
  const seen = new Set<TFn>()
  const note = (machine: string, name: string) => fields.set(`${machine}.${name}`, { machine, name })
  /** `machine` owns the function that is being visited. Without it, a field belongs to a monitor. */
  const visit = (one: TExpr, machine: string | undefined): void => {
    const own = ownPart(one)
    if (own) {
      fields.set(`${own.machine}.${own.name} ${own.own}`, own)
      return
    }
    const part = stateReadBy(one)
    read.add(part === 'machine' && machine === undefined ? 'monitor' : part)
    if (one.kind === 'viewField') note(one.machine, one.name)
    if (part === 'machine' && machine !== undefined) note(machine, one.kind === 'field' ? one.name : one.kind)
    if ((one.kind === 'call' || one.kind === 'viewCall') && !seen.has(one.fn)) {
      seen.add(one.fn)
      const { body } = one.fn
      const parts =
        'expr' in body ? [body.expr] : [...statementsIn(body.block)].flatMap(stmt => partsOfStmt(stmt).exprs)
      for (const inner of parts) visit(inner, one.kind === 'viewCall' ? one.machine : machine)
    }
    for (const inner of partsOf(one)) visit(inner, machine)
  }
  for (const expr of [exprs].flat()) visit(expr, undefined)
  return {
    fields: [...fields.values()],
    up: read.has('up'),
    network: read.has('network') || read.has('links'),
    links: read.has('links'),
    monitors: read.has('monitor'),
    mail: read.has('mail'),
  }
}

/** Recognises `n.field[n.id].part`: one part of a node's own entry in a map by node. */
function ownPart(expr: TExpr): (FieldRead & { readonly own: string }) | undefined {
  if (expr.kind !== 'get' || expr.base.kind !== 'index') return undefined
  const { base, key } = expr.base
  if (base.kind !== 'viewField' || base.base.kind !== 'local') return undefined
  if (key.kind !== 'viewId' || key.base.kind !== 'local' || key.base.slot !== base.base.slot) return undefined
  return { machine: base.machine, name: base.name, own: expr.name }
}

function withFormerDefaults(machine: TMachine, program: TProgram): AnyMachine {
  const config = machine.config.map(({ deployed, ...field }) =>
    field.initial || !deployed ? field : { ...field, deployed },
  )
  return interpretMachine({ ...machine, config }, program)
}
