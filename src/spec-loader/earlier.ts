import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import type { TProgram } from '../lang/typed.ts'
import { closure, loadPortable, loadSpecs, machinesOf, packageRoot, type Source, type Specs } from './load.ts'

/** The specs of an earlier release. A trace can only be replayed by the text that recorded it, so that text is shipped. */
interface Release {
  /** The hash of each machine, by its name. */
  readonly hashes: Readonly<Record<string, string>>
  readonly sources: readonly Source[]
}

const archive = () => path.join(packageRoot(), 'spec', 'earlier')
const ending = '.json.gz'

/** Loads the latest release whose machines have these hashes. Only the modules that the stack needs are parsed. */
export async function earlierRelease(
  stack: string,
  machines: readonly { readonly name: string; readonly hash: string }[],
): Promise<Specs | undefined> {
  const files = readdirSync(archive()).filter(name => name.endsWith(ending))
  for (const file of files.sort().reverse()) {
    const { hashes, sources } = JSON.parse(gunzipSync(readFileSync(path.join(archive(), file))).toString()) as Release
    if (!machines.every(({ name, hash }) => hashes[name] === hash)) continue
    // Parsing takes seconds, and most modules have nothing to do with one stack.
    const roots = sources.filter(({ text }) => text.includes(stack))
    // A daemon may assemble a stack that no module declares.
    const homes = sources.filter(({ text }) => machines.some(({ name }) => text.includes(`\nmachine ${name} `)))
    const needed = new Set(roots.length > 0 ? closure(sources, [...roots, ...homes]) : sources)
    return loadSpecs(
      archive(),
      sources.filter(one => needed.has(one)),
    )
  }
  return undefined
}

export async function earlierSpecs(...asked: Parameters<typeof earlierRelease>): Promise<TProgram | undefined> {
  return (await earlierRelease(...asked))?.program
}

/** Archives the specs of a folder, by default the shipped ones, as a release of this name. */
export async function archiveSpecs(name: string, folder?: string): Promise<string> {
  const { program, sources } = await loadPortable(folder)
  if (!program) throw new Error('the specs have errors: run muster check for details')
  const release: Release = {
    hashes: Object.fromEntries([...machinesOf(program)].map(([machine, { hash }]) => [machine, hash])),
    sources: sources
      .filter(({ module }) => !/(^|\/)(mutants|scenarios)(\/|$)/.test(module))
      .map(({ module, text }) => ({ module, text, file: `spec@${name}/${module}.mu` })),
  }
  const file = path.join(archive(), name + ending)
  mkdirSync(archive(), { recursive: true })
  writeFileSync(file, gzipSync(JSON.stringify(release), { level: 9 }))
  return file
}
