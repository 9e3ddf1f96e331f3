import { type Element, within } from '../../../formats/cib/xml.ts'
import { isTrue } from '../../../policy/blocks.ts'
import { documentOf } from '../../../policy/document.ts'
import { pairsOf } from '../../../policy/support/limitation.ts'

/** Pacemaker applies no ACLs to these users. */
const privileged: readonly string[] = ['', 'root', 'hacluster']

/**
 * Why a call on behalf of `user`, the caller's `CIB_user`, is refused. Muster does not evaluate ACLs, so it refuses every user to
 * whom they apply. `enable-acl` counts in any property set, whatever its rule says.
 */
export function accessDenied(user: string | undefined, cib: () => Element): string | undefined {
  if (user === undefined || privileged.includes(user)) return undefined
  const document = documentOf(cib(), 0)
  const options = pairsOf(document, within(document.configuration, 'crm_config'), 'cluster_property_set')
  if (!options.some(({ name, value }) => name === 'enable-acl' && isTrue(value))) return undefined
  const name = JSON.stringify(user.slice(0, 64))
  return `Permission denied: CIB_user is ${name}, and with enable-acl Muster admits only root and hacluster`
}
