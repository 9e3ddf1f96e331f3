// Replaces pacemaker.service by a unit that only reports whether Muster runs.

import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../spec-loader/project.ts'
import { byRenaming } from './installation.ts'

export const standInUnit = '/etc/systemd/system/pacemaker.service'
const dropIn = '/etc/systemd/system/muster.service.d/pacemaker-stand-in.conf'
/** A mask, and the settings of the real unit. They could start sbd, which resets a node that lacks corosync. */
const displaced: readonly string[] = ['', '.d', '.requires', '.wants'].map(suffix => standInUnit + suffix)

export function hasStandIn(): boolean {
  return existsSync(standInUnit) && readFileSync(standInUnit, 'utf8').startsWith('# Written by muster tools')
}

/** Returns whether the unit has become active. */
export function installStandIn(): boolean {
  const text = readFileSync(path.join(packageRoot(), 'src/install/pacemaker-stand-in.service'))
  mkdirSync(path.dirname(dropIn), { recursive: true })
  if (!hasStandIn()) for (const file of displaced) byRenaming.add(file)
  writeFileSync(standInUnit, text)
  writeFileSync(dropIn, '[Unit]\nWants=pacemaker.service\n')
  return systemctl('daemon-reload') && systemctl('start', 'pacemaker.service')
}

export function removeStandIn(): void {
  // This goes first, or Muster's next start could start the real Pacemaker.
  rmSync(dropIn, { force: true })
  if (!hasStandIn()) return
  rmSync(standInUnit)
  for (const file of displaced) byRenaming.remove(file)
  if (systemctl('daemon-reload')) systemctl('stop', 'pacemaker.service')
}

function systemctl(...args: readonly string[]): boolean {
  return spawnSync('systemctl', args, { stdio: 'ignore' }).status === 0
}
