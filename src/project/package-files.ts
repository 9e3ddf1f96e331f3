/* The files of the Debian package and of the RPM. */
import { execFileSync } from 'node:child_process'
import {
  chmodSync,
  closeSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { packageRoot } from '../spec-loader/project.ts'
import { packed } from './pack.ts'
import { copyrightText } from './package-documents.ts'

export interface PackageOptions {
  /** Where the package is written. */
  readonly folder: string
  readonly version: string
  /** The file with the licence of the Node.js that runs this. */
  readonly nodeLicence: string
}

/** The folders in which distributions differ. */
export interface Layout {
  readonly units: string
  readonly zshCompletions: string
}

export const packageName = 'muster-ha'
export const documentFolder = `usr/share/doc/${packageName}`
export const summary = 'high-availability cluster node'
export const description = `Membership, quorum, resources and fencing in one daemon, which reads
corosync.conf and Pacemaker's CIB. It includes Node.js ${process.versions.node}.`
const home = `usr/lib/${packageName}`

/**
 * Installs this checkout, its dependencies and the Node.js that runs this into `root`, for `build` to pack. `root` is inside the
 * temporary folder `work`.
 */
export function withPackageFiles<T>(layout: Layout, nodeLicence: string, build: (root: string, work: string) => T): T {
  if (Object.entries(process.config.variables).some(([name, on]) => name.startsWith('node_shared') && on === true))
    throw new Error('this Node.js needs shared libraries of its distribution: use a build from nodejs.org')
  const licence = readFileSync(nodeLicence, 'utf8')
  const work = mkdtempSync(path.join(tmpdir(), 'muster-package-'))
  const root = path.join(work, 'root')
  try {
    addProgram(path.join(root, home))
    addSystemFiles(root, layout)
    addHelp(root, layout)
    addDocuments(root, licence)
    run('chmod', '-R', 'u+w,go-w,a+rX', root)
    return build(root, work)
  } finally {
    rmSync(work, { recursive: true })
  }
}

/** The programs and libraries below a folder. The libraries that they need are the package's dependencies. */
export function binariesIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(one => one.isFile())
    .map(one => path.join(one.parentPath, one.name))
    .filter(isElf)
}

function isElf(file: string): boolean {
  const [descriptor, magic] = [openSync(file, 'r'), Buffer.alloc(4)]
  try {
    readSync(descriptor, magic)
    return magic.toString('latin1') === '\x7fELF'
  } finally {
    closeSync(descriptor)
  }
}

/** The script that runs at this step of an installation, an upgrade or a removal. It takes dpkg's arguments. */
export function packageScript(name: 'postinst' | 'prerm' | 'postrm'): string {
  return source(`package-scripts/${name}`)
}

function source(name: string): string {
  return readFileSync(path.join(packageRoot(), 'src/install', name), 'utf8')
}

function addProgram(to: string): void {
  mkdirSync(to, { recursive: true })
  execFileSync('tar', ['-xz', '--strip-components=1', '-C', to], { input: packed() })
  for (const module of bundledModules())
    cpSync(path.join(packageRoot(), module), path.join(to, module), {
      recursive: true,
      dereference: true,
      filter: isNeeded,
    })
  cpSync(process.execPath, path.join(to, 'node'))
  // Without koffi, a node has neither real-time priority nor corosync's client libraries.
  execFileSync(process.execPath, ['-e', "require('koffi')"], { cwd: to, stdio: 'pipe' })
}

/** The distributions have glibc, hidden files are the settings of a module's authors, and `.bare` files are for another runtime. */
function isNeeded(file: string): boolean {
  return !/^(?:\.|musl_)|\.bare$/.test(path.basename(file))
}

function bundledModules(): string[] {
  const lock = JSON.parse(readFileSync(path.join(packageRoot(), 'package-lock.json'), 'utf8'))
  // The binaries of other platforms are listed, and not installed.
  return Object.entries<{ readonly dev?: true }>(lock.packages).flatMap(([module, { dev }]) =>
    module !== '' && !dev && existsSync(path.join(packageRoot(), module)) ? module : [],
  )
}

function addSystemFiles(root: string, layout: Layout): void {
  write(path.join(root, 'usr/bin/muster'), `#!/bin/sh\nexec /${home}/node /${home}/dist/src/cli/main.js "$@"\n`, 0o755)
  const [units, timer] = [path.join(root, layout.units), 'muster-recheck.timer']
  for (const unit of [
    'muster.service',
    'muster-qdevice.service',
    'muster-ticket.service',
    'muster-satellite.service',
    'muster-recheck.service',
    timer,
  ])
    write(path.join(units, unit), source(unit))
  mkdirSync(path.join(units, 'timers.target.wants'))
  symlinkSync(`../${timer}`, path.join(units, 'timers.target.wants', timer))
  mkdirSync(path.join(root, 'etc/muster'), { recursive: true })
}

/** Adds manual pages and completion. The manual's examples are written for a checkout, so they lose their `npx`. */
function addHelp(root: string, layout: Layout): void {
  const manual = `${home}/src/docs`
  const muster = (...words: readonly string[]): string =>
    run(process.execPath, path.join(root, home, 'dist/src/cli/main.js'), ...words)
  muster('manual-pages', path.join(root, 'usr/share/man/man1'), `/${manual}`)
  run('gzip', '-9nr', path.join(root, 'usr/share/man'))
  write(path.join(root, 'usr/share/bash-completion/completions/muster'), `${muster('completion', 'bash')}\n`)
  write(path.join(root, layout.zshCompletions, '_muster'), `${muster('completion', 'zsh')}\n`)
  const pages = readdirSync(path.join(root, manual), { recursive: true, encoding: 'utf8' }).filter(one =>
    one.endsWith('.md'),
  )
  for (const file of [path.join(root, home, 'README.md'), ...pages.map(one => path.join(root, manual, one))])
    write(file, readFileSync(file, 'utf8').replaceAll('npx muster ', 'muster '))
}

function addDocuments(root: string, nodeLicence: string): void {
  const [folder, installed] = [path.join(root, documentFolder), path.join(root, home)]
  const modules = bundledModules().map(one => path.join(installed, one))
  write(path.join(installed, 'LICENSE-nodejs'), nodeLicence)
  write(path.join(folder, 'copyright'), copyrightText(`/${home}`, modules))
  write(path.join(folder, 'NEWS'), readFileSync(path.join(installed, 'src/docs/changelog.md'), 'utf8'))
  run('gzip', '-9n', path.join(folder, 'NEWS'))
}

export function write(file: string, text: string, mode = 0o644): void {
  mkdirSync(path.dirname(file), { recursive: true })
  writeFileSync(file, text)
  chmodSync(file, mode)
}

export function run(program: string, ...args: readonly string[]): string {
  return execFileSync(program, args, { encoding: 'utf8', stdio: 'pipe' }).trim()
}
