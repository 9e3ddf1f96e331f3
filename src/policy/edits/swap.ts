// A client's change of the CIB, as one compare-and-swap. The patch names its basis, so the writes of agents do not defeat it.

import { differenceOf } from '../../formats/cib/crm/difference.ts'
import { diffOf } from '../../formats/cib/patchset.ts'
import { printVerbatim } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { Conflict } from '../wrong-request.ts'
import { basisOf } from './basis.ts'
import { fitted } from './fit.ts'
import type { Edit } from './tree.ts'

/** A change as the operator has seen it. `after` is the result of `edit` for `before`. */
export interface Agreed {
  readonly before: Element
  readonly after: Element
  readonly edit: Edit
}

export interface Store<Result> {
  readonly read: () => Promise<Element>
  /** Resolves with `undefined` if the CIB has neither this epoch nor the basis of the patch. `patch` is empty unless `changes`. */
  readonly write: (patch: string, epoch: number, changes: boolean) => Promise<Result | undefined>
}

const attempts = 10

/** Stores a change. If another one has come first, the edit is repeated on its result, and has to change the same statements. */
export async function swapped<Result>(store: Store<Result>, agreed: Agreed): Promise<Result> {
  let [root, next] = [agreed.before, agreed.after]
  for (let attempt = 1; attempt <= attempts; attempt++) {
    const result = await store.write(patchBetween(root, next), Number(root.attributes.epoch), next !== root)
    if (result !== undefined) return result
    root = await store.read()
    next = rebased(agreed, root)
  }
  throw new Conflict(`other changes of the CIB came first ${attempts} times. Nothing was changed`)
}

export function patchBetween(before: Element, after: Element): string {
  const patch = diffOf(before, after)
  return printVerbatim({ ...patch, attributes: { ...patch.attributes, basis: basisOf(before, after) } })
}

export function rebased({ before, after, edit }: Agreed, root: Element): Element {
  const next = fitted(edit(root), root)
  const [wanted, found] = [changesBetween(before, after), changesBetween(root, next)]
  // The other change may have been the same.
  if (next === root || found === wanted) return next
  throw new Conflict(
    'the configuration has changed meanwhile, and this would undo or alter that. Nothing was changed. See muster cib history, and try again',
  )
}

/** The changed lines, each with the first words of its statement. Its other lines may differ. */
function changesBetween(before: Element, after: Element): string {
  let statement = ''
  const lines = differenceOf(before, after, 'shown').flatMap(line => {
    if (line[2] !== ' ') statement = line.slice(2).split(' ', 2).join(' ')
    return line.startsWith(' ') ? [] : `${statement}: ${line.replace(/ \\$/, '')}`
  })
  return lines.sort().join('\n')
}
