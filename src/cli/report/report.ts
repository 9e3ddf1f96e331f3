import { randomUUID } from 'node:crypto'
import { accessSync, constants, existsSync, lstatSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { pipeline } from 'node:stream/promises'
import { shellWord } from '../../core/shell.ts'
import {
  type Collected,
  manifestName,
  omissionsOf,
  reportTop,
  type Unreached,
} from '../../formats/input/muster-report.ts'
import { save } from '../../formats/input/unpack.ts'
import { utcText } from '../../trace/rechecks.ts'
import { type OutputOptions, printResult } from '../shared/output.ts'
import { refuse } from '../shared/refuse.ts'
import { stateFolders } from '../shared/stores.ts'
import { localMembers, machineId } from './local.ts'
import type { ReportOptions } from './options.ts'
import { type Peer, peersOf } from './peers.ts'
import { fetchReport } from './remote.ts'
import { type Answer, Roll } from './roll.ts'
import { type Member, tarball } from './tarball.ts'

interface Outcome {
  readonly nodes: Collected[]
  readonly unreached: Unreached[]
}

const connectionsAtOnce = 8

/** `muster report`. Exit codes: 0 complete, 2 written without some nodes or files, 4 not written. */
export async function run(given: ReportOptions & OutputOptions): Promise<number> {
  const options = { ...given, since: Math.max(0, given.since) }
  const { output = `${reportTop}-${utcText(Date.now()).replace(/[-:]/g, '')}.tar.gz` } = options
  const outcome: Outcome = { nodes: [], unreached: [] }
  const [scratch, partial] = [mkdtempSync(path.join(tmpdir(), 'muster-')), `${output}.${randomUUID()}`]
  const cleanUp = (): void => {
    for (const one of [scratch, partial]) if (existsSync(one)) rmSync(one, { recursive: true })
  }
  const interrupt = (signal: NodeJS.Signals): void => {
    cleanUp()
    process.kill(process.pid, signal)
  }
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt)
  try {
    if (output === '-' && given.json) throw new Error('--json needs standard output, so give --output a file')
    checkUse(options, output)
    const archive = tarball(collect(options, scratch, outcome))
    if (output === '-') await pipeline(archive, process.stdout, { end: false })
    else await save(partial, archive, Infinity).then(() => renameSync(partial, output))
  } catch (error) {
    return refuse(`no report was written: ${(error as Error).message}`)
  } finally {
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt)
    cleanUp()
  }
  const omissions = omissionsOf(outcome)
  for (const line of omissions) process.stderr.write(`muster: ${line}\n`)
  const names = outcome.nodes.map(one => one.name).join(', ')
  if (output !== '-')
    printResult(
      given,
      { changed: true, files: [output], notes: omissions },
      `Collected ${names} since ${utcText(options.since)}. Next:\n  muster explain ${shellWord(output)}\nMasking may miss a secret, so read the archive before you share it.\n`,
    )
  return omissions.length > 0 ? 2 : 0
}

function checkUse({ since, until = Infinity, state, node }: ReportOptions, output: string): void {
  if (since > until) throw new Error('--since is after --until')
  if (output === '-' && process.stdout.isTTY) throw new Error('standard output is a terminal')
  if (output !== '-') accessSync(path.dirname(output), constants.W_OK)
  if (output !== '-' && lstatSync(output, { throwIfNoEntry: false })?.isFile() === false)
    throw new Error(`${output} is not a regular file`)
  if (stateFolders(state).length === 0 && !node)
    throw new Error('no installed daemon has run here: give --state FOLDER or --node NAME')
  for (const folder of stateFolders(state)) accessSync(folder, constants.R_OK)
}

async function* collect(options: ReportOptions, scratch: string, outcome: Outcome): AsyncGenerator<Member> {
  const folders = new Set<string>([manifestName])
  async function* add(node: Collected, members: AsyncIterable<Member> | Iterable<Member>): AsyncGenerator<Member> {
    if (outcome.nodes.some(one => one.machine === node.machine)) return
    outcome.nodes.push({ name: node.name, machine: node.machine, problems: node.problems })
    let folder = node.name
      .replace(/^.*@/, '')
      .replace(/^\W|[^\w.-]/g, '_')
      .slice(0, 64)
    while (folders.has(folder)) folder += '_'
    folders.add(folder)
    for await (const { name, content } of members) yield { name: `${reportTop}/${folder}/${name}`, content }
  }
  const problems: string[] = []
  const { self, own, peers } = peersOf(options, problems)
  const roll = new Roll(self, peers)
  if (stateFolders(options.state).length > 0) {
    const machine = machineId(options)
    if (own) roll.claim(own, machine)
    yield* add({ name: self, machine, problems }, localMembers(options, problems))
  }
  for (let first = 0; first < peers.length; first += connectionsAtOnce) {
    const [batch, folder] = [peers.slice(first, first + connectionsAtOnce), path.join(scratch, 'answers')]
    const fetch = (peer: Peer, name: string) => fetchReport(peer, options, path.join(folder, name))
    const answers = await Promise.all(batch.map((peer, i) => fetch(peer, `${i}`)))
    for (const [i, peer] of batch.entries()) {
      const one = await roll.confirm(peer, answers[i] as Answer, byAddress => fetch(byAddress, `${i}.address`))
      if ('why' in one) outcome.unreached.push(one)
      else yield* add(one, one.members)
    }
    rmSync(folder, { recursive: true, force: true })
  }
  if (!options.node) outcome.unreached.push(...roll.leftOut())
  if (outcome.nodes.length === 0) throw new Error(omissionsOf(outcome).join('; '))
  const manifest = {
    version: 1,
    since: utcText(options.since),
    until: utcText(options.until ?? Date.now()),
    ...outcome,
  }
  yield { name: `${reportTop}/${manifestName}`, content: `${JSON.stringify(manifest, null, 2)}\n` }
}
