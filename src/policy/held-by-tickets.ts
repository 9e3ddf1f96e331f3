import { childrenOf, type Element, within } from '../formats/cib/xml.ts'
import { idOf, membersOf } from './edits/tree.ts'

/** The resources that are not meant to run at a site with these tickets: by a constraint, as members, or as followers of such. */
export function heldBackByTickets(root: Element, granted: ReadonlySet<string>): ReadonlySet<string> {
  const constraints = (name: string): readonly Element[] =>
    childrenOf(within(root, 'configuration', 'constraints'), name)
  const held = new Set(
    constraints('rsc_ticket').flatMap(({ attributes: { ticket = '', rsc }, children }) => {
      const isMet = ticket.startsWith('not.') ? !granted.has(ticket.slice(4)) : granted.has(ticket)
      return isMet ? [] : rsc === undefined ? children.flatMap(set => set.children.map(idOf)) : [rsc]
    }),
  )
  const containers = membersOf(within(root, 'configuration', 'resources')).filter(one => one.name !== 'primitive')
  const followers = [
    ...containers.flatMap(one => membersOf(one).map(member => [idOf(one), idOf(member)] as const)),
    ...containers.flatMap(one => membersOf(one).map(member => [idOf(member), idOf(one)] as const)),
    ...constraints('rsc_order').map(({ attributes: { first, then } }) => [first, then] as const),
    ...constraints('rsc_colocation').map(({ attributes }) => [attributes['with-rsc'], attributes.rsc] as const),
  ]
  // Iterating a set also visits the ids that are added meanwhile.
  for (const id of held) for (const [leader, follower] of followers) if (leader === id && follower) held.add(follower)
  return held
}
