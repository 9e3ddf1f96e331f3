import { element, isElement } from './verbatim.ts'
import { type Element, within } from './xml.ts'

/**
 * Applies a patchset of format 2 as Pacemaker does: deletions and modifications in their order, then creations and moves by
 * position. Versions are not compared. An error begins with line and column in the patch. `root` is not changed.
 */
export function applyPatchset(root: Element, patch: Element): { readonly root: Element } | { readonly error: string } {
  try {
    const mistake = whyNoPatchset(patch)
    if (mistake !== undefined) throw new Malformed(patch, mistake)
    const tree = new Draft(root)
    const changes = patch.children.filter(one => isElement(one) && one.name !== 'version')
    const insertions = changes.flatMap(one => apply(tree, one) ?? [])
    for (const insertion of insertions.sort((a, b) => a.position - b.position)) tree.insert(insertion)
    return { root: tree.top.children[0] as Element }
  } catch (error) {
    if (error instanceof Malformed) return { error: error.message }
    throw error
  }
}

export function whyNoPatchset({ name, attributes }: Element): string | undefined {
  if (name !== 'diff') return `expected a patchset (<diff>), found <${name}>`
  return attributes.format === '2'
    ? undefined
    : 'expected format="2"; crm_diff writes it if both CIBs have a crm_feature_set'
}

class Malformed extends Error {
  constructor({ line, column }: Element, message: string) {
    super(`${line}:${column}: ${message}`)
  }
}

interface Insertion {
  readonly change: Element
  readonly parent: Element
  readonly child: Element
  readonly position: number
}

function apply(tree: Draft, change: Element): Insertion | undefined {
  const { operation = '', path = '', position: given } = change.attributes
  if (change.name !== 'change') throw new Malformed(change, `expected <change>, found <${change.name}>`)
  if (!['create', 'delete', 'modify', 'move'].includes(operation))
    throw new Malformed(change, 'the operation must be create, delete, modify or move')
  if (given === undefined ? operation === 'move' : !/^\d{1,9}$/.test(given))
    throw new Malformed(change, 'the position must be a whole number')
  const position = Number(given ?? 0)
  const found = tree.find(change, operation === 'delete' && given !== undefined ? position : undefined)
  // As in Pacemaker, deleting a missing element is no error.
  if (!found && operation === 'delete') return undefined
  if (!found) throw new Malformed(change, `cannot ${operation}: there is no ${path.slice(0, 300)}`)
  const { parent, child } = found
  if (operation === 'create') {
    const [made, more] = change.children
    if (!made || more) throw new Malformed(change, 'create takes exactly one element')
    return { change, parent: child, child: made, position }
  }
  if (operation === 'modify') {
    const result = within(change, 'change-result', child.name)
    if (!result) throw new Malformed(change, `modify takes a <change-result> with a <${child.name}>`)
    return void Object.assign(child, { attributes: result.attributes, line: result.line, column: result.column })
  }
  if (parent === tree.top) throw new Malformed(change, `cannot ${operation} the root`)
  parent.children.splice(parent.children.indexOf(child), 1)
  if (operation === 'delete') return undefined
  // Park it at the end, where later paths can find it and it does not shift other positions.
  parent.children.push(child)
  return { change, parent, child, position }
}

/** A tree whose elements are copied when a path first leads through them. */
class Draft {
  readonly top: Element
  readonly #copies = new Set<Element>()
  /** The remaining comparisons of siblings, which suffice to change each of 5,000 resources a few times. */
  #budget = 100_000_000

  constructor(root: Element) {
    this.top = element('', {}, [root])
  }

  /** `position` selects among siblings that the last step does not tell apart. */
  find(change: Element, position: number | undefined): { parent: Element; child: Element } | undefined {
    const { path = '' } = change.attributes
    const steps = [...path.matchAll(/\/([^/[\]]+)(?:\[@id='(.*?)'\])?/gsy)]
    if (path === '' || steps.map(one => one[0]).join('') !== path)
      throw new Malformed(change, "expected a path such as /cib/configuration/resources/primitive[@id='web']")
    let [parent, child] = [this.top, this.top]
    for (const step of steps) {
      const [, name, id] = step
      const wanted = step === steps.at(-1) ? position : undefined
      parent = child
      const at = this.#search(
        change,
        parent,
        (one, index) =>
          (id === undefined || one.attributes.id === id) &&
          (wanted === undefined || wanted === index) &&
          (one.name === name || one.name === `#${name}`),
      )
      const found = parent.children[at]
      if (!found) return undefined
      child = this.#copies.has(found) ? found : { ...found, children: [...found.children] }
      this.#copies.add(child)
      parent.children[at] = child
    }
    return { parent, child }
  }

  insert({ change, parent, child, position }: Insertion): void {
    const { id } = child.attributes
    const at = this.#search(
      change,
      parent,
      one => one === child || (id !== undefined && one.attributes.id === id && one.name === child.name),
    )
    if (change.attributes.operation === 'move') {
      if (at < 0) throw new Malformed(change, 'cannot move what the patch deletes')
      parent.children.splice(at, 1)
    } else if (at >= 0 && id !== undefined)
      throw new Malformed(change, `cannot create: ${child.name} ${id} exists already`)
    parent.children.splice(position, 0, child)
  }

  #search(change: Element, { children }: Element, test: (one: Element, index: number) => boolean): number {
    this.#budget -= children.length
    if (this.#budget < 0) throw new Malformed(change, 'too many changes for one patch: replace the CIB instead')
    return children.findIndex(test)
  }
}
