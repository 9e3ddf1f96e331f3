import { random as generator, type Random } from '../../../src/core/random.ts'
import { drawCib, type Tree } from './draw-cib.ts'
import { holds, type Move, type Moves, others, repairs, type Subject } from './moves.ts'
import { hostNames, type Scenario, type Step } from './scenario.ts'

const leastSteps = 20
const maxDepth = 2

/**
 * The scenario of a seed. It does not depend on what the clusters do. Moves nest like brackets: a move, some further moves, mostly on
 * the same resource, and then usually the steps that undo the first. Independent steps would rarely return to an earlier state.
 */
export function drawScenario(seed: number): Scenario {
  const random = generator(seed)
  const { trees, ...cib } = drawCib(random, 3)
  const steps: Step[] = []
  while (steps.length < leastSteps) steps.push(...drawBlock(drawSubject(random, trees), 0, false))
  return { seed, ...cib, steps }
}

function drawBlock(subject: Subject, depth: number, held: boolean): readonly Step[] {
  const { random, trees } = subject
  const holding = !held && depth < maxDepth && random.chance(0.2)
  const moves = holding ? holds : held && random.chance(0.8) ? repairs : [...repairs, ...others]
  const { steps, undo = [] } = drawMove(moves, subject)
  const nested = holding ? random.between(1, 2) : Number(undo.length > 0 && depth < maxDepth && random.chance(0.3))
  const inner = Array.from({ length: nested }, () =>
    drawBlock(random.chance(0.7) ? subject : drawSubject(random, trees), depth + 1, held || holding),
  )
  return [...steps, ...inner.flat(), ...(random.chance(holding ? 1 : 0.85) ? undo : [])]
}

function drawMove(moves: Moves, subject: Subject): Move {
  return subject.random.pick(moves.flatMap(([weight, draw]) => Array.from({ length: weight }, () => draw)))(subject)
}

function drawSubject(random: Random, trees: readonly Tree[]): Subject {
  const tree = random.pick([...trees.slice(0, 1), ...trees])
  const primitive = random.pick(tree.primitives)
  return { random, trees, tree, primitive, resource: random.pick([tree.id, primitive]), node: random.pick(hostNames) }
}
