import { quorumLine, quorumText } from '../report/quorum-text.ts'
import { ask, controlPath, follow } from '../runtime/control/control.ts'
import type { QuorumAnswer } from '../runtime/groups/quorum.ts'
import type { QuorumStatus } from '../runtime/groups/quorum-info.ts'
import type { Json } from '../trace/values.ts'
import { asLines, printResult } from './shared/output.ts'

interface QuorumOptions {
  readonly state: string
  readonly json?: boolean
  readonly watch?: boolean
  readonly dryRun?: boolean
}

/** The exit codes of corosync-quorumtool(8). An unreachable node gives 4, as with the other commands. */
const codes = { done: 0, refused: 1, inquorate: 2, nobody: 4 }

/** Prints a node's quorum status: 0 quorate, 2 not. */
export function status(options: QuorumOptions): Promise<number> {
  return atNode(options, async socket =>
    options.watch
      ? watch(socket, options)
      : show((await ask(socket, { do: 'quorum' })) as unknown as QuorumStatus, options),
  )
}

/** Sets the expected votes on all nodes. */
export function setExpected(options: QuorumOptions, votes: number): Promise<number> {
  return options.dryRun ? predictExpected(options, votes) : change(options, { do: 'set-expected', votes })
}

function predictExpected(options: QuorumOptions, votes: number): Promise<number> {
  return atNode(options, async socket => {
    const { expectedVotes, totalVotes, quorate } = (await ask(socket, { do: 'quorum' })) as unknown as QuorumStatus
    if (votes < Math.max(1, totalVotes)) return fail(`refused: this partition has ${totalVotes} votes`, codes.refused)
    const lines = [
      `The expected votes would change from ${expectedVotes} to ${votes}. This partition has ${totalVotes}, and ${quorate ? 'has' : 'lacks'} quorum now.`,
      ...(votes < expectedVotes ? ['Absent nodes would no longer count, so make sure that they are off.'] : []),
      'Dry run: nothing was changed.',
    ]
    printResult(options, { changed: votes !== expectedVotes, expectedVotes, totalVotes, quorate }, asLines(lines))
    return codes.done
  })
}

/** Sets the votes of `node`, or by default of the local node. */
export function setVotes(options: QuorumOptions, votes: number, node?: number): Promise<number> {
  return change(options, { do: 'set-votes', votes, ...(node !== undefined && { node }) })
}

export function cancelWaitForAll(options: QuorumOptions): Promise<number> {
  return change(options, { do: 'cancel-wait-for-all' })
}

/** Sends a change of the votes: 0 done, 1 refused. */
function change(options: QuorumOptions, request: { do: string } & Json): Promise<number> {
  return atNode(options, async socket =>
    reportAnswer((await ask(socket, request)) as unknown as QuorumAnswer, options.json === true),
  )
}

async function atNode({ state }: QuorumOptions, command: (socket: string) => Promise<number>): Promise<number> {
  try {
    return await command(controlPath(state))
  } catch (error) {
    return fail(`${state}: ${(error as Error).message}`, codes.nobody)
  }
}

function reportAnswer(answer: QuorumAnswer, json: boolean): number {
  const changed = 'result' in answer && answer.result === 'Ok'
  if (json) process.stdout.write(`${JSON.stringify({ ...answer, changed })}\n`)
  if (changed) return codes.done
  const why = 'error' in answer ? answer.error : [answer.result, answer.reason ?? []].flat().join(': ')
  return json ? codes.refused : fail(`refused: ${why}`, codes.refused)
}

function show(status: QuorumStatus, { json }: QuorumOptions): number {
  process.stdout.write(json ? `${JSON.stringify(status, null, 2)}\n` : quorumText(status, new Date()))
  return status.quorate ? codes.done : codes.inquorate
}

/** On a terminal, each change redraws the page. Otherwise each change prints a line. */
async function watch(socket: string, { json, state }: QuorumOptions): Promise<number> {
  const page = process.stdout.isTTY === true && !json
  let why = 'the node closed the connection'
  let last = ''
  await follow(socket, { do: 'watch' }, line => {
    const message = line as unknown as QuorumStatus | { readonly error: string } | { readonly event: string }
    if ('error' in message) why = message.error
    // Skip the notice that this watcher lags; the next status includes the changes that it missed.
    if (!('quorate' in message)) return
    const now = json ? JSON.stringify(message) : quorumLine(message)
    if (page) process.stdout.write(`\x1b[H\x1b[2J${quorumText(message, new Date())}`)
    else if (now !== last) process.stdout.write(json ? `${now}\n` : `${new Date().toISOString()} ${now}\n`)
    last = now
  })
  return fail(`${state}: ${why}`, codes.nobody)
}

function fail(message: string, code: number): number {
  process.stderr.write(`muster quorum: ${message}\n`)
  return code
}
