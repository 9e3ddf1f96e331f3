import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { SuiteResult } from '../suite.ts'
import type { Truth } from './record.ts'

export interface Log {
  readonly file: string
  readonly text: string
}

/** The files in which a host has its system log, and those that the daemons write themselves. */
export const systemLogs: readonly string[] = ['messages']
export const detailLogs: readonly string[] = ['pacemaker.log', 'corosync.log', 'muster.log']

/** Gives a suite a temporary folder, which remains after a failure. */
export async function inFolder(work: (folder: string) => Promise<SuiteResult>): Promise<SuiteResult> {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-injected-'))
  const result = await work(folder)
  if (result.failures.length > 0) return { ...result, told: [...(result.told ?? []), `the runs are in ${folder}`] }
  rmSync(folder, { recursive: true })
  return result
}

export function truthIn(run: string): Truth {
  return JSON.parse(readFileSync(path.join(run, 'truth.json'), 'utf8')) as Truth
}

export function logsIn(run: string, names: readonly string[]): Log[] {
  return readdirSync(run)
    .sort()
    .flatMap(host => names.map(name => path.join(host, name)))
    .filter(file => existsSync(path.join(run, file)))
    .map(file => ({ file, text: readFileSync(path.join(run, file), 'utf8') }))
}
