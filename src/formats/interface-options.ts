import type { Span } from '../core/diagnostic.ts'
import type { ConfSection } from './conf-tree.ts'
import { type Context, type Options, options } from './options.ts'
import { rejectUnknownKeys } from './unknown-names.ts'
import { wholeNumber } from './value-kinds.ts'
import { interfaceWords, memberWords } from './vocabulary.ts'

/** The merged `interface` sections of one link. */
export interface Interface {
  readonly link: number
  readonly options: Options
  /** The span of the first section's name. */
  readonly span: Span
}

/** Groups the sections by `linknumber`, which defaults to 0. corosync 2 used `ringnumber`, which corosync 3 ignores. */
export function readInterfaces(sections: readonly ConfSection[], context: Context): Interface[] {
  const links = new Map<number, ConfSection[]>()
  for (const section of sections.flatMap(one => one.sections.filter(({ name }) => name === 'interface'))) {
    const given = section.keys.filter(({ name }) => name === 'linknumber').at(-1)?.value
    const link = wholeNumber(given ?? '') ?? 0
    links.set(link, [...(links.get(link) ?? []), section])
    const ring = section.keys.find(({ name }) => name === 'ringnumber')
    if (ring && wholeNumber(ring.value) !== link) {
      const message = `corosync 3 ignores ringnumber: this section configures link ${link}, and the last port set for that link applies`
      context.report.warn(
        'CF020',
        ring.valueSpan,
        message,
        `remove the section, or write linknumber: ${ring.value} where nodes have a ring${ring.value}_addr`,
      )
    }
  }
  return [...links].map(([link, all]) => {
    const members = all.flatMap(one => one.sections.filter(({ name }) => name === 'member'))
    rejectUnknownKeys('member', members, memberWords, context.report)
    const [first] = members
    if (first) context.report.warn('CF020', first.nameSpan, 'member has no effect with a nodelist')
    return {
      link,
      options: options(`totem.interface.${link}`, all, interfaceWords, context),
      span: (all[0] as ConfSection).nameSpan,
    }
  })
}
