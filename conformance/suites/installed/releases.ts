import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { protocolVersion } from '../../../gen/cluster/versions.ts'
import { memoised } from '../../../src/policy/lookup.ts'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { command } from '../../lab/command.ts'
import { muster } from '../../lab/hosts/muster.ts'
import type { Stack } from '../../lab/hosts/stack.ts'
import { forTests } from '../../lab/packages.ts'

const build = `[ ! -e dist/src/cli/main.js ] || exit 0
  git -C "$1" archive "$2" | tar -x
  NODE_EXTRA_CA_CERTS=\${MUSTER_EXTRA_CA_CERTS:-\${NODE_EXTRA_CA_CERTS:-}} npm ci --prefer-offline --ignore-scripts --no-audit
  nice npm run build`

/** The folder of an earlier commit of this repository, built with its own dependencies. MUSTER_RELEASES names a folder that keeps the builds. */
export const builtRelease: (commit: string) => Promise<string> = memoised(async (commit: string) => {
  const folder = path.join(process.env.MUSTER_RELEASES ?? temporaryFolder(), commit)
  await runIn(folder, build, commit)
  return folder
})

/** The commit of the release before this one, the only one with which daemons of this checkout can work together. */
export const previousCommit = 'c7cd0eb30'

/** Builds the Debian package of the previous release, and returns its file. */
export async function previousPackage(): Promise<string> {
  const release = await builtRelease(previousCommit)
  await runIn(release, 'MUSTER_NODE_LICENSE=$2 npm run deb', forTests(temporaryFolder()).nodeLicence as string)
  return globSync(path.join(release, 'dist/*.deb'))[0] as string
}

/** The builds of 0.1.0, whose state folders the suites open after an upgrade of all daemons at once. */
export const firstCommits: readonly string[] = ['ffd3991', 'da85fb7', 'dc21f0e0']

/** A build of 0.1.0, which has a command of its own for replacing the CIB. `trace` is as for `muster`. */
export async function firstRelease(commit: string, trace?: string): Promise<Stack> {
  const folder = await builtRelease(commit)
  const resources = [process.execPath, `${folder}/dist/src/cli/main.js`, 'resources', '--state', '/var/lib/muster']
  return { ...muster(commit, folder, trace), replace: (host, cib) => host.run(...resources, '--replace', cib) }
}

/** What a node of `builtSuccessor` logs when it receives the new message, before the sender's id. */
export const greeting = 'greeting from node'

/** The changes by which a later release adds a message to the controllers' protocol: a file, a text in it, and its replacement. */
const newMessage: readonly (readonly [string, string, string])[] = [
  [
    'spec/cluster/versions.mu',
    `protocolVersion: int = ${protocolVersion}`,
    `protocolVersion: int = ${protocolVersion + 1}`,
  ],
  ['spec/cluster/messages.mu', '  | HasDigest', '  | Greeting\n$&'],
  [
    'spec/cluster/replication.mu',
    '        let admitted = admitMembers()',
    `        if protocol > ${protocolVersion} { emit Announce(msg: Greeting) }\n$&`,
  ],
  [
    'src/runtime/resources/nodes/versions.ts',
    'handlerFor: kind => (',
    `$&kind === 'Announced' ? ({ word, from }: any) => word.kind === 'Greeting' && log('version', '${greeting} ' + from) : `,
  ],
]

/** The folder of this checkout as a later release would be, with one more message in the next version of the protocol. */
export async function builtSuccessor(): Promise<string> {
  const folder = temporaryFolder()
  await runIn(
    folder,
    'cp -a "$1"/{dist,gen,spec,src,conformance,package.json,tsconfig.json} .; ln -s "$1/node_modules" .',
  )
  for (const [file, text, replacement] of newMessage) {
    const before = readFileSync(path.join(folder, file), 'utf8')
    if (!before.includes(text)) throw new Error(`${file} no longer has the text ${text}`)
    writeFileSync(path.join(folder, file), before.replace(text, replacement))
  }
  await runIn(folder, 'nice npm run gen; nice npm run build')
  return folder
}

/** Runs a script with this checkout as `$1`. */
async function runIn(folder: string, script: string, ...more: readonly string[]): Promise<void> {
  mkdirSync(folder, { recursive: true })
  const words = ['env', '-C', folder, 'bash', '-eo', 'pipefail', '-c', script, 'bash', packageRoot(), ...more]
  const { ok, output } = await command(words, 900)
  if (!ok) throw new Error(`the build in ${folder} has failed: ${output}`)
}

function temporaryFolder(): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-release-'))
  process.once('exit', () => rmSync(folder, { recursive: true }))
  return folder
}
