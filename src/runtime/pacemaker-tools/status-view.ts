import type { Status } from '../../policy/crm-simulate/cluster-status.ts'
import type { Scope } from '../../policy/crm-simulate/scope.ts'
import type { FencingEvent } from '../resources/fencing/fence-history.ts'
import { exit, ToolError } from './exit.ts'

const summary = ['stack', 'dc', 'times', 'counts', 'maint-mode'] as const
const fencing = ['fencing-failed', 'fencing-pending', 'fencing-succeeded'] as const
const usual = [...summary, 'nodes', 'resources', 'failures'] as const
const all = [...usual, ...fencing, 'options', 'attributes', 'failcounts', 'operations', 'tickets', 'bans'] as const

export type Section = (typeof all)[number]

/** The sections of a status that a command line of crm_mon selects. */
export interface Selection {
  readonly sections: ReadonlySet<Section>
  /** Only the bans whose ids begin with this are shown. */
  readonly banPrefix: string
}

/** A status with everything that crm_mon needs to print it, in either format. */
export interface View extends Status, Selection {
  readonly scope: Scope
  /** The fencings of the selected nodes, newest first. */
  readonly fencings: readonly FencingEvent[]
  /** Seconds since 1970. */
  readonly now: number
}

/** An `--include` or `--exclude`, with its comma-separated list. */
export type Step = readonly [change: 'include' | 'exclude', list: string]

/** Applies the steps in their order to the default of the format. As in Pacemaker, `all` has the options only in XML. */
export function selectionOf(format: 'text' | 'xml', steps: readonly Step[]): Selection {
  const whole = all.filter(one => format === 'xml' || one !== 'options')
  const defaults = format === 'xml' ? whole : usual
  const groups = new Map<string, readonly Section[]>([
    ...all.map(one => [one, [one]] as const),
    ['summary', summary],
    ['fencing', fencing],
  ])
  let sections = new Set<Section>(defaults)
  let banPrefix = ''
  for (const [change, list] of steps)
    for (const word of list === '' ? [] : list.split(',')) {
      const adds = change === 'include'
      const group = groups.get(word.toLowerCase())
      if (word === 'all' || word === 'none') sections = new Set(adds === (word === 'all') ? whole : [])
      else if (adds && /^defaults?$/.test(word)) sections = sections.union(new Set(defaults))
      else if (adds && /^bans(?::|$)/.test(word)) {
        sections.add('bans')
        banPrefix = word.slice('bans:'.length)
      } else if (group) sections = sections[adds ? 'union' : 'difference'](new Set(group))
      else {
        const known = ['all', 'none', ...groups.keys()].sort().join(', ')
        throw new ToolError(exit.usage, `--${change}: there is no section ${word}; expected one of ${known}`)
      }
    }
  return { sections, banPrefix }
}
