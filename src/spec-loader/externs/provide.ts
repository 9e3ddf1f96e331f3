import { provide } from '../../core/external.ts'
import { movedModules } from '../earlier-modules.ts'

/** Provides the extern functions of a shipped module, also under its former path, for the archived specs that replay old traces. */
export function provideShipped(module: string, functions: Parameters<typeof provide>[0]): void {
  const former = [...movedModules].flatMap(([path, present]) => (present === module ? path : []))
  for (const path of [module, ...former])
    for (const [name, implementation] of Object.entries(functions)) provide({ [`${path}.${name}`]: implementation })
}
