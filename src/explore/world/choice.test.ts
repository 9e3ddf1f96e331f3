import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { branchesOf, choose, mostBranches } from '../../core/choice.ts'
import { check } from '../../lang/check.ts'
import { usually } from '../../testing/random.ts'
import { whyNotRun } from '../model/checker-only.ts'
import { noLimits } from '../results/report.ts'
import { depthFirst } from '../search/depth.ts'
import { defaultSearchOptions, explore } from '../search/search.ts'
import { closedOf, modelOf } from '../testing/closed-of.ts'

const search = (text: string, options = {}) =>
  explore(closedOf(text), noLimits, () => {}, [], { ...defaultSearchOptions, ...options })

/** The same dice twice: with `oneOf`, and with values that the operator supplies. */
function dice(chooses: boolean, nodes: number, world: string, more: string): string {
  const isAlone = nodes === 1 && world === ''
  return `signal Roll${chooses ? '' : '(a: int, b: int)'}
    message Shown(eyes: int)
    signal Rolled
    machine Die {
      config { peers: set<Node> }
      durable { sum: int = 0 }
      state { seen: list<int> = [0, 0] }
      on Roll${chooses ? '' : '(a, b)'} {
        ${chooses ? 'let a = oneOf([0 .. 2])' : ''}
        when a != sum else "not again"
        seen[0] := a
        ${chooses ? 'var b = 0  if a > 0 { b := oneOf({ 0, 1 }) }' : ''}
        if a > 0 { sum := (sum + seen[b]) mod 3 }
        emit Rolled
        ${isAlone ? '' : 'send Shown(eyes: a) to config.peers - { self }'}
      }
      on Shown(eyes) { seen[1] := eyes }
    }
    stack Dice = Die
    model Game {
      nodes ${nodes} of Dice { peers: nodes }
      world {
        ${world}
        operator Roll${chooses ? '' : '(a in 0 .. 2, b in 0 .. 1)'} at any node ${isAlone ? '' : '<= 2'}
      }
      ${more}
    }`
}

describe('a choice in a handler', () => {
  test('reaches the states that a choice by the operator reaches, in any world and engine', async () => {
    const worlds = fc.record({
      links: fc.constantFrom(
        'links datagram, lossy <= 1',
        'links fifo, duplicating <= 1',
        'links soup',
        'links stream',
      ),
      fault: fc.constantFrom('', 'crashes <= 1 restarts', 'kills <= 1', 'pauses <= 1'),
      invariant: fc.constantFrom('', 'always small: no n in nodes: n.sum == 2 and n.seen[1] == 1'),
    })
    const outcome = (...args: Parameters<typeof dice>) => {
      const { verdict, distinct, depth, findings } = search(dice(...args))
      return { verdict, distinct, depth, lengths: findings.map(one => one.length) }
    }
    await fc.assert(
      fc.property(worlds, ({ links, fault, invariant }) => {
        const world = `${links} ${fault}`
        expect(outcome(true, 2, world, invariant)).toEqual(outcome(false, 2, world, invariant))
      }),
      { numRuns: usually(8) },
    )
    expect(outcome(true, 1, '', '')).toEqual(outcome(false, 1, '', ''))
  })

  test('gives the same report field by field as in the reference engine, liveness included', () => {
    const text = dice(true, 1, '', 'fair weak Roll  always eventually zero: 1.sum == 0')
    const [fields, reference] = [search(text), search(text, { expand: 'reference' })].map(
      ({ verdict, distinct, generated, findings, coverage }) => ({ verdict, distinct, generated, findings, coverage }),
    )
    expect(fields).toEqual(reference)
    expect(fields?.verdict).toBe('violated')
  })

  test('is named in a counterexample, also of a depth-first search', () => {
    const text = dice(true, 1, '', 'always small: 1.sum < 2')
    expect(search(text).findings[0]?.steps.map(one => one.text)).toEqual(['node 1: Roll, choosing 2, 0'])
    const deep = depthFirst(closedOf(text), noLimits)
    let step = deep.next()
    while (!step.done) step = deep.next()
    expect(step.value.findings[0]?.steps.at(-1)?.text).toContain('choosing')
  })

  test('keeps a violation under symmetry, whichever node is chosen', () => {
    const { closed } = modelOf(`signal Go  message Hit
      machine Peer {
        config { peers: set<Node> }
        state { hits: int = 0 }
        on Go {
          let victim = oneOf(p for p in config.peers where p != self)
          send Hit to victim
        }
        on Hit { hits := hits + 1 }
      }
      stack Peers = Peer
      model Three {
        nodes 3 of Peers { peers: nodes }
        world { links datagram  operator Go at any node <= 2 }
        always once: forall n in nodes: n.hits < 2
      }`)
    const report = explore(closed, noLimits, () => {}, [], {
      ...defaultSearchOptions,
      reduce: { classes: [[0, 1, 2]] },
    })
    expect(report.findings.map(one => one.length)).toEqual([4])
    expect(whyNotRun(closed)).toEqual([expect.stringContaining('`oneOf` (test.mu:6) works only in the model checker')])
  })

  test('among nothing is a runtime error', () => {
    const text = dice(true, 1, '', '').replace('[0 .. 2]', '[1 .. sum]')
    expect(search(text).findings[0]).toMatchObject({ property: 'breach', text: expect.stringContaining('empty') })
  })

  test('ends in a runtime error if a step has too many results', () => {
    const endless = () => {
      try {
        return [...Array(40).keys()].map(() => choose([0, 1], 'here')).length
      } catch (error) {
        return (error as Error).message
      }
    }
    const branches = branchesOf(endless)
    expect([branches.length, branches.at(-1)?.result]).toEqual([mostBranches + 1, expect.stringContaining('more than')])
  })

  test.each([
    ['on start { pick() }', '', 'when a node starts'],
    ['on start { emit Go }', '', 'when a node starts'],
    ['', 'initially Go at any node', 'initially'],
    ['fn f(): int { return oneOf({ 1 }) }', '', 'a function is pure'],
  ])('is refused in `%s%s`', (part, world, message) => {
    const text = `signal Go
      machine M { state { x: int = 0 }  routine pick() { x := oneOf({ 1, 2 }) }  on Go { pick() }  ${part} }
      stack S = M
      model One { nodes 1 of S  world { ${world} } }`
    const errors = check([{ module: 't', file: 't.mu', text }]).diagnostics.filter(one => one.severity === 'error')
    expect(errors).toMatchObject([{ code: 'MU059', message: expect.stringContaining(message) }])
  })

  test('leaves a function of that name alone', () => {
    const text = `fn oneOf(xs: list<int>): int = xs[0]\n${dice(true, 1, '', '').replace('{ 0, 1 }', '[0]')}`
    expect(whyNotRun(closedOf(text))).toEqual([])
  })
})
