import { readdirSync } from 'node:fs'
import path from 'node:path'
import { pluginFolders } from './fence-agent.ts'
import type { AgentPaths } from './paths.ts'

const builtIn: readonly string[] = ['ocf:muster:TicketMember', 'ocf:muster:Trial', 'stonith:fence_muster']
const unitFolders: readonly string[] = ['/etc/systemd/system', '/lib/systemd/system', '/usr/lib/systemd/system']
/** These programs are named like fence agents, but are none. */
const fenceTools = /^fence_(?:legacy|watchdog|ack_manual|virtd|tool|node|kdump_send)$/

/** The full names of the agents on this machine, such as `ocf:heartbeat:IPaddr2`. None of them is run. */
export function installedAgents(paths: AgentPaths): string[] {
  const { find, ocfRoots, fenceFolders, initFolder } = paths
  const programsIn = (folder: string): string[] => namesIn(folder).filter(name => 'file' in find([folder], name))
  const ocf = ocfRoots
    .map(root => path.join(root, 'resource.d'))
    .flatMap(root =>
      namesIn(root).flatMap(provider => programsIn(path.join(root, provider)).map(type => `ocf:${provider}:${type}`)),
    )
  const fence = fenceFolders.flatMap(programsIn).filter(name => name.startsWith('fence_') && !fenceTools.test(name))
  const units = unitFolders.flatMap(namesIn).flatMap(name => /^(.+)\.service$/.exec(name)?.[1] ?? [])
  const all = [
    ...builtIn,
    ...ocf,
    ...fence.map(type => `stonith:${type}`),
    ...pluginFolders(paths)
      .flatMap(programsIn)
      .map(type => `stonith:external/${type}`),
    ...units.map(type => `systemd:${type}`),
    ...programsIn(initFolder).map(type => `lsb:${type}`),
  ]
  return [...new Set(all)].sort()
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder).filter(name => !name.startsWith('.'))
  } catch {
    return []
  }
}
