import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import type { TProgram } from '../../../src/lang/typed.ts'
import { linkMachines, loadSpecs, packageRoot } from '../../../src/specs/load.ts'
import { conform } from '../../checker/traces/conform.ts'
import type { Judgement } from '../../checker/traces/judgement.ts'
import { lawsOf } from '../../checker/traces/laws.ts'
import { recordedBy } from '../../checker/traces/recorded-by.ts'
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
  if (!file.endsWith('.gz')) return conform([file], await lawsOf(await shipped()))
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-earlier-'))
  const plain = path.join(folder, path.basename(file, '.gz'))
  try {
    writeFileSync(plain, gunzipSync(readFileSync(file)))
    return conform([plain], await lawsOf(await recordedBy([plain], await shipped())))
  } finally {
    rmSync(folder, { recursive: true })
  }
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
