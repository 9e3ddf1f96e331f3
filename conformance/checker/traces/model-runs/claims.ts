import type { NodeId } from '../../../../src/core/machine.ts'
import { same } from '../../../../src/core/value.ts'
import { close, readsOf } from '../../../../src/explore/model/close.ts'
import type { FieldRead } from '../../../../src/explore/model/closed.ts'
import type { TExpr, TGroup, TMachine, TModel, TProperty, TWorld } from '../../../../src/lang/typed.ts'
import { modelsOf } from '../../../../src/spec-loader/load.ts'
import { reachesOtherNodes } from '../reads.ts'
import { absentFrom, expectsViolation, type Groups, groupOf, groupsOf } from './groups.ts'
import { type History, receivedIn } from './history.ts'
import type { Specs } from './specs.ts'

/** A property, or the assertions of a monitor, with the limits on checking it against one run. */
export interface Claim {
  readonly name: string
  readonly model: TModel
  /** Absent for a monitor. */
  readonly property?: TProperty
  readonly groups: Groups
  readonly fields: readonly FieldRead[]
  /** The monitors that must run in order to check it. */
  readonly monitors: readonly string[]
  /** It constrains each node separately, so the interleaving does not matter. */
  readonly local: boolean
  /** The reason why it cannot be checked at all. */
  readonly obstacle: string | undefined
  /** The reason why its model does not apply to the run, so that a violation rejects nothing. */
  readonly notBinding: string | undefined
  /** The reason why a violation would be uncertain. */
  readonly uncertainty: string | undefined
}

export interface Subject extends Specs {
  readonly history: History
  readonly model: TModel
  /** Other models about the same stacks are left out. */
  readonly alone: boolean
  /** The name of each node's group, if the traces determine it. */
  readonly groupNames?: ReadonlyMap<NodeId, string>
}

/** Returns the claims of the run's model, then the further claims of other models with the same stacks. */
export function claimsOf(subject: Subject): Claim[] {
  const { model, program, history, alone } = subject
  const stacks = ({ groups }: TModel) => [...new Set(groups.map(group => group.stack.name))].sort().join()
  const others = [...modelsOf(program).values()]
    .filter(one => !alone && one !== model && stacks(one) === stacks(model))
    .map(one => ({ one, notBinding: whyNotBinding(one, subject) }))
    .sort((a, b) => Number(a.notBinding !== undefined) - Number(b.notBinding !== undefined))
  const untraced = untracedIn(history)
  const claims = new Map<string, Claim>()
  for (const { one, notBinding } of [{ one: model, notBinding: undefined }, ...others])
    for (const claim of claimsIn(settingOf(one, subject, untraced), notBinding)) {
      const { name, property } = claim
      const id = `${name} ${property?.temporal} ${property?.text} ${property?.goal?.span.start}`
      if (!claims.has(id)) claims.set(id, claim)
    }
  return [...claims.values()]
}

/** The `within` bounds of the run's model, each as an invariant. */
export function boundsOf(subject: Subject): Claim[] {
  const { bounds, file, span } = subject.model
  if (bounds.length === 0) return []
  const setting = settingOf(subject.model, subject, untracedIn(subject.history))
  return bounds.map(({ name, condition }) =>
    ofProperty({ name, condition, temporal: 'always', severity: 'note', text: name, doc: [], file, span }, setting),
  )
}

function untracedIn(history: History): NodeId[] {
  const senders = new Set([...history.values()].flat().flatMap(step => receivedIn(step)?.from ?? []))
  return [...senders].filter(node => !history.has(node)).sort((a, b) => a - b)
}

/** Another model applies to a run if it has the same nodes and allows every kind of behaviour that the run's model allows. */
function whyNotBinding(other: TModel, { model, program, machineOf }: Subject): string | undefined {
  if (expectsViolation(other)) return `${other.name} expects a violation`
  const configs = (one: TModel) => close(one, program, machineOf).nodes.flatMap(node => node.contexts)
  const [ours, theirs] = [configs(model), configs(other)]
  if (ours.length !== theirs.length || ours.some((one, i) => !same(one, theirs[i])))
    return `${other.name} differs from ${model.name} in its nodes or configurations`
  const allowed = behavioursOf(other.world)
  const scopes = ({ faultsAt, timerBudgets }: TWorld) =>
    JSON.stringify([faultsAt, timerBudgets?.map(one => [one.timer.name, `${one.most}`, one.peer])])
  const covers =
    behavioursOf(model.world).every(one => allowed.includes(one)) && scopes(model.world) === scopes(other.world)
  return covers ? undefined : `the world of ${other.name} allows less than that of ${model.name}`
}

function behavioursOf(world: TWorld): string[] {
  const { faults, lossy, duplicating, timersEarly, transport, clocks, operators, oneOrder } = world
  const budgets = Object.entries({ ...faults, lossy, duplicating, timersEarly }).concat(
    operators.map(one => [one.signal.name, one.most]),
  )
  const kinds = budgets.flatMap(([name, most]) =>
    most > 0 ? [name, ...(most === Infinity ? [`any ${name}`] : [])] : [],
  )
  return [transport, clocks ? 'timed' : 'untimed', ...(oneOrder ? [] : ['any order']), ...kinds]
}

interface Setting {
  readonly model: TModel
  readonly groups: Groups
  /** Why claims about the whole run cannot be checked (`partial`), or not with certainty (`incomplete`). */
  readonly partial: string | undefined
  readonly incomplete: string | undefined
}

function settingOf(model: TModel, { history, groupNames }: Subject, untraced: readonly NodeId[]): Setting {
  const firsts = [...history.values()].flatMap(steps => steps[0] ?? [])
  const members = new Map(
    firsts.map(({ node: { self, stack } }) => {
      const runs = (group: TGroup) => group.stack.name === stack.name
      return [
        self,
        model.groups.find(one => runs(one) && one.name === groupNames?.get(self)) ?? groupOf(model, self, runs),
      ]
    }),
  )
  const lacking = (nodes: readonly NodeId[]) =>
    nodes.length > 0 ? `it needs all nodes, and there is no trace of node ${nodes.slice(0, 8).join(', ')}` : undefined
  const resumed = firsts.find(step => step.incarnation > 0)
  return {
    model,
    groups: groupsOf(model, members),
    partial: lacking(untraced),
    incomplete:
      lacking(absentFrom(model, members).map(([node]) => node)) ??
      (resumed && `node ${resumed.node.self} ran before its trace begins`),
  }
}

function claimsIn(setting: Setting, notBinding: string | undefined): Claim[] {
  const { monitors, properties } = setting.model
  return [...monitors.map(one => ofMonitor(one, setting)), ...properties.map(one => ofProperty(one, setting))].map(
    claim => ({ ...claim, notBinding }),
  )
}

function ofMonitor({ name, handlers }: TMachine, { model, groups, partial, incomplete }: Setting): Claim {
  const tick = model.world.running?.tells?.name
  const timed = tick !== undefined && handlers.some(one => one.shape?.name === tick)
  return {
    name,
    model,
    groups,
    fields: [],
    monitors: [name],
    local: false,
    notBinding: undefined,
    uncertainty: incomplete,
    obstacle: timed ? `it handles ${tick}, which only a simulation emits` : partial,
  }
}

function ofProperty(property: TProperty, { model, groups, partial, incomplete }: Setting): Claim {
  const { name, condition, goal, deadline, monitor } = property
  const reads = [condition, goal, deadline].flatMap(one => (one ? readsOf(one, monitor) : []))
  const monitors = reads.some(one => one.monitors) ? model.monitors.map(one => one.name) : []
  const over = property.temporal === 'always' && monitors.length === 0 ? universalOver(condition) : undefined
  // It names its nodes one by one, so its evaluation shows whether one of them lacks a trace.
  const isExplicit = property.temporal === 'always' && monitors.length === 0 && !reachesOtherNodes(condition, ['group'])
  const empty = over?.find(group => groups.get(group)?.length === 0)
  const network = reads.some(one => one.network)
    ? 'it refers to the network or to pauses, which traces do not record'
    : undefined
  return {
    name,
    model,
    property,
    groups,
    monitors,
    fields: reads.flatMap(one => one.fields),
    local: over?.length === 1 && !model.world.views,
    obstacle: network ?? (over || isExplicit ? empty && `no node of ${empty} has a trace here` : partial),
    notBinding: undefined,
    uncertainty: over || isExplicit ? undefined : incomplete,
  }
}

/**
 * Returns the groups over which a condition quantifies universally, if it reads only the bound nodes. A subset of the nodes then suffices
 * to violate it.
 */
function universalOver(condition: TExpr): string[] | undefined {
  if (!reachesOtherNodes(condition)) return []
  if (condition.kind !== 'quantified' || condition.quantifier === 'exists') return undefined
  const { ranges, body, quantifier } = condition
  if (ranges.some(({ source }) => source.kind !== 'group' && reachesOtherNodes(source))) return undefined
  const inner = quantifier === 'no' && reachesOtherNodes(body) ? undefined : universalOver(body)
  return inner && [...ranges.flatMap(({ source }) => (source.kind === 'group' ? [source.group] : [])), ...inner]
}
