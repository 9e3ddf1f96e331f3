import { accessSync, constants, lstatSync, readFileSync, renameSync } from 'node:fs'
import path from 'node:path'
import { makeTrustedFolder, writeNewFile } from '../../../os/trust.ts'
import { localToolNames, toolNames, versionText } from '../../protocol/tool-requests.ts'

/** Writes a script for each of Pacemaker's tools that forwards the call to the node at `socket`. Throws if agents could not run them. */
export function writeTools(folder: string, socket: string): void {
  const command = commandOf('client.cjs', socket)
  makeTrustedFolder(folder, 0o700)
  for (const name of toolNames) writeScript(path.join(folder, name), `exec ${command} ${name} "$@"`)
  const local = commandOf('local-client.js', socket)
  for (const name of localToolNames) writeScript(path.join(folder, name), `exec ${local} ${name} "$@"`)
  // Without a version of pacemakerd, ocf_local_nodename takes the host name for the node name.
  writeScript(
    path.join(folder, 'pacemakerd'),
    `case "$*" in '-$' | --version) echo ${quoted(versionText)} ;; *) echo 'pacemakerd: only --version is supported' >&2; exit 64 ;; esac`,
  )
  if (/[\s:'"$`\\;&|<>()*?]/.test(folder)) throw new Error(`${folder} has characters that agents do not quote`)
}

/** The quoted shell command that starts a program of `pacemaker-tools`. */
export function commandOf(
  program: 'client.cjs' | 'local-client.js' | 'wrapper.js',
  ...args: readonly string[]
): string {
  const file = path.join(import.meta.dirname, '../../pacemaker-tools', program)
  return [process.execPath, file, ...args].map(quoted).join(' ')
}

/** Replaces the script atomically, since an agent from before a restart may be running the old one. */
export function writeScript(file: string, code: string, mode = 0o700): void {
  writeNewFile(`${file}.new`, `#!/bin/sh\n${code}\n`, mode)
  renameSync(`${file}.new`, file)
  // Fails on a file system that is mounted with noexec.
  accessSync(file, constants.X_OK)
}

/** Installed wrappers of every release are known by this line, so it stays as it is, although it spells the commands as options. */
export const wrapperMark = '# Written by muster tools --install. muster tools --remove restores the original.'

export function isWrapper(file: string): boolean {
  const found = lstatSync(file, { throwIfNoEntry: false })
  return found?.isFile() === true && found.size < 65_536 && readFileSync(file, 'latin1').includes(`\n${wrapperMark}\n`)
}

export function quoted(word: string): string {
  return `'${word.replaceAll("'", "'\\''")}'`
}
