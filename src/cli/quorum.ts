import { quorumLine, quorumText } from '../report/quorum-text.ts'
import { ask, controlPath, follow } from '../runtime/control/control.ts'
import type { QuorumAnswer } from '../runtime/groups/quorum.ts'
import type { QuorumStatus } from '../runtime/groups/quorum-info.ts'
import type { Json } from '../trace/values.ts'

interface QuorumOptions {
  readonly state: string
  readonly json?: boolean
  readonly watch?: boolean
  /** Sets the expected votes on all nodes. */
  readonly expected?: number
  /** Sets the votes of `node`, or by default of the local node. */
  readonly votes?: number
  readonly node?: number
  readonly cancelWaitForAll?: boolean
}

/** The exit codes of corosync-quorumtool(8). An unreachable node gives 4, as with the other commands. */
const codes = { done: 0, refused: 1, inquorate: 2, misuse: 4, nobody: 4 }

/** Prints a node's quorum status (0 quorate, 2 not), or changes votes (0 done, 1 refused). Exits with 4 if no node answers. */
export async function run(options: QuorumOptions): Promise<number> {
  const commands = commandsOf(options)
  if (commands.length > 1 || (commands.length > 0 && options.watch))
    return fail('only one action can be requested at a time', codes.misuse)
  if (options.node !== undefined && options.votes === undefined) return fail('--node requires --votes', codes.misuse)
  const socket = controlPath(options.state)
  const [command] = commands
  try {
    if (command) return reportAnswer((await ask(socket, command)) as unknown as QuorumAnswer, options.json === true)
    if (options.watch) return await watch(socket, options)
    return show((await ask(socket, { do: 'quorum' })) as unknown as QuorumStatus, options)
  } catch (error) {
    return fail(`${options.state}: ${(error as Error).message}`, codes.nobody)
  }
}

function commandsOf({ expected, votes, node, cancelWaitForAll }: QuorumOptions): ({ do: string } & Json)[] {
  return [
    ...(expected === undefined ? [] : [{ do: 'set-expected', votes: expected }]),
    ...(votes === undefined ? [] : [{ do: 'set-votes', votes, ...(node !== undefined && { node }) }]),
    ...(cancelWaitForAll ? [{ do: 'cancel-wait-for-all' }] : []),
  ]
}

function reportAnswer(answer: QuorumAnswer, json: boolean): number {
  if (json) process.stdout.write(`${JSON.stringify(answer)}\n`)
  if ('result' in answer && answer.result === 'Ok') return codes.done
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
