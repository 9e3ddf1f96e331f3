/**
 * `wrapper SOCKET ORIGINAL TOOL ARGUMENT…` is installed at the path where pcs and crmsh expect a tool. The node runs the calls that it
 * supports. Pacemaker's own program, ORIGINAL, answers other queries from a copy of the live CIB, and all calls while no node runs.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type ToolName, toolNames } from '../protocol/tool-requests.ts'
import { type Answer, call, failure, finish } from './call.ts'
import { exit } from './exit.ts'
import { isQuery } from './queries.ts'
import type { Output } from './tool.ts'

const [socket, original, tool, ...args] = process.argv.slice(2) as [string, string, string, ...string[]]

async function run(): Promise<Output> {
  const own: Answer = toolNames.includes(tool as ToolName)
    ? await call(socket, tool as ToolName, args)
    : failure(tool, exit.unimplemented, "only queries are supported, by the program of Pacemaker's that this wraps")
  if (!existsSync(original)) return own
  if (own.absent) return runOriginal({})
  if (own.code !== exit.usage && own.code !== exit.unimplemented) return own
  const cib = await call(socket, 'cibadmin', ['--query'])
  if (cib.absent) return runOriginal({})
  if (!isQuery(tool, args)) return own
  if (cib.code !== exit.ok) return cib
  return runOnCopy(tool === 'crm_mon' ? (await import('./stack-details.ts')).withStackDetails(cib.stdout) : cib.stdout)
}

function runOnCopy(cib: string): Output {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-cib-'))
  try {
    const file = path.join(folder, 'cib.xml')
    writeFileSync(file, cib)
    const output = runOriginal({ CIB_file: file })
    if (readFileSync(file, 'utf8') === cib) return output
    return failure(tool, exit.unimplemented, 'this change is not supported, and the cluster has not got it')
  } finally {
    rmSync(folder, { recursive: true })
  }
}

function runOriginal(more: NodeJS.ProcessEnv): Output {
  const { status, error } = spawnSync(original, args, {
    argv0: tool,
    stdio: 'inherit',
    env: { ...process.env, ...more },
  })
  return error ? failure(tool, exit.error, error.message) : { code: status ?? exit.error, stdout: '', stderr: '' }
}

finish(await run())
