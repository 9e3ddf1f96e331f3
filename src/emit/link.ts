import path from 'node:path'
import * as delegation from '../core/delegation.ts'
import * as memo from '../core/memo.ts'
import * as ops from '../core/ops.ts'
import * as partial from '../core/partial.ts'
import * as quick from '../core/quick.ts'
import * as reduce from '../core/reduce.ts'
import * as value from '../core/value.ts'
import * as work from '../core/work.ts'

export type Exports = Readonly<Record<string, unknown>>

/** The runtime modules that generated JavaScript imports. */
export const libraries: Readonly<Record<string, Exports>> = {
  'src/core/delegation': { ...delegation },
  'src/core/memo': { ...memo },
  'src/core/ops': { ...ops },
  'src/core/partial': { ...partial },
  'src/core/quick': { ...quick },
  'src/core/reduce': { ...reduce },
  'src/core/value': { ...value },
  'src/core/work': { ...work },
}

interface LinkOptions {
  /** Returns the generated JavaScript of a module. It is called when the module is first loaded. */
  readonly textOf: (module: string) => string | undefined
  readonly libraries: Readonly<Record<string, Exports>>
  /** The object `$world`, through which compiled properties read the global state. */
  readonly world?: unknown
}

const importPattern = /^(import|export) \{([^}]*)\} from '([^']+)'$/gm

/** Returns a loader that runs generated JavaScript in memory. Each module is evaluated on first use, as a function of its imports. */
export function link({ textOf, libraries, world }: LinkOptions): (module: string) => Exports {
  const loaded = new Map<string, Exports>()
  const load = (name: string): Exports => {
    const known = loaded.get(name)
    if (known) return known
    const text = textOf(name)
    if (text === undefined) throw new Error(`nothing was generated for ${name}`)
    const parts: Exports[] = []
    const names: string[] = []
    const reExported: Record<string, unknown> = {}
    const imported = text.replace(importPattern, (_, keyword: string, list: string, from: string) => {
      const target = from.startsWith('.')
        ? path.posix.join('gen', path.posix.dirname(name), from).replace(/\.js$/, '')
        : from
      const exports = libraries[target] ?? load(target.slice('gen/'.length))
      parts.push(exports)
      for (const one of list.split(',').flatMap(part => part.trim().replace(/ as .*/, '') || [])) {
        if (!(one in exports)) throw new Error(`${from} has no ${one}`)
        if (keyword === 'export') reExported[one] = exports[one]
      }
      return keyword === 'export' ? '' : `const {${list.replaceAll(' as ', ': ')}} = $parts[${parts.length - 1}]`
    })
    const body = imported.replace(/^export (const|function) ([\w$]+)/gm, (_, kind: string, own: string) => {
      names.push(own)
      return `${kind} ${own}`
    })
    const make = new Function('$parts', '$world', `'use strict'\n${body}\nreturn { ${names.join(', ')} }`) as (
      parts: readonly Exports[],
      world: unknown,
    ) => Exports
    const exports = { ...reExported, ...make(parts, world) }
    loaded.set(name, exports)
    return exports
  }
  return load
}
