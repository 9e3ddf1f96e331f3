import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { arch, hostname, networkInterfaces, release, type } from 'node:os'
import path from 'node:path'
import { leadInMs } from '../../../conformance/checker/traces/conform.ts'
import { firstHeaderOf } from '../../../conformance/checker/traces/segments.ts'
import { looksLikeBooth } from '../../formats/booth/booth-conf.ts'
import { type Element, readXml } from '../../formats/cib/xml.ts'
import { resourcesText } from '../../report/resources-text.ts'
import { printStatus } from '../../report/status-text.ts'
import { ask, controlPath } from '../../runtime/control/control.ts'
import type { Status } from '../../runtime/control/event-log.ts'
import type { ResourcesStatus } from '../../runtime/resources/status/status.ts'
import { packageVersion } from '../../spec-loader/project.ts'
import { showsApplications } from '../../trace/masks/bodies.ts'
import { recheckFolder, verdictFile } from '../../trace/rechecks.ts'
import { segmentsIn, segmentsOver, segmentText, storeFolder } from '../../trace/segments.ts'
import { foldersIn, stateFolders } from '../shared/stores.ts'
import { logsOf, syslogLines, tailOf, whyJournalLacks } from './logs.ts'
import { type Conceal, concealerOf, maskedCib, maskedConfig } from './masking.ts'
import { installedConfigs, type ReportOptions } from './options.ts'
import { recordedIn } from './recorded.ts'
import type { Member } from './tarball.ts'

const defaults = '/etc/default/muster'
/** This is longer than a daemon waits for its disk. */
const tracesWaitMs = 15_000

/** The files of this machine for a report. Only known files are taken, so no key is. What fails is added to `problems`. */
export async function* localMembers(options: ReportOptions, problems: string[]): AsyncGenerator<Member> {
  async function* attempt<T>(what: string, items: AsyncIterable<T> | Iterable<T>): AsyncGenerator<T> {
    try {
      yield* items
    } catch (error) {
      problems.push(`${what} could not be read: ${(error as Error).message}`)
    }
  }
  const states = stateFolders(options.state)
  const cibs = new Map<string, Element>()
  for (const state of states) for await (const cib of attempt(`the CIB in ${state}`, cibOf(state))) cibs.set(state, cib)
  const conceal = concealerOf([...cibs.values()])

  yield { name: 'versions.txt', content: versions() }
  for (const file of options.config ?? installedConfigs.filter(one => existsSync(one)))
    yield* attempt(file, configOf(file))
  yield* attempt(defaults, ifPresent(defaults, 'default-muster', maskedConfig))
  const recorded = options.log ? undefined : recordedIn(states, options)
  for (const [name, read] of logsOf(options, [...cibs.values()]))
    try {
      const { text, isCut } = await tailOf(read())
      if (isCut) problems.push(`${name} is too long, and lacks its beginning`)
      yield { name, content: conceal(text) }
      const lack = recorded && name === 'muster.log' ? await whyJournalLacks(recorded, text) : undefined
      if (lack !== undefined) problems.push(lack)
      const syslog = lack === undefined ? '' : await syslogLines()
      if (syslog !== '') yield { name: 'syslog', content: conceal(syslog) }
    } catch (error) {
      problems.push(`${name} could not be read: ${(error as Error).message}`)
    }
  for (const [i, state] of states.entries()) {
    const [folder, cib] = [i === 0 ? 'state' : `state-${i + 1}`, cibs.get(state)]
    if (cib) yield { name: `${folder}/cib.xml`, content: maskedCib(cib, conceal) }
    const take = segmentTaker(state, options, problems)
    const traces = [tracesOf(state, options, problems, take), rechecksOf(state, conceal, take)]
    for (const part of [statusOf(state, conceal), ...traces])
      for await (const { name, content } of attempt(state, part)) yield { name: `${folder}/${name}`, content }
  }
}

export function machineId({ state }: ReportOptions): string {
  const interfaces = Object.values(networkInterfaces()).map(all => all?.[0]?.mac)
  const facts = [hostname(), interfaces, stateFolders(state).map(one => path.resolve(one))]
  return createHash('sha256').update(JSON.stringify(facts)).digest('hex').slice(0, 16)
}

type TakeSegment = (file: string) => Generator<Member>

/** Up to 0.7.0, a segment has the messages of process groups in clear, and below Pacemaker those include its CIB. */
function segmentTaker(state: string, { traceSecrets }: ReportOptions, problems: string[]): TakeSegment {
  const problem = `some traces of 0.7.0 or earlier in ${state} are left out, since they have the messages of applications in clear: --trace-secrets takes them`
  return function* (file) {
    for (const member of ifPresent(file, path.relative(state, file))) {
      const isSafe = traceSecrets || firstHeaderOf([file])?.masked
      if (isSafe || !showsApplications(segmentText(member.content as Buffer).toString('latin1'))) yield member
      else if (!problems.includes(problem)) problems.push(problem)
    }
  }
}

function versions(): string {
  const system = existsSync('/etc/os-release') ? readFileSync('/etc/os-release', 'utf8') : ''
  return `Muster ${packageVersion()}
Node.js ${process.versions.node}
${type()} ${release()} ${arch()}
${/^PRETTY_NAME="?([^"\n]*)/m.exec(system)?.[1] ?? 'unknown distribution'}
Collected on ${hostname()} at ${new Date().toISOString()}, time zone ${Intl.DateTimeFormat().resolvedOptions().timeZone}
`
}

function* configOf(file: string): Generator<Member> {
  const text = readFileSync(file, 'utf8')
  const isCorosync = /^\s*totem\s*\{/m.test(text)
  if (!isCorosync && !looksLikeBooth(text)) throw new Error('it is neither a corosync.conf nor a booth.conf')
  yield { name: isCorosync ? 'corosync.conf' : 'booth.conf', content: maskedConfig(text) }
}

function answerOf<T>(
  state: string,
  request: { readonly do: string; readonly status?: true },
  ms?: number,
): Promise<T | Error> {
  return ask(controlPath(state), request, ms).catch(error => error)
}

/** The live CIB with its status, or else the stored copy. One that cannot be parsed cannot be masked either. */
async function* cibOf(state: string): AsyncGenerator<Element> {
  const live = await answerOf<{ readonly xml: string }>(state, { do: 'cib', status: true })
  const file = path.join(state, 'current-cib.xml')
  if (live instanceof Error && !existsSync(file)) return
  const { root } = readXml(live instanceof Error ? readFileSync(file, 'utf8') : live.xml, file)
  if (!root) throw new Error('it is not well-formed')
  yield root
}

async function* statusOf(state: string, conceal: Conceal): AsyncGenerator<Member> {
  const status = await answerOf<Status>(state, { do: 'status' })
  if (status instanceof Error)
    return yield { name: 'daemon.txt', content: `The daemon of ${state} does not answer: ${status.message}\n` }
  yield { name: 'daemon.txt', content: conceal(printStatus(status)) }
  const resources = await answerOf<ResourcesStatus>(state, { do: 'resources' })
  if (!(resources instanceof Error)) yield { name: 'status.txt', content: conceal(resourcesText(resources)) }
}

/** A running daemon has its latest steps in memory, although its log and status already show them. */
async function* tracesOf(
  state: string,
  { since, until }: ReportOptions,
  problems: string[],
  take: TakeSegment,
): AsyncGenerator<Member> {
  const waited = await answerOf<{ readonly done: boolean }>(state, { do: 'traces-wait' }, tracesWaitMs)
  if (!(waited instanceof Error) && !waited.done)
    problems.push(`the traces in ${state} lack the latest steps, because the disk is too slow`)
  for (const name of foldersIn(storeFolder(state)))
    for (const file of segmentsOver(segmentsIn(path.join(storeFolder(state), name)), {
      since: since - leadInMs,
      until,
    }))
      yield* take(file)
}

/** The evidence of a rejection is taken whatever its age. */
function* rechecksOf(state: string, conceal: Conceal, takeSegment: TakeSegment): Generator<Member> {
  const take = (file: string): Generator<Member> => ifPresent(file, path.relative(state, file), conceal)
  for (const name of foldersIn(recheckFolder(state))) {
    yield* take(verdictFile(state, name))
    for (const evidence of foldersIn(recheckFolder(state, name))) {
      const folder = path.join(recheckFolder(state, name), evidence)
      yield* take(path.join(folder, 'rejection.txt'))
      for (const file of segmentsIn(folder)) yield* takeSegment(file)
    }
  }
}

/** A segment may be rotated away at any time. */
function* ifPresent(file: string, name: string, mask?: Conceal): Generator<Member> {
  try {
    yield { name, content: mask ? mask(readFileSync(file, 'utf8')) : readFileSync(file) }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
  }
}
