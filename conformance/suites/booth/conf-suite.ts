import { readFileSync } from 'node:fs'
import path from 'node:path'
import { readBoothConf } from '../../../src/formats/booth/booth-conf.ts'
import type { SuiteOptions, SuiteResult } from '../suite.ts'

/** The host names and key files of the machine on which boothd's verdicts were recorded. */
const hosts: Readonly<Record<string, string>> = {
  'site-a': '127.0.0.11',
  'site-b': '127.0.0.12',
  'arb-c': '127.0.0.13',
  localhost: '127.0.0.1',
}
const keySize = (key: string) => (key.endsWith('none.key') ? 'missing' : key.endsWith('short.key') ? 3 : 32)

/** Each booth.conf of the corpus is accepted where boothd started with it, and refused where it did not. */
export async function boothConf({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const suite = 'booth-conf'
  const folder = path.join(corpus, 'booth-conf')
  const [, ...rows] = readFileSync(path.join(folder, 'verdicts.tsv'), 'utf8').trimEnd().split('\n')
  const failures = rows.flatMap(row => {
    const [name = '', verdict, message] = row.split('\t')
    const text = readFileSync(path.join(folder, name), 'utf8')
    const { conf, diagnostics } = readBoothConf(text, name, { lookup: host => hosts[host], keySize })
    if ((conf ? 'accepted' : 'refused') === verdict) return []
    const messages = diagnostics.map(one => `${one.span.line}: ${one.message}`)
    return [{ name, lines: [`boothd: ${verdict} ${message ?? ''}`, ...messages] }]
  })
  const played = rows.length
  return { suite, matched: played - failures.length, played, looks: played, failures, leftOut: [] }
}
