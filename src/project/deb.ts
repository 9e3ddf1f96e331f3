import { execFileSync } from 'node:child_process'
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { packageRoot } from '../spec-loader/project.ts'
import { changelogText, copyrightText } from './deb-documents.ts'
import { manifest, packed } from './pack.ts'

const home = 'usr/lib/muster-ha'
/** The project has no address, so the default is in a reserved domain. */
const maintainer = `${process.env.DEBFULLNAME ?? 'Muster maintainers'} <${process.env.DEBEMAIL ?? 'maintainers@muster.invalid'}>`

/** Builds a Debian package of this checkout, with its dependencies and the Node.js that runs this. Returns the file. */
export function buildDeb(folder: string, version: string = manifest().version): string {
  if (Object.entries(process.config.variables).some(([name, on]) => name.startsWith('node_shared') && on === true))
    throw new Error('this Node.js needs shared libraries of its distribution: use a build from nodejs.org')
  const architecture = run('dpkg', '--print-architecture')
  const root = mkdtempSync(path.join(tmpdir(), 'muster-deb-'))
  try {
    addProgram(path.join(root, home))
    addSystemFiles(root)
    addHelp(root)
    addDocuments(root, version)
    const kilobytes = Number.parseInt(run('du', '-sk', root), 10)
    write(path.join(root, 'DEBIAN/control'), control(version, architecture, kilobytes))
    run('chmod', '-R', 'u+w,go-w,a+rX', root)
    const file = path.join(folder, `muster-ha_${version}_${architecture}.deb`)
    run('dpkg-deb', '--root-owner-group', '-Zgzip', '-z6', '--build', root, file)
    return file
  } finally {
    rmSync(root, { recursive: true })
  }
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

/** Debian has glibc, and a module's hidden files are the settings of its authors' tools. */
function isNeeded(file: string): boolean {
  return !/^(?:\.|musl_)/.test(path.basename(file))
}

function bundledModules(): string[] {
  const lock = JSON.parse(readFileSync(path.join(packageRoot(), 'package-lock.json'), 'utf8'))
  // The binaries of other platforms are listed, and not installed.
  return Object.entries<{ readonly dev?: true }>(lock.packages).flatMap(([module, { dev }]) =>
    module !== '' && !dev && existsSync(path.join(packageRoot(), module)) ? module : [],
  )
}

function addSystemFiles(root: string): void {
  const source = (name: string): string => readFileSync(path.join(packageRoot(), 'src/install', name), 'utf8')
  write(path.join(root, 'usr/bin/muster'), `#!/bin/sh\nexec /${home}/node /${home}/dist/src/cli/main.js "$@"\n`, 0o755)
  const [units, timer] = [path.join(root, 'lib/systemd/system'), 'muster-recheck.timer']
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
  for (const script of ['postinst', 'prerm', 'postrm'])
    write(path.join(root, 'DEBIAN', script), source(`debian/${script}`), 0o755)
  mkdirSync(path.join(root, 'etc/muster'), { recursive: true })
}

/** Adds manual pages and completion. The manual's examples are written for a checkout, so they lose their `npx`. */
function addHelp(root: string): void {
  const manual = `${home}/src/docs`
  const muster = (...words: readonly string[]): string =>
    run(process.execPath, path.join(root, home, 'dist/src/cli/main.js'), ...words)
  muster('manual-pages', path.join(root, 'usr/share/man/man1'), `/${manual}`)
  run('gzip', '-9nr', path.join(root, 'usr/share/man'))
  write(path.join(root, 'usr/share/bash-completion/completions/muster'), `${muster('completion', 'bash')}\n`)
  write(path.join(root, 'usr/share/zsh/vendor-completions/_muster'), `${muster('completion', 'zsh')}\n`)
  const pages = readdirSync(path.join(root, manual), { recursive: true, encoding: 'utf8' }).filter(one =>
    one.endsWith('.md'),
  )
  for (const file of [path.join(root, home, 'README.md'), ...pages.map(one => path.join(root, manual, one))])
    write(file, readFileSync(file, 'utf8').replaceAll('npx muster ', 'muster '))
}

function addDocuments(root: string, version: string): void {
  const [folder, installed] = [path.join(root, 'usr/share/doc/muster-ha'), path.join(root, home)]
  const modules = bundledModules().map(one => path.join(installed, one))
  write(path.join(installed, 'LICENSE-nodejs'), readFileSync(licenceOfNode(), 'utf8'))
  write(path.join(folder, 'copyright'), copyrightText(`/${home}`, modules))
  write(path.join(folder, 'changelog'), changelogText(version, maintainer, new Date()))
  write(path.join(folder, 'NEWS'), readFileSync(path.join(installed, 'src/docs/changelog.md'), 'utf8'))
  run('gzip', '-9n', path.join(folder, 'changelog'), path.join(folder, 'NEWS'))
}

function licenceOfNode(): string {
  const places = ['../../LICENSE', '../../share/doc/nodejs/copyright', '../../share/doc/node/LICENSE']
  const found = places.map(one => path.join(process.execPath, one)).find(existsSync)
  if (found === undefined) throw new Error(`the licence of ${process.execPath} is not installed with it`)
  return found
}

function control(version: string, architecture: string, kilobytes: number): string {
  return `Package: muster-ha
Version: ${version}
Architecture: ${architecture}
Maintainer: ${maintainer}
Installed-Size: ${kilobytes}
Depends: libc6 (>= 2.28), libgcc-s1, libstdc++6, systemd
Recommends: resource-agents, fence-agents
Section: admin
Priority: optional
Description: high-availability cluster node
 Membership, quorum, resources and fencing in one daemon, which reads
 corosync.conf and Pacemaker's CIB. It includes Node.js ${process.versions.node}.
`
}

function write(file: string, text: string, mode = 0o644): void {
  mkdirSync(path.dirname(file), { recursive: true })
  writeFileSync(file, text)
  chmodSync(file, mode)
}

function run(program: string, ...args: readonly string[]): string {
  return execFileSync(program, args, { encoding: 'utf8', stdio: 'pipe' }).trim()
}
