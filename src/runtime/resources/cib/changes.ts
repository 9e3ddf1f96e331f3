import { applyPatchset } from '../../../formats/cib/patchset.ts'
import { printVerbatim, readVerbatim, updating } from '../../../formats/cib/verbatim.ts'
import { childrenOf, type Element, within } from '../../../formats/cib/xml.ts'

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

/**
 * Agents record in node attributes, and in property sets such as `redis_replication`, which copy of a database is current. To
 * restore those could promote an outdated one, so they stay as they are.
 */
export function rolledBack(current: Element, old: Element): Element {
  const ofAgents = ({ attributes }: Element) => attributes.id?.endsWith('_replication') === true
  const section = (name: string) => within(current, 'configuration', name) as Element
  const root = updating(old, ['configuration', 'nodes'], () => section('nodes'))
  return updating(root, ['configuration', 'crm_config'], found => ({
    ...found,
    children: [...found.children.filter(one => !ofAgents(one)), ...section('crm_config').children.filter(ofAgents)],
  }))
}
