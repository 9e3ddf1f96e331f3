import { shellWord } from '../../core/shell.ts'
import { readCib } from '../../formats/cib/read-cib.ts'
import { masked } from '../../formats/cib/secrets.ts'
import { limits } from '../../formats/cib/xml.ts'
import { forConform } from '../../formats/input/detect.ts'
import { WrongRequest } from '../../policy/wrong-request.ts'
import { type OpenedCib, openCib } from '../shared/load-cib.ts'

/** The options that select the CIB, named as in crm_simulate. */
export interface Source {
  readonly xmlFile?: string
  readonly xmlPipe?: boolean
  readonly liveCheck?: boolean
  /** The state folder of a running node. */
  readonly state?: string
}

type Named = Pick<OpenedCib, 'root' | 'findings'> & { readonly name: string }

export async function cibFrom(
  given: string | undefined,
  { xmlFile, xmlPipe, liveCheck, state }: Source,
): Promise<Named> {
  const files = [given, xmlFile, xmlPipe ? '-' : undefined].filter(one => one !== undefined)
  const [file] = files
  // As for crm_simulate, a file wins over --live-check: `-Ls -x FILE` is a common habit.
  if (files.length > 1) throw new WrongRequest(`expected one CIB, found ${files.join(' and ')}`)
  if (file !== undefined && state !== undefined) throw new WrongRequest(`expected one CIB, found ${file} and --state`)
  const kind = file === undefined || file === '-' ? undefined : forConform(file)
  if (file !== undefined && kind !== undefined)
    throw new WrongRequest(`${file} is ${kind}: use muster conform ${shellWord(file)}`)
  if (file !== undefined) return { name: file === '-' ? 'standard input' : file, ...(await openCib(file)) }
  if (state !== undefined) return ofNode(state)
  if (liveCheck && (process.env.CIB_file || process.env.CIB_shadow)) return ofPacemaker()
  return ofNode(undefined).catch((error: Error) => {
    if (liveCheck) return ofPacemaker()
    throw new WrongRequest(`no CIB given: use muster policy CIB.xml, --xml-pipe or --live-check (${error.message})`)
  })
}

async function ofNode(state: string | undefined): Promise<Named> {
  const { runningCib } = await import('../shared/live.ts')
  return { name: 'the running cluster', root: await runningCib(state), findings: '' }
}

/** Runs cibadmin, which can reach a Pacemaker cluster and honours CIB_file and CIB_shadow. */
async function ofPacemaker(): Promise<Named> {
  const { spawnSync } = await import('node:child_process')
  const { print } = await import('../../spec-loader/problems.ts')
  const name = 'cibadmin --query'
  const { error, status, stdout, stderr } = spawnSync('cibadmin', ['--query'], {
    encoding: 'utf8',
    maxBuffer: limits.characters,
    timeout: 60_000,
  })
  if (error && 'code' in error && error.code === 'ENOENT')
    throw new WrongRequest("--live-check needs Pacemaker's cibadmin, which is not on the PATH")
  if (error || status !== 0) throw new WrongRequest(`${name} failed: ${error?.message ?? stderr.trim()}`)
  const { root, diagnostics } = readCib(stdout, name)
  return { name, root, findings: diagnostics.length === 0 ? '' : print(diagnostics, new Map([[name, masked(stdout)]])) }
}
