/** `local-client SOCKET TOOL ARGUMENT…` runs one of the tools that the node leaves to its caller. */
import type { LocalToolName } from '../protocol/tool-requests.ts'
import { finish } from './call.ts'
import { runLocalTool } from './local-tools.ts'

const [socket, tool, ...args] = process.argv.slice(2) as [string, LocalToolName, ...string[]]

finish(await runLocalTool(socket, tool, args))
