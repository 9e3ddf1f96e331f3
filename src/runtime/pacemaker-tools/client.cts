/**
 * `client SOCKET TOOL ARGUMENT…` runs a tool on the node. Agents call tools several times a second, and Node's ES module loader adds 50%
 * to the start-up time. So this file is CommonJS and handles only the common case; it leaves all others to `call.ts`.
 */
import type { ToolName } from '../protocol/tool-requests.ts'
import type { Output } from './tool.ts'

const [socketPath, tool, ...args] = process.argv.slice(2) as [string, ToolName, ...string[]]
const { CIB_file, CIB_shadow, CIB_user: user, OCF_RESOURCE_INSTANCE: instance } = process.env

/** As in `call.ts`. */
const silenceMs = 30_000

if (CIB_file || CIB_shadow || Buffer.byteLength(socketPath) > 107) void generalPath()
else fastPath()

async function generalPath(): Promise<void> {
  const { call, finish } = await import('./call.ts')
  finish(await call(socketPath, tool, args))
}

/** The fast path. It falls back to `generalPath` if the node has not run the call. The node has already verified the socket's path. */
function fastPath(): void {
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
    const { code, stdout, stderr, reads, again } = (text.endsWith('\n') ? JSON.parse(text) : {}) as Partial<Output>
    if (code === undefined || reads !== undefined || again !== undefined) return void generalPath()
    process.exitCode = code
    if (stdout) process.stdout.on('error', () => process.exit(1)).write(stdout)
    if (stderr) process.stderr.write(stderr)
  })
  socket.write(`${JSON.stringify({ do: 'tool', tool, args, instance, user })}\n`)
}
