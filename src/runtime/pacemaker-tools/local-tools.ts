import type { LocalToolName } from '../protocol/tool-requests.ts'
import { call, failure } from './call.ts'
import { crmSimulate } from './crm-simulate.ts'
import { exit } from './exit.ts'
import { fileTarget } from './run-tool.ts'
import type { Output } from './tool.ts'

/** Runs a tool in the caller's process. A simulation works on a copy of the CIB there, because a plan could delay the node's token. */
export async function runLocalTool(socket: string, tool: LocalToolName, args: readonly string[]): Promise<Output> {
  if (tool === 'crm_error') return describeExit(args)
  const { code, stdout, stderr } = await call(socket, 'cibadmin', ['--query'])
  if (code !== exit.ok) return { code, stdout: '', stderr: stderr.replace(/^cibadmin/, tool) }
  return crmSimulate({ tool, args }, fileTarget(stdout, Math.floor(Date.now() / 1000)))
}

/** Pacemaker's health agents log `crm_error -X CODE` when another tool has failed. */
function describeExit([option, code = '', ...more]: readonly string[]): Output {
  if ((option !== '-X' && option !== '--exit') || !/^\d+$/.test(code) || more.length > 0)
    return failure('crm_error', exit.usage, 'only -X CODE is supported')
  const [name = 'unknownExitStatus'] = Object.entries(exit).find(([, value]) => value === Number(code)) ?? []
  return { code: exit.ok, stdout: `${name.replace(/[A-Z]/g, letter => ` ${letter.toLowerCase()}`)}\n`, stderr: '' }
}
