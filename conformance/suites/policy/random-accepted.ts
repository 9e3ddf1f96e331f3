/*
 * The differences from crm_simulate 3.0.0 that `policy-random` accepts. Muster stops no more than Pacemaker in any, except what a mandatory
 * constraint or clone-max requires.
 *
 * The suite lets the resources of a random CIB start, and then applies maintenance, unmanaged and disabled resources, bans, standby,
 * failures, cleanups and new promotion scores. It compares after each step, and shrinks a case that differs. Against crm_simulate 2.1.5,
 * it draws only the features on which that version agrees with version 3.
 *
 * In the suite `policy`, the actions differ in four of the regression tests of ClusterLabs. The copy of `failcount`,
 * `bug-5186-partial-migrate` and `multiple-monitor-one-failed` has a wrong parameter digest, to which Pacemaker 3 reacts as Muster
 * does. In `value-source`, a rule reads a parameter that depends on the node, and Muster uses one value for all nodes.
 */

import { type Action, promoted } from '../../../gen/policy/state.ts'
import { printXml, type Tag } from '../../../src/formats/cib/print-xml.ts'
import { childrenOf, within } from '../../../src/formats/cib/xml.ts'
import { type Graph, realActions } from './graphs.ts'
import { differences, rootOf } from './levels.ts'
import { type Comparison, compare } from './random-compare.ts'

export interface AcceptedDifference {
  readonly name: string
  /** `folder` is for the files of further runs of crm_simulate. */
  readonly recognises: (found: Comparison, folder: string) => boolean
}

export const acceptedDifferences: readonly AcceptedDifference[] = [
  {
    // Pacemaker takes the nodes in the order of a hash table of their ids. With other ids it does exactly what Muster does.
    name: 'Pacemaker breaks a tie by the hash of node ids',
    recognises: ({ input }, folder) => [1, 2, 3, 4, 5, 6].some(salt => agrees(input, withOtherIds(salt), folder)),
  },
  {
    // A mandatory colocation gives both instances INFINITY, and the two schedulers compare different node scores after that.
    // Each of the instances satisfies the constraints, and neither scheduler demotes one for that.
    name: 'Pacemaker breaks a tie between equal promotion scores in another way',
    recognises: found => {
      const tied = tiedForPromotion(found)
      return !stopsMore(found) && found.lines.every(line => tied.some(name => line.slice(1).startsWith(`${name}_`)))
    },
  },
  {
    // Both agree once clone-max leaves no surplus.
    // Pacemaker keeps the instance with the fewest active members. Muster ranks them as both do for a cloned primitive, so it may
    // count an instance in maintenance, and start no other.
    name: 'Pacemaker takes the active members of an unmanaged cloned group for nodes',
    recognises: (found, folder) => hasUnmanagedSurplusGroup(found) && agrees(found.input, withoutCloneMax, folder),
  },
  {
    // Pacemaker has since corrected this, and then demotes the same instances as Muster.
    name: 'Pacemaker 3.0.0 ignores the node-attribute of a colocation between two roles',
    recognises: ({ input }, folder) => agrees(input, withoutRoleAttribute, folder),
  },
  {
    // Both agree once the member's colocations are its group's. Muster stops only what a colocation forbids.
    name: 'Pacemaker drops colocations of a group if a member has its own',
    recognises: ({ input }, folder) =>
      [false, true].some(both => agrees(input, withGroupsForMembers(input, both), folder)),
  },
  {
    // The monitor for the wrong role fails, and the healthy instance is recovered once it is managed again.
    // Muster leaves the instance alone.
    name: 'Pacemaker changes the monitor of an unmanaged promoted instance without quorum',
    recognises: ({ decision: { work }, lines }) =>
      !work.options.quorate &&
      work.options.policy === 'DemoteAll' &&
      lines.every(line =>
        work.resources.items.some(
          one => !one.managed && one.role === promoted && line.slice(1).startsWith(`${one.name}_monitor_1`),
        ),
      ),
  },
  {
    // Muster stops the instance too, but then starts it on another node.
    name: 'Pacemaker 3.0.0 stops an instance of a cloned group that could move',
    recognises: found => !stopsMore(found) && found.lines.some(line => movesClonedGroup(found, line)),
  },
  {
    // Pacemaker breaks a mandatory colocation there. Muster stops only what that colocation forbids.
    name: 'Pacemaker runs a dependent although an ordering blocks the start of its clone',
    recognises: found => found.lines.every(line => startsOf(found, line).some(one => isBlockedByClone(found, one))),
  },
  {
    // The promotion waits for a start that is not in the graph, so it never runs.
    // Muster therefore sends no notification of it.
    name: 'Pacemaker announces the promotion of an instance that cannot start',
    recognises: found =>
      found.lines.every(
        line => /^-\w+_pre_notify_promote_0 /.test(line) && startsOf(found, line).every(one => !one.runnable),
      ),
  },
  {
    // The actions are the same, and Muster's order is the one that the constraint asks for.
    // Pacemaker stops a resource while a cloned group that is ordered after it still runs.
    name: 'Pacemaker does not wait for the stop of a cloned group that restarts',
    recognises: found => found.lines.every(line => isAfterRestartOfClonedGroup(found, line)),
  },
  {
    // Pacemaker breaks a mandatory ordering there. It does what Muster does once the ordering names the group.
    // If the member restarts because of its group, Pacemaker can leave a dependent running. Muster restarts the dependent.
    name: 'Pacemaker does not restart what is ordered after a member of a group',
    recognises: ({ input, ours, lines }, folder) => {
      const found = compareEdited(input, withGroupsAsFirst(input), folder)
      return (
        lines.every(line => /^\+\w+_(?:stop|start|monitor)_\d+ \w+$/.test(line)) &&
        found !== undefined &&
        differences(realActions(found.theirs), realActions(ours)).length === 0
      )
    },
  },
]

/** The starts that Muster has planned for the resource which a differing line names. */
function startsOf({ decision: { work } }: Comparison, line: string): readonly Action[] {
  return work.actions.items.filter(
    one => one.task === 'Start' && line.slice(1).startsWith(`${work.resources.at(one.resource ?? Number.NaN)?.name}_`),
  )
}

function isBlockedByClone({ decision: { work } }: Comparison, { runnable, reason }: Action): boolean {
  return !runnable && reason?.kind === 'ByColocation' && work.resources.at(reason.resource)?.number != null
}

function stopsMore({ lines }: Comparison): boolean {
  return lines.some(line => /^\+(\w+_(stop|demote)_0|stonith) \w+$/.test(line) && !line.includes('_notify_'))
}

function isInClonedGroup({ decision: { work } }: Comparison, name: string | undefined): boolean {
  const member = work.resources.items.find(one => one.name === name)
  return member?.number != null && work.resources.at(member.parent ?? Number.NaN)?.sort === 'Group'
}

/** The resources that the schedulers promote on different nodes, although the instances there have the same promotion score. */
function tiedForPromotion({ decision: { work }, theirs, ours }: Comparison): readonly string[] {
  const scoresIn = (graph: Graph, name: string): ReadonlyMap<string, number> =>
    new Map(
      work.chosen.items.flatMap(({ resource, host, score }) => {
        const action = `${name}_promote_0 ${work.cib.nodes.at(host ?? Number.NaN)?.name}`
        const isPromoted = work.resources.at(resource)?.name === name && graph.values().some(one => one.name === action)
        return isPromoted ? [[action, score] as const] : []
      }),
    )
  return work.resources.items
    .map(one => one.name)
    .filter(name => {
      const both = new Map([...scoresIn(theirs, name), ...scoresIn(ours, name)])
      return both.size > scoresIn(ours, name).size && new Set(both.values()).size === 1 && both.size > 1
    })
}

/** A group lists its node once for each active member that is unmanaged. */
function hasUnmanagedSurplusGroup({ decision: { work } }: Comparison): boolean {
  return work.resources.items.some(
    one =>
      one.sort === 'Group' &&
      one.number != null &&
      one.removed &&
      one.active.items.length > new Set(one.active.items).size,
  )
}

function pacemakerHas({ theirs }: Comparison, action: string): boolean {
  return [...theirs.values()].some(one => one.name.startsWith(action))
}

/** Whether the line is a start that only Muster has, of a member of a cloned group that both stop elsewhere. */
function movesClonedGroup(found: Comparison, line: string): boolean {
  const name = /^\+(\w+)_start_0 \w+$/.exec(line)?.[1]
  return isInClonedGroup(found, name) && pacemakerHas(found, `${name}_stop_0`)
}

/** Whether the line is an order that only Muster has, after the stop of a member of a cloned group that starts there again. */
function isAfterRestartOfClonedGroup(found: Comparison, line: string): boolean {
  const [, name, node] = /^\+(\w+)_stop_0 (\w+) before /.exec(line) ?? []
  return isInClonedGroup(found, name) && pacemakerHas(found, `${name}_start_0 ${node}`)
}

type Edit = (element: Tag) => Tag['attributes']

/** Whether both schedulers agree on the CIB once each element has been edited. */
function agrees(cib: string, edit: Edit, folder: string): boolean {
  return compareEdited(cib, edit, folder)?.lines.length === 0
}

/** Returns `undefined` if the edit changes nothing. */
function compareEdited(cib: string, edit: Edit, folder: string): Comparison | undefined {
  const edited = (one: Tag): Tag => ({ name: one.name, attributes: edit(one), children: one.children.map(edited) })
  const text = printXml(edited(rootOf(cib)))
  const found = text !== printXml(rootOf(cib)) && compare(text, [], folder)
  return typeof found === 'object' ? found : undefined
}

function withOtherIds(salt: number): Edit {
  return ({ name, attributes }) => {
    if (name !== 'node' && name !== 'node_state') return attributes
    return { ...attributes, id: Number(String(attributes.id).slice(1)) * (7 * salt + 1) ** 3 }
  }
}

function withoutCloneMax({ attributes }: Tag): Tag['attributes'] {
  return attributes.name === 'clone-max' ? { ...attributes, name: 'unused' } : attributes
}

function withoutRoleAttribute({ attributes }: Tag): Tag['attributes'] {
  const isBetweenRoles = attributes['rsc-role'] === 'Promoted' && attributes['with-rsc-role'] !== undefined
  return isBetweenRoles ? { ...attributes, 'node-attribute': undefined } : attributes
}

type Id = Tag['attributes'][string]

/** Maps the id of a member to that of its group. */
function wholesIn(cib: string): (id: Id) => Id {
  const groups = childrenOf(within(rootOf(cib), 'configuration', 'resources'), 'group')
  return id => groups.find(one => one.children.some(member => member.attributes.id === id))?.attributes.id ?? id
}

function withGroupsAsFirst(cib: string): Edit {
  const whole = wholesIn(cib)
  return ({ name, attributes }) =>
    name === 'rsc_order' ? { ...attributes, first: whole(attributes.first) } : attributes
}

function withGroupsForMembers(cib: string, hasPrimaries: boolean): Edit {
  const whole = wholesIn(cib)
  return ({ name, attributes }) => {
    if (name !== 'rsc_colocation') return attributes
    return {
      ...attributes,
      rsc: whole(attributes.rsc),
      ...(hasPrimaries && { 'with-rsc': whole(attributes['with-rsc']) }),
    }
  }
}
