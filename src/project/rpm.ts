import { readdirSync } from 'node:fs'
import path from 'node:path'
import {
  binariesIn,
  description,
  type Layout,
  type PackageOptions,
  packageName,
  packageScript,
  run,
  summary,
  withPackageFiles,
  write,
} from './package-files.ts'

const layout: Layout = { units: 'usr/lib/systemd/system', zshCompletions: 'usr/share/zsh/site-functions' }

/** The files are packed as they are, in a format that rpm 4.14 reads. */
const macros = {
  __os_install_post: '%{nil}',
  debug_package: '%{nil}',
  _build_id_links: 'none',
  _binary_payload: 'w6.gzdio',
  _binary_filedigest_algorithm: '8',
}

/** Builds the RPM, and returns its file. */
export function buildRpm({ folder, version, nodeLicence }: PackageOptions): string {
  // In the version of an RPM, a tilde marks a pre-release, and a hyphen is not allowed.
  const rpmVersion = version.replaceAll('-', '~')
  const name = `${packageName}-${rpmVersion}-1.${run('rpm', '--eval', '%{_target_cpu}')}.rpm`
  return withPackageFiles(layout, nodeLicence, (root, work) => {
    const spec = path.join(work, `${packageName}.spec`)
    write(spec, specText(rpmVersion, root))
    const settings = { ...macros, _topdir: work, _rpmdir: path.resolve(folder), _rpmfilename: name }
    const defines = Object.entries(settings).flatMap(([macro, value]) => ['--define', `${macro} ${value}`])
    run('rpmbuild', '-bb', '--quiet', ...defines, spec)
    return path.join(folder, name)
  })
}

function specText(version: string, root: string): string {
  return `Name: ${packageName}
Version: ${version}
Release: 1
Summary: ${summary}
License: Apache-2.0
AutoReqProv: no
${librariesOf(binariesIn(root))
  .map(one => `Requires: ${one}`)
  .join('\n')}
Requires: gawk, grep, systemd
Recommends: resource-agents, fence-agents-all

%description
${description}

%install
cp -alT '${root}' '%{buildroot}'

${scriptlets()}
%files
%defattr(-,root,root,-)
${ownedBelow(root, '/').join('\n')}
`
}

/** rpmbuild's own search would also require the interpreter of every script in the bundled modules. */
function librariesOf(binaries: readonly string[]): string[] {
  const found = run(run('rpm', '--eval', '%{_rpmconfigdir}/elfdeps'), '--requires', ...binaries)
  return [...new Set(found.split('\n'))].sort()
}

/**
 * Runs the scripts of the Debian package at the same steps. rpm's argument is the number of versions that will be installed. In an
 * upgrade, the old version's `%preun` comes after its files are replaced, so the new version's `%pre` stops the daemons. They start
 * again in `%posttrans`, when the old files are gone.
 */
function scriptlets(): string {
  const steps = [
    ['pre', '[ "$1" -gt 1 ] || exit 0\nset -- upgrade', 'prerm'],
    ['posttrans', 'if [ "$1" -gt 1 ]; then set -- configure earlier; else set -- configure; fi', 'postinst'],
    ['preun', '[ "$1" -eq 0 ] || exit 0\nset -- remove', 'prerm'],
    ['postun', '[ "$1" -eq 0 ] || exit 0\nset -- purge', 'postrm'],
  ] as const
  return steps
    .map(([step, head, script]) => `%${step}\n${head}\n${packageScript(script).replaceAll('%', '%%')}`)
    .join('\n')
}

/** The package owns the files and folders that are named after it. The folders around them belong to the system. */
function ownedBelow(root: string, folder: string): string[] {
  return readdirSync(path.join(root, folder), { withFileTypes: true }).flatMap(entry => {
    const name = path.join(folder, entry.name)
    return entry.isDirectory() && !entry.name.includes('muster') ? ownedBelow(root, name) : name
  })
}
