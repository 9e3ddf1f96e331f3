import { closeSync, fsyncSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs'
import { checkTrusted, createFile } from '../../../os/trust.ts'
import { lifeOf, whereabouts } from './process-identity.ts'

/** The content of a pid file. The start time distinguishes the process from a later one with the same pid. */
export interface Written {
  readonly pid: number
  readonly started: string
  /** The host and pid namespace in which the pid is valid. */
  readonly where: string
}

const largest = 4096

/** Atomically writes the pid file of this process, for `fence_muster`. */
export function writePidFile(file: string): void {
  const life = lifeOf(process.pid)
  if (life.kind !== 'there') throw new Error(`${file}: cannot read the start time of process ${process.pid}`)
  const written: Written = { pid: process.pid, started: life.since, where: whereabouts() }
  const beside = `${file}.${process.pid}`
  const handle = createFile(beside, 0o644)
  try {
    writeFileSync(handle, `${JSON.stringify(written)}\n`)
    fsyncSync(handle)
  } finally {
    closeSync(handle)
  }
  renameSync(beside, file)
}

/** Throws if the file is missing or damaged, or was written on another host or in another pid namespace. */
export function readPidFile(file: string): Written {
  checkTrusted(file)
  if (statSync(file).size > largest) throw new Error(`${file} is longer than a pid file can be`)
  const found = parsed(readFileSync(file, 'utf8'))
  if (found === undefined) throw new Error(`${file} is damaged`)
  const here = whereabouts()
  if (found.where !== here) throw new Error(`${file} was written on '${found.where}', and this is '${here}'`)
  return found
}

function parsed(text: string): Written | undefined {
  try {
    const { pid, started, where } = JSON.parse(text)
    const sound = Number.isSafeInteger(pid) && pid > 1 && typeof started === 'string' && started !== ''
    return sound && typeof where === 'string' ? { pid, started, where } : undefined
  } catch {
    return undefined
  }
}
