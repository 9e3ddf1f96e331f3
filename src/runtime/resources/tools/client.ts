/** `client SOCKET TOOL ARGUMENT…` has the node run a tool. */
import type { ToolName } from '../../groups/tool-verbs.ts'
import { call, finish } from './call.ts'

const [socket, tool, ...args] = process.argv.slice(2) as [string, ToolName, ...string[]]
finish(await call(socket, tool, args))
