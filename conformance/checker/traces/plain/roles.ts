import { Breach, type NodeId } from '../../../../src/core/machine.ts'
import type { Node } from '../../../../src/core/stack.ts'
import { environment } from '../../../../src/explore/model/close.ts'
import type { View } from '../../../../src/explore/model/closed.ts'
import { evaluate } from '../../../../src/lang/interpret/evaluate.ts'
import type { TGroup, TModel } from '../../../../src/lang/typed.ts'
import { absentFrom, groupOf, groupsOf, idsIn, showsFault } from '../history/groups.ts'
import type { Specs } from '../history/specs.ts'
import { type Entry, member, reading } from './entries.ts'
import type { Lines } from './lines.ts'
import { named, required, Unreadable } from './values.ts'
import { givenIn, type Vocabulary, vocabularyOf } from './vocabulary.ts'

/** What a traced node is in a model. */
export interface Role {
  readonly group: TGroup
  readonly words: Vocabulary
  /** The node as the model configures it, with what a start line says instead. */
  readonly configured: (start: Entry) => Node
}

/** By node, one line for each thing that it names. */
type Samples = ReadonlyMap<NodeId, readonly Entry[]>

export function samplesOf({ entries }: Lines): Samples {
  const sample = (all: readonly Entry[]) => [...new Map(all.map(one => [`${one.event} ${one.name}`, one])).values()]
  // No spec has more names; the replay tells of the first that is unknown.
  return new Map([...entries].map(([node, all]) => [node, sample(all).slice(0, 500)]))
}

function wordsOf({ stack }: TGroup, { machineOf }: Specs): Vocabulary {
  return vocabularyOf({ name: stack.name, machines: stack.machines.map(one => machineOf(one.name)) })
}

function unknownTo(words: Vocabulary, lines: readonly Entry[]): number {
  return lines.filter(({ event, name }) => name !== '' && !named(words[event as 'send'], name)).length
}

/** The models that know most of the names in the lines, the likeliest first; none if no name is known. */
export function likelyModels(models: readonly TModel[], samples: Samples, specs: Specs): TModel[] {
  const rated = models.map(model => {
    const words = model.groups.map(group => wordsOf(group, specs))
    const unknown = [...samples.values()].map(lines => Math.min(...words.map(one => unknownTo(one, lines))))
    const ids = model.groups.flatMap(idsIn)
    const strangers = [...samples.keys()].filter(node => !ids.includes(node)).length
    const rank = unknown.reduce((sum, one) => sum + one, showsFault(model) ? 0.5 : 0)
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
      const words = wordsOf(group, specs)
      const defaults = (machine: string) =>
        (group.configs.get(machine) ?? []).map(({ name, value }) => [name, evaluate(value, world, model.file)] as const)
      return [self, { group, words, configured: start => configured(start, words, defaults) }]
    }),
  )
}

function groupFor(model: TModel, node: NodeId, lines: readonly Entry[], specs: Specs): TGroup {
  const start = lines.find(one => one.event === 'start')
  const told = start && member(start, 'group')
  if (start && typeof told === 'string')
    return (
      groupOf(model, node, group => group.stack.name === told) ??
      reading(start, () => required(model.groups, told, `${model.name} has no group`))
    )
  const unknown = (group: TGroup) => unknownTo(wordsOf(group, specs), lines)
  const least = Math.min(...model.groups.map(unknown))
  return groupOf(model, node, group => unknown(group) === least) as TGroup
}

function configured(
  start: Entry,
  words: Vocabulary,
  defaults: (machine: string) => (readonly [string, unknown])[],
): Node {
  const [self, given] = [start.node, givenIn(start, 'config', words)]
  try {
    const contexts = words.stack.machines.map((machine, i) => {
      const own = given.filter(one => one.machine === i).map(({ field, value }) => [field.name, value])
      const made = machine.configure(self, Object.fromEntries([...defaults(machine.name), ...own]))
      if ('refused' in made)
        throw new Unreadable(`${machine.name} rejects its configuration: ${made.refused.join('; ')}`)
      return { self, config: made.config }
    })
    return { stack: words.stack, self, contexts }
  } catch (error) {
    throw error instanceof Breach ? new Unreadable(error.message) : error
  }
}
