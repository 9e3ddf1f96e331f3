import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, realpathSync, renameSync, rmSync } from 'node:fs'
import path from 'node:path'
import { toolNames } from '../protocol/tool-requests.ts'
import { commandOf, isWrapper, quoted, wrapperMark, writeScript } from '../resources/agents/tool-folder.ts'
import { fileTools, pacemakersCib } from './queries.ts'

export const wrappedTools: readonly string[] = [...toolNames, ...fileTools].sort()

/** Moves an installed program to `originalOf(file)`, and restores it. */
interface Diverter {
  readonly add: (file: string) => void
  readonly remove: (file: string) => void
}

/** The suffix is that of dpkg-divert. */
export function originalOf(file: string): string {
  return `${file}.distrib`
}

/**
 * After `muster tools install`, `crm_ticket` is a wrapper that cannot write a lease. Returns the socket of the wrapper's node, or
 * undefined if `command` is no wrapper or would pass calls on to Pacemaker's own program.
 */
export function nodeBehind(command: string): string | undefined {
  const file = realpathSync(command)
  if (process.env.CIB_file || !isWrapper(file)) return undefined
  const socket = /wrapper\.js' '((?:[^']|'\\'')*)' /.exec(readFileSync(file, 'utf8'))?.[1]?.replaceAll("'\\''", "'")
  return socket !== undefined && (existsSync(socket) || !existsSync(originalOf(file))) ? socket : undefined
}

/** Idempotent, even after an interrupted run. */
export function installWrappers(folder: string, socket: string, diverter: Diverter): void {
  for (const tool of wrappedTools) {
    const file = path.join(folder, tool)
    const original = quoted(originalOf(file))
    if (!isWrapper(file)) diverter.add(file)
    const code = [
      wrapperMark,
      '# Write these commands without the dashes: muster tools remove.',
      `case "$CIB_file$CIB_shadow" in '' | ${pacemakersCib}) ;; *) [ ! -x ${original} ] || exec ${original} "$@" ;; esac`,
      `exec ${commandOf('wrapper.js', socket, originalOf(file), tool)} "$@"`,
    ]
    writeScript(file, code.join('\n'), 0o755)
  }
}

export function removeWrappers(folder: string, diverter: Diverter): void {
  for (const file of wrappedTools.map(tool => path.join(folder, tool))) {
    if (isWrapper(file)) rmSync(file)
    // Otherwise a package has written a newer program over the wrapper.
    if (!existsSync(file)) diverter.remove(file)
  }
}

/** With this diverter, an upgrade of Pacemaker's package overwrites the wrappers. */
export const byRenaming: Diverter = {
  add: file => {
    if (existsSync(file)) renameSync(file, originalOf(file))
  },
  remove: file => {
    if (existsSync(originalOf(file))) renameSync(originalOf(file), file)
  },
}

/** With this diverter, an upgrade of Pacemaker's package replaces the originals and keeps the wrappers. */
export const byDpkg: Diverter = { add: file => divert('--add', file), remove: file => divert('--remove', file) }

function divert(action: string, file: string): void {
  const args = ['--quiet', '--local', '--rename', '--divert', originalOf(file), action, file]
  execFileSync('dpkg-divert', args, { stdio: ['ignore', 'ignore', 'pipe'] })
}
