import { readFileSync } from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { type Diagnosis, diagnose } from '../../../src/diagnose/diagnosis.ts'
import { survey } from '../../../src/diagnose/survey.ts'
import { separately, type Teller, tellersOf } from '../../../src/diagnose/tellers.ts'

/** Reads the logs of one cluster, gzipped or not, and groups them by the node that wrote them. */
export async function logSourcesIn(files: readonly string[]): Promise<readonly Teller[]> {
  const given = []
  for (const file of files) {
    const text = {
      file: path.basename(file),
      async *pieces() {
        const bytes = readFileSync(file)
        yield file.endsWith('.gz') ? gunzipSync(bytes) : bytes
      },
    }
    given.push(...(await survey(text)).map(log => ({ log, told: undefined })))
  }
  return tellersOf(given, () => undefined).tellers
}

/** Diagnoses logs that are given as text. Logs whose node ids contradict each other are taken separately. */
export async function diagnosisOf(
  logs: readonly { readonly file: string; readonly text: string }[],
): Promise<Diagnosis> {
  const given = []
  for (const { file, text } of logs) {
    const pieces = async function* () {
      yield Buffer.from(text)
    }
    given.push(...(await survey({ file, pieces })).map(log => ({ log, told: undefined })))
  }
  const { tellers, unknown } = tellersOf(given, () => undefined)
  return diagnose(unknown ? separately(given) : tellers)
}
