import { type Element, within } from '../xml.ts'

/** A feature that is newer than the schema which the CIB names. Muster runs it, and Pacemaker would refuse the CIB. */
interface NewerFeature {
  readonly at: Element
  readonly message: string
}

type Feature = readonly [minor: number, what: string]

/** The first use of the newest feature, if `validate-with` is too old for it. */
export function newerFeatureIn(root: Element): NewerFeature | undefined {
  const declared = root.attributes['validate-with'] ?? ''
  const [, major, minor] = /^pacemaker-([1-3])\.(\d+)$/.exec(declared) ?? []
  let known = major === '3' ? Number(minor) : 0
  if (major === undefined || known >= 9) return undefined
  let found: NewerFeature | undefined
  function visit(at: Element): void {
    const [since = 0, what] = featureOf(at) ?? []
    if (since > known) {
      known = since
      found = { at, message: `Pacemaker takes ${what} only with validate-with="pacemaker-3.${since}" or later` }
    }
    for (const child of at.children) visit(child)
  }
  visit(within(root, 'configuration') ?? root)
  return found
}

function featureOf({ name, attributes }: Element): Feature | undefined {
  const role = [attributes.role, attributes['rsc-role'], attributes['with-rsc-role']].find(
    one => one === 'Promoted' || one === 'Unpromoted',
  )
  if (role !== undefined && name !== 'rule') return [7, `the role ${role}`]
  switch (name) {
    case 'podman':
      return [2, '<podman>']
    case 'rsc_expression':
    case 'op_expression':
      return [4, `<${name}>`]
    case 'rule':
      return ['score', 'score-attribute', 'id-ref'].some(one => attributes[one] !== undefined)
        ? undefined
        : [9, 'a rule without a score']
    case 'op':
      return attributes['on-fail'] === 'demote' ? [4, 'on-fail="demote"'] : undefined
    case 'expression':
      return attributes.type === 'integer' ? [5, 'type="integer"'] : undefined
    case 'rsc_colocation':
      return attributes.influence === undefined ? undefined : [6, 'influence']
    case 'acl_target':
    case 'acl_group':
      return attributes.name === undefined ? undefined : [8, `the name of an <${name}>`]
    case 'date_spec':
    case 'duration': {
      const field = ['days', 'yeardays', 'minutes', 'seconds'].find(one => attributes[one] !== undefined)
      return field === undefined ? undefined : [9, `${field} in a <${name}>`]
    }
    default:
      return undefined
  }
}
