import type { Account } from '../../history/incidents.ts'
import { servingOf } from '../../history/services.ts'
import type { StatusText } from './trouble.ts'

/** The traces of several daemons end at slightly different times. */
const endMs = 60_000

/** A site's status shows a resource as stopped while another site has its ticket. Blanks those lines, if the traces show it running. */
export function withoutOtherSites(statuses: readonly StatusText[], { history, services }: Account): StatusText[] {
  const running = services.filter(
    one => one.rings.length > 1 && servingOf(one).some(({ until }) => until >= history.until - endMs),
  )
  const names = new Set(running.map(one => one.name))
  const isOfOtherSite = (line: string): boolean =>
    names.has(/^[\s*]*(\S+)\s.*:\s+Stopped\s*$/.exec(line.slice(0, 500))?.[1] ?? '')
  return statuses.map(one =>
    names.size === 0 ? one : { ...one, text: one.text.replace(/.+/g, line => (isOfOtherSite(line) ? '' : line)) },
  )
}
