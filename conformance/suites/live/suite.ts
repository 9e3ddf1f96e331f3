import { setTimeout as pause } from 'node:timers/promises'
import { random } from '../../../src/core/random.ts'
import { missingForRing } from '../../lab/namespaces.ts'
import { describeTransport, Ring, type RingOptions } from '../../lab/ring.ts'
import { selectedOf } from '../selection.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { apart, nodeDies, ordered } from './groups.ts'
import { interruptRecovery } from './interrupted-recovery.ts'
import { viewGroup, viewsEvict, viewsOutlive } from './views.ts'

/** Random rounds of faults on each ring; the seed repeats them. */
export const rounds = Number(process.env.MUSTER_ROUNDS ?? (process.env.MUSTER_NIGHTLY ? 10 : 2))
const seed = Number(process.env.MUSTER_SEED ?? 1)

/** A ring, and the scenarios and random rounds that run on it until the first difference. */
export interface Plan {
  readonly real: readonly number[]
  readonly muster: readonly number[]
  readonly options: RingOptions
  readonly scenarios: readonly Scenario[]
  readonly rounds: number
}
export interface Scenario {
  readonly name: string
  readonly play: (ring: Ring, roles: Roles) => Promise<string[]>
}
/** The nodes by their role, so that a scenario can run on any ring. */
export interface Roles {
  readonly all: readonly number[]
  readonly real: number
  readonly muster: number
  readonly musters: readonly number[]
  /** The lowest of all: the representative. */
  readonly first: number
}

async function leaves(ring: Ring, node: number, how: 'SIGTERM' | 'SIGKILL'): Promise<string[]> {
  ring.of(node).signal(how)
  await ring.of(node).gone()
  const found = await ring.settled()
  ring.of(node).start()
  return [...found, ...(await ring.settled())]
}

async function splits(ring: Ring, ...groups: number[][]): Promise<string[]> {
  ring.split(...groups)
  const found = await ring.settled()
  ring.heal()
  return [...found, ...(await ring.settled())]
}

/** Suspends a node for longer than the token timeout, so that the others form a ring without it. */
async function freezes(ring: Ring, node: number): Promise<string[]> {
  ring.of(node).signal('SIGSTOP')
  const found = await ring.settled(new Set([node]))
  ring.of(node).signal('SIGCONT')
  return [...found, ...(await ring.settled())]
}

async function loses(ring: Ring, probability: number): Promise<string[]> {
  ring.loss(probability)
  await pause(5_000)
  ring.loss(0)
  return ring.settled()
}

/** An operator lowers the expected votes at corosync while a Muster node is away; it learns of them when it is back. */
async function expectsFewer(ring: Ring, { all, real, muster }: Roles): Promise<string[]> {
  const member = ring.of(real)
  ring.of(muster).signal('SIGTERM')
  await ring.of(muster).gone()
  const found = await ring.settled()
  const refused = (await member.expect(all.length - 2)) ? ['fewer votes than are there are taken'] : []
  const taken = (await member.expect(all.length - 1)) ? [] : ['as many votes as are there are refused']
  await pause(500)
  const lowered = await ring.settled()
  const seen = await ring.of(all.find(node => !ring.of(node).real && node !== muster) ?? real).see()
  const propagated =
    seen?.expected === all.length - 1 ? [] : [`${seen?.expected} votes are expected, not ${all.length - 1}`]
  ring.of(muster).start()
  return [...found, ...refused, ...taken, ...lowered, ...propagated, ...(await ring.settled())]
}

const interruptedRecovery: Scenario = {
  name: 'the token is lost in the last rotation of a recovery',
  play: async ring => {
    const found = await interruptRecovery(ring)
    ring.of(5).start()
    return [...found, ...(await ring.settled())]
  },
}

export const fewerVotes: Scenario = { name: 'an operator expects fewer votes', play: expectsFewer }

export const scenarios: readonly Scenario[] = [
  { name: 'a Muster node leaves and returns', play: (ring, { muster }) => leaves(ring, muster, 'SIGTERM') },
  { name: 'corosync leaves and returns', play: (ring, { real }) => leaves(ring, real, 'SIGTERM') },
  { name: 'a Muster node is killed and returns', play: (ring, { muster }) => leaves(ring, muster, 'SIGKILL') },
  { name: 'corosync is killed and returns', play: (ring, { real }) => leaves(ring, real, 'SIGKILL') },
  { name: 'the representative is killed and returns', play: (ring, { first }) => leaves(ring, first, 'SIGKILL') },
  { name: 'the first two are cut off', play: (ring, { all }) => splits(ring, all.slice(0, 2), all.slice(2)) },
  {
    name: 'odd and even nodes are cut off',
    play: (ring, { all }) =>
      splits(
        ring,
        all.filter(n => n % 2 === 1),
        all.filter(n => n % 2 === 0),
      ),
  },
  { name: 'everybody is cut off', play: (ring, { all }) => splits(ring, ...all.map(one => [one])) },
  { name: '10 % of all packets are lost', play: ring => loses(ring, 0.1) },
  { name: '30 % of all packets are lost', play: ring => loses(ring, 0.3) },
  { name: 'a Muster node freezes', play: (ring, { muster }) => freezes(ring, muster) },
  { name: 'corosync freezes', play: (ring, { real }) => freezes(ring, real) },
  fewerVotes,
  {
    name: 'groups: numbered messages have one order, and clients that die',
    play: (ring, { all, real, muster }) => ordered(ring, all, [real, muster]),
  },
  {
    name: 'groups: the first two are cut off while all talk',
    play: (ring, { all }) => apart(ring, all, all.slice(0, 2)),
  },
  {
    name: 'groups: odd and even nodes are cut off while all talk',
    play: (ring, { all }) =>
      apart(
        ring,
        all,
        all.filter(n => n % 2 === 1),
      ),
  },
  {
    name: 'groups: a Muster node dies while all talk',
    play: (ring, { all, muster }) => nodeDies(ring, all, muster),
  },
  { name: 'groups: corosync dies while all talk', play: (ring, { all, real }) => nodeDies(ring, all, real) },
  {
    name: 'views: corosync dies while all talk, and returns',
    play: (ring, { musters, real }) => viewsOutlive(ring, musters, real),
  },
  {
    name: 'views: a Muster node is cut off, evicted when it returns, and begins anew',
    play: (ring, { musters }) => viewsEvict(ring, musters),
  },
]

/** Muster nodes in rings with real corosync: after each fault all of them show the same members, ring, votes and quorum. */
export function live(): Promise<SuiteResult> {
  const { MUSTER_NIGHTLY, MUSTER_ROUNDS, MUSTER_SCENARIOS, MUSTER_RINGS } = process.env
  const whole = MUSTER_NIGHTLY || MUSTER_ROUNDS || MUSTER_SCENARIOS || MUSTER_RINGS
  // By default each scenario runs on one ring. Neighbours in the list are alike, so both rings meet nearly every kind of fault.
  const share = (ring: number) => scenarios.filter((_, i) => whole || i % 2 === ring)
  return playPlans('live', [
    { real: [1, 2, 3], muster: [4, 5], options: {}, scenarios: [interruptedRecovery, ...share(1)], rounds },
    { real: [3], muster: [1, 2, 4, 5], options: {}, scenarios: share(0), rounds },
  ])
}

export async function playPlans(
  suite: string,
  plans: readonly Plan[],
  ...tools: readonly string[]
): Promise<SuiteResult> {
  const missing = missingForRing(...tools)
  if (missing !== undefined) {
    const failures = [{ name: suite, lines: [missing] }]
    return process.env.CI ? { suite, played: 1, matched: 0, looks: 0, failures, leftOut: [] } : skipped(suite, missing)
  }
  const failures: { name: string; lines: string[] }[] = []
  const chosen = selectedOf(plans.flatMap(plan => plan.scenarios))
  let [played, looks] = [0, 0]
  for (const plan of plans.filter(one => nameOf(one).includes(process.env.MUSTER_RINGS ?? ''))) {
    const made = await playRing({ ...plan, scenarios: plan.scenarios.filter(one => chosen.includes(one)) })
    failures.push(...made.failures)
    played += made.played
    looks += made.looks
  }
  return { suite, played, matched: played - failures.length, looks, failures, leftOut: [] }
}

function nameOf({ real, muster, options }: Plan): string {
  return `${real.length} corosync and ${muster.length} Muster over ${describeTransport(options.knet)}`
}

async function playRing(plan: Plan) {
  const { real, muster, options } = plan
  const name = (scenario: string) => `${nameOf(plan)}: ${scenario}`
  const failures: { name: string; lines: string[] }[] = []
  const ring = await Ring.open(real, muster, { ...options, views: viewGroup })
  const all = [...real, ...muster].sort((a, b) => a - b)
  const roles: Roles = {
    all,
    real: real.at(-1) as number,
    muster: muster.at(-1) as number,
    musters: muster,
    first: all[0] as number,
  }
  let played = 0
  const note = (scenario: string, lines: readonly string[]) => {
    played++
    const found = [...lines, ...ring.complaints(new Set(all))]
    if (found.length > 0) failures.push({ name: name(scenario), lines: found.slice(0, 20) })
    if (process.env.MUSTER_VERBOSE)
      process.stderr.write(`${found.length > 0 ? 'DIFFERS' : 'ok     '} ${name(scenario)}\n`)
    return found.length === 0
  }
  try {
    for (const node of all) {
      ring.of(node).start()
      await pause(200)
    }
    if (!note('they boot', await ring.settled())) return { failures, played, looks: ring.looks }
    for (const scenario of plan.scenarios)
      if (!note(scenario.name, await scenario.play(ring, roles))) return { failures, played, looks: ring.looks }
    const chance = random(seed)
    for (let round = 1; round <= plan.rounds; round++)
      if (!note(`random round ${round} of seed ${seed}`, await randomRound(ring, all, chance))) break
    const lines = await ring.recheck()
    played++
    if (lines.length > 0) failures.push({ name: name('the traces'), lines })
  } finally {
    await ring.close()
  }
  return { failures, played, looks: ring.looks }
}

/** Injects one to three faults in quick succession, repairs them all, and waits for the ring to settle. */
async function randomRound(ring: Ring, all: readonly number[], chance: ReturnType<typeof random>): Promise<string[]> {
  const frozen = new Set<number>()
  for (let i = chance.between(1, 3); i > 0; i--) {
    const node = chance.pick(all)
    const kind = chance.between(0, 4)
    if (kind === 0) ring.of(node).signal('SIGKILL')
    if (kind === 1) ring.of(node).signal('SIGTERM')
    if (kind === 2) {
      const one = all.filter(() => chance.chance(0.5))
      ring.split(
        one,
        all.filter(other => !one.includes(other)),
      )
    }
    if (kind === 3) ring.loss(chance.pick([0.05, 0.2, 0.4]))
    if (kind === 4) {
      ring.of(node).signal('SIGSTOP')
      frozen.add(node)
    }
    await pause(chance.between(20, 2500))
  }
  for (const node of frozen) ring.of(node).signal('SIGCONT')
  ring.heal()
  for (const node of all) {
    const one = ring.of(node)
    if (one.up()) await Promise.race([one.gone(), pause(50)])
    if (!one.up()) one.start()
  }
  await pause(500)
  for (const node of all) if (!ring.of(node).up()) ring.of(node).start()
  return ring.settled()
}
