import { execFileSync } from 'node:child_process'
import path from 'node:path'
import { changelogText } from './package-documents.ts'
import {
  binariesIn,
  description,
  documentFolder,
  type Layout,
  type PackageOptions,
  packageName,
  packageScript,
  run,
  summary,
  withPackageFiles,
  write,
} from './package-files.ts'

const layout: Layout = { units: 'lib/systemd/system', zshCompletions: 'usr/share/zsh/vendor-completions' }
/** The project has no address, so the default is in a reserved domain. */
const maintainer = `${process.env.DEBFULLNAME ?? 'Muster maintainers'} <${process.env.DEBEMAIL ?? 'maintainers@muster.invalid'}>`

/** Builds the Debian package, and returns its file. */
export function buildDeb({ folder, version, nodeLicence }: PackageOptions): string {
  const architecture = run('dpkg', '--print-architecture')
  return withPackageFiles(layout, nodeLicence, (root, work) => {
    const changelog = path.join(root, documentFolder, 'changelog')
    write(changelog, changelogText(version, maintainer, new Date()))
    run('gzip', '-9n', changelog)
    const fields = {
      Package: packageName,
      Version: version,
      Architecture: architecture,
      Maintainer: maintainer,
      'Installed-Size': Number.parseInt(run('du', '-sk', root), 10),
      Depends: `${librariesOf(binariesIn(root), work)}, systemd`,
      Recommends: 'resource-agents, fence-agents',
      Section: 'admin',
      Priority: 'optional',
      Description: `${summary}\n${description}`.replaceAll('\n', '\n '),
    }
    const control = Object.entries(fields).map(([name, value]) => `${name}: ${value}\n`)
    write(path.join(root, 'DEBIAN/control'), control.join(''))
    for (const script of ['postinst', 'prerm', 'postrm'] as const)
      write(path.join(root, 'DEBIAN', script), packageScript(script), 0o755)
    run('chmod', '755', path.join(root, 'DEBIAN'))
    const file = path.join(folder, `${packageName}_${version}_${architecture}.deb`)
    run('dpkg-deb', '--root-owner-group', '-Zgzip', '-z6', '--build', root, file)
    return file
  })
}

/** The packages with the libraries that the binaries need, in the syntax of `Depends`. */
function librariesOf(binaries: readonly string[], work: string): string {
  // dpkg-shlibdeps runs only in a source package.
  write(path.join(work, 'debian/control'), `Source: ${packageName}\n`)
  const output = execFileSync('dpkg-shlibdeps', ['-O', ...binaries], { cwd: work, encoding: 'utf8', stdio: 'pipe' })
  return output.trim().replace('shlibs:Depends=', '')
}
