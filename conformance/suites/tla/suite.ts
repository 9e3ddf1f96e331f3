import path from 'node:path'
import type { TProgram } from '../../../src/lang/typed.ts'
import {
  examplesFolder,
  linkMachines,
  loadSpecs,
  machinesOf,
  modelsOf,
  packageRoot,
  readSources,
} from '../../../src/spec-loader/load.ts'
import { selected } from '../selection.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { compareModel } from './compare.ts'
import { checkSteps, translatable } from './steps.ts'
import { missingForTlc } from './tlc.ts'
import { variants } from './variants.ts'
import { smallWorlds } from './worlds.ts'

/** TLC needs minutes for more states than this, so larger models are compared through smaller variants. */
const most = Number(process.env.MUSTER_TLC_STATES ?? 80_000)
/** The seed and number of the random walks of each machine. */
const walks = { seed: 7, count: 150 }

type Failure = SuiteResult['failures'][number]
type LeftOut = SuiteResult['leftOut'][number]

/**
 * Tests the TLA+ translation. TLC must find the same number of states and the same verdict as Muster in every untimed model that is small
 * enough, and each machine must take the same steps in TLA+ as in the interpreter.
 */
export async function tla(): Promise<SuiteResult> {
  const suite = 'tla'
  const missing = missingForTlc()
  if (missing) return skipped(suite, missing)
  const torture = { module: 'torture', file: 'src/emit/testing/torture.ts', text: translatable }
  const examples = readSources(path.join(packageRoot(), examplesFolder), examplesFolder, 'examples/').filter(
    one => one.module === 'examples/alternating-bit',
  )
  const { program, diagnostics } = await loadSpecs(undefined, [variants, smallWorlds, torture, ...examples])
  if (!program) {
    const lines = diagnostics.filter(one => one.severity === 'error').map(one => one.message)
    return { suite, matched: 0, played: 1, looks: 0, failures: [{ name: suite, lines }], leftOut: [] }
  }
  const failures: Failure[] = []
  const leftOut: LeftOut[] = []
  const models = await compareModels(program, failures, leftOut)
  const machines = await compareMachines(program, failures, leftOut)
  const played = models.played + machines.played
  const looks = models.looks + machines.looks
  return { suite, played, matched: played - failures.length, looks, failures, leftOut }
}

function isSelected(program: TProgram, name: string): boolean {
  return selected([...modelsOf(program).keys(), ...machinesOf(program).keys()]).includes(name)
}

interface Played {
  readonly played: number
  readonly looks: number
}

async function compareModels(program: TProgram, failures: Failure[], leftOut: LeftOut[]): Promise<Played> {
  const machineOf = await linkMachines(program)
  let [played, looks] = [0, 0]
  for (const [name, model] of [...modelsOf(program)].filter(([name]) => isSelected(program, name))) {
    const began = Date.now()
    const result = await compareModel(model, program, machineOf, most)
    if (process.env.MUSTER_VERBOSE) {
      const summary = 'leftOut' in result ? result.leftOut : `${result.distinct} states ${result.lines.join('; ')}`
      process.stderr.write(`${name}: ${summary} (${Math.round((Date.now() - began) / 1000)} s)\n`)
    }
    if ('leftOut' in result) {
      leftOut.push({ name, reason: result.leftOut })
      continue
    }
    played++
    looks += result.looks
    if (result.lines.length > 0) failures.push({ name, lines: result.lines })
    for (const reason of result.unchecked) leftOut.push({ name, reason })
  }
  return { played, looks }
}

async function compareMachines(program: TProgram, failures: Failure[], leftOut: LeftOut[]): Promise<Played> {
  let [played, looks] = [0, 0]
  for (const [name, machine] of [...machinesOf(program)].filter(([name]) => isSelected(program, name))) {
    const { kept, error, refused } = await checkSteps(machine, program, walks.seed, walks.count)
    if (refused !== undefined) {
      leftOut.push({ name: `steps of ${name}`, reason: `not in TLA+: ${refused}` })
      continue
    }
    played++
    looks += kept
    if (error !== undefined) failures.push({ name: `steps of ${name}`, lines: [error] })
  }
  return { played, looks }
}
