import type { NodeId } from '../../../../src/core/machine.ts'
import type { TGroup, TModel } from '../../../../src/lang/typed.ts'

/** The nodes of each group of a model, and all of them as `nodes`; ascending. */
export type Groups = ReadonlyMap<string, readonly NodeId[]>

export function idsIn({ first, count }: TGroup): NodeId[] {
  return Array.from({ length: count }, (_, i) => first + i)
}

/** Returns the fitting group that contains the node's id, or else the last fitting one: a run's ids may differ from the model's. */
export function groupOf(model: TModel, node: NodeId, fits: (group: TGroup) => boolean): TGroup | undefined {
  const fitting = model.groups.filter(fits)
  return fitting.find(group => idsIn(group).includes(node)) ?? fitting.at(-1)
}

export function groupsOf(model: TModel, members: ReadonlyMap<NodeId, TGroup | undefined>): Groups {
  const nodes = [...members.keys()].sort((a, b) => a - b)
  const named = model.groups.map(group => [group.name, nodes.filter(node => members.get(node) === group)] as const)
  return new Map([...named, ['nodes', nodes]])
}

/** The model's nodes that a run lacks, in groups that are smaller than the model has them. */
export function absentFrom(model: TModel, members: ReadonlyMap<NodeId, TGroup | undefined>): [NodeId, TGroup][] {
  return model.groups.flatMap(group => {
    const lacking = group.count - [...members.values()].filter(one => one === group).length
    const free = idsIn(group).filter(node => !members.has(node))
    return free.slice(0, Math.max(0, lacking)).map((node): [NodeId, TGroup] => [node, group])
  })
}

/** The properties of a model that expects a violation do not apply to runs. */
export function expectsViolation({ expect }: TModel): boolean {
  return expect.verdict === 'violated' || expect.violated.length > 0
}
