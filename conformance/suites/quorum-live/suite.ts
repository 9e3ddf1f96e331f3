import { random } from '../../../src/core/random.ts'
import { corosyncStack } from '../../../src/spec-loader/stacks.ts'
import { missingForRing } from '../../lab/namespaces.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { agrees, type Comparison, compare } from './compare.ts'
import { formatComparison, formatScenario } from './format.ts'
import { generateScenario, type Scenario } from './generate.ts'
import { knet, type Reducers, recordScenario } from './record.ts'

/** Scenarios are numbered by their seeds, from `seed` on. Every third has Muster nodes in its ring. */
const rounds = Number(process.env.MUSTER_ROUNDS ?? (process.env.MUSTER_NIGHTLY ? 15 : 6))
const seed = Number(process.env.MUSTER_SEED ?? 1)
/** The number of rings that run at once. */
const rings = 2
/** The maximum number of runs spent on shrinking a failing scenario. */
const trials = Number(process.env.MUSTER_SHRINK ?? 6)

/**
 * Runs random clusters of real corosync, some with Muster nodes, under random options and faults. Given the same memberships and order of
 * messages, the votequorum reducers must reproduce every node's view, messages and answers to operators. `generate` makes a scenario,
 * `record` runs it, `stream` reads the logs and traces, and `compare` replays them through `predict`.
 */
export async function quorumLive(): Promise<SuiteResult> {
  const suite = 'quorum-live'
  const missing = missingForRing('corosync-cfgtool')
  if (missing !== undefined) {
    const failures = [{ name: suite, lines: [missing] }]
    return process.env.CI ? { suite, played: 1, matched: 0, looks: 0, failures, leftOut: [] } : skipped(suite, missing)
  }
  const stack = await corosyncStack()
  const votequorum = stack.machines.find(one => one.name === 'Votequorum')
  if (!votequorum) throw new TypeError('the stack has no votequorum')
  const results: Result[] = []
  const left = Array.from({ length: rounds }, (_, i) => seed + i)
  const play = async () => {
    for (let next = left.shift(); next !== undefined; next = left.shift()) {
      const result = await runSeed(next, { stack, votequorum })
      if (process.env.MUSTER_VERBOSE) process.stderr.write(`${formatResult(result)}\n`)
      results.push(result)
    }
  }
  await Promise.all(Array.from({ length: rings }, play))
  results.sort((a, b) => a.seed - b.seed)
  const failures = results.filter(one => one.lines.length > 0)
  const sum = (of: (one: Result) => number) => results.reduce((all, one) => all + of(one), 0)
  return {
    suite,
    played: rounds,
    matched: rounds - failures.length,
    leftOut: [],
    looks: sum(one => one.looks),
    failures: failures.map(one => ({ name: `${one.name}: ${rerunCommand(one.seed)}`, lines: one.lines })),
    told: [
      `seeds ${seed} to ${seed + rounds - 1}, ${results.filter(one => one.mixed).length} with Muster nodes`,
      `in ${sum(one => one.late)} of ${sum(one => one.turns)} turns a node had heard others before it spoke`,
      `${sum(one => one.rings)} rings that all were done with, of which the order of words decided ${sum(one => one.orderDependent)}`,
      `of ${sum(one => one.exhaustive)} of them all ends are known: ${sum(one => one.lateDependent)} have others because members may speak late`,
      ...results.flatMap(one => one.unexplained.map(line => `seed ${one.seed}: ${line}`)),
    ],
  }
}

interface Trial
  extends Pick<
    Comparison,
    'looks' | 'turns' | 'late' | 'rings' | 'orderDependent' | 'exhaustive' | 'lateDependent' | 'unexplained'
  > {
  /** The differences; empty if there are none. */
  readonly lines: readonly string[]
}
interface Result extends Trial {
  readonly seed: number
  readonly mixed: boolean
  readonly name: string
}

function rerunCommand(seed: number): string {
  return `${knet ? 'MUSTER_TRANSPORT=knet ' : ''}MUSTER_SEED=${seed} MUSTER_ROUNDS=1 npm run conformance -- quorum-live`
}

function formatResult({ seed, name, looks, lines, unexplained }: Result): string {
  return [
    `${lines.length > 0 ? 'DIFFERS' : 'ok     '} seed ${seed}, ${looks} comparisons: ${name}`,
    ...[...lines, ...unexplained].map(line => `  ${line}`),
  ].join('\n')
}

async function runSeed(seed: number, reducers: Reducers): Promise<Result> {
  const mixed = seed % 3 === 0
  const scenario = generateScenario(random(seed), mixed)
  const [name = ''] = formatScenario(scenario, -1)
  const found = await trial(scenario, reducers)
  const result = { seed, mixed, name, ...found }
  if (found.lines.length === 0 || trials === 0) return result
  const small = await shrink(scenario, reducers)
  return small ? { ...result, lines: [...found.lines, 'it shows in this, too:', ...small] } : result
}

async function trial(scenario: Scenario, reducers: Reducers): Promise<Trial> {
  try {
    const recording = await recordScenario(scenario, reducers)
    const comparison = compare(recording, reducers.votequorum)
    const lines = agrees(comparison) ? [] : formatComparison(scenario, comparison)
    if (recording.stuck.length > 0) lines.push(...formatScenario(scenario, scenario.steps.length), ...recording.stuck)
    return { ...comparison, lines }
  } catch (error) {
    const lines = [...formatScenario(scenario, scenario.steps.length), (error as Error).stack ?? String(error)]
    return {
      looks: 0,
      turns: 0,
      late: 0,
      rings: 0,
      orderDependent: 0,
      exhaustive: 0,
      lateDependent: 0,
      unexplained: [],
      lines,
    }
  }
}

/** Omits steps one at a time, from the end, and keeps each omission under which the scenario still fails. */
async function shrink(scenario: Scenario, reducers: Reducers): Promise<readonly string[] | undefined> {
  let smallest = scenario
  let lines: readonly string[] | undefined
  let left = trials
  for (let i = scenario.steps.length - 1; i > 0 && left > 0; i--, left--) {
    const fewer = { ...smallest, steps: smallest.steps.filter((_, at) => at !== i) }
    const found = await trial(fewer, reducers)
    if (found.lines.length === 0) continue
    smallest = fewer
    lines = found.lines
  }
  return lines
}
