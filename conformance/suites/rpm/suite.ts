import assert from 'node:assert/strict'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { buildDeb } from '../../../src/project/deb.ts'
import { buildRpm } from '../../../src/project/rpm.ts'
import { command } from '../../lab/command.ts'
import { missingForNamespaces } from '../../lab/namespaces.ts'
import { forTests } from '../../lab/packages.ts'
import { selectedOf } from '../selection.ts'
import { type SuiteResult, skipped } from '../suite.ts'

const suite = 'rpm'

/** The RPM in an empty root. Its scriptlets need systemd, so the suite `guests` tests them. */
export async function rpm(): Promise<SuiteResult> {
  const missing = missingForNamespaces('rpm', 'rpmbuild', 'dpkg-shlibdeps', 'unshare', 'chroot')
  if (missing !== undefined) return skipped(suite, missing)
  const scenarios = selectedOf([
    { name: 'same_files', run: sameFiles },
    { name: 'tour', run: tour },
  ])
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-rpm-'))
  const failures: { name: string; lines: string[] }[] = []
  try {
    const file = buildRpm(forTests(folder))
    for (const { name, run } of scenarios)
      await run(file, folder).catch((error: Error) => failures.push({ name, lines: error.message.split('\n') }))
  } finally {
    rmSync(folder, { recursive: true })
  }
  const played = scenarios.length
  return { suite, matched: played - failures.length, played, looks: played, failures, leftOut: [] }
}

async function sameFiles(file: string, folder: string): Promise<void> {
  const [debian, enterprise] = [path.join(folder, 'debian'), path.join(folder, 'enterprise')]
  await outputOf('dpkg-deb', '--extract', buildDeb(forTests(folder)), debian)
  await install(file, enterprise)
  const moved = (name: string): string =>
    name.replace(/^lib\/systemd/, 'usr/lib/systemd').replace('vendor-completions', 'site-functions')
  const [inDeb, inRpm] = [new Set(filesIn(debian).map(moved)), new Set(filesIn(enterprise))]
  const differences = [...inDeb.symmetricDifference(inRpm)].filter(name => !name.startsWith('var/lib/rpm/'))
  assert.deepEqual(differences, ['usr/share/doc/muster-ha/changelog.gz'])
}

/** Besides the package, the root gets only a shell and the libraries that the package requires, so a missing dependency fails. */
async function tour(file: string, folder: string): Promise<void> {
  const root = path.join(folder, 'empty')
  await install(file, root)
  const required = new Set((await outputOf('rpm', '--query', '--requires', '--package', file)).match(/^\S+\.so\.\d+/gm))
  const cache = await outputOf('ldconfig', '--print-cache')
  const libraries = [...cache.matchAll(/^\t(\S+) .* => (.*)$/gm)].filter(([, name = '']) => required.has(name))
  const needed = ['/bin/sh', ...libraries.map(([, , library = '']) => library)]
  const indirect = (await outputOf('ldd', ...needed)).match(/\/\S+(?= \(0x)/g) ?? []
  for (const one of new Set([...needed, ...indirect])) cpSync(one, path.join(root, one), { dereference: true })

  for (const one of ['dev', 'proc', 'run', 'tmp']) mkdirSync(path.join(root, one))
  const script = `ip link set lo up; mount -t proc proc "$0/proc"; mount -t tmpfs tmpfs "$0/dev"
    cp -a /dev/null /dev/urandom "$0/dev"; env -i PATH=/usr/bin:/bin "$(command -v chroot)" "$0" muster tour`
  const output = await outputOf('unshare', '--net', '--mount', '--pid', '--kill-child', 'sh', '-ec', script, root)
  assert.match(output, /✓ run .*✓ conform /s)
}

/** The root has no other package, and no shell for the scriptlets. */
async function install(file: string, root: string): Promise<void> {
  const rpm = ['rpm', '--root', root, '--dbpath', '/var/lib/rpm']
  await outputOf(...rpm, '--install', '--nodeps', '--noscripts', file)
  await outputOf(...rpm, '--verify', '--nodeps', 'muster-ha')
}

function filesIn(root: string): string[] {
  return readdirSync(root, { recursive: true, withFileTypes: true })
    .filter(one => !one.isDirectory())
    .map(one => path.relative(root, path.join(one.parentPath, one.name)))
}

async function outputOf(...words: readonly string[]): Promise<string> {
  const { ok, output } = await command(words, 600)
  assert.ok(ok, `${words.join(' ')}\n${output}`)
  return output
}
