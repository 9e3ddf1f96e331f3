/**
 * `client SOCKET TOOL ARGUMENT…` has the node run a tool. Agents call tools several times a second and each module adds to the
 * start of a process, so this one loads next to nothing.
 */
import type { ToolName } from '../../groups/tool-verbs.ts'
import { exit } from './exit.ts'
import type { Output } from './tool.ts'

// An import would also load all that these modules export lazily.
const { readFileSync } = process.getBuiltinModule('node:fs')
const { createConnection } = process.getBuiltinModule('node:net')

const [socketPath, tool, ...args] = process.argv.slice(2) as [string, ToolName, ...string[]]
/** A longer `CIB_file` would keep the node from its ring, and is evaluated here. */
const longestSent = 256 * 1024
const timeoutMs = 120_000
const attempts = 50

function failure(code: number, message: string): Output {
  return { code, stdout: '', stderr: `${tool}: ${message}\n` }
}

async function run(): Promise<Output> {
  const { CIB_file, CIB_shadow, OCF_RESOURCE_INSTANCE: instance } = process.env
  if (CIB_shadow) return failure(exit.unimplemented, 'CIB_shadow is not supported')
  const request = { do: 'tool', tool, args, instance }
  if (!CIB_file) return ask(request)
  let cib: string
  try {
    cib = readFileSync(CIB_file, 'utf8')
  } catch (error) {
    return failure(exit.noSuchObject, `cannot read CIB_file: ${(error as Error).message}`)
  }
  const answer = cib.length > longestSent ? undefined : await ask({ ...request, cib })
  if (answer && answer.code !== exit.notConnected) return answer
  const { fileTarget, runTool } = await import('./run-tool.ts')
  return runTool(request, fileTarget(cib, Math.floor(Date.now() / 1000)))
}

/** A node with too many clients hangs up on the next ones. All calls are idempotent, so they are repeated. */
async function ask(request: object): Promise<Output> {
  for (let attempt = 0; attempt < attempts; attempt++) {
    const answer = await askOnce(request)
    if (answer) return answer
    await new Promise(resolve => setTimeout(resolve, 200))
  }
  return failure(exit.notConnected, 'not connected: the node has too many clients')
}

/** The address of a socket has 107 bytes, and a node may have opened its own by a relative path. */
function shortened(file: string): string {
  if (Buffer.byteLength(file) <= 107) return file
  process.chdir(file.slice(0, file.lastIndexOf('/')))
  return `.${file.slice(file.lastIndexOf('/'))}`
}

function askOnce(request: object): Promise<Output | undefined> {
  return new Promise(resolve => {
    const socket = createConnection(shortened(socketPath)).setEncoding('utf8')
    const finish = (output: Output | undefined): void => {
      resolve(output)
      socket.destroy()
    }
    let text = ''
    socket.setTimeout(timeoutMs, () => finish(failure(exit.timeout, 'the node does not answer')))
    socket.on('data', (more: string) => {
      text += more
      if (!more.endsWith('\n')) return
      const answer = JSON.parse(text) as Output | { readonly error: string }
      finish('error' in answer ? failure(exit.notConnected, `not connected: ${answer.error}`) : answer)
    })
    socket.on('error', ({ code = '', message }: NodeJS.ErrnoException) => {
      if (['EAGAIN', 'EPIPE', 'ECONNRESET'].includes(code)) return
      // VirtualDomain and Xen look for these words.
      finish(failure(code === 'EACCES' ? exit.noPermission : exit.notConnected, `not connected: ${message}`))
    })
    socket.on('close', () => finish(undefined))
    socket.write(`${JSON.stringify(request)}\n`)
  })
}

const { code, stdout, stderr } = await run()
process.exitCode = code
// `crm_mon | grep -q` closes the pipe early.
if (stdout !== '') process.stdout.on('error', () => process.exit(exit.error)).write(stdout)
if (stderr !== '') process.stderr.write(stderr)
