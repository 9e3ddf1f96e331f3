/* The script `prepare` of the package. Node runs it from source, before anything is built or installed. */

import { execFileSync } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs'
import path from 'node:path'

const root = realpathSync(path.join(import.meta.dirname, '..', '..'))
const { npm_config_global_prefix: prefix = '', _PACOTE_NO_PREPARE_: preparedClones } = process.env
const installed = path.join(prefix, 'lib', 'node_modules', 'muster-ha')

function npm(folder: string, ...args: readonly string[]): void {
  execFileSync('npm', [...args, '--global=false', '--location=project'], { cwd: folder, stdio: 'inherit' })
}

function installLocked(folder: string, ...options: readonly string[]): void {
  npm(folder, 'ci', ...options, '--ignore-scripts', '--no-audit', '--no-fund')
}

/**
 * To prepare the clone of a git URL, npm runs a second `npm install` in it, which inherits `--global`. That one installs no
 * dependencies, and replaces the package's folder by a link to the clone, which npm later deletes.
 */
function isLinkedByMistake(): boolean {
  return preparedClones !== undefined && existsSync(installed) && realpathSync(installed) === root
}

/** The first npm has already unpacked the dependencies into the lost folder. It will still unpack the package itself. */
function restoreFolder(): void {
  unlinkSync(installed)
  mkdirSync(installed)
  for (const file of ['package.json', 'package-lock.json'])
    copyFileSync(path.join(root, file), path.join(installed, file))
  // An inherited `--include=dev` would override `--omit`.
  installLocked(installed, '--omit=dev', '--include=optional')
}

if (isLinkedByMistake()) {
  // The first npm runs this script again before it packs the clone.
  restoreFolder()
} else {
  if (!existsSync(path.join(root, 'node_modules', 'typescript'))) installLocked(root, '--include=dev')
  npm(root, 'run', 'build')
}
