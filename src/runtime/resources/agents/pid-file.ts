import { closeSync, fsyncSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs'
import { checkTrusted, createFile } from '../../../os/trust.ts'
import { pidScope, processState } from './process-identity.ts'

/** The content of a pid file. The start time distinguishes the process from a later one with the same pid. */
export interface PidRecord {
  readonly pid: number
  readonly started: string
  /** The host and pid namespace in which the pid is valid. */
  readonly where: string
}

const maxBytes = 4096

/** Atomically writes the pid file of this process, for `fence_muster`. */
export function writePidFile(file: string): void {
  const state = processState(process.pid)
  if (state.kind !== 'running') throw new Error(`${file}: cannot read the start time of process ${process.pid}`)
  const record: PidRecord = { pid: process.pid, started: state.since, where: pidScope() }
  const temporary = `${file}.${process.pid}`
  const handle = createFile(temporary, 0o644)
  try {
    writeFileSync(handle, `${JSON.stringify(record)}\n`)
    fsyncSync(handle)
  } finally {
    closeSync(handle)
  }
  renameSync(temporary, file)
}

/** Throws if the file is missing or damaged, or was written on another host or in another pid namespace. */
export function readPidFile(file: string): PidRecord {
  checkTrusted(file)
  if (statSync(file).size > maxBytes) throw new Error(`${file} is longer than a pid file can be`)
  const found = parsed(readFileSync(file, 'utf8'))
  if (found === undefined) throw new Error(`${file} is damaged`)
  const here = pidScope()
  if (found.where !== here) throw new Error(`${file} was written on '${found.where}', and this is '${here}'`)
  return found
}

function parsed(text: string): PidRecord | undefined {
  try {
    const { pid, started, where } = JSON.parse(text)
    const valid = Number.isSafeInteger(pid) && pid > 1 && typeof started === 'string' && started !== ''
    return valid && typeof where === 'string' ? { pid, started, where } : undefined
  } catch {
    return undefined
  }
}
