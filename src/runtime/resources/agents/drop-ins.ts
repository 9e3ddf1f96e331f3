/* The drop-ins that a systemd unit has while the cluster runs it. */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { RunControl } from './program.ts'

export interface DropIn {
  readonly file: string
  readonly text: string
}

export interface DropIns {
  /** At a shutdown, systemd leaves the unit running until the node has stopped. Orders add up, so the file's name does not matter. */
  readonly order: DropIn
  /**
   * Only for services. A unit that systemd restarts hides its failures, and may come back after the cluster has started it elsewhere.
   * Drop-ins apply in the order of their names, whatever their folder, so this one must follow the `override.conf` of `systemctl edit`.
   */
  readonly noRestart?: DropIn
}

/** Undefined on machines that do not run systemd. */
export function dropInsOf(
  unit: string,
  ownUnits: readonly string[],
  unitFolder: string | undefined,
): DropIns | undefined {
  if (unitFolder === undefined || !existsSync(unitFolder)) return undefined
  const isService = !/\.(?:socket|(?:auto)?mount|timer|path|target|swap|slice|scope|device)$/.test(unit)
  const folder = path.join(unitFolder, isService ? `${unit.replace(/\.service$/, '')}.service.d` : `${unit}.d`)
  // Releases up to 0.7.0 have all settings in a file of this name, so a stop also removes theirs.
  const order = { file: path.join(folder, '50-muster.conf'), text: `[Unit]\nBefore=${ownUnits.join(' ')}\n` }
  const noRestart = {
    file: path.join(folder, 'zzz-muster.conf'),
    text: '[Service]\nRestart=no\nRestartForceExitStatus=\n',
  }
  return { order, ...(isService && { noRestart }) }
}

/** A failure is only a warning: a node that is not root may be allowed to start units, but not to override them. */
export function writeDropIns(dropIns: readonly DropIn[], { warn }: RunControl): void {
  try {
    for (const { file, text } of dropIns) {
      mkdirSync(path.dirname(file), { recursive: true })
      writeFileSync(file, text, { mode: 0o644 })
    }
  } catch (error) {
    warn?.(`cannot turn off restarts by systemd, or order the unit's stop: ${(error as Error).message}`)
  }
}

/** A failure is only a warning: a leftover drop-in must not fail the stop and get the node fenced. */
export function removeDropIns(dropIns: readonly DropIn[], { warn }: RunControl): void {
  for (const { file } of dropIns)
    try {
      rmSync(file, { force: true })
    } catch (error) {
      warn?.(`cannot remove the unit's drop-in: ${(error as Error).message}`)
    }
}
