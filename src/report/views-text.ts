import { shellWord } from '../core/shell.ts'
import type { ViewStatus } from '../runtime/groups/view-status.ts'

/** The label for each standing of a process in a group with views. An active process holds state, so it is dirty. */
export const standingLabels = { clean: 'clean', active: 'dirty', evicted: 'evicted', left: 'none' } as const

/** The rows of a status for one group with views. */
export function viewRows(views: ViewStatus): (readonly [string, string])[] {
  const { group, phase, reason, standing, view, reports, waitsFor } = views
  const named = (one: { readonly lineage: string; readonly generation: number }) =>
    `view ${one.generation} of lineage ${one.lineage}`
  const dirty = reports.map(
    one => `${one.node} ${standingLabels[one.standing]}${one.view ? `, ${named(one.view)}` : ''}`,
  )
  return [
    ['group with views', shown(group)],
    ['group state', reason === undefined ? phase : `${phase}: ${reason}`],
    ['local process', standingLabels[standing]],
    ...(view
      ? [['last local view', `${named(view)}, of ${view.members.join(' ') || 'unknown members'}`] as const]
      : []),
    ...dirty.map(line => ['reported by node', line] as const),
    ...(waitsFor.length > 0 ? [['waits for', waitsFor.join(' ')] as const] : []),
    ...adviceOn(views),
  ]
}

/** A group's name comes from an application, and may contain control characters. */
function shown(group: string): string {
  return /[\p{Cc}\p{Cs}]/u.test(group) ? JSON.stringify(group) : group
}

/** Why the group or a process is blocked, and what the operator can do. */
function adviceOn({ group, reason, superseded }: ViewStatus): (readonly [string, string])[] {
  const choose = `muster view choose ${shellWord(shown(group))} NODE`
  const advice = (why: string, remedy: string): (readonly [string, string])[] => [
    ['why', why],
    ['remedy', remedy],
  ]
  if (superseded)
    return advice(
      `the stored state on node ${superseded.join(', ')} belongs to another lineage than the view that is installed`,
      `choose the state that continues, and all others are evicted: ${choose}`,
    )
  switch (reason) {
    case 'no-quorum':
      return advice('this partition has no quorum, or no majority of --view-nodes', 'bring the other nodes back')
    case 'several-dirty':
      return advice(
        'several processes have state that may differ',
        `choose the state that continues, and all others are evicted: ${choose}`,
      )
    case 'behind':
      return advice(
        'a process that is absent has, or may have, a later state than those that are present',
        `bring it back, or give up its state: ${choose}`,
      )
    case 'unfenced':
      return advice(
        'a member of the last view is absent and not fenced, so it may still serve the group',
        `wait for its fencing, or power it off and run muster fence confirm OTHER; without resources: ${choose}`,
      )
    case 'no-authority':
      return advice('this partition may not act yet', 'see muster status for the nodes that it waits for')
    default:
      return []
  }
}
