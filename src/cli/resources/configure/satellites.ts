// The commands that make a satellite a node of the CIB, and take it out again.

import { element } from '../../../formats/cib/verbatim.ts'
import { type Edit, findNode, nodeIn, unameOf, withSection } from '../../../policy/edits/tree.ts'
import { satelliteIdOf } from '../../../policy/satellites.ts'
import { WrongRequest } from '../../../policy/wrong-request.ts'
import type { Ask } from '../../shared/live.ts'
import { listedSatellites } from '../added-satellites.ts'
import { type ReviseOptions, revise } from './revise.ts'

export async function add(node: Ask, options: ReviseOptions, given: string): Promise<number> {
  const found = (await listedSatellites(node)).find(one => one.name?.toLowerCase() === given.toLowerCase())
  if (found?.name === undefined)
    throw new WrongRequest(`corosync.conf names no satellite ${given}: run muster setup add --satellite, and reload`)
  const entry = element('node', { id: String(found.node), uname: found.name, type: 'remote' })
  const edit: Edit = root => (findNode(root, found.name) ? root : withSection(root, 'nodes', all => [...all, entry]))
  return revise(node, { summary: `add satellite ${found.name}`, edit }, options)
}

export function remove(node: Ask, options: ReviseOptions, given: string): Promise<number> {
  const edit: Edit = root => {
    const entry = nodeIn(root, given)
    if (satelliteIdOf(entry) === undefined)
      throw new WrongRequest(`${unameOf(entry)} is a ring node: use muster setup remove`)
    return withSection(root, 'nodes', all => all.filter(one => one !== entry))
  }
  return revise(node, { summary: `remove satellite ${given}`, edit }, options)
}
