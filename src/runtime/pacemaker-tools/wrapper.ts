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
import { isQuery, pacemakersCib } from './queries.ts'
import type { Output } from './tool.ts'

const [socket, original, tool, ...args] = process.argv.slice(2) as [string, string, string, ...string[]]

const unsupported =
  tool === 'crm_shadow'
    ? 'shadow CIBs are not supported. Edit the output of muster cib show, and try it with muster cib apply --dry-run'
    : "only queries are supported, by the program of Pacemaker's that this wraps"

/** crmsh turns to that file if pacemaker.service is inactive, and always for some properties. Queries get the live CIB instead. */
async function runForPacemakersCib(): Promise<Output> {
  delete process.env.CIB_file
  if ((await call(socket, 'crm_node', ['--name'])).absent) {
    process.env.CIB_file = pacemakersCib
    return existsSync(original) ? runOriginal({}) : run()
  }
  const reads =
    /^(?:crm_node|crmadmin)$/.test(tool) || args.some(word => /^(?:-Gq?|--query|--version|--help.*)$/.test(word))
  if (reads || isQuery(tool, args)) return run()
  const advice = 'If crmsh has chosen that file, run muster tools install again'
  return failure(tool, exit.unsafe, `the running cluster would not get a change of ${pacemakersCib}. ${advice}`)
}

async function run(): Promise<Output> {
  const own: Answer = toolNames.includes(tool as ToolName)
    ? await call(socket, tool as ToolName, args)
    : failure(tool, exit.unimplemented, unsupported)
  if (!existsSync(original)) return own
  if (own.absent) return runOriginal({})
  if (own.code === exit.ok && args.includes('--help-all')) return { ...own, stdout: own.stdout + helpOfOriginal() }
  if (own.code !== exit.usage && own.code !== exit.unimplemented) return own
  const cib = await call(socket, 'cibadmin', ['--query'])
  if (cib.absent) return runOriginal({})
  if (!isQuery(tool, args)) return own
  if (cib.code !== exit.ok) return cib
  if (tool !== 'crm_mon') return runOnCopy(cib.stdout)
  const output = runOnCopy((await import('./stack-details.ts')).withStackDetails(cib.stdout))
  return output.code === exit.ok ? { ...output, stdout: await fencingSections() } : output
}

/** pcs looks for this option in the help before it uses it. */
function helpOfOriginal(): string {
  const { stdout } = spawnSync(original, ['--help-all'], { encoding: 'utf8' })
  return stdout?.includes('--list-options') ? "Pacemaker's own program answers:\n  --list-options VALUE\n" : ''
}

/** A copy of the CIB has no fencing history, so the node supplies that part of a status in text. */
async function fencingSections(): Promise<string> {
  const level = args.find(word => /^(?:-m|--fence-history)/.test(word))
  if (level === undefined || args.some(word => /^(?:--output-|--as-|-X)/.test(word))) return ''
  const { stdout } = await call(socket, 'crm_mon', ['--one-shot', level])
  return /\n(?:(?:Failed|Pending) Fencing Actions|Fencing History):\n.*/s.exec(stdout)?.[0] ?? ''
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

finish(await (process.env.CIB_file === pacemakersCib ? runForPacemakersCib() : run()))
