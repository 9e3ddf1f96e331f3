import { readFileSync } from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { survey } from '../../../src/logs/survey.ts'
import { type Teller, tellersOf } from '../../../src/logs/tellers.ts'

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
