import { isLibrary, libraryModules } from '../lang/library.ts'
import type { TProgram } from '../lang/typed.ts'

/** Options for generating into a user's project, where code imports only its own files and the package's entry points. */
export interface Project {
  /** The file extension in imports between generated files. */
  readonly ending: '.js' | '.ts'
  /** Whether to emit `@ts-nocheck`, because the project's compiler rejects unused names and generated code has some. */
  readonly unchecked: boolean
}

interface Target {
  readonly program: TProgram
  readonly types: boolean
  readonly project: Project | undefined
}

/** The import specifier with which the module `importer` refers to `gen/MODULE`, `src/core/FILE` or a dependency of Muster. */
export function specifier(target: string, importer: string, { program, types, project }: Target): string {
  const up = '../'.repeat(importer.split('/').length - 1)
  const ending = project?.ending ?? (types ? '.ts' : '.js')
  if (target.startsWith('gen/')) {
    const name = target.slice('gen/'.length)
    const module = program.modules.get(name)
    const path = name.slice(libraryModules.length)
    if (project && module && isLibrary(module)) return `muster-ha/generated/${path}`
    return `${up || './'}${name}${ending}`
  }
  if (project) return 'muster-ha/generated'
  return target.startsWith('src/') ? `${up}../${target}${ending}` : target
}
