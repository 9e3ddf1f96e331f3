import { readdirSync, statSync } from 'node:fs'
import path from 'node:path'

/** The pe-input files that Pacemaker's scheduler saved, and the logs that may mention them. */
export interface Series {
  readonly inputs: readonly string[]
  readonly logs: readonly string[]
}

/** A cluster report has the same lines in several logs, so only the first of these kinds that it contains is read. */
const logNames = [/^pacemaker\.log/, /^(?:ha-log\.txt|cluster-log\.txt|journal\.log|messages|syslog)/, /^corosync\.log/]
const maxDepth = 6

/** Returns undefined if neither the arguments nor the folders among them contain a pe-input file. */
export function seriesIn(given: readonly string[]): Series | undefined {
  const folders = given.filter(one => statSync(one, { throwIfNoEntry: false })?.isDirectory())
  const files = given.filter(one => !folders.includes(one))
  const found = folders.flatMap(one => filesIn(one, maxDepth)).sort()
  const inputs = [...new Set([...files, ...found])].filter(isSavedInput)
  const named = files.filter(one => !path.basename(one).startsWith('pe-'))
  const logs = [named, ...logNames.map(name => found.filter(one => name.test(path.basename(one))))].find(
    some => some.length > 0,
  )
  return inputs.length === 0 ? undefined : { inputs, logs: logs ?? [] }
}

function filesIn(folder: string, depth: number): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap(one => {
    const name = path.join(folder, one.name)
    if (one.isDirectory()) return depth > 0 ? filesIn(name, depth - 1) : []
    return one.isFile() ? name : []
  })
}

/** Excludes the drawings that reports store under the name of a pe-input file. */
export function isSavedInput(file: string): boolean {
  return inputName(file) !== undefined && !/\.(?:dot|png|svg)$/.test(file)
}

export function inputName(file: string): string | undefined {
  return /(?:^|[\\/])(pe-(?:input|warn|error)-\d+)(?:\.\w+)*$/.exec(file)?.[1]
}
