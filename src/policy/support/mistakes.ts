import { readBoolean, readRole } from '../../formats/cib/data-types.ts'
import { within } from '../../formats/cib/xml.ts'
import { shown } from '../../formats/value-kinds.ts'
import type { Document } from '../document.ts'
import { descendants, differs, type Limitation, unsafe } from './limitation.ts'

const resourceElements = ['primitive', 'group', 'clone', 'master']
const switches = [
  'stonith-enabled',
  'fencing-enabled',
  'startup-fencing',
  'maintenance-mode',
  'stop-all-resources',
  'is-managed',
  'maintenance',
  'promotable',
]
const quorumPolicies = ['stop', 'freeze', 'ignore', 'demote', 'suicide', 'fence']

/** Finds mistakes that would silently change the cluster's behaviour. `muster check` finds many more. */
export function mistakesIn({ configuration }: Document): readonly Limitation[] {
  const ids = new Set<string>()
  const found: Limitation[] = []
  for (const at of descendants(within(configuration, 'resources'))) {
    const { id = '' } = at.attributes
    if (!resourceElements.includes(at.name)) continue
    if (ids.has(id)) found.push(unsafe(at, `the resource id ${id} is used twice`, id))
    ids.add(id)
  }
  for (const at of descendants(configuration)) {
    if (at.name === 'fencing-level')
      for (const device of at.attributes.devices?.match(/[^\s,]+/g) ?? [])
        if (!ids.has(device)) found.push(differs(at, `this fencing level always fails: there is no device ${device}`))
    if (at.name !== 'meta_attributes' && at.name !== 'cluster_property_set') continue
    for (const pair of at.children) {
      const { id, name = '', value = '' } = pair.attributes
      if (!isValid(name, value.toLowerCase()))
        found.push(unsafe(pair, `${id}: ${name} cannot be ${shown(value)}; expected ${expectedOf(name)}`))
    }
  }
  return found
}

function expectedOf(name: string): string {
  if (name === 'target-role') return 'Started, Stopped, Promoted or Unpromoted'
  return name === 'no-quorum-policy' ? `one of ${quorumPolicies.join(', ')}` : 'true or false'
}

function isValid(name: string, value: string): boolean {
  if (['', 'default', '#default'].includes(value)) return true
  if (name === 'target-role') return Boolean(readRole(value))
  if (name === 'no-quorum-policy') return quorumPolicies.includes(value)
  return !switches.includes(name) || typeof readBoolean(value) === 'boolean'
}
