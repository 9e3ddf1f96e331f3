import type { Declared } from '../core/shape.ts'
import type { TModule } from '../lang/typed.ts'
import { quoted } from './names.ts'

/**
 * The declaration in gen/tags.ts. It gives TypeScript the source name of each message, signal, timer and variant whose serialised name
 * differs. The file imports nothing, so code that only matches a tag loads no machine.
 */
export function emitTags(modules: readonly TModule[]): string {
  const tags = new Map<string, string>()
  for (const { name, source } of modules.flatMap(taggedIn)) {
    if (source === undefined) continue
    const known = tags.get(source) ?? name
    if (known !== name)
      throw new Error(`${source} has two serialised names, "${known}" and "${name}"; rename one of its declarations`)
    tags.set(source, name)
  }
  const rows = [...tags.keys()].sort().map(source => `  ${source}: ${quoted(tags.get(source) as string)},`)
  return [
    '/** The serialised name of each message, signal, timer and variant that has two names, by its name in the spec. */',
    'export const tags = {',
    ...rows,
    '} as const',
    '',
  ].join('\n')
}

function taggedIn({ types, machines }: TModule): Declared[] {
  return [
    ...types.flatMap(({ shape }): readonly Declared[] =>
      shape.kind === 'enum' ? shape.cases : shape.kind === 'record' && shape.tag ? [shape] : [],
    ),
    ...machines.flatMap(machine => machine.timers.map(timer => timer.shape)),
  ]
}
