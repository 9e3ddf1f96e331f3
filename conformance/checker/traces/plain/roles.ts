import { Breach, type NodeId } from '../../../../src/core/machine.ts'
import type { Node } from '../../../../src/core/stack.ts'
import { environment } from '../../../../src/explore/model/close.ts'
import type { View } from '../../../../src/explore/model/closed.ts'
import { evaluate } from '../../../../src/lang/interpret/evaluate.ts'
import type { TGroup, TModel } from '../../../../src/lang/typed.ts'
import { absentFrom, expectsViolation, groupOf, groupsOf, idsIn } from '../model-runs/groups.ts'
import type { Specs } from '../model-runs/specs.ts'
import { type Entry, member, reading } from './entries.ts'
import type { Lines } from './lines.ts'
import { named, required, Unreadable } from './values.ts'
import { loggedFields, type Vocabulary, vocabularyOf } from './vocabulary.ts'

/** The role of a traced node in a model: its group of nodes, and the names of messages, signals, timers and fields in its stack. */
export interface Role {
  readonly group: TGroup
  readonly vocabulary: Vocabulary
  /** Configures the node as the model does, with the overrides of a start line. */
  readonly configured: (start: Entry) => Node
}

/** For each node, one trace line for each distinct pair of event kind and name. The samples are used to infer the model and groups. */
type Samples = ReadonlyMap<NodeId, readonly Entry[]>

export function samplesOf({ entries }: Lines): Samples {
  const sample = (all: readonly Entry[]) => [...new Map(all.map(one => [`${one.event} ${one.name}`, one])).values()]
  // The limit loses nothing: no spec has 500 names, so a longer sample has an unknown name, which the replay reports.
  return new Map([...entries].map(([node, all]) => [node, sample(all).slice(0, 500)]))
}

function groupVocabulary({ stack }: TGroup, { machineOf }: Specs): Vocabulary {
  return vocabularyOf({ name: stack.name, machines: stack.machines.map(one => machineOf(one.name)) })
}

function unknownTo(vocabulary: Vocabulary, lines: readonly Entry[]): number {
  return lines.filter(({ event, name }) => name !== '' && !named(vocabulary[event as 'send'], name)).length
}

/**
 * Returns the models that leave the fewest names of the trace undeclared, or none if no model declares any of them. A model that expects a
 * violation loses a tie. The models whose node ids best match those of the trace come first.
 */
export function likelyModels(models: readonly TModel[], samples: Samples, specs: Specs): TModel[] {
  const rated = models.map(model => {
    const vocabulary = model.groups.map(group => groupVocabulary(group, specs))
    const unknown = [...samples.values()].map(lines => Math.min(...vocabulary.map(one => unknownTo(one, lines))))
    const ids = model.groups.flatMap(idsIn)
    const extraNodes = [...samples.keys()].filter(node => !ids.includes(node)).length
    const rank = unknown.reduce((sum, one) => sum + one, expectsViolation(model) ? 0.5 : 0)
    return { model, rank, distance: extraNodes + Math.abs(ids.length - samples.size) }
  })
  const best = Math.min(...rated.map(one => one.rank))
  const names = [...samples.values()].flat().filter(one => one.name !== '').length
  if (names > 0 && best >= names) return []
  return rated
    .filter(one => one.rank === best)
    .sort((a, b) => a.distance - b.distance)
    .map(one => one.model)
}

/** Assigns a role to each traced node. The model's untraced nodes fill up the groups, since configurations may refer to them. */
export function rolesIn(model: TModel, samples: Samples, specs: Specs): Map<NodeId, Role> {
  const members = new Map([...samples].map(([node, lines]) => [node, groupFor(model, node, lines, specs)]))
  const groups = groupsOf(model, new Map([...absentFrom(model, members), ...members]))
  // Configuration expressions read the members of groups but never the model's state, so an empty `View` is enough.
  const world = environment(specs.program, groups, {} as View)
  return new Map(
    [...members].map(([self, group]) => {
      const vocabulary = groupVocabulary(group, specs)
      const defaults = (machine: string) =>
        (group.configs.get(machine) ?? []).map(({ name, value }) => [name, evaluate(value, world, model.file)] as const)
      return [self, { group, vocabulary, configured: start => configured(start, vocabulary, defaults) }]
    }),
  )
}

/** Returns the group whose stack or name the node's start line gives, or else the group that leaves the fewest names undeclared. */
function groupFor(model: TModel, node: NodeId, lines: readonly Entry[], specs: Specs): TGroup {
  const start = lines.find(one => one.event === 'start')
  const logged = start && member(start, 'group')
  if (start && typeof logged === 'string')
    return (
      groupOf(model, node, group => group.stack.name === logged) ??
      reading(start, () => required(model.groups, logged, `${model.name} has no group`))
    )
  const unknown = (group: TGroup) => unknownTo(groupVocabulary(group, specs), lines)
  const least = Math.min(...model.groups.map(unknown))
  return groupOf(model, node, group => unknown(group) === least) as TGroup
}

function configured(
  start: Entry,
  vocabulary: Vocabulary,
  defaults: (machine: string) => (readonly [string, unknown])[],
): Node {
  const [self, given] = [start.node, loggedFields(start, 'config', vocabulary)]
  try {
    const contexts = vocabulary.stack.machines.map((machine, i) => {
      const own = given.filter(one => one.machine === i).map(({ field, value }) => [field.name, value])
      const made = machine.configure(self, Object.fromEntries([...defaults(machine.name), ...own]))
      if ('refused' in made)
        throw new Unreadable(`${machine.name} rejects its configuration: ${made.refused.join('; ')}`)
      return { self, config: made.config }
    })
    return { stack: vocabulary.stack, self, contexts }
  } catch (error) {
    throw error instanceof Breach ? new Unreadable(error.message) : error
  }
}
