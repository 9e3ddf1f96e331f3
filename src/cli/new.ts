import { randomBytes } from 'node:crypto'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { loadModel, simulate } from '../api/runtime.ts'
import { generatedFiles } from '../emit/files.ts'
import type { TProgram } from '../lang/typed.ts'
import { packed, tarballName } from '../project/pack.ts'
import { templateFiles } from '../project/template.ts'
import { conventionsOf } from '../project/tsconfig.ts'
import { projectKey } from '../runtime/model/network/keys.ts'
import { loadPortable } from '../spec-loader/load.ts'
import { type OutputOptions, printResult } from './shared/output.ts'
import { refuse } from './shared/refuse.ts'

/** Creates a project. The folder may exist, provided that no file in it would be overwritten. */
export async function run(folder: string, options: OutputOptions): Promise<number> {
  const tarball = `vendor/${tarballName()}`
  const files = templateFiles(folder, tarball)
  const taken = [...files.keys(), tarball, projectKey, 'spec', 'gen', 'traces']
    .map(file => path.join(folder, file))
    .find(existsSync)
  if (taken !== undefined) return refuse(`${taken} already exists; choose a new folder`)
  try {
    write(folder, [...files, [tarball, packed()]])
    mkdirSync(path.join(folder, path.dirname(projectKey)), { recursive: true, mode: 0o700 })
    writeFileSync(path.join(folder, projectKey), randomBytes(32), { flag: 'wx', mode: 0o600 })
  } catch (error) {
    return refuse(`cannot create ${folder}: ${(error as Error).message.trim()}`)
  }
  const spec = path.join(folder, 'spec')
  write(path.join(folder, 'gen'), generatedFiles((await loadPortable(spec)).program as TProgram, conventionsOf(folder)))
  mkdirSync(path.join(folder, 'traces'))
  await simulate(await loadModel('Lock', { spec }), {
    seed: 1,
    runs: 1,
    trace: path.join(folder, 'traces', 'lock.jsonl'),
  })
  printResult(
    options,
    { changed: true, files: [folder] },
    `created ${folder}, with a lock service in spec/lock.mu. Next, in that folder:\n  npm install\n  npm test\n  npm start\n`,
  )
  return 0
}

function write(folder: string, files: Iterable<readonly [string, string | Buffer]>): void {
  for (const [name, content] of files) {
    const file = path.join(folder, name)
    mkdirSync(path.dirname(file), { recursive: true })
    writeFileSync(file, content, { flag: 'wx' })
  }
}
