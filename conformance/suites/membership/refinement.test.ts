import { describe, expect, test } from 'vitest'
import type { Locals } from '../../../src/explore/state/locals.ts'
import { Parts } from '../../../src/explore/state/parts.ts'
import { closedOf } from '../../../src/explore/testing/closed-of.ts'
import type { TModel } from '../../../src/lang/typed.ts'
import { linkMachines, loadSpecs, modelsOf } from '../../../src/spec-loader/load.ts'
import { seed, seedAndDefault, thorough, usually } from '../../../src/testing/random.ts'
import { type Event, type History, violation } from './testing/accept.ts'
import { allHistories, boundary, randomHistories } from './testing/histories.ts'

/**
 * Worlds of views replace Totem where only membership matters. Two tests justify that: the abstract membership permits every history of
 * the Totem models, and the explorer generates every history that the abstract membership permits.
 */
const source = { module: 'test/boundary', file: 'boundary.mu', text: boundary }
const { program } = await loadSpecs(undefined, [source])
if (!program) throw new Error('the models of the boundary have errors')
const machineOf = await linkMachines(program)
const model = (name: string) => modelsOf(program).get(name) as TModel

const violations = (all: readonly History[]) => all.flatMap(one => violation(one) ?? [])
const deliveredBoth = (events: readonly Event[]) => events.filter(one => one.kind === 'delivered').length > 1

/** Swaps the last two deliveries of a node. */
function swapped(history: History, node: number): History {
  const events = [...(history.get(node) ?? [])]
  const [b = 0, a = 0] = events.flatMap((one, i) => (one.kind === 'delivered' ? [i] : [])).reverse()
  const [first, second] = [events[a] as Event, events[b] as Event]
  return new Map([...history, [node, events.with(a, second).with(b, first)]])
}

describe('the abstract membership has every history of Totem', () => {
  const two = [
    ['BoundaryCalm', 416_908, 75],
    ['BoundaryLossy', 591_104, 156],
    ['BoundarySplit', 890_806, 151],
    ['BoundaryCrash', 666_826, 427],
  ] as const
  test.each(thorough ? two : [])('of two members, in %s', (name, states, count) => {
    const made = allHistories(model(name), program, machineOf, 1_000_000)
    expect([made?.states, made?.histories.length]).toEqual([states, count])
    const { histories = [] } = made ?? {}
    expect(violations(histories)).toEqual([])
    // The check is not vacuous: two members of one view that delivered both messages must agree on their order.
    const both = histories.filter(one => one.size === 2 && [...one.values()].every(deliveredBoth))
    const together = both.filter(one => [...one.values()].every(all => all.filter(e => e.kind === 'view').length === 1))
    if (name !== 'BoundaryLossy') expect(together.length).toBeGreaterThan(0)
    for (const one of together) expect(violation(swapped(one, 1))).toMatch(/has no order/)
  })

  test.each(two)('of two members, in random walks of %s', name => {
    const all = randomHistories(model(name), program, machineOf, { seed, runs: usually(4), depth: 300 })
    expect(violations(all)).toEqual([])
    expect(all.filter(one => [...one.values()].every(deliveredBoth)).length).toBeGreaterThan(0)
  })

  test('of three members, in random walks', () => {
    const all = seedAndDefault.flatMap(seed =>
      randomHistories(model('BoundaryFaults'), program, machineOf, { seed, runs: usually(8), depth: 1000 }),
    )
    expect(violations(all)).toEqual([])
    const views = all.flatMap(one => [...one.values()].flatMap(events => events.filter(e => e.kind === 'view')))
    expect(views.filter(one => one.members.length === 3).length).toBeGreaterThan(0)
    expect(all.filter(one => [...one.values()].flat().some(e => e.kind === 'died')).length).toBeGreaterThan(0)
  })
})

const saying = `
type Ring = { rep: Node, seq: int }
signal Regular(ring: Ring, members: set<Node>)
signal Multicast(payload: int)
signal Deliver(payload: int, from: Node)
type Word = { from: Node, id: int }
machine Sayer {
  config { words: list<int> }
  state { heard: list<Word> = [] }
  on Regular { for id in config.words { emit Multicast(payload: id) } }
  on Deliver(payload, from: peer) { heard := append(heard, Word(from: peer, id: payload)) }
}
stack Sayers = Sayer
model Saying {
  nodes one: 1 of Sayers { words: [1, 2] }
  nodes rest: 2 of Sayers { words: [1] }
  world {
    views Regular, Multicast, Deliver, any order
    abandoned <= 1
    partitions <= 1
  }
}`

describe('the explorer generates every outcome of a ring', () => {
  const { locals, orders } = new Parts(closedOf(saying), () => {})
  if (!orders) throw new Error('the world has one order')
  const members = [0, 1, 2]
  const installed = members.map(node => orders.install(node, locals[node]?.down() ?? 0, members))
  const ring = {
    members,
    locals: installed.map(one => one.next),
    pending: installed.map(one => one.said),
    mute: [false, false, false],
  }
  const said = [['1 1', '1 2'], ['2 1'], ['3 1']]
  const messages = said.flat()

  const heard = (node: number, local: number): string[] => {
    const [state] = (locals[node] as Locals).states.at(local).state as unknown as {
      heard: { items: { from: number; id: number }[] }
    }[]
    return (state?.heard.items ?? []).map(one => `${one.from} ${one.id}`)
  }
  const lists = (most: number): string[][] =>
    most === 0 ? [[]] : [[], ...messages.flatMap(one => lists(most - 1).map(rest => [one, ...rest]))]
  const distinct = lists(4).filter(one => new Set(one).size === one.length)

  /** Builds a history from each node's deliveries. The members of a group move to a new ring together; all other nodes crash. */
  const historyOf = (all: readonly (readonly string[])[], groups: readonly (readonly number[])[]): History =>
    new Map(
      members.map(node => {
        const group = groups.find(one => one.includes(node))
        const view: Event = { kind: 'view', ring: '1.1', members: [1, 2, 3] }
        const over: Event = group
          ? { kind: 'view', ring: `${(group[0] as number) + 1}.2`, members: group.map(one => one + 1) }
          : { kind: 'died' }
        const own = (said[node] as string[]).map((_, i): Event => ({ kind: 'sent', id: i + 1 }))
        const got = (all[node] as readonly string[]).map((message): Event => {
          const [from, id] = message.split(' ').map(Number) as [number, number]
          return { kind: 'delivered', from, id }
        })
        return [node + 1, [view, ...own, ...got, over]] as const
      }),
    )

  test('that delivers all messages: every order once', () => {
    const ends = orders.settled(ring).map(end => members.map(node => heard(node, end.locals[node] as number)))
    const inOrder = distinct.filter(one => one.length === 4 && one.indexOf('1 1') < one.indexOf('1 2'))
    expect(ends.map(one => one.map(all => all.join()).join(';')).sort()).toEqual(
      inOrder.map(one => [one, one, one].map(all => all.join()).join(';')).sort(),
    )
  })

  test.each<[string, number[][]]>([
    ['all together', [[0, 1, 2]]],
    ['two and one', [[0, 1], [2]]],
    ['one and two', [[0], [1, 2]]],
    ...(thorough ? [['each alone', [[0], [1], [2]]] as [string, number[][]]] : []),
  ])('that is interrupted, %s', (_, groups) => {
    const ends = orders.abandoned(ring, groups)
    const made = new Set(ends.map(end => members.map(node => heard(node, end.locals[node] as number).join()).join(';')))
    const wanted = new Set<string>()
    // The members of a group deliver the same messages, so one list represents the group.
    const choose = (chosen: readonly (readonly string[])[]): void => {
      if (chosen.length < groups.length) {
        for (const one of distinct) choose([...chosen, one])
        return
      }
      const all = members.map(node => chosen[groups.findIndex(one => one.includes(node))] as readonly string[])
      if (violation(historyOf(all, groups)) === undefined) wanted.add(all.map(one => one.join()).join(';'))
    }
    choose([])
    expect([...made].sort()).toEqual([...wanted].sort())
  })

  test('that is interrupted when a member crashes', () => {
    const ends = orders.abandoned(ring, [[0], [1]])
    const made = new Set(ends.map(end => [0, 1].map(node => heard(node, end.locals[node] as number).join()).join(';')))
    const wanted = distinct.flatMap(a =>
      distinct.flatMap(b => (violation(historyOf([a, b, []], [[0], [1]])) === undefined ? [`${a};${b}`] : [])),
    )
    expect([...made].sort()).toEqual([...wanted].sort())
  })
})
