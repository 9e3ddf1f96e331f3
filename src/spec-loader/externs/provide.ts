import { provide } from '../../core/external.ts'
import { aliased } from '../../lang/aliases.ts'

/**
 * Provides extern functions of the shipped specs, given as `module.name` of their release. They are provided under their
 * current names too. The released names stay, because the specs of earlier releases replay their traces.
 */
export function provideShipped(functions: Parameters<typeof provide>[0]): void {
  const current = Object.entries(functions).map(([released, implementation]) => {
    const [module = '', name = ''] = released.split('.')
    const now = aliased({ module, name })
    return [`${now.module}.${now.name}`, implementation] as const
  })
  provide({ ...functions, ...Object.fromEntries(current) })
}
