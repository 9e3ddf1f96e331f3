import { applyPatchset } from '../../../formats/cib/patchset.ts'
import { printVerbatim, readVerbatim, updating } from '../../../formats/cib/verbatim.ts'
import { childrenOf, type Element, within } from '../../../formats/cib/xml.ts'
import { authorOf, keepingLabels } from '../../../policy/edits/authorship.ts'
import { exposedCopies } from '../../../policy/edits/kept-bans.ts'
import { isDrbdBan } from '../../../policy/edits/running-state.ts'
import { keepingTicketStandby } from '../../../policy/edits/standby.ts'
import { idOf } from '../../../policy/edits/tree.ts'
import { withPair } from '../../../policy/edits/values.ts'

// The effect of a patch or a rollback on an exported CIB.

type Result = Element | { readonly error: string }

export function parsed(text: string): Result {
  const { root, diagnostics } = readVerbatim(text, '')
  return root ?? { error: diagnostics.map(({ span, message }) => `${span.line}:${span.column}: ${message}`).join('\n') }
}

/** Applies a patchset. Changes of the status section are skipped, since only the members write it. */
export function patched(root: Element, patch: Element): Result {
  const children = patch.children.filter(one => !/^\/cib\/status(?:\/|$)/.test(one.attributes.path ?? ''))
  const made = applyPatchset(root, { ...patch, children })
  if ('error' in made) return made
  const now = within(made.root, 'configuration')
  if (!now) return { error: 'the patch would leave no configuration' }
  return printVerbatim(now) === printVerbatim(within(root, 'configuration') as Element) ? root : made.root
}

/** The epoch that a patchset was made for, if it names one. */
export function epochOfPatch(patch: Element): number | undefined | { readonly error: string } {
  const source = within(patch, 'version', 'source')
  if (source?.attributes.epoch === undefined) return undefined
  if (/^\d{1,12}$/.test(source.attributes.epoch)) return Number(source.attributes.epoch)
  return { error: `${source.line}:${source.column}: the epoch must be a whole number` }
}

/** `patch: modify web-ip, create db`: ids only, since values may be secret. */
export function patchSummary(patch: Element): string {
  const changes = childrenOf(patch, 'change').filter(one => one.attributes.path?.startsWith('/cib/configuration'))
  const named = changes.slice(0, 3).map(({ attributes: { operation, path = '' }, children: [made] }) => {
    const last = path.slice(path.lastIndexOf('/') + 1)
    return `${operation} ${operation === 'create' ? (made?.attributes.id ?? made?.name) : (last.split("'")[1] ?? last)}`
  })
  return `patch: ${named.join(', ') || 'nothing'}${changes.length > 3 ? ` and ${changes.length - 3} more` : ''}`
}

/** The constraints with which DRBD's fence-peer handler keeps an outdated copy from being promoted. */
export function drbdBansIn(root: Element): readonly Element[] {
  const locations = childrenOf(within(root, 'configuration', 'constraints'), 'rsc_location')
  return locations.filter(isDrbdBan)
}

/** Warns of each such constraint that a replacement of the whole CIB removes, also if it renames the resource. */
export function lostBanWarnings(current: Element, next: Element): string[] {
  const kept = new Set(drbdBansIn(next).map(one => one.attributes.id))
  const exposed = new Set(exposedCopies(current, next).map(one => one.record))
  return drbdBansIn(current)
    .filter(one => exposed.has(idOf(one)) || (!kept.has(one.attributes.id) && hasResourceOf(next, one)))
    .map(({ attributes }) => `this removes ${attributes.id}, so an outdated copy of ${attributes.rsc} can be promoted`)
}

function hasResourceOf(root: Element, { attributes }: Element): boolean {
  const resources = within(root, 'configuration', 'resources')?.children ?? []
  return resources.some(one => one.attributes.id === attributes.rsc)
}

/**
 * Agents record which copy of a database or disk is current: in node attributes, in property sets such as `redis_replication`, and in
 * the constraints of DRBD's handler. To restore those could promote an outdated copy, so they stay as they are.
 */
export function rolledBack(current: Element, old: Element): Element {
  const ofAgents = ({ attributes }: Element) => attributes.id?.endsWith('_replication') === true
  const section = (name: string) => within(current, 'configuration', name) as Element
  const withNodes = updating(old, ['configuration', 'nodes'], () => section('nodes'))
  const withProperties = updating(withNodes, ['configuration', 'crm_config'], found => ({
    ...found,
    children: [...found.children.filter(one => !ofAgents(one)), ...section('crm_config').children.filter(ofAgents)],
  }))
  const withAgentsValues = section('crm_config').children.reduce(
    (root, set) =>
      set.children
        .filter(pair => authorOf(pair) === 'agent')
        .reduce((cib, pair) => withWritten(cib, idOf(set), pair), root),
    withProperties,
  )
  const withValues = keepingTicketStandby(current, keepingLabels(current, withAgentsValues))
  const [oldBans, bans] = [drbdBansIn(old), drbdBansIn(current).filter(one => hasResourceOf(old, one))]
  if (oldBans.length + bans.length === 0) return withValues
  return updating(withValues, ['configuration', 'constraints'], found => ({
    ...found,
    children: [...found.children.filter(one => !oldBans.includes(one)), ...bans],
  }))
}

function withWritten(root: Element, set: string, { attributes: { id, name = '', value = '' } }: Element): Element {
  const pair = { section: 'crm_config', set, name }
  const has = (one: Element): boolean => one.attributes.id === id && one.attributes.value === value
  if (within(root, 'configuration', 'crm_config')?.children.some(one => one.children.some(has))) return root
  return withPair(withPair(root, { ...pair, value: null }), { ...pair, id, value })
}
