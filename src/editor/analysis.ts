import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import type { Diagnostic } from '../core/diagnostic.ts'
import { checkParsed, elaborated } from '../lang/check-parsed.ts'
import type { SourceTree } from '../lang/elaborate/context.ts'
import { isLibrary, libraryFiles } from '../lang/library.ts'
import type { TProgram } from '../lang/typed.ts'
import { closure, parsedSource, readProjectFile, type Source, withLibrary } from '../spec-loader/load.ts'
import { isSpecFile, packageRoot } from '../spec-loader/project.ts'

/** Files that are checked together, as they stand in the editor. */
export interface Analysis {
  readonly sources: readonly Source[]
  readonly diagnostics: readonly Diagnostic[]
  /** The trees of the files that parse. If there are errors, `program` holds the parts that could be typed. */
  readonly trees: readonly SourceTree[]
  readonly program: TProgram
  readonly pathOf: (source: { readonly file: string }) => string
}

/** The texts of open documents, by path. */
export type Buffers = ReadonlyMap<string, string>

/** The unit in which a file is checked: its enclosing `spec` folder, or else the file itself with the neighbours that it uses. */
export function unitOf(file: string): string {
  for (let folder = path.dirname(file); folder !== path.dirname(folder); folder = path.dirname(folder))
    if (path.basename(folder) === 'spec') return folder
  return file
}

/** Files that have not changed since `before` are not parsed again. */
export async function analyse(unit: string, buffers: Buffers, before?: Analysis): Promise<Analysis> {
  const whole = path.basename(unit) === 'spec'
  const folder = whole ? unit : path.dirname(unit)
  const pathOf: Analysis['pathOf'] = source =>
    isLibrary(source)
      ? path.join(packageRoot(), source.file.slice(libraryFiles.length))
      : path.join(folder, source.file.slice('spec/'.length))
  const all = sourcesIn(folder, whole, buffers).map(
    now => before?.sources.find(one => one.file === now.file && one.text === now.text) ?? now,
  )
  const sources = withLibrary(
    whole
      ? all
      : closure(
          all,
          all.filter(one => pathOf(one) === unit),
        ),
    folder,
  )
  const parsed = await Promise.all(sources.map(parsedSource))
  const { trees, program, diagnostics } = elaborated(parsed)
  const broken = parsed.some(one => !one.tree)
  return { sources, trees, program, pathOf, diagnostics: broken ? checkParsed(parsed).diagnostics : diagnostics }
}

function sourcesIn(folder: string, recursive: boolean, buffers: Buffers): Source[] {
  const saved = existsSync(folder) ? readdirSync(folder, { recursive, encoding: 'utf8' }).filter(isSpecFile) : []
  const open = [...buffers.keys()].filter(file => file.startsWith(path.join(folder, path.sep)))
  const files = new Set([...saved.map(name => path.join(folder, name)), ...open])
  return [...files].sort().flatMap(file => {
    const name = path.relative(folder, file).split(path.sep).join('/')
    const text = buffers.get(file) ?? savedText(file)
    return text === undefined ? [] : [{ module: name.replace(/\.mu$/, ''), file: `spec/${name}`, text }]
  })
}

/** A file may be gone by the time it is read. */
function savedText(file: string): string | undefined {
  try {
    return readProjectFile(file)
  } catch {
    return undefined
  }
}
