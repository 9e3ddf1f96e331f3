import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { type ConfSection, longestFile, parseConf } from '../../../formats/conf-tree.ts'
import { report } from '../../../formats/report.ts'
import type { Store } from './store.ts'
import { type Entries, sameValue, u8, type Value } from './values.ts'

const admitted = u8(1)

/** corosync.conf(5), "uidgid". As in corosync, only the effective group counts, not the supplementary ones. */
export function admits(store: Pick<Store, 'get'>, uid: number, gid: number): boolean {
  const keys = [`uid.${uid}`, `gid.${gid}`].flatMap(id => [`uidgid.${id}`, `uidgid.config.${id}`])
  return uid === 0 || gid === 0 || keys.some(key => sameValue(store.get(key), admitted))
}

/**
 * Reads `uidgid.config.*` from the `uidgid` sections of a corosync.conf and of the files in `uidgid.d` beside it. An invalid entry or
 * file grants no access, and is reported.
 */
export function accessKeys(file: string, root: ConfSection, warn: (text: string) => void): Entries {
  const keys = new Map<string, Value>()
  for (const [from, { sections }] of [
    [file, root] as const,
    ...dropIns(path.join(path.dirname(file), 'uidgid.d'), warn),
  ])
    for (const { name, value, valueSpan } of sections.flatMap(one => (one.name === 'uidgid' ? one.keys : []))) {
      const position = `${from}:${valueSpan.line}:${valueSpan.column}`
      const id = name === 'uid' || name === 'gid' ? idOf(name, value) : undefined
      if (id !== undefined) keys.set(`uidgid.config.${name}.${id}`, admitted)
      else if (name !== 'uid' && name !== 'gid') warn(`${position}: uidgid takes only uid and gid; ${name} is ignored`)
      else warn(`${position}: there is no ${name === 'uid' ? 'user' : 'group'} ${JSON.stringify(value)}; it is ignored`)
    }
  return keys
}

function dropIns(folder: string, warn: (text: string) => void): (readonly [file: string, root: ConfSection])[] {
  const attempt = <T>(file: string, read: () => T[]): T[] => {
    try {
      return read()
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException
      if (code !== 'ENOENT') warn(`${file} is ignored: ${message}`)
      return []
    }
  }
  const files = attempt(folder, () => readdirSync(folder).sort()).map(name => path.join(folder, name))
  return files.flatMap(file =>
    attempt(file, () => (statSync(file).isFile() ? [[file, readDropIn(file)] as const] : [])),
  )
}

function readDropIn(file: string): ConfSection {
  if (statSync(file).size > longestFile) throw new Error('it is too large for a configuration')
  const found = report(file)
  const root = parseConf(readFileSync(file, 'utf8'), found)
  const [first] = found.all()
  if (first) throw new Error(`line ${first.span.line}, column ${first.span.column}: ${first.message}`)
  return root
}

/** Resolves a name through NSS, not just /etc/passwd. The call blocks the ring, so it has a short timeout. */
function idOf(kind: 'uid' | 'gid', name: string): number | undefined {
  if (/^\d+$/.test(name)) return Number(name) < 2 ** 32 ? Number(name) : undefined
  const database = kind === 'uid' ? 'passwd' : 'group'
  const { stdout } = spawnSync('getent', [database, '--', name], { encoding: 'utf8', timeout: 1000 })
  const [, id] = /^[^:\n]*:[^:\n]*:(\d+):/.exec(stdout ?? '') ?? []
  return id === undefined ? undefined : Number(id)
}
