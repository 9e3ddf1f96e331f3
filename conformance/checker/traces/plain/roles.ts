import { Breach, type NodeId } from '../../../../src/core/machine.ts'
import type { Node } from '../../../../src/core/stack.ts'
import { environment } from '../../../../src/explore/model/close.ts'
import type { View } from '../../../../src/explore/model/closed.ts'
import { evaluate } from '../../../../src/lang/interpret/evaluate.ts'
import type { TGroup, TModel } from '../../../../src/lang/typed.ts'
import { absentFrom, expectsViolation, groupOf, groupsOf, idsIn } from '../history/groups.ts'
import type { Specs } from '../history/specs.ts'
import { type Entry, member, reading } from './entries.ts'
import type { Lines } from './lines.ts'
import { named, required, Unreadable } from './values.ts'
import { loggedFields, type Vocabulary, vocabularyOf } from './vocabulary.ts'

/** The role of a traced node in a model. */
export interface Role {
  readonly group: TGroup
  readonly vocabulary: Vocabulary
  /** Configures the node as the model does, with the overrides of a start line. */
  readonly configured: (start: Entry) => Node
}

/** For each node, one line for each distinct pair of event and name. */
type Samples = ReadonlyMap<NodeId, readonly Entry[]>

export function samplesOf({ entries }: Lines): Samples {
  const sample = (all: readonly Entry[]) => [...new Map(all.map(one => [`${one.event} ${one.name}`, one])).values()]
  // No spec has this many names, and the replay reports the first unknown one.
  return new Map([...entries].map(([node, all]) => [node, sample(all).slice(0, 500)]))
}

function groupVocabulary({ stack }: TGroup, { machineOf }: Specs): Vocabulary {
  return vocabularyOf({ name: stack.name, machines: stack.machines.map(one => machineOf(one.name)) })
}

function unknownTo(vocabulary: Vocabulary, lines: readonly Entry[]): number {
  return lines.filter(({ event, name }) => name !== '' && !named(vocabulary[event as 'send'], name)).length
}

/** The models that know most of the names in the lines, the likeliest first; none if no name is known. */
export function likelyModels(models: readonly TModel[], samples: Samples, specs: Specs): TModel[] {
  const rated = models.map(model => {
    const vocabulary = model.groups.map(group => groupVocabulary(group, specs))
    const unknown = [...samples.values()].map(lines => Math.min(...vocabulary.map(one => unknownTo(one, lines))))
    const ids = model.groups.flatMap(idsIn)
    const strangers = [...samples.keys()].filter(node => !ids.includes(node)).length
    const rank = unknown.reduce((sum, one) => sum + one, expectsViolation(model) ? 0.5 : 0)
    return { model, rank, distance: strangers + Math.abs(ids.length - samples.size) }
  })
  const best = Math.min(...rated.map(one => one.rank))
  const names = [...samples.values()].flat().filter(one => one.name !== '').length
  if (names > 0 && best >= names) return []
  return rated
    .filter(one => one.rank === best)
    .sort((a, b) => a.distance - b.distance)
    .map(one => one.model)
}

export function rolesIn(model: TModel, samples: Samples, specs: Specs): Map<NodeId, Role> {
  const members = new Map([...samples].map(([node, lines]) => [node, groupFor(model, node, lines, specs)]))
  const groups = groupsOf(model, new Map([...absentFrom(model, members), ...members]))
  // A configuration reads groups, and nothing of a state.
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
