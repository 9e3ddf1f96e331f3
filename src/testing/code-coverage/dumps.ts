import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import type { Profiler } from 'node:inspector'
import path from 'node:path'
import { pathToFileURL } from 'node:url'

export interface DumpCompactor {
  /** Consumes the dumps that are complete. */
  readonly sweep: () => void
  /** Consumes and writes the rest, and returns the number of all dumps. */
  readonly finish: () => number
}

/** The file that Node writes when a process or thread ends. */
interface Dump {
  readonly result: Profiler.ScriptCoverage[]
  readonly 'source-map-cache'?: Record<string, unknown>
}

/** c8 holds one batch in memory at a time, and walks its whole result for each. */
const batchBytes = 16 * 2 ** 20

/**
 * Moves V8's dumps from the folder `raw` to batches in `compacted`. A dump takes megabytes, and mostly repeats the others. Only the
 * scripts below `measured` are kept, each once for every set of blocks that ran, so the execution counts are lower bounds.
 */
export function dumpCompactor({
  raw,
  compacted,
  measured,
}: Record<'raw' | 'compacted' | 'measured', string>): DumpCompactor {
  const prefix = `${pathToFileURL(measured).href}/`
  const seen = new Set<string>()
  const mapped = new Set<string>()
  let batch: Required<Dump> = { result: [], 'source-map-cache': {} }
  let [bytes, batches, dumps] = [0, 0, 0]

  function add({ result, 'source-map-cache': maps = {} }: Dump): void {
    for (const script of result.filter(({ url }) => url.startsWith(prefix))) {
      const { url, functions } = script
      const blocks = JSON.stringify(functions).replace(/"count":[1-9]\d*/g, '"count":1')
      const key = createHash('sha256').update(url).update(blocks).digest('base64')
      if (seen.has(key)) continue
      seen.add(key)
      batch.result.push(script)
      bytes += blocks.length
      if (mapped.has(url) || !maps[url]) continue
      batch['source-map-cache'][url] = maps[url]
      mapped.add(url)
    }
  }

  function flush(): void {
    writeFileSync(path.join(compacted, `batch-${batches++}.json`), JSON.stringify(batch))
    batch = { result: [], 'source-map-cache': {} }
    bytes = 0
  }

  function sweep(): void {
    for (const name of readdirSync(raw)) {
      const dump = readDump(path.join(raw, name))
      if (!dump) continue
      add(dump)
      dumps++
      rmSync(path.join(raw, name))
      if (bytes >= batchBytes) flush()
    }
  }

  return {
    sweep,
    finish: () => {
      sweep()
      flush()
      return dumps
    },
  }
}

/** Returns undefined if the process is still writing, or was killed while it wrote. */
function readDump(file: string): Dump | undefined {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch (error) {
    if (error instanceof SyntaxError) return undefined
    throw error
  }
}
