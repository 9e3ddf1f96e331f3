import { accessSync, constants, statSync } from 'node:fs'
import path from 'node:path'
import type { Environment } from './environment.ts'

/** The folders in which agents are found, and the paths that are passed to them. */
export interface AgentPaths {
  readonly find: typeof findIn
  /** Each has `resource.d/PROVIDER/TYPE`. */
  readonly ocfRoots: readonly string[]
  readonly fenceFolders: readonly string[]
  readonly initFolder: string
  /** The state folders of trial nodes on this machine, for `fence_muster`. */
  readonly nodes?: string
  /** The state folder of this node, for `ocf:muster:TicketMember`. */
  readonly state?: string | undefined
  /** The folder with Pacemaker's tools for OCF agents. */
  readonly tools?: string | undefined
  /** The systemd units as which this daemon may run. */
  readonly ownUnits: readonly string[]
  /** The PATH of every program that the executor runs. */
  readonly path: string
  /** The variables that every agent gets. */
  readonly environment: Environment
}

export type Found = { readonly file: string; readonly root: string } | { readonly why: string }

/** Finds an executable under the first root that has it. Rejects names that could escape the root or be parsed as options. */
export function findIn(roots: readonly string[], ...names: readonly string[]): Found {
  const [first = ''] = roots
  const bad = names.find(name => name === '' || /^[-.]|[/\0]|\.\./.test(name))
  if (bad !== undefined) return { why: `${[first, ...names].join('/')}: '${bad}' is not a valid agent name` }
  for (const root of roots) {
    const file = path.join(root, ...names)
    const why = fault(file)
    if (why !== 'absent') return why === undefined ? { file, root } : { why: `${file}: ${why}` }
  }
  return { why: `${roots.map(root => path.join(root, ...names)).join(', ')}: no such agent` }
}

function fault(file: string): string | undefined {
  try {
    const stats = statSync(file, { throwIfNoEntry: false })
    if (stats === undefined) return 'absent'
    if (!stats.isFile()) return 'not a regular file'
    accessSync(file, constants.X_OK)
    return undefined
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EACCES' ? 'not executable' : (error as Error).message
  }
}
