import { existsSync } from 'node:fs'
import path from 'node:path'

/** The Debian release of a lab's hosts. 12 stands for this machine's own programs, and 13 for the root that `debian13` builds. */
export type Release = 12 | 13

export const debian13Root: string = path.resolve(process.env.DEBIAN13_DIR ?? '/var/tmp/muster-debian13')

export const chosenRelease: Release = process.env.MUSTER_DEBIAN === '13' ? 13 : 12

/** Why hosts of this release cannot be made, if they cannot. */
export function obstacleToRelease(release: Release): string | undefined {
  if (release === 12 || existsSync(path.join(debian13Root, 'etc/lab-root'))) return undefined
  return `${debian13Root} is missing: build it with conformance/lab/hosts/debian13`
}

/** The command line that runs a program of the chosen release on files, outside any host. With 13, that needs root. */
export function inRelease(...words: readonly string[]): readonly string[] {
  return chosenRelease === 13 ? onDebian13(...words) : words
}

export function onDebian13(...words: readonly string[]): readonly string[] {
  const script = 'mount --bind -o ro "$0/usr" /usr; mount --bind -o ro "$0/etc" /etc; exec "$@"'
  return ['unshare', '-mn', 'sh', '-ec', script, debian13Root, ...words]
}
