import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { tags } from '../../../gen/tags.ts'
import type { Named } from '../../../src/core/machine.ts'
import { initialState, type Node, type NodeState, nodeStep } from '../../../src/core/stack.ts'
import { rec, setOf } from '../../../src/core/value.ts'
import { readCorosyncConf } from '../../../src/formats/corosync-conf.ts'
import { thorough, usually } from '../../../src/testing/random.ts'
import { generatedMachine } from '../../../src/testing/shipped.ts'
import { votequorumNode } from '../quorum/play.ts'
import { outcomesOf, outcomesWithServices, outcomesWithTimers, promptOutcomesOf } from './orders.ts'

/**
 * In corosync, and in the models with `views` that check configurations, a member may send its nodeinfo after it has received those of
 * others. These tests show which outcomes of a ring would be missed if all members sent first, and that sending late gives the same
 * outcomes as the turns of a synchronised service.
 */

const machine = await generatedMachine('Votequorum')

interface Member {
  readonly modelNode: Node
  readonly serviced: Node
  state: NodeState
}

/** One membership change: the nodes that restart and whose timers fire before it, and the ring's size and order of senders. */
interface Round {
  readonly boots: readonly boolean[]
  readonly fires: readonly boolean[]
  readonly places: readonly number[]
  readonly size: number
}

interface Cluster {
  readonly votes: readonly number[]
  readonly options: readonly string[]
  readonly rounds: readonly Round[]
}

const most = 4
const nodewise = <T>(one: fc.Arbitrary<T>) => fc.array(one, { minLength: most, maxLength: most })
const sometimes = fc.integer({ min: 0, max: 3 }).map(one => one === 0)
const options = fc
  .record({
    kept: fc.subarray(['wait_for_all: 1', 'auto_tie_breaker: 1', 'last_man_standing: 1', 'allow_downscale: 1']),
    tracks: sometimes,
    pair: sometimes,
    expected: fc.option(fc.integer({ min: 1, max: most }), { freq: 3 }),
  })
  .map(({ kept, tracks, pair, expected }) => [
    ...kept,
    ...(tracks ? ['expected_votes_tracking: 1'] : []),
    ...(pair ? ['two_node: 1'] : []),
    ...(expected === null ? [] : [`expected_votes: ${expected}`]),
  ])

const clusters: fc.Arbitrary<Cluster> = fc.record({
  votes: fc.array(fc.constantFrom(1, 1, 1, 2, 0), { minLength: 2, maxLength: most }),
  options,
  rounds: fc.array(
    fc.record({
      boots: nodewise(sometimes),
      fires: nodewise(fc.boolean()),
      places: fc.shuffledSubarray([0, 1, 2, 3], { minLength: most, maxLength: most }),
      size: fc.integer({ min: 1, max: most }),
    }),
    { minLength: 1, maxLength: 7 },
  ),
})

const runs = usually(15)

function membersOf({ votes, options: quorum }: Cluster): Member[] | undefined {
  const list = votes.map((one, i) => `node {\nring0_addr: 10.0.0.${i + 1}\nnodeid: ${i + 1}\nquorum_votes: ${one}\n}\n`)
  const text = `totem {\nversion: 2\ntransport: udpu\n}\nnodelist {\n${list.join('')}}\nquorum {\nprovider: corosync_votequorum\n${quorum.join('\n')}\n}\n`
  const { conf } = readCorosyncConf(text, 'test.conf')
  if (!conf) return undefined
  const made = votes.map((_, i) => {
    const [modelNode, serviced] = (['InTurn', 'Synchronised'] as const).map(speaking =>
      votequorumNode(conf, machine, i + 1, speaking),
    )
    return modelNode && serviced ? { modelNode, serviced, state: booted(modelNode) } : undefined
  })
  return made.some(one => one === undefined) ? undefined : (made as Member[])
}

function booted(node: Node, before?: NodeState): NodeState {
  return nodeStep(node, initialState(node, before), { kind: 'start' }).state
}

function take(member: Member, signal: Readonly<Record<string, unknown>> & { readonly kind: string }): Named[] {
  const made = nodeStep(member.modelNode, member.state, { kind: 'signal', signal: rec(signal) as Named })
  member.state = made.state
  return made.effects.flatMap(({ effect }) => (effect.kind === 'emit' ? [effect.signal] : []))
}

type Outcomes = ReadonlySet<string>

/** Runs the rounds. Before each ring forms, `ring` gets its possible outcomes under each of the four variants of `orders.ts`. */
function play(
  one: Cluster,
  ring: (first: Outcomes, late: Outcomes, fired: Outcomes, serviced: Outcomes) => void,
): void {
  const all = membersOf(one)
  for (const { boots, fires, places, size } of all ? one.rounds : []) {
    for (const [i, member] of (all ?? []).entries()) {
      if (boots[i]) member.state = booted(member.modelNode, member.state)
      const [timer] = member.state[0]?.armed ?? []
      if (timer && fires[i])
        member.state = nodeStep(member.modelNode, member.state, { kind: 'timer', timer }, { machine: 0 }).state
    }
    const order = places.flatMap(place => all?.[place] ?? []).slice(0, size)
    const members = [...order].sort((a, b) => a.modelNode.self - b.modelNode.self)
    const atInstall = (node: (member: Member) => Node) => members.map(by => ({ node: node(by), state: by.state }))
    const modelNode = atInstall(by => by.modelNode)
    const [first, late, fired] = [promptOutcomesOf(modelNode), outcomesOf(modelNode), outcomesWithTimers(modelNode)]
    const serviced = outcomesWithServices(atInstall(by => by.serviced))
    if (first && late && fired && serviced && members.length > 0) ring(first, late, fired, serviced)
    formed(members, order)
  }
}

function formed(members: readonly Member[], order: readonly Member[]): void {
  const ids = members.map(by => by.modelNode.self)
  const ring = rec({ rep: ids[0] ?? 0, seq: 0 })
  const sent = order.flatMap(by =>
    [{ kind: 'Regular', ring, members: setOf(ids) }, { kind: tags.SyncTurn }]
      .flatMap(signal => take(by, signal))
      .flatMap(signal =>
        signal.kind === 'Multicast' ? [{ from: by, payload: (signal as Named & { payload: Named }).payload }] : [],
      ),
  )
  for (const { from, payload } of sent)
    for (const by of members) take(by, { kind: 'Deliver', payload, from: from.modelNode.self })
}

const lost = (first: ReadonlySet<string>, late: ReadonlySet<string>) => [...late].filter(outcome => !first.has(outcome))
const disagree = (outcome: string) =>
  new Set(outcome.split(' | ').map(one => /not quorate|quorate/.exec(one)?.[0])).size > 1

describe('sending nodeinfo late', () => {
  it.runIf(thorough)('has every outcome that sending first has', async () => {
    let several = 0
    await fc.assert(
      fc.property(clusters, one => {
        play(one, (first, late) => {
          if (first.size > 1) several++
          expect([...first].filter(outcome => !late.has(outcome))).toEqual([])
        })
      }),
      { numRuns: 150, seed: 7 },
    )
    expect(several).toBeGreaterThan(0)
  })

  it('has the same outcomes as sending at the turn of a service', async () => {
    await fc.assert(
      fc.property(clusters, one => play(one, (_, late, __, serviced) => expect(serviced).toEqual(late))),
      { numRuns: runs },
    )
  })

  it('adds no outcome with equal votes and no option other than auto_tie_breaker', async () => {
    const options = fc.subarray(['auto_tie_breaker: 1'])
    const plain = fc.record({ one: clusters, options }).map(({ one, options: quorum }) => {
      return { ...one, votes: one.votes.map(() => 1), options: quorum }
    })
    await fc.assert(
      fc.property(plain, one => play(one, (first, late) => expect(lost(first, late)).toEqual([]))),
      { numRuns: runs },
    )
  })

  it('can make members disagree on quorum if expected_votes is below the total votes', () => {
    const round = { boots: [false, true, false, true], fires: [false, false, false, false] }
    const found: string[] = []
    play(
      {
        votes: [1, 1, 2, 1],
        options: ['expected_votes: 2'],
        rounds: [
          { ...round, places: [3, 2, 1, 0], size: 3 },
          { ...round, boots: [false, false, false, true], places: [0, 1, 2, 3], size: 2 },
        ],
      },
      (first, late) => {
        expect([...first].filter(disagree)).toEqual([])
        found.push(...lost(first, late).filter(disagree))
      },
    )
    expect(found).toEqual(['1 quorate, 2 of 2 (2) votes, quorum 2 | 2 not quorate, 2 of 4 (4) votes, quorum 3'])
  })

  it.runIf(thorough)('is sampled to count the rings whose outcomes it changes', async () => {
    const kinds: Record<string, (one: Cluster) => Cluster> = {
      'equal votes': without(/expected_votes:|last_man/),
      'and last_man_standing': without(/expected_votes:/),
      'and expected_votes': without(/last_man/),
    }
    for (const [name, kind] of Object.entries(kinds)) {
      let [rings, others, disagreeing] = [0, 0, 0]
      const count = (first: ReadonlySet<string>, late: ReadonlySet<string>) => {
        rings++
        if (lost(first, late).length > 0) others++
        if (![...first].some(disagree) && [...late].some(disagree)) disagreeing++
      }
      await fc.assert(
        fc.property(clusters.map(kind), one => play(one, count)),
        { numRuns: runs, seed: 7 },
      )
      // Small samples are not reported; MUSTER_TIMES=300 gives a large one.
      if (rings > 1_000)
        process.stdout.write(`${name}: ${rings} rings, ${others} with other ends, ${disagreeing} that disagree anew\n`)
      expect(rings).toBeGreaterThan(runs)
    }
  })
})

it('a timer that fires before all messages are delivered can add outcomes to a ring', async () => {
  let decided = 0
  const rings = (first: ReadonlySet<string>, _: unknown, fired: ReadonlySet<string>) => {
    expect([...first].filter(outcome => !fired.has(outcome))).toEqual([])
    if (fired.size > first.size) decided++
  }
  await fc.assert(
    fc.property(clusters, one => play({ ...one, options: ['last_man_standing: 1'] }, rings)),
    { numRuns: usually(8), seed: 7 },
  )
  expect(decided).toBeGreaterThan(0)
})

function without(option: RegExp) {
  return (one: Cluster): Cluster => ({
    ...one,
    votes: one.votes.map(() => 1),
    options: one.options.filter(line => !option.test(line)),
  })
}
