import { listed } from '../../../core/lists.ts'
import { nearest } from '../../nearest.ts'
import type { Element } from '../element.ts'
import { cibShape } from './elements.ts'
import type { Form, Shape } from './shape.ts'
import { id, reference } from './values.ts'
import { isSchema4, versionCheckFor } from './versions.ts'

/** A violation of the schema. */
export interface Violation {
  readonly at: Element
  readonly message: string
  /** Stays the same when other parts of the CIB change, also the ancestors of the element. */
  readonly key: string
  /** The name that was probably meant. */
  readonly suggest?: () => string | undefined
}

/** Returns whether to continue. */
type Report = (violation: Violation) => boolean

interface Reference {
  readonly at: Element
  readonly owner: Element
  readonly attribute: string
}

const maxQuotedLength = 80

/** Reports the violations of a CIB in the order of its text, and then the references to missing ids. Takes linear time. */
export function findViolations(root: Element, report: Report): void {
  const ids = new Set<string>()
  const references: Reference[] = []
  // Schemas after 3.2 allow a tag to name an id that does not exist.
  const tagsRefer = /^pacemaker-3\.[0-2]$/.test(root.attributes['validate-with'] ?? '')
  const checkVersion = versionCheckFor(root)
  const path: string[] = []
  let open = true

  /** `owner` is the nearest ancestor that has an id. */
  function add(at: Element, owner: Element, what: string, suggest?: Violation['suggest']): void {
    const label = labelOf(at)
    const context = at.attributes.id === undefined && owner.attributes.id ? ` of ${plain(owner.attributes.id)}` : ''
    open &&= report({ at, message: `${label}${context} ${what}`, key: `${label} ${what}`, ...(suggest && { suggest }) })
  }

  function repeated(at: Element, message: string): void {
    open &&= report({ at, message, key: message })
  }

  function checkAttributes(at: Element, owner: Element, { attributes }: Shape): void {
    for (const name in at.attributes) {
      const [type, value] = [attributes.get(name), at.attributes[name] as string]
      if (!type) {
        const beside = attributes.has('id-ref') && !attributes.has('id') ? ' beside id-ref' : ''
        if (!name.startsWith('xmlns:'))
          add(at, owner, `takes no attribute ${clipped(name)}${beside}`, () => nearest(name, attributes.keys()))
      } else if (!type.accepts(value)) add(at, owner, `has ${name}=${quoted(value)}, which must be ${type.expected}`)
      else if (type === reference || (tagsRefer && at.name === 'obj_ref'))
        references.push({ at, owner, attribute: name })
      else if (type === id && ids.has(value)) repeated(at, `the id ${clipped(value)} is used twice`)
      else if (type === id) ids.add(value)
    }
  }

  function checkChildren(parent: Element, owner: Element, { children, single, order }: Shape): void {
    let seen: string[] | undefined
    let rank = 0
    for (const child of parent.children) {
      const { name } = child
      const shapeOf = children.get(name)
      if (!open) return
      if (!shapeOf) {
        if (name === '#text') add(parent, owner, 'contains text outside of any tag')
        else if (name !== '#comment')
          add(child, owner, `cannot be in <${parent.name}>`, () => nearest(name, children.keys()))
        continue
      }
      if (seen?.includes(name)) add(child, owner, `occurs more than once in <${parent.name}>`)
      else if (single.includes(name)) seen = [...(seen ?? []), name]
      const own = order.indexOf(name)
      if (own >= 0 && own < rank) add(child, owner, `must come before <${order[rank]}>`)
      rank = Math.max(rank, own)
      visit(child, owner, shapeOf(child))
    }
  }

  function visit(at: Element, owner: Element, shape: Shape): void {
    if (shape.opaque) return
    checkAttributes(at, owner, shape)
    for (const forms of shape.choices) for (const what of mismatches(at, forms)) add(at, owner, what)
    // Version 4 no longer lists the options of Pacemaker 1.
    const further = (at.name === 'nvpair' && isSchema4(root) ? undefined : shape.check?.(at)) ?? checkVersion(at, path)
    if (further !== undefined) add(at, owner, further)
    path.unshift(at.name)
    checkChildren(at, at.attributes.id === undefined ? owner : at, shape)
    path.shift()
  }

  if (root.name === 'cib') visit(root, root, cibShape(root))
  else add(root, root, 'cannot be the root of a CIB')
  for (const { at, owner, attribute } of references) {
    const target = at.attributes[attribute] as string
    if (!open) return
    if (!ids.has(target))
      add(at, owner, `refers to ${clipped(target)}, which is not configured`, () => nearest(target, ids))
  }
}

const none: readonly string[] = []

/** Explains why the element matches none of the forms, relative to the form that it matches best. */
function mismatches(element: Element, forms: readonly Form[]): readonly string[] {
  const has = (name: string): boolean =>
    name.startsWith('<')
      ? element.children.some(child => child.name === name.slice(1, -1))
      : element.attributes[name] !== undefined
  const [first] = forms as readonly [Form]
  if (forms.length === 1)
    return first.required.every(has) ? none : first.required.filter(name => !has(name)).map(name => `has no ${name}`)
  const present = forms.flatMap(form => form.allowed.filter(has))
  if (forms.some(form => form.required.every(has) && present.every(name => form.allowed.includes(name)))) return none
  if (present.length === 0) {
    const wanted = forms.map(form => listed(form.required))
    return [`needs ${wanted.join(', or ')}`]
  }
  const count = (form: Form): number => form.allowed.filter(has).length
  const best = forms.reduce((one, other) => (count(other) > count(one) ? other : one))
  const foreign = [...new Set(present)].filter(name => !best.allowed.includes(name))
  return [
    ...best.required.filter(name => !has(name)).map(name => `has no ${name}`),
    ...foreign.map(name => `cannot have ${name} together with ${best.allowed.find(has)}`),
  ]
}

function labelOf({ name, attributes }: Element): string {
  const own = attributes.id ?? attributes.name
  return `<${clipped(name)}>${own ? ` ${plain(own)}` : ''}`
}

function plain(name: string): string {
  return id.accepts(name) || /^\d+$/.test(name) ? clipped(name) : quoted(name)
}

function quoted(value: string): string {
  return JSON.stringify(clipped(value)).replace(/\p{Cc}/gu, '?')
}

function clipped(text: string): string {
  return text.length > maxQuotedLength ? `${text.slice(0, maxQuotedLength)}…` : text
}
