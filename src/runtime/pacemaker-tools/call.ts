// Every import adds to the start-up time of a tool, so this module has very few.

import { connectTrusted } from '../../os/trust.ts'
import { socketForUser } from '../control/readers-path.ts'
import type { Failure } from '../protocol/errors.ts'
import type { ToolName } from '../protocol/tool-requests.ts'
import { exit } from './exit.ts'
import type { ToolState } from './reader.ts'
import type { Invocation, Output } from './tool.ts'

// An `import` of node:fs would also load everything that the module exports lazily.
const { readFileSync } = process.getBuiltinModule('node:fs')

/** `absent`: no node that runs resources listens at the socket. */
export type Answer = Output & { readonly absent?: boolean }
type Request = { readonly tool: ToolName; readonly [field: string]: unknown }

/** A longer `CIB_file` would block the node's event loop and delay the token, so this process evaluates it. */
const maxSentLength = 256 * 1024
const attempts = 50
/** After this time without an answer the client probes the node. The probe has the same timeout. */
const silenceMs = 30_000

/** Runs a tool on the node at `socket`. The node enforces the tool's timeout; the call fails if the node itself hangs. */
export async function call(socket: string, tool: ToolName, args: readonly string[]): Promise<Answer> {
  const { CIB_file, CIB_shadow, CIB_user: user, OCF_RESOURCE_INSTANCE: instance } = process.env
  if (CIB_shadow) return failure(tool, exit.unimplemented, 'CIB_shadow is not supported')
  const request = { do: 'tool', tool, args, instance, user }
  const isReader = socketForUser(socket) !== socket
  if (!CIB_file) return isReader ? runAsReader(socketForUser(socket), request) : askWithInput(socket, request)
  let cib: string
  try {
    cib = readFileSync(CIB_file, 'utf8')
  } catch (error) {
    return failure(tool, exit.noSuchObject, `cannot read CIB_file: ${(error as Error).message}`)
  }
  const answer = isReader || cib.length > maxSentLength ? undefined : await ask(socket, { ...request, cib })
  if (answer && answer.code !== exit.notConnected) return answer
  const { fileTarget, runTool } = await import('./run-tool.ts')
  return runTool(request, fileTarget(cib, Math.floor(Date.now() / 1000)))
}

async function runAsReader(socket: string, request: Request & Invocation): Promise<Answer> {
  const [{ readerTarget }, { runTool }] = await Promise.all([import('./reader.ts'), import('./run-tool.ts')])
  const state = (await ask(socket, { do: 'tool-state', tool: request.tool })) as Answer | ToolState
  if ('code' in state) return state
  const output = await runTool(request, readerTarget(state, Math.floor(Date.now() / 1000)))
  // Only a change reads an input.
  return output.reads === undefined ? output : failure(request.tool, exit.noPermission, 'Permission denied')
}

export function finish({ code, stdout, stderr }: Output): void {
  process.exitCode = code
  // `crm_mon | grep -q` closes the pipe early.
  if (stdout !== '') process.stdout.on('error', () => process.exit(exit.error)).write(stdout)
  if (stderr !== '') process.stderr.write(stderr)
}

export function failure(tool: string, code: number, message: string): Output {
  return { code, stdout: '', stderr: `${tool}: ${message}\n` }
}

/** Only the node parses the command line. If the tool needs an input file, the node names it and the call is repeated with its text. */
async function askWithInput(socket: string, request: Request): Promise<Answer> {
  const answer = await ask(socket, request)
  if (answer.reads === undefined) return answer
  let input: string
  try {
    input =
      answer.reads === '-'
        ? await process.getBuiltinModule('node:stream/consumers').text(process.stdin)
        : readFileSync(answer.reads, 'utf8')
  } catch (error) {
    return failure(request.tool, exit.noInput, (error as Error).message)
  }
  return input === '' ? failure(request.tool, exit.badData, 'the input is empty') : ask(socket, { ...request, input })
}

/** A node with too many clients closes new connections before it reads their requests, so these requests can be retried. */
async function ask(socket: string, request: Request): Promise<Answer> {
  for (let attempt = 0; attempt < attempts;) {
    const answer = await askOnce(socket, request)
    if (answer && answer.again === undefined) return answer
    attempt = answer ? 0 : attempt + 1
    await new Promise(resolve => setTimeout(resolve, answer?.again ?? 200))
  }
  return failure(request.tool, exit.notConnected, 'not connected: the node has too many clients')
}

/** A socket address has at most 107 bytes. A node may have bound a longer path relatively, so the client connects relatively too. */
function connect(file: string): ReturnType<typeof connectTrusted> {
  if (Buffer.byteLength(file) <= 107) return connectTrusted({ path: file })
  const here = process.cwd()
  process.chdir(file.slice(0, file.lastIndexOf('/')))
  const socket = connectTrusted({ path: `.${file.slice(file.lastIndexOf('/'))}` })
  process.chdir(here)
  return socket
}

/** Checks that a silent node is alive. Resolves with the tool's timeout error if it is not. */
export async function probe(file: string, tool: ToolName): Promise<Output | undefined> {
  const answer = await askOnce(file, { do: 'tool', tool, args: ['--version'] }, 'probe')
  return answer?.code === exit.timeout ? answer : undefined
}

function timedOut(tool: ToolName): Output {
  return failure(tool, exit.timeout, 'timed out: the node does not answer. A change may still take effect')
}

function askOnce(file: string, request: Request, role: 'call' | 'probe' = 'call'): Promise<Answer | undefined> {
  const { tool } = request
  return new Promise(resolve => {
    const socket = connect(file).setEncoding('utf8')
    const end = (answer: Answer | undefined): void => {
      resolve(answer)
      clearInterval(timer)
      socket.destroy()
    }
    // A fixed timeout cannot work, since `crm_resource --wait` may legitimately take an hour.
    const timer = setInterval(async () => {
      const hung = role === 'probe' ? timedOut(tool) : await probe(file, tool)
      if (hung) end(hung)
    }, silenceMs).unref()
    let text = ''
    socket.on('data', (more: string) => {
      text += more
      if (!more.endsWith('\n')) return
      const answer = JSON.parse(text) as Output | Failure
      if (!('error' in answer)) return end(answer)
      const absent = answer.code === 'no-resources'
      end({ ...failure(tool, exit.notConnected, `not connected: ${answer.error}`), absent })
    })
    socket.on('error', ({ code = '', message }: NodeJS.ErrnoException) => {
      if (['EAGAIN', 'EPIPE', 'ECONNRESET'].includes(code)) return
      // The agents VirtualDomain and Xen match the text "not connected".
      const output = failure(
        tool,
        code === 'EACCES' || code === 'EPERM' ? exit.noPermission : exit.notConnected,
        `not connected: ${message}`,
      )
      end({ ...output, absent: code === 'ENOENT' || code === 'ECONNREFUSED' })
    })
    socket.on('close', () => end(undefined))
    socket.write(`${JSON.stringify(request)}\n`)
  })
}
