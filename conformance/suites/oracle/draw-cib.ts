import type { Random } from '../../../src/core/random.ts'
import { clone, element, group, type Pairs, primitive } from '../services/cib.ts'
import { hostNames, type Scenario } from './scenario.ts'

/** A top-level resource. */
export interface Tree {
  readonly id: string
  readonly primitives: readonly string[]
  readonly cloned: boolean
  readonly promotable: boolean
  /** A clone with an instance on every node, which prefers no node, and with which nothing is colocated. */
  readonly indifferent: boolean
  /** The node attribute that the agent of its first primitive writes, if any. */
  readonly writes: string | undefined
  readonly xml: string
}

export interface DrawnCib extends Omit<Scenario, 'seed' | 'steps'> {
  readonly trees: readonly Tree[]
}

/**
 * The major version of Pacemaker that is to run a CIB. Version 2 swaps the instances of a clone whose stickiness is below its scores,
 * sometimes endlessly. It also weighs the colocations of groups differently, so those cases are drawn only for version 3.
 */
type Version = 2 | 3

const shapes = ['primitive', 'group', 'group', 'clone', 'promotable', 'promotable', 'cloned group'] as const

/** Draws two or three resources and their constraints. Every resource ranks the nodes, so that no placement rests on a tie. */
export function drawCib(random: Random, version: Version): DrawnCib {
  const trees: Tree[] = []
  for (let count = random.between(2, 3); trees.length < count;) {
    const shape = random.pick(trees.length === 0 ? shapes : (['primitive', 'primitive', 'group', 'clone'] as const))
    trees.push(drawTree(random, shape, trees.length + 1, trees.flatMap(one => one.primitives).length, version))
  }
  const scored = trees.filter(one => one.promotable && one.writes === undefined)
  const scores = shuffled(random, [1000, 2000, 4000])
  const scoresOn = (at: number): Pairs =>
    Object.fromEntries(scored.map(one => [`master-${one.primitives[0]}`, scores[at] ?? 0]))
  return {
    trees,
    resources: trees.map(one => one.xml),
    constraints: [
      ...trees.flatMap((tree, at) => (tree.indifferent ? [] : preferences(random, tree.id, at))),
      ...trees.flatMap((tree, at) =>
        at > 0 ? dependencies(random, tree, random.pick(trees.slice(0, at)), version) : [],
      ),
    ],
    defaults: { 'resource-stickiness': random.pick([0, 0, 1, 500, 500]) },
    options: random.chance(0.15) ? { 'start-failure-is-fatal': false } : {},
    attributes: Object.fromEntries(hostNames.map((_, at) => [at + 1, scoresOn(at)])),
  }
}

function drawTree(
  random: Random,
  shape: (typeof shapes)[number],
  number: number,
  used: number,
  version: Version,
): Tree {
  const size = shape === 'group' ? random.between(2, number === 1 ? 3 : 2) : shape === 'cloned group' ? 2 : 1
  const primitives = Array.from({ length: size }, (_, at) => `p${used + at + 1}`)
  const promotable = shape === 'promotable'
  const cloned = shape !== 'primitive' && shape !== 'group'
  const writes = random.chance(promotable ? 0.5 : 0.25) ? `${promotable ? 'master' : 'up'}-${primitives[0]}` : undefined
  const members = primitives.map((id, at) =>
    drawPrimitive(random, id, { promotable, writes: at === 0 ? writes : undefined }),
  )
  const inner = size > 1 ? group(`g${number}`, ...members) : members.join('')
  const indifferent = cloned && random.chance(0.3)
  const sticks = !indifferent && (version === 2 || random.chance(0.5))
  const meta = {
    ...(sticks && { 'resource-stickiness': 400 }),
    ...(promotable && { promotable }),
    ...(random.chance(0.5) && { interleave: true }),
    // If a node is free, promotion scores also place the instances.
    ...(!indifferent &&
      random.chance(0.25) && { 'clone-max': 2, ...(promotable && sticks && { 'resource-stickiness': 5000 }) }),
  }
  const id = cloned ? `c${number}` : size > 1 ? `g${number}` : `p${used + 1}`
  return { id, primitives, cloned, promotable, indifferent, writes, xml: cloned ? clone(id, inner, meta) : inner }
}

export function drawPrimitive(
  random: Random,
  id: string,
  { promotable, writes }: Pick<Tree, 'promotable' | 'writes'>,
): string {
  const policies = ['restart', 'block', 'block', 'ignore', 'stop', 'standby', ...(random.chance(0.3) ? ['fence'] : [])]
  const onFail = random.chance(0.4) ? { 'on-fail': random.pick(policies) } : {}
  const monitor = { name: 'monitor', interval: '1s', timeout: '60s', ...onFail }
  const demotes = random.chance(0.25) && { 'on-fail': 'demote' }
  const operations = [
    ...(promotable
      ? [
          { ...monitor, role: 'Promoted', interval: '900ms', ...demotes },
          { ...monitor, role: 'Unpromoted' },
        ]
      : [monitor]),
    { name: 'stop', timeout: '60s', ...(random.chance(0.7) && { 'on-fail': 'block' }) },
  ]
  const values = shuffled(random, [1000, 2000, 4000]).map((value, at) => [`value_${hostNames[at]}`, value])
  const parameters = { label: 'a', level: 'a', ...(writes && { attribute: writes, ...Object.fromEntries(values) }) }
  // Without a threshold, a start that fails and is not fatal would be repeated for ever.
  const meta = { 'migration-threshold': random.pick([1, 2, 3, 5, 5]) }
  return primitive(id, 'ocf:lab:Puppet', parameters, operations, meta)
}

/** The scores of different resources are of different magnitudes, so that colocations rarely add them up to a tie. */
export function preferences(random: Random, rsc: string, rank: number): string[] {
  const unit = [53, 17, 5, 2][rank] ?? 2
  return shuffled(random, hostNames)
    .slice(1)
    .map((node, at) => element('rsc_location', { id: `${rsc}-on-${node}`, rsc, node, score: unit * (at + 1) }))
}

function dependencies(random: Random, dependent: Tree, primary: Tree, version: Version): string[] {
  const needsAttribute = primary.writes?.startsWith('up-') && primary.cloned && random.chance(0.7)
  const order = random.chance(0.7) ? [drawOrder(random, dependent, primary, 'order')] : []
  const colocation =
    random.chance(0.55) && mayColocate(dependent, primary)
      ? [drawColocation(random, dependent, primary, 'with', version)]
      : []
  const mandatory = element('rsc_order', {
    id: `order-${dependent.id}-${primary.id}`,
    first: primary.id,
    then: dependent.id,
  })
  return [
    ...(version === 2 && colocation.some(needsOrder) ? [mandatory] : order),
    ...colocation,
    ...(needsAttribute ? [banUnless(dependent.id, primary.writes ?? '')] : []),
  ]
}

/**
 * Whether a constraint is a mandatory colocation with a group. If a blocked member keeps the whole group down, Pacemaker 3 and Muster stop
 * the dependent, and Pacemaker 2.1.5 does so only for an ordering.
 */
function needsOrder(constraint: string): boolean {
  return /with-rsc="g\d" score="INFINITY"/.test(constraint)
}

export function mayColocate(dependent: Tree, primary: Tree): boolean {
  return !primary.indifferent && (primary.cloned || !dependent.cloned)
}

export function drawOrder(random: Random, dependent: Tree, primary: Tree, name: string): string {
  // Only one instance of an interleaved clone could start, and both schedulers would restart its dependents in every transition.
  const promotes = primary.promotable && random.chance(0.8) && !dependent.xml.includes('"interleave"')
  return element('rsc_order', {
    id: `${name}-${dependent.id}-${primary.id}`,
    first: primary.id,
    then: dependent.id,
    ...(promotes && { 'first-action': 'promote', 'then-action': 'start' }),
    ...(random.chance(0.15) && { kind: 'Optional' }),
  })
}

export function drawColocation(
  random: Random,
  dependent: Tree,
  primary: Tree,
  name: string,
  version: Version = 3,
): string {
  // Pacemaker 2.1.5 weighs a negative score without the later members of a dependent group, and without what depends on that group.
  const apart = primary.cloned || (version === 2 && dependent.primitives.length > 1) ? [] : ['-INFINITY', -307]
  return element('rsc_colocation', {
    id: `${name}-${dependent.id}-${primary.id}`,
    rsc: dependent.id,
    'with-rsc': primary.id,
    score: random.pick(['INFINITY', 'INFINITY', 'INFINITY', 307, ...apart]),
    ...(primary.promotable && random.chance(0.8) && { 'with-rsc-role': 'Promoted' }),
  })
}

function banUnless(rsc: string, attribute: string): string {
  const id = `${rsc}-needs-${attribute}`
  const expression = element('expression', { id: `${id}-test`, attribute, operation: 'not_defined' })
  return element('rsc_location', { id, rsc }, element('rule', { id: `${id}-rule`, score: '-INFINITY' }, expression))
}

/** Bans a resource from the nodes on which the operator has set the attribute `avoid-ID`. */
export function avoidance(rsc: string): string {
  const id = `${rsc}-avoids`
  const expression = element('expression', { id: `${id}-test`, attribute: `avoid-${rsc}`, operation: 'defined' })
  return element('rsc_location', { id, rsc }, element('rule', { id: `${id}-rule`, score: '-INFINITY' }, expression))
}

export function shuffled<T>(random: Random, items: readonly T[]): T[] {
  const rest = [...items]
  return items.flatMap(() => rest.splice(random.between(0, rest.length - 1), 1))
}
