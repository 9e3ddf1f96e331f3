import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../src/spec-loader/load.ts'
import { archivesFolder, type Unpacked, unpack } from '../../src/testing/archives.ts'

/** The folder with data from outside the repository, if there is one. An empty MUSTER_CORPUS turns the default off. */
export function outsideFolder(given: string | undefined = process.env.MUSTER_CORPUS): string | undefined {
  if (given !== undefined) return given === '' ? undefined : path.resolve(given)
  const beside = path.resolve(packageRoot(), '..', 'shared', 'corpus')
  return existsSync(beside) ? beside : undefined
}

/** Unpacks the project's own data, and adds the outside data to it. Where both have a file or a case, the project's own is used. */
export function openCorpus(outside: string | undefined): Unpacked {
  const corpus = unpack(...readdirSync(archivesFolder).flatMap(name => /^(.*)\.tar\.gz$/.exec(name)?.[1] ?? []))
  if (outside !== undefined) addFolder(outside, corpus.folder)
  return corpus
}

function addFolder(source: string, target: string): void {
  mkdirSync(target, { recursive: true })
  for (const name of readdirSync(source)) {
    const [from, to] = [path.join(source, name), path.join(target, name)]
    const merge = mergers.get(name)
    if (statSync(from, { throwIfNoEntry: false })?.isDirectory()) addFolder(from, to)
    else if (!existsSync(to)) symlinkSync(from, to)
    else if (merge) writeFileSync(to, merge(readFileSync(to, 'utf8'), readFileSync(from, 'utf8')))
  }
}

/** These files list the cases of their folder, so their entries are merged. */
const mergers: ReadonlyMap<string, (own: string, outside: string) => string> = new Map([
  ['verdicts.tsv', mergeVerdicts],
  ['cases.json', mergeCases],
])

function mergeVerdicts(own: string, outside: string): string {
  const rowsOf = (text: string): string[] => text.trim().split(/\r?\n/)
  // The headers have the same first word, so only one remains.
  return union(rowsOf(own), rowsOf(outside), row => row.split('\t')[0]).join('\n')
}

function mergeCases(own: string, outside: string): string {
  return JSON.stringify(union<{ readonly id: string }>(JSON.parse(own), JSON.parse(outside), one => one.id))
}

function union<T>(own: readonly T[], outside: readonly T[], keyOf: (entry: T) => unknown): T[] {
  const known = new Set(own.map(keyOf))
  return [...own, ...outside.filter(entry => !known.has(keyOf(entry)))]
}
