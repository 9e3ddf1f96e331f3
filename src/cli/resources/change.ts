import type { Proposal } from '../../advise/cib/dry-run/dry-run.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { WrongRequest } from '../../policy/wrong-request.ts'
import { type PlacementChange, placementChanges, placementLines } from '../../report/placement-changes.ts'
import { failedOperationText } from '../../report/resources-text.ts'
import { Refusal } from '../../runtime/control/control.ts'
import { usualWaitMs } from '../../runtime/groups/operator-verbs.ts'
import type { ResourcesStatus } from '../../runtime/resources/status.ts'
import { type Ask, cibIn, liveCib, patienceMs, type Question, Unreachable } from '../shared/live.ts'
import { loadCib } from '../shared/load-cib.ts'

export const codes = { done: 0, refused: 1, inquorate: 2, unmet: 3, misuse: 4, nobody: 4 }

export interface ChangeOptions {
  readonly dryRun?: boolean
  readonly wait?: boolean
  /** In seconds. */
  readonly timeout?: number
  readonly json?: boolean
}

/** One thing that an operator does to a cluster. */
export interface Change {
  readonly make: (node: Ask) => Promise<Made>
  /** For `--dry-run`. It fails where `make` would be refused. */
  readonly propose: (node: Ask, live: Element) => Promise<Proposal>
  /** For `--wait`: what the operator asked for and the idle cluster does not do. */
  readonly unmet?: (before: ResourcesStatus, after: ResourcesStatus) => readonly string[]
  /** What to know afterwards. */
  readonly hint?: string
}

export interface Made {
  readonly done: true
  readonly epoch?: number
  readonly warnings?: readonly string[]
}

/** The command line is wrong, and the node was not asked. */
export class Misuse extends Error {}

/** A change that the node makes by editing the CIB. `reword` gets each line of its errors and warnings. */
export function cibChange(
  request: Question,
  reword: (line: string) => string = withoutPosition,
  warnings: 'print' | 'quiet' = 'print',
): Change {
  async function send<T extends Pick<Made, 'warnings'>>(node: Ask, more: object): Promise<T> {
    const answer = await node<T>({ ...request, ...more }).catch((error: Error) => {
      if (!(error instanceof Refusal)) throw error
      throw new Refusal(error.message.split('\n').map(reword).join('\n'))
    })
    if (warnings === 'print')
      for (const line of answer.warnings ?? []) process.stderr.write(`warning: ${reword(line)}\n`)
    return answer
  }
  return {
    make: node => send<Made>(node, {}),
    propose: async (node, live) => {
      needingQuorum(live)
      return { cib: cibIn((await send<{ xml: string; warnings: string[] }>(node, { dryRun: true })).xml) }
    },
  }
}

/** The position is in a text that the operator has not seen. */
function withoutPosition(line: string): string {
  return line.replace(/^\d+:\d+: /, '')
}

/** What is wrong with a CIB is said here, with its place, before anybody is asked. */
export async function checkedCib(file: string): Promise<string> {
  const { findings, cluster, text } = await loadCib(file, [])
  process.stderr.write(findings)
  if (!cluster) throw new Misuse('')
  return text
}

export function needingQuorum(live: Element): void {
  if (live.attributes['have-quorum'] !== '1') throw new Refusal('this partition has no quorum')
}

export const timeoutMsOf = ({ timeout }: ChangeOptions): number =>
  timeout === undefined ? usualWaitMs : timeout * 1000

/** Makes a change, or predicts it, and prints the result. */
export async function carryOut(node: Ask, change: Change, options: ChangeOptions): Promise<number> {
  if (options.dryRun) {
    const live = await liveCib(node)
    const proposal = await change.propose(node, live)
    ;(await import('../shared/dry-run.ts')).printDryRun(live, proposal, options)
    return codes.done
  }
  const before = options.wait ? await node<ResourcesStatus>({ do: 'resources' }) : undefined
  const made = await change.make(node)
  const { changes, unmet = [] } = before
    ? await outcome(node, change, before, timeoutMsOf(options))
    : ({} as Partial<Outcome>)
  const lines = [
    ...placementLines(changes ?? []),
    ...(change.hint ? [change.hint] : []),
    ...(unmet.length > 0 ? [] : ['done']),
  ]
  const fields = { ...made, ...(changes && { changes, unmet }) }
  process.stdout.write(options.json ? `${JSON.stringify(fields)}\n` : lines.map(line => `${line}\n`).join(''))
  for (const line of unmet) process.stderr.write(`not achieved: ${line}\n`)
  return unmet.length > 0 ? codes.unmet : codes.done
}

interface Outcome {
  readonly changes: readonly PlacementChange[]
  readonly unmet: readonly string[]
}

async function outcome(node: Ask, change: Change, before: ResourcesStatus, timeout: number): Promise<Outcome> {
  const placements = ({ resources }: ResourcesStatus) => Object.fromEntries(resources.map(one => [one.name, one]))
  try {
    await node({ do: 'resources-wait', timeout }, timeout + patienceMs)
    const after = await node<ResourcesStatus>({ do: 'resources' })
    const unmet = [...(change.unmet?.(before, after) ?? []), ...newFailures(before, after)]
    return {
      changes: placementChanges(placements(before), placements(after)),
      unmet: [
        ...(after.quorate ? [] : ['this partition has no quorum']),
        ...unmet,
        ...(unmet.length > 0 ? after.notes : []),
      ],
    }
  } catch (error) {
    // The change is made, so this must not look like a refusal.
    if (error instanceof Refusal || error instanceof Unreachable) return { changes: [], unmet: [error.message] }
    throw error
  }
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

/** Runs a command, and turns what can go wrong into a message and an exit code. */
export async function reporting(verb: string, command: () => Promise<number>): Promise<number> {
  try {
    return await command()
  } catch (error) {
    const refused = error instanceof Refusal || error instanceof WrongRequest
    if (!refused && !(error instanceof Misuse || error instanceof Unreachable)) throw error
    if (error.message !== '') process.stderr.write(`muster ${verb}: ${error.message}\n`)
    return refused ? codes.refused : codes.misuse
  }
}

/** `--dry-run` for `dryRun`. */
export const flagOf = (key: string): string => `--${key.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)}`

/** The one action among the options. `takes` has, by action, the options that it may be combined with; `none` is for no action. */
export function actionIn<Action extends string>(
  options: object,
  takes: Readonly<Record<Action | 'none', readonly string[]>>,
): Action | 'none' {
  const given = Object.keys(options).filter(key => key !== 'state' && key !== 'json')
  const [action = 'none', ...more] = given.filter(key => Object.hasOwn(takes, key)) as Action[]
  if (more.length > 0) throw new Misuse('give only one action')
  const odd = given.find(key => key !== action && !takes[action].includes(key))
  if (odd !== undefined)
    throw new Misuse(
      `${flagOf(odd)} ${action === 'none' ? 'needs an action that takes it' : `does not go with ${flagOf(action)}`}`,
    )
  if (given.includes('timeout') && !given.includes('wait') && action !== 'restart')
    throw new Misuse('--timeout needs --wait')
  return action
}

/** What every change may be combined with. */
export const changing: readonly string[] = ['dryRun', 'wait', 'timeout']
