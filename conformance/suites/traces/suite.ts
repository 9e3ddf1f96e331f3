import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import type { TProgram } from '../../../src/lang/typed.ts'
import { linkMachines, loadSpecs, packageRoot } from '../../../src/spec-loader/load.ts'
import { conform } from '../../checker/traces/conform.ts'
import type { Judgement } from '../../checker/traces/judgement.ts'
import { linkRelease } from '../../checker/traces/linked-release.ts'
import { conformAcrossReleases } from '../../checker/traces/releases.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { record } from './recordings.ts'

/** Tests that every trace in traces/ gets the verdict in its name: `<scenario>.<verdict>.jsonl`. */
export async function traces(): Promise<SuiteResult> {
  const suite = 'traces'
  const folder = path.join(packageRoot(), 'traces')
  const files = existsSync(folder)
    ? readdirSync(folder, { recursive: true, encoding: 'utf8' })
        .filter(name => /\.jsonl(\.gz)?$/.test(name))
        .sort()
    : []
  if (files.length === 0) return skipped(suite, `no trace in ${folder}`)
  const judgements: [string, Judgement][] = []
  for (const name of files) judgements.push([name, await check(path.join(folder, name))])
  const results = judgements.map(([name, judgement]) => {
    const expected = /\.(accepted|rejected|undetermined)\.jsonl/.exec(name)?.[1]
    const why =
      judgement.judgement === 'rejected'
        ? [`${judgement.rejection.line}: ${judgement.rejection.why}`]
        : judgement.judgement === 'undetermined'
          ? judgement.reasons
          : []
    return {
      name,
      events: judgement.events,
      matches: judgement.judgement === expected,
      lines: [`${judgement.judgement}, expected ${expected ?? 'a name that ends in its judgement'}`, ...why],
    }
  })
  return {
    suite,
    matched: results.filter(one => one.matches).length,
    played: results.length,
    looks: results.reduce((sum, one) => sum + one.events, 0),
    failures: results.filter(one => !one.matches),
    leftOut: [],
  }
}

/** Checks one trace. Gzipped traces come from earlier releases, and are never regenerated. */
async function check(file: string): Promise<Judgement> {
  return (file.endsWith('.gz') ? conformAcrossReleases : conform)([file], await linkRelease(await shipped()))
}

/** Regenerates the recordings in traces/. */
export async function recordTraces(): Promise<string[]> {
  const machineOf = await linkMachines(await shipped())
  return record(path.join(packageRoot(), 'traces'), machineOf)
}

async function shipped(): Promise<TProgram> {
  const { program } = await loadSpecs()
  if (!program) throw new Error('the shipped specs have errors: run muster check')
  return program
}
