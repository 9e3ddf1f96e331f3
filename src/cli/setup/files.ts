import * as fs from 'node:fs'
import path from 'node:path'

/** The files of an installed node, from the root folder. */
export const installedFiles = {
  conf: 'etc/corosync/corosync.conf',
  key: 'etc/corosync/authkey',
  cib: 'etc/muster/cib.xml',
} as const

export function filesBelow(root: string): Record<keyof typeof installedFiles, string> {
  const { conf, key, cib } = installedFiles
  return { conf: path.join(root, conf), key: path.join(root, key), cib: path.join(root, cib) }
}

/** The key of the satellites, with which none of them can join the ring. */
export const satelliteKeyFile = 'etc/muster/satellite.key'

export interface Draft {
  readonly file: string
  readonly content: Uint8Array
  /** For a new file. One that is edited keeps its mode and owner. */
  readonly mode?: number
}

/** A dangling link counts too. */
export function exists(file: string): boolean {
  return fs.lstatSync(file, { throwIfNoEntry: false }) !== undefined
}

/**
 * Writes all drafts beside their files before it renames any, so that a full disk or a missing permission changes nothing. A file that
 * is replaced is kept under a numbered name, as by `cp --backup=numbered`. Returns a line for each file.
 */
export function writeAll(drafts: readonly Draft[]): string[] {
  const staged: { readonly target: string; readonly temporary: string }[] = []
  try {
    for (const draft of drafts) {
      const target = draft.mode === undefined ? fs.realpathSync(draft.file) : draft.file
      fs.mkdirSync(path.dirname(target), { recursive: true, mode: 0o755 })
      const temporary = `${target}.${process.pid}.new`
      const descriptor = fs.openSync(temporary, 'wx', 0o600)
      staged.push({ target, temporary })
      fill(descriptor, draft)
    }
    return staged.map(({ target, temporary }) => {
      const backup = exists(target) ? backUp(target) : undefined
      fs.renameSync(temporary, target)
      return `wrote ${target}${backup === undefined ? '' : `; the previous file is ${path.basename(backup)}`}`
    })
  } finally {
    for (const { temporary } of staged) fs.rmSync(temporary, { force: true })
  }
}

function fill(descriptor: number, { file, content, mode }: Draft): void {
  try {
    fs.writeFileSync(descriptor, content)
    if (mode === undefined) {
      const old = fs.statSync(file)
      fs.fchownSync(descriptor, old.uid, old.gid)
      fs.fchmodSync(descriptor, old.mode & 0o777)
    } else fs.fchmodSync(descriptor, mode)
    fs.fsyncSync(descriptor)
  } finally {
    fs.closeSync(descriptor)
  }
}

function backUp(file: string): string {
  let number = 1
  while (exists(`${file}.~${number}~`)) number++
  fs.linkSync(file, `${file}.~${number}~`)
  return `${file}.~${number}~`
}

/** The units of corosync and Pacemaker that start at the next boot. A masked unit is a link to /dev/null. */
export function enabledRivals(root: string): string[] {
  const units = path.join(root, 'etc/systemd/system')
  const isMasked = (unit: string): boolean =>
    fs.statSync(path.join(units, unit), { throwIfNoEntry: false })?.isCharacterDevice() === true
  return ['corosync.service', 'pacemaker.service'].filter(
    unit => exists(path.join(units, 'multi-user.target.wants', unit)) && !isMasked(unit),
  )
}
