import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import path from 'node:path'
import { shellWord } from '../../core/shell.ts'
import {
  type Collected,
  isMusterReport,
  manifestName,
  readManifest,
  reportTop,
  shortLine,
  type Unreached,
} from '../../formats/input/muster-report.ts'
import { save, unpack } from '../../formats/input/unpack.ts'
import { foldersIn } from '../shared/stores.ts'
import type { ReportOptions } from './options.ts'
import type { Peer } from './peers.ts'
import { outputOf, ProgramFailure } from './programs.ts'
import type { Member } from './tarball.ts'

export interface Fetched extends Collected {
  /** The name that the machine gives itself, and its corosync.conf. */
  readonly ownName: string
  readonly config: string
  readonly members: Iterable<Member>
}

/** The limit on one machine's report, packed and unpacked. */
const maxRemoteBytes = 2 ** 30
const sshOptions = ['BatchMode=yes', 'ConnectTimeout=15', 'ServerAliveInterval=15'].flatMap(one => ['-o', one])
/** ssh may pass the name on to a shell, as in a ProxyCommand. */
const destination = /^(?:\w[\w.-]*@)?[\w:][\w.:-]*$/
const memberName = /^[\w%.!~*'()/-]{1,500}$/
const cannotConnect = 255

/** Runs `muster report --local` on another machine, and unpacks its answer in a folder of its own. */
export async function fetchReport(
  peer: Peer,
  options: ReportOptions,
  folder: string,
  maxBytes: number = maxRemoteBytes,
): Promise<Fetched | Unreached> {
  const archive = path.join(folder, 'answer.tar.gz')
  const top = path.join(folder, 'files', reportTop)
  try {
    await download(peer, commandOf(options), archive, maxBytes)
    if (!isMusterReport(archive)) throw new Error('its answer is not a report. Does its login print a text?')
    const gaps = await unpack(archive, path.dirname(top), name => memberName.test(name), maxBytes)
    const unread = gaps.map(one => shortLine(one.replace(archive, 'its answer')))
    const [node] = readManifest(path.join(top, manifestName))?.nodes ?? []
    const [own] = foldersIn(top)
    if (!node || own === undefined) throw new Error(unread[0] ?? 'its answer is incomplete')
    return {
      ...node,
      name: peer.name,
      ownName: node.name,
      config: path.join(top, own, 'corosync.conf'),
      problems: [...node.problems, ...unread],
      members: membersIn(path.join(top, own)),
    }
  } catch (error) {
    return { name: shortLine(peer.name), why: shortLine((error as Error).message) }
  } finally {
    rmSync(archive, { force: true })
  }
}

function commandOf(options: ReportOptions): string {
  const times = (['since', 'until'] as const).flatMap(flag =>
    options[flag] === undefined ? [] : [`--${flag}`, `@${options[flag]}`],
  )
  const files = (['state', 'config', 'log'] as const).flatMap(flag =>
    (options[flag] ?? []).flatMap(one => [`--${flag}`, path.resolve(one)]),
  )
  const secrets = options.traceSecrets ? ['--trace-secrets'] : []
  return ['muster', 'report', '--local', '--output', '-', ...times, ...files, ...secrets].map(shellWord).join(' ')
}

async function download({ name, address }: Peer, command: string, archive: string, maxBytes: number): Promise<void> {
  const failures = new Set<string>()
  for (const host of [...new Set([name, address])].filter(one => destination.test(one)))
    try {
      rmSync(archive, { force: true })
      return await save(archive, outputOf('ssh', ['-T', ...sshOptions, '--', host, command]), maxBytes)
    } catch (error) {
      const code = error instanceof ProgramFailure ? error.exitCode : undefined
      // The manifest of an incomplete report says what is missing.
      if (code === 2 && isMusterReport(archive)) return
      if (code !== cannotConnect) throw error
      failures.add((error as Error).message)
    }
  throw new Error([...failures].join('; ') || 'this is not a host name')
}

function* membersIn(folder: string): Generator<Member> {
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort())
    if (statSync(path.join(folder, name)).isFile()) yield { name, content: readFileSync(path.join(folder, name)) }
}
