/*
 * The archive of `muster report`. Its top folder has the manifest, and a folder for each machine with its logs and configuration. In that,
 * each state folder has its status, its `traces` and its `recheck`.
 */
import { decompressedHeadOf, readText, statsOf } from './files.ts'

export const reportTop = 'muster-report'
export const manifestName = 'muster-report.json'

export interface Collected {
  readonly name: string
  /** Identifies a machine that is reached under two names. */
  readonly machine: string
  /** What could not be collected there. */
  readonly problems: readonly string[]
}

export interface Unreached {
  readonly name: string
  readonly why: string
}

export interface Manifest {
  readonly nodes: readonly Collected[]
  readonly unreached: readonly Unreached[]
}

/** The name of the first member decides, so that other support archives are not read twice. */
export function isMusterReport(file: string): boolean {
  if (!statsOf(file)?.isFile()) return false
  const head = Buffer.from(decompressedHeadOf(file, 4_096)).toString('latin1')
  return head.replace(/^\.\//, '').startsWith(`${reportTop}/`)
}

/** Returns undefined if the file is missing or is no manifest. */
export function readManifest(file: string): Manifest | undefined {
  try {
    const { nodes, unreached }: Manifest = JSON.parse(readText(file, 2 ** 23))
    return {
      nodes: nodes.map(one => ({
        name: shortLine(one.name),
        machine: shortLine(one.machine),
        problems: one.problems.slice(0, 50).map(shortLine),
      })),
      unreached: unreached.map(one => ({ name: shortLine(one.name), why: shortLine(one.why) })),
    }
  } catch {
    return undefined
  }
}

export function omissionsOf({ nodes, unreached }: Manifest): string[] {
  return [
    ...nodes.flatMap(({ name, problems }) => problems.map(one => `on ${name}, ${one}`)),
    ...unreached.map(({ name, why }) => `${name} was not reached: ${why}`),
  ]
}

/** The text of another machine must not steer a terminal. */
export function shortLine(text: string): string {
  return text
    .replace(/\p{Cc}+/gu, ' ')
    .trim()
    .slice(0, 400)
}
