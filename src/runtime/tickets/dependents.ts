import { promoted, type Resource } from '../../../gen/policy/state.ts'
import { readCib } from '../../formats/cib/read-cib.ts'
import { decide } from '../../policy/decide.ts'

/** Whether this CIB of Pacemaker, with its status, shows that nothing which depends on the ticket is or may be active. */
export function dependentsStopped(xml: string, ticket: string, wallMs: number): boolean {
  const { root, diagnostics } = readCib(xml, 'the CIB')
  if (!root) throw new Error(`the output of cibadmin is no CIB: ${diagnostics[0]?.message}`)
  const { work } = decide(root, Math.floor(wallMs / 1000))
  const needs = work.tickets.items.filter(one => one.ticket === ticket)
  const isActive = (index: number, role: number): boolean => {
    const resource = work.resources.at(index) as Resource
    if (resource.members.items.length > 0) return resource.members.items.some(one => isActive(one, role))
    // After a failed demote the role is unknown.
    return resource.active.items.length > 0 && (role !== promoted || resource.role === promoted || resource.failed)
  }
  const unseen = work.hosts.items.some(host => host.unclean || (!work.options.quorate && !host.online))
  return !needs.some(({ resource, role }) => unseen || isActive(resource, role))
}
