import { readFileSync } from 'node:fs'
import path from 'node:path'
import { exploreModel } from '../../../src/explore-runner/explore-models.ts'
import { linkMachines, loadModels, modelsOf, packageRoot } from '../../../src/spec-loader/load.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { missingForTlc, tlc } from './tlc.ts'

const lease = 'LenderTerm = 10 BorrowerTerm = 6 Delay = 2'

/** Each reference model, with its module in conformance/examples/tla. The large ones take TLC minutes. */
const references = [
  { name: 'Raft3100', module: 'Election', constants: 'Terms = 1 Reboots = 0 Duplicates = 0' },
  { name: 'Snapshot2', module: 'Snapshot', constants: 'N = 2' },
  { name: 'Snapshot3', module: 'Snapshot', constants: 'N = 3', large: true },
  { name: 'Leases', module: 'Lease', constants: `${lease} Per = 1 Drift = 0` },
  { name: 'LeasesDrift', module: 'Lease', constants: `${lease} Per = 10 Drift = 1`, large: true },
  { name: 'Raft3211', module: 'Election', constants: 'Terms = 2 Reboots = 1 Duplicates = 1', large: true },
]

/** TLC finds as many states as Muster in modules that were not generated from the models. */
export async function tlaReferences(): Promise<SuiteResult> {
  const suite = 'tla-references'
  const missing = missingForTlc()
  if (missing) return skipped(suite, missing)
  const chosen = references.filter(one => !one.large || process.env.MUSTER_NIGHTLY)
  const failures: { name: string; lines: string[] }[] = []
  const told: string[] = []
  for (const { name, module, constants } of chosen) {
    const text = readFileSync(path.join(packageRoot(), 'conformance', 'examples', 'tla', `${module}.tla`), 'utf8')
    const theirs = tlc(module, text, `CONSTANTS ${constants} INIT Init NEXT Next INVARIANT Safe CHECK_DEADLOCK FALSE`)
    const ours = await statesOf(name)
    if (theirs.distinct === ours && !theirs.violated && !theirs.error) told.push(`${name}: ${ours} states`)
    else failures.push({ name, lines: [`Muster: ${ours}`, `TLC: ${JSON.stringify(theirs)}`] })
  }
  const leftOut = references
    .filter(one => !chosen.includes(one))
    .map(({ name }) => ({ name, reason: 'needs MUSTER_NIGHTLY=1' }))
  return { suite, played: chosen.length, matched: told.length, looks: chosen.length, failures, leftOut, told }
}

async function statesOf(name: string): Promise<number | string> {
  const { program } = await loadModels([name])
  const model = program && modelsOf(program).get(name)
  if (!model) return 'no such model'
  const { report } = await exploreModel(model, program, await linkMachines(program))
  return report.verdict === 'holds' ? report.distinct : report.verdict
}
