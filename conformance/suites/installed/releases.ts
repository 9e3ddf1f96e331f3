import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { memoised } from '../../../src/policy/lookup.ts'
import { packageRoot } from '../../../src/specs/load.ts'
import { command } from '../../lab/command.ts'
import { muster } from '../../lab/hosts/muster.ts'
import type { Stack } from '../../lab/hosts/stack.ts'

const build = `cd "$1"
  [ ! -e dist/src/cli/main.js ] || exit 0
  git -C "$2" archive "$3" | tar -x
  ln -s "$2/node_modules" .
  nice npm run build`

/** An earlier commit of this repository, built with today's dependencies. MUSTER_RELEASES names a folder that keeps the builds. */
export const release: (commit: string) => Promise<Stack> = memoised(async (commit: string) => {
  const folder = path.join(process.env.MUSTER_RELEASES ?? temporaryFolder(), commit)
  const script = `mkdir -p "$1"; ${build}`
  const { ok, output } = await command(
    ['bash', '-eo', 'pipefail', '-c', script, 'bash', folder, packageRoot(), commit],
    900,
  )
  if (!ok) throw new Error(`${commit} cannot be built from this repository's history: ${output}`)
  // `muster conform` checks a run by the specs of one release.
  return muster(commit, folder, `${commit}.jsonl`)
})

function temporaryFolder(): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-release-'))
  process.once('exit', () => rmSync(folder, { recursive: true }))
  return folder
}
