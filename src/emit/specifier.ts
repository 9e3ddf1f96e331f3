import { isLibrary, libraryModules } from '../lang/library.ts'
import type { TProgram } from '../lang/typed.ts'

/** Code for somebody else's folder: it imports its own files and entries of the package, nothing else. */
export interface Project {
  /** Of imports between generated files. */
  readonly ending: '.js' | '.ts'
  /** The project's compiler refuses unused names, and generated code has some. */
  readonly unchecked: boolean
}

interface Target {
  readonly program: TProgram
  readonly types: boolean
  readonly project: Project | undefined
}

/** How the file of a module imports `gen/MODULE`, `src/core/FILE` or a dependency of Muster. */
export function specifier(target: string, importer: string, { program, types, project }: Target): string {
  const up = '../'.repeat(importer.split('/').length - 1)
  const ending = project?.ending ?? (types ? '.ts' : '.js')
  if (target.startsWith('gen/')) {
    const name = target.slice('gen/'.length)
    const module = program.modules.get(name)
    if (project && module && isLibrary(module)) return `muster-ha/library/${name.slice(libraryModules.length)}`
    return `${up || './'}${name}${ending}`
  }
  if (project) return 'muster-ha/generated'
  return target.startsWith('src/') ? `${up}../${target}${ending}` : target
}
