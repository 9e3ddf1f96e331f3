import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { usually } from '../../testing/random.ts'
import { noLimits } from '../results/report.ts'
import { defaultSearchOptions, explore } from '../search/search.ts'
import { closedOf, modelOf } from '../testing/closed-of.ts'

/** Each node points to a set of nodes, so that the states are directed graphs. */
function graphs(nodes: number, handler: string, world = ''): string {
  return `signal Link(peer: Node)  message Hello
    machine Vertex {
      state { out: set<Node> = {} }
      on Link(peer) { ${handler} }
      on Hello from peer { out := out - { peer } }
    }
    stack Vertices = Vertex
    model Graphs { nodes ${nodes} of Vertices  world { operator Link(peer in nodes) at any node ${world} } }`
}

function orbitsOf(text: string, classes: number[][]): number {
  return explore(closedOf(text), noLimits, () => {}, [], { ...defaultSearchOptions, reduce: { classes } }).distinct
}

function permutations(items: readonly number[]): number[][] {
  if (items.length < 2) return [[...items]]
  return items.flatMap((one, i) => permutations(items.toSpliced(i, 1)).map(rest => [one, ...rest]))
}

describe('symmetry stores one state for each orbit', () => {
  test('of directed graphs, whose numbers are known', () => {
    const handler = 'when peer != self else "no loops"  out := out + { peer }'
    expect([2, 3, 4].map(n => orbitsOf(graphs(n, handler), [[...Array(n).keys()]]))).toEqual([3, 16, 218])
  })

  test('of partial functions, where colours alone cannot tell a long cycle from short ones', () => {
    const counts = [4, 5, 6].map(n => orbitsOf(graphs(n, 'out := { peer }'), [[...Array(n).keys()]]))
    expect(counts).toEqual([45, 121, 338])
  })

  test('of any classes, as brute force over all permutations counts them', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(1), { minLength: 4, maxLength: 4 }), classOf => {
        const nodes = [...classOf.keys()]
        const allowed = permutations(nodes).filter(to => nodes.every(i => classOf[i] === classOf[to[i] as number]))
        const least = (targets: readonly number[]) =>
          allowed.map(to => nodes.map(i => to[targets[to.indexOf(i)] as number] ?? '-').join()).sort()[0]
        const all = [...Array(5 ** 4).keys()].map(code => nodes.map(i => Math.floor(code / 5 ** i) % 5))
        const classes = [0, 1].map(c => nodes.filter(i => classOf[i] === c)).filter(one => one.length > 1)
        expect(orbitsOf(graphs(4, 'out := { peer }'), classes)).toBe(new Set(all.map(least)).size)
      }),
      { numRuns: usually(5) },
    )
  })
})

describe('partial-order reduction is left out', () => {
  const whyNot = (text: string) => {
    const { model, closed } = modelOf(text)
    const options = { ...defaultSearchOptions, reduce: { classes: [], order: model }, samplesOrder: true }
    const { whyUnreduced, distinct } = explore(closed, noLimits, () => {}, [], options)
    expect(distinct === explore(closed).distinct).toBe(whyUnreduced !== undefined)
    return whyUnreduced
  }
  const once = 'when size(out) == 0 else "linked"  out := { peer }'

  test.each([
    [graphs(1, once), 'it needs 2 to 30 nodes'],
    [graphs(2, once, 'timers early <= 1'), '`timers early`'],
    [graphs(2, 'send Hello to peer', '<= 3  links datagram'), 'none of 600 sampled states'],
    [graphs(2, once, '} eventually linked: size(1.out) > 0  world {'), 'liveness'],
  ])('where it cannot pay, with the reason (%#)', (text, reason) => expect(whyNot(text)).toContain(reason))

  test('only there', () => expect(whyNot(graphs(3, once))).toBeUndefined())
})
