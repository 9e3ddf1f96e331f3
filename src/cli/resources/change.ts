import type { Proposal } from '../../advise/cib/dry-run/dry-run.ts'
import { shellWord } from '../../core/shell.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { codeOf, WrongRequest } from '../../policy/wrong-request.ts'
import { type PlacementChange, placementLines } from '../../report/placement-changes.ts'
import { failedOperationText, problemTexts } from '../../report/resources-text.ts'
import { Refusal } from '../../runtime/control/control.ts'
import type { QuorumStatus } from '../../runtime/groups/quorum-info.ts'
import type { ErrorCode } from '../../runtime/protocol/errors.ts'
import { defaultWaitMs, quorumAdvice } from '../../runtime/protocol/operator-requests.ts'
import type { Preview } from '../../runtime/resources/cib/editor.ts'
import type { ResourcesStatus } from '../../runtime/resources/status/status.ts'
import { type Ask, cibIn, liveCib, type NodeRequest, requestTimeoutMs, Unreachable } from '../shared/live.ts'
import { loadCib } from '../shared/load-cib.ts'
import { attachedAmongAdded } from './added-satellites.ts'
import { fencedText, watchFencing } from './fenced.ts'
import { watchActions } from './performed.ts'

/** The exit codes. `unmet` means that `--wait` did not see the change take effect, and `nobody` that no node answers. */
export const codes = { done: 0, refused: 1, inquorate: 2, unmet: 3, misuse: 4, nobody: 4 }

export interface ChangeOptions {
  readonly dryRun?: boolean
  readonly wait?: boolean
  /** In seconds. */
  readonly timeout?: number
  readonly json?: boolean
}

/** One operator command that changes a cluster. */
export interface Change {
  readonly make: (node: Ask) => Promise<ChangeResult>
  /** Describes the change for `--dry-run`. It fails where `make` would be refused. */
  readonly propose: (node: Ask, live: Element) => Promise<Proposal>
  /** For `--wait`: lists the goals of the command that the idle cluster has not reached. */
  readonly unmet?: (before: ResourcesStatus, after: ResourcesStatus) => readonly string[]
  /** For `--wait`: lists side effects that the operator may not have expected. */
  readonly warnings?: (before: ResourcesStatus, after: ResourcesStatus) => readonly string[]
  /** The command is meant to fence, so `--wait` does not report fencing as unexpected. */
  readonly fences?: true
  /** A note that is printed after the change. */
  readonly hint?: string
  readonly revised?: Revised
}

export interface CibChange extends Change {
  readonly preview: (node: Ask) => Promise<Preview>
  /** What it changes besides the CIB, as lines of a difference. */
  readonly besides?: readonly string[]
}

/** How a command changes the text of the configuration. */
export interface Revised {
  readonly changed: boolean
  readonly difference: readonly string[]
  /** The ids of the resources that it deletes. */
  readonly deleted: readonly string[]
}

export function revisedText({ changed, difference, deleted }: Revised, stage: 'planned' | 'made'): string {
  if (!changed) return 'No change: the cluster has this configuration already.\n'
  const deletions =
    deleted.length > 0 ? [`${stage === 'made' ? 'Deleted' : 'To be deleted'}: ${deleted.join(', ')}`] : []
  return `${[...difference, ...deletions].join('\n')}\n`
}

export interface ChangeResult {
  readonly done: true
  /** The epoch of the CIB after the change. */
  readonly epoch?: number
  readonly warnings?: readonly string[]
}

/** The command line is wrong, and the node was not asked. */
export class Misuse extends Error {}

/**
 * A change that the node makes by editing the CIB. `reword` rewrites each line of the node's errors and warnings. With `checked`, warnings
 * that have a position are skipped, since `checkedCib` has printed them.
 */
export function cibChange(
  request: NodeRequest,
  reword: (line: string, code?: ErrorCode) => string = withoutPosition,
  checked?: 'checked',
): CibChange {
  function ask<T>(node: Ask, more: object): Promise<T> {
    return node<T>({ ...request, ...more }).catch((error: Error) => {
      if (wasDisconnected(error) && !('dryRun' in more)) throw new Unreachable(`${error.message}. ${disconnectAdvice}`)
      if (!(error instanceof Refusal)) throw error
      const lines = error.message.split('\n').map(line => reword(line, error.code))
      throw new Refusal(lines.join('\n'), error.code)
    })
  }
  async function send<T extends Pick<ChangeResult, 'warnings'>>(node: Ask, more: object): Promise<T> {
    const answer = await ask<T>(node, more)
    for (const line of answer.warnings ?? [])
      if (!checked || withoutPosition(line) === line) process.stderr.write(`warning: ${reword(line)}\n`)
    return answer
  }
  return {
    make: node => send<ChangeResult>(node, {}),
    preview: node => ask<Preview>(node, { dryRun: true }),
    propose: async (node, live) => {
      await requireQuorum(node, live)
      const { xml, reloads } = await send<Preview>(node, { dryRun: true })
      return { cib: cibIn(xml), reloads }
    },
  }
}

const disconnectAdvice =
  'The change may be made, and this node fenced: on another node, see muster cib history and muster fence history'

/** Whether the request was sent, but not answered. */
export function wasDisconnected(error: unknown): boolean {
  return error instanceof Unreachable && (error.cause as NodeJS.ErrnoException | undefined)?.syscall !== 'connect'
}

/** Puts the name of the file before a line and column. */
export function positionedIn(file: string): (line: string) => string {
  return line => line.replace(/^\d+:\d+: /, position => `${file === '-' ? 'standard input' : file}:${position}`)
}

/** Removes a line and column that refer to a text which the operator has not seen. */
function withoutPosition(line: string): string {
  return line.replace(/^\d+:\d+: /, '')
}

/**
 * Reads a CIB file and returns its text. It prints the mistakes that can be found without the cluster's CIB, with line and column. If the
 * file is invalid, it throws a `Misuse` without the reasons, since they have been printed.
 */
export async function checkedCib(file: string): Promise<string> {
  const { findings, cluster, text } = await loadCib(file, [], { previous: 'unknown' }, 'exact')
  process.stderr.write(findings)
  const advice = `this command takes XML. For crmsh's syntax, use muster cib apply ${shellWord(file)}`
  if (!cluster) throw new Misuse(file.endsWith('.crm') ? advice : '')
  return text
}

export async function requireQuorum(node: Ask, live: Element): Promise<void> {
  if (live.attributes['have-quorum'] === '1') return
  const status = await node<QuorumStatus | null>({ do: 'quorum' })
  throw new Refusal(`this partition has no quorum. ${quorumAdvice(status?.totalVotes ?? 1)}`)
}

export const timeoutMsOf = ({ timeout }: ChangeOptions): number =>
  timeout === undefined ? defaultWaitMs : timeout * 1000

/** Makes a change, or predicts it with `--dry-run`. Prints the result and returns the exit code. `node` sends requests to the daemon. */
export async function carryOut(node: Ask, change: Change, options: ChangeOptions): Promise<number> {
  if (options.dryRun) {
    const live = await liveCib(node)
    const proposed = await change.propose(node, live)
    const proposal = { ...proposed, attached: await attachedAmongAdded(node, live, proposed.cib) }
    if (change.revised && !options.json) process.stdout.write(revisedText(change.revised, 'planned'))
    ;(await import('../shared/dry-run.ts')).printDryRun(live, proposal, options, { changed: true, ...change.revised })
    return codes.done
  }
  const start = options.wait ? await startOf(node) : undefined
  const made = await change.make(node)
  if (change.revised && !options.json) process.stdout.write(revisedText(change.revised, 'made'))
  const mustStop = 'stop' in options && options.stop === false ? [] : (change.revised?.deleted ?? [])
  const result = start && (await outcome(node, change, start, timeoutMsOf(options), mustStop))
  const { changes = [], fenced = [], unmet = [], warnings = [] } = result ?? {}
  const lines = [
    ...fenced.map(name => `  * Fence   ${name}`),
    ...placementLines(changes),
    ...(change.hint ? [change.hint] : []),
    ...(unmet.length > 0 ? [] : ['done']),
  ]
  const fields = {
    changed: true,
    ...made,
    ...change.revised,
    ...(result && { changes, fenced, unmet }),
    ...(warnings.length > 0 && { warnings: [...(made.warnings ?? []), ...warnings] }),
  }
  process.stdout.write(options.json ? `${JSON.stringify(fields)}\n` : lines.map(line => `${line}\n`).join(''))
  for (const line of warnings) process.stderr.write(`warning: ${line}\n`)
  for (const line of unmet) process.stderr.write(`not achieved: ${line}\n`)
  return unmet.length > 0 ? codes.unmet : codes.done
}

interface Start {
  readonly before: ResourcesStatus
  readonly fencedSince: () => Promise<readonly string[]>
  readonly changedSince: (after: ResourcesStatus) => Promise<readonly PlacementChange[]>
}

async function startOf(node: Ask): Promise<Start> {
  const before = await node<ResourcesStatus>({ do: 'resources' })
  return { before, fencedSince: await watchFencing(node), changedSince: await watchActions(node, before) }
}

interface Outcome {
  readonly changes: readonly PlacementChange[]
  readonly fenced: readonly string[]
  readonly unmet: readonly string[]
  readonly warnings: readonly string[]
}

async function outcome(
  node: Ask,
  change: Change,
  { before, fencedSince, changedSince }: Start,
  timeout: number,
  mustStop: readonly string[],
): Promise<Outcome> {
  const expectsFencing = (name: string) =>
    change.fences || before.nodes.some(one => one.name === name && one.is === 'unclean')
  const unexpected = (fenced: readonly string[]) => fenced.filter(name => !expectsFencing(name)).map(fencedText)
  try {
    await node({ do: 'resources-wait', timeout }, timeout + requestTimeoutMs)
    const after = await node<ResourcesStatus>({ do: 'resources' })
    const fenced = await fencedSince()
    const unmet = [
      ...unexpected(fenced),
      ...(change.unmet?.(before, after) ?? []),
      ...newFailures(before, after),
      ...leftOver(after, mustStop),
    ]
    return {
      changes: await changedSince(after),
      fenced,
      unmet: [
        ...(after.quorate ? [] : ['this partition has no quorum']),
        ...unmet,
        ...(unmet.length > 0 ? after.notes : []),
      ],
      warnings: [...(change.warnings?.(before, after) ?? []), ...(unmet.length > 0 ? [] : problemTexts(after))],
    }
  } catch (error) {
    // The change has been made, so this error must not look like a refusal.
    if (!(error instanceof Refusal || error instanceof Unreachable)) throw error
    const lost = error instanceof Unreachable
    const fenced = lost ? [] : await fencedSince().catch(() => [])
    const advice = lost ? '. If this node was fenced, muster fence history on another node shows that' : ''
    return { changes: [], fenced, unmet: [...unexpected(fenced), error.message + advice], warnings: [] }
  }
}

function leftOver({ resources }: ResourcesStatus, deleted: readonly string[]): readonly string[] {
  return resources.flatMap(({ name, on }) =>
    deleted.includes(name) && on.length > 0 ? `${name} is deleted, but still active on ${on.join(', ')}` : [],
  )
}

function newFailures(before: ResourcesStatus, after: ResourcesStatus): readonly string[] {
  const all = ({ resources }: ResourcesStatus) =>
    resources.flatMap(({ name, failedOperations = [] }) =>
      failedOperations.map(one => ({
        key: [name, one.node, one.operation, one.interval, one.count, one.at].join(' '),
        text: `${name}: ${failedOperationText(one)}`,
      })),
    )
  const known = new Set(all(before).map(one => one.key))
  return all(after).flatMap(one => (known.has(one.key) ? [] : one.text))
}

/** Runs a command, and turns its expected errors into a message and an exit code. */
export async function withErrorReport(
  verb: string,
  { json }: ChangeOptions,
  command: () => Promise<number>,
): Promise<number> {
  try {
    return await command()
  } catch (error) {
    const refused = error instanceof Refusal || error instanceof WrongRequest
    if (!refused && !(error instanceof Misuse || error instanceof Unreachable)) throw error
    if (error.message !== '') process.stderr.write(`muster ${verb}: ${error.message}\n`)
    if (json && refused) {
      const code = error instanceof Refusal ? error.code : codeOf(error)
      process.stdout.write(`${JSON.stringify({ error: error.message, code })}\n`)
    }
    return refused ? codes.refused : codes.misuse
  }
}
