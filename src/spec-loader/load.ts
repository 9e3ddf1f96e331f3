// Reads, parses and checks specs, and links their machines to generated or interpreted reducers. `project` locates the specs,
// `stacks` assembles the daemons' stacks, `externs` implements extern functions, and `earlier` loads the specs of past releases.

import { statSync } from 'node:fs'
import path from 'node:path'
import type { Diagnostic } from '../core/diagnostic.ts'
import type { AnyMachine } from '../core/machine.ts'
import { isGeneratedFrom } from '../core/machine.ts'
import { readNamedText } from '../formats/input/files.ts'
import { type Checked, checkParsed, parsedFiles, type SpecFile } from '../lang/check-parsed.ts'
import { interpretMachine } from '../lang/interpret/machine.ts'
import { candidateModules, libraryFiles, libraryModules } from '../lang/library.ts'
import type { Parsed } from '../lang/parse.ts'
import type { TMachine, TModel, TProgram } from '../lang/typed.ts'
import { provideExterns } from './externs/machines.ts'
import { provideServices } from './externs/services.ts'
import { generatedMachines } from './generated.ts'
import { packageRoot, shippedFolder, specFilesIn, specFolder } from './project.ts'
import { cachedParse } from './trees.ts'

export { generatedMachines } from './generated.ts'
export { packageRoot, projectRoot, shippedFolder, specFolder } from './project.ts'

/** Published algorithms, below the package's root. They are no part of the library. */
export const examplesFolder = 'conformance/examples/algorithms'

/** `module` is the path below the spec folder without `.mu`; `file` is the name that diagnostics and sites use. */
export type Source = SpecFile

export interface Specs {
  /** Absent when there is an error. */
  readonly program: TProgram | undefined
  readonly diagnostics: readonly Diagnostic[]
  readonly sources: readonly Source[]
}

/** A folder's name in diagnostics: `spec` for the project's and the shipped one, else its path from the working directory. */
function labelOf(folder: string): string {
  const absolute = path.resolve(folder)
  if (absolute === shippedFolder() || (path.basename(absolute) === 'spec' && absolute === specFolder())) return 'spec'
  const relative = path.relative('.', absolute) || '.'
  return (relative.startsWith('..') ? absolute : relative).split(path.sep).join('/')
}

/** Every `.mu` below a folder, in the order of their paths. The names of the files begin with `label`. */
export function readSources(folder: string, label = labelOf(folder), prefix = ''): Source[] {
  return listSources(folder, label, prefix).map(one => one.read())
}

/** A spec of a folder. Reading all shipped specs would take a tenth of a small check, so each is read when it is first needed. */
interface Listed {
  readonly module: string
  readonly read: () => Source
}

function listSources(folder: string, label = labelOf(folder), prefix = ''): Listed[] {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw Object.assign(new Error(`${folder} is not a folder of specs`), { code: 'MUSTER_NO_SPECS' })
  return [...specFilesIn(folder)]
    .sort((a, b) => (a < b ? -1 : a > b ? 1 : 0))
    .map(name => {
      const module = prefix + name.slice(0, -'.mu'.length)
      let source: Source | undefined
      return { module, read: () => (source ??= sourceOf(`${folder}/${name}`, module, `${label}/${name}`)) }
    })
}

/** The text of a spec, or of a file beside the specs. Throws with the file's name if it cannot be read or decoded. */
export function readProjectFile(file: string): string {
  return readNamedText(file)
}

const sourcesRead = new Map<string, Source>()

/** Returns the same object while the text is unchanged, because parse results are cached by its identity. */
function sourceOf(absolute: string, module: string, file: string): Source {
  const id = `${absolute}\n${file}`
  const [text, before] = [readProjectFile(absolute), sourcesRead.get(id)]
  if (before?.text === text) return before
  const one = { module, file, text }
  sourcesRead.set(id, one)
  return one
}

/** The specs of a folder, parsed and checked: by default those of the project, or outside of one the shipped ones. */
export async function loadSpecs(folder = specFolder(), more: readonly Source[] = []): Promise<Specs> {
  return loadSources(withLibrary([...readSources(folder), ...more], folder))
}

/** Loads specs for code generation. Their files are named `spec/…`, so that the output does not depend on the folder. */
export async function loadPortable(folder = specFolder()): Promise<Specs> {
  return loadSources(withLibrary(readSources(folder, 'spec'), folder))
}

/** Loads only the given modules and those that they use. */
export async function loadUsed(folder: string, ...from: readonly Source[]): Promise<Specs> {
  return loadClosure(folder, listSources(folder), from)
}

async function loadClosure(folder: string, listed: readonly Listed[], roots: readonly Source[]): Promise<Specs> {
  const specs = await loadSources(withLibrary(closureAmong(listed, roots), folder))
  if (specs.diagnostics.length === 0) return specs
  const all = listed.map(one => one.read())
  const isLeftOut = (one: Source): boolean =>
    !specs.sources.includes(one) && /^[ \t]*(base|model|scenario)\s/m.test(one.text)
  const isDoubtful = (warning: Diagnostic) =>
    all.some(one => one.file === warning.file) && all.some(one => isLeftOut(one) && mayRefute(one, warning))
  return { ...specs, diagnostics: specs.diagnostics.filter(one => !isDoubtful(one)) }
}

/** Whether the models of a file that was not loaded may use what a warning calls unused. */
function mayRefute({ text }: Source, { code, message }: Diagnostic): boolean {
  const uncalled = /^`(\w+)` is never called$/.exec(message)?.[1]
  return code === 'MU085' || (uncalled !== undefined && new RegExp(`\\.${uncalled}\\b`).test(text))
}

/** Loads files from any folder, with the modules that they use from the project of the first. */
export async function loadFiles(files: readonly Source[], folder?: string): Promise<Specs> {
  const home = folder ?? specFolder(path.dirname(files[0]?.file ?? '.'))
  const known = listSources(home)
  const isListedAs = (file: Source, one: Listed): boolean =>
    path.basename(one.module) === path.parse(file.file).name && one.read().text === file.text
  const roots = files.map(file => known.find(one => isListedAs(file, one))?.read() ?? file)
  return loadClosure(home, known, roots)
}

/**
 * Loads only the modules that declare these models and those that they use, so that small models start quickly. If a model is
 * unknown, it loads all modules, so that the caller can list the models. A shipped model is found inside a project too.
 * The examples are searched last, so that they hide no other model and are read only when needed.
 */
export async function loadModels(names: readonly string[], folder?: string): Promise<Specs> {
  const among = (home: string, sources: readonly Listed[]): Promise<Specs> | undefined => {
    // A name that is declared twice must be reported, so all such files are loaded.
    const roots = names.map(name => sources.map(one => one.read()).filter(one => declaresModel(one, name)))
    return roots.length > 0 && roots.every(one => one.length > 0) ? loadClosure(home, sources, roots.flat()) : undefined
  }
  for (const home of new Set(folder === undefined ? [specFolder(), shippedFolder()] : [folder])) {
    const found = among(home, listSources(home))
    if (found) return found
  }
  if (folder !== undefined || names.length === 0) return loadSpecs(folder)
  const examples = listSources(path.join(packageRoot(), examplesFolder), examplesFolder, 'examples/')
  return among(specFolder(), [...listSources(specFolder()), ...examples]) ?? loadSpecs()
}

export function declaresModel({ text }: Source, name: string): boolean {
  return /^\w+$/.test(name) && text.includes(name) && new RegExp(`\\bmodel\\s+${name}\\b`).test(codeOf(text))
}

/** Sources of a folder, and after them the modules of the library that they use. */
export function withLibrary(sources: readonly Source[], folder: string): readonly Source[] {
  if (path.resolve(folder) === shippedFolder()) return sources
  const own = new Set(sources.map(one => one.module))
  if (sources.every(one => usesOf(one).every(module => own.has(module)))) return sources
  return closureAmong(listSources(shippedFolder(), `${libraryFiles}spec`, libraryModules), sources)
}

/** Parses and checks exactly these sources. */
export async function loadSources(sources: readonly Source[]): Promise<Specs> {
  return { ...(await checked(sources)), sources }
}

/** A cache of checked sets of files, the most recent first. Checking all shipped specs takes a second. */
const lastChecked: { readonly sources: readonly Source[]; readonly made: Promise<Checked>; saved: number }[] = []
const maxChecked = 3

/** Returns the cached program if the same files were checked recently. */
function checked(sources: readonly Source[]): Promise<Checked> {
  const at = lastChecked.findIndex(
    one => one.sources.length === sources.length && sources.every((source, i) => source === one.sources[i]),
  )
  const [known] = at < 0 ? [] : lastChecked.splice(at, 1)
  const now = known ?? { sources, made: parsedAndChecked(sources), saved: 0 }
  now.saved += sources.length
  lastChecked.unshift(now)
  // The set that saves the most work stays: a large one that is often asked for.
  if (lastChecked.length > maxChecked) {
    const best = lastChecked.reduce((a, b) => (b.saved > a.saved ? b : a))
    lastChecked.splice(lastChecked.at(-1) === best ? -2 : -1, 1)
  }
  return now.made
}

async function parsedAndChecked(sources: readonly Source[]): Promise<Checked> {
  return checkParsed(await Promise.all(sources.map(parsedSource)))
}

/** The parser is loaded only if some file was not parsed before. */
export async function parsedSource(one: Source): Promise<Source & Parsed> {
  const known = parsedFiles.get(one) ?? cachedParse(one) ?? (await import('../lang/parse.ts')).parse(one.text, one.file)
  parsedFiles.set(one, known)
  return { ...one, ...known }
}

/** These modules, and those that they use, directly or not. */
export function closure(sources: readonly Source[], roots: readonly Source[]): Source[] {
  const listed = sources.map(one => ({ module: one.module, read: () => one }))
  return closureAmong(listed, roots)
}

function closureAmong(listed: readonly Listed[], roots: readonly Source[]): Source[] {
  const all = new Map(listed.map(one => [one.module, one]))
  const found = new Map(roots.map(one => [one.module, one]))
  const usedBy = (source: Source): Source[] =>
    usesOf(source).flatMap(path =>
      candidateModules(path, source)
        .flatMap(module => found.get(module) ?? all.get(module)?.read() ?? [])
        .slice(0, 1),
    )
  let including: readonly (readonly [Source, Source[]])[] | undefined
  const includersOf = ({ module }: Source): Source[] => {
    including ??= listed
      .map(one => one.read())
      .filter(({ text }) => text.includes('include') && /\binclude\s/.test(codeOf(text)))
      .map(one => [one, usedBy(one)])
    return including.flatMap(([one, used]) => (used.some(part => part.module === module) ? [one] : []))
  }
  for (const source of found.values()) {
    // A part is checked with the machine that includes it.
    const machines = /\bpart\s+of\b/.test(codeOf(source.text)) ? includersOf(source) : []
    for (const one of [...usedBy(source), ...machines]) if (!found.has(one.module)) found.set(one.module, one)
  }
  return [...found.values()]
}

/** A text without its comments and strings. */
function codeOf(text: string): string {
  return text.replace(/\/\/.*|"(?:[^"\\\n]|\\.)*"/g, '')
}

/** The modules that a file uses or includes. It does not parse, and accepts any layout. */
function usesOf({ text }: Source): string[] {
  const found = codeOf(text).matchAll(/\b(?:use|include)\s+(\w+(?:\s*[/-]\s*\w+)*)/g)
  return [...found].map(([, path = '']) => path.replace(/\s/g, ''))
}

/** All machines and monitors of a program by name. */
export function machinesOf(program: TProgram): Map<string, TMachine> {
  return new Map([...program.modules.values()].flatMap(module => module.machines.map(one => [one.name, one] as const)))
}

/** All models of a program by name. */
export function modelsOf(program: TProgram): Map<string, TModel> {
  return new Map([...program.modules.values()].flatMap(module => module.models.map(one => [one.name, one] as const)))
}

/**
 * Links the reducers of a program: the generated one if gen/ was made from the same text (the hashes agree), else the
 * interpreted one. They behave alike; the generated one is faster, and live nodes run it.
 */
export async function linkMachines(program: TProgram): Promise<(name: string) => AnyMachine> {
  const known = machinesOf(program)
  const generated = await generatedMachines([...known.keys()])
  // Replaying the trace of a live node calls these extern functions.
  provideServices()
  const linked = new Map<string, AnyMachine>()
  return name => {
    const found = linked.get(name)
    if (found) return found
    const typed = known.get(name)
    if (!typed) throw new Error(`no machine ${name}`)
    const made = generated.get(name)
    const one = made && isGeneratedFrom(made, typed) ? withSourceSites(made, typed) : interpretMachine(typed, program)
    provideExterns(one)
    linked.set(name, one)
    return one
  }
}

/** Generated code names its source `spec/…`, which is another file if the machine is the library's or lies in another folder. */
function withSourceSites(made: AnyMachine, typed: TMachine): AnyMachine {
  return made.sites[0]?.file !== typed.sites[0]?.file ? { ...made, sites: typed.sites } : made
}
