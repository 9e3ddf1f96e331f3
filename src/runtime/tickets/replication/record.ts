import { element, updating } from '../../../formats/cib/verbatim.ts'
import { type Element, within } from '../../../formats/cib/xml.ts'
import { idOf } from '../../../policy/edits/tree.ts'
import { isVersion, type VersionEntries } from './messages.ts'

/** The version of a site's copy. It is stored in the CIB, since a floating member loses its state folder when it moves. */
interface VersionRecord {
  readonly version: VersionEntries
  readonly digest: number
}

const setId = 'muster_replication'

/** Returns `undefined` if the record is missing or damaged. */
export function recordIn(cib: Element, ticket: string): VersionRecord | undefined {
  const [first = '', ...rest] = pairIn(cib, ticket)?.attributes.value?.split(' ') ?? []
  const version = rest.map(one => one.split(':').map((part, i) => (i === 1 ? part : Number(part))))
  return /^\d{1,15}$/.test(first) && isVersion(version) ? { version, digest: Number(first) } : undefined
}

/** Returns the same object if the CIB already has this record. */
export function withRecord(cib: Element, ticket: string, { version, digest }: VersionRecord): Element {
  const value = [digest, ...version.map(one => one.join(':'))].join(' ')
  const old = pairIn(cib, ticket)
  if (old?.attributes.value === value) return cib
  const pair = element('nvpair', { id: pairId(ticket), name: nameOf(ticket), value })
  return updating(cib, ['configuration', 'crm_config'], section => {
    const set = setIn(cib)
    const children = replaced(set?.children ?? [], old, pair)
    const next = { ...(set ?? element('cluster_property_set', { id: setId })), children }
    return { ...section, children: replaced(section.children, set, next) }
  })
}

function replaced(all: readonly Element[], old: Element | undefined, next: Element): Element[] {
  return old ? all.map(one => (one === old ? next : one)) : [...all, next]
}

function setIn(cib: Element): Element | undefined {
  return within(cib, 'configuration', 'crm_config')?.children.find(one => idOf(one) === setId)
}

function pairIn(cib: Element, ticket: string): Element | undefined {
  return setIn(cib)?.children.find(one => idOf(one) === pairId(ticket))
}

/** Prefixed, so that no ticket sets a cluster option. */
function nameOf(ticket: string): string {
  return `replicated-${ticket.replaceAll('/', '.')}`
}

function pairId(ticket: string): string {
  return `${setId}-${nameOf(ticket)}`
}
