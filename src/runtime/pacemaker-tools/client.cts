/**
 * `client SOCKET TOOL ARGUMENT…` has the node run a tool. Agents call tools several times a second, and Node's loader for ES modules
 * adds half to the start of a process. So this is CommonJS, and leaves all but a plain call with a plain answer to `call.ts`.
 */
import type { ToolName } from '../protocol/tool-requests.ts'
import type { Output } from './tool.ts'

const [socketPath, tool, ...args] = process.argv.slice(2) as [string, ToolName, ...string[]]
const { CIB_file, CIB_shadow, CIB_user: user, OCF_RESOURCE_INSTANCE: instance } = process.env

/** As in `call.ts`. */
const silenceMs = 30_000

if (CIB_file || CIB_shadow || Buffer.byteLength(socketPath) > 107) void general()
else plain()

async function general(): Promise<void> {
  const { call, finish } = await import('./call.ts')
  finish(await call(socketPath, tool, args))
}

/** Without an output, the node has not run the call. It has checked the way to its socket before it wrote the calling script. */
function plain(): void {
  const socket = process.getBuiltinModule('node:net').createConnection(socketPath).setEncoding('utf8')
  let text = ''
  socket.on('data', (more: string) => {
    text += more
    if (more.endsWith('\n')) socket.destroy()
  })
  socket.on('error', () => undefined)
  const timer = setInterval(async () => {
    const { finish, probe } = await import('./call.ts')
    const hung = await probe(socketPath, tool)
    if (!hung || socket.destroyed) return
    finish(hung)
    process.exit()
  }, silenceMs).unref()
  socket.on('close', () => {
    clearInterval(timer)
    const { code, stdout, stderr, reads } = (text.endsWith('\n') ? JSON.parse(text) : {}) as Partial<Output>
    if (code === undefined || reads !== undefined) return void general()
    process.exitCode = code
    if (stdout) process.stdout.on('error', () => process.exit(1)).write(stdout)
    if (stderr) process.stderr.write(stderr)
  })
  socket.write(`${JSON.stringify({ do: 'tool', tool, args, instance, user })}\n`)
}
