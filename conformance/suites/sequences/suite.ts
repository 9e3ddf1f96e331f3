import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { type Diagnosis, diagnose } from '../../../src/diagnose/diagnosis.ts'
import { reportDiagnosis } from '../../../src/diagnose/report/text.ts'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { muster } from '../../lab/hosts/muster.ts'
import { pacemaker } from '../../lab/hosts/pacemaker.ts'
import { detailLogs, inFolder, logsIn, systemLogs } from '../injected/saved.ts'
import { diagnosisOf } from '../posted/log-sources.ts'
import { cannotRun, obstacleTo } from '../services/lab-suite.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { type Expected, expected } from './expected.ts'
import { record, statuses } from './record.ts'

const archive = (): string => path.join(packageRoot(), 'conformance/suites/sequences/recorded.tar.xz')
const stacks = ['pacemaker', 'muster'] as const

/** Diagnoses recorded runs in which a second fault or a command follows before the first is repaired. */
export function sequences(): Promise<SuiteResult> {
  return inFolder(folder => {
    execFileSync('tar', ['-xJf', archive(), '-C', folder])
    return checkRuns('sequences', folder)
  })
}

/** Checks new runs, and only at night. `MUSTER_RERECORD=1` replaces the recordings with them. */
export async function sequencesLive(): Promise<SuiteResult> {
  const obstacle = obstacleTo({ python3: '/usr/bin/python3', bsdutils: '/usr/bin/logger' })
  if (obstacle !== undefined) return (process.env.CI ? cannotRun : skipped)('sequences-live', obstacle)
  return await inFolder(async folder => {
    for (const stack of [pacemaker, muster('muster', packageRoot())])
      for (const name of Object.keys(expected)) await record(name, stack, path.join(folder, stack.kind, name))
    const flags = ['--sort=name', '--owner=0', '--group=0', '--mtime=@0', '--exclude=pengine']
    if (process.env.MUSTER_RERECORD) execFileSync('tar', [...flags, '-cJf', archive(), '-C', folder, ...stacks])
    return await checkRuns('sequences-live', folder)
  })
}

/** Checks the runs in FOLDER/STACK/NAME. */
async function checkRuns(suite: string, folder: string): Promise<SuiteResult> {
  const failures = []
  let [played, looks] = [0, 0]
  for (const stack of stacks)
    for (const [name, wanted] of Object.entries(expected)) {
      const views = await viewsOf(path.join(folder, stack, name), stack === 'pacemaker', wanted)
      const lines = views.flatMap(([files, diagnosis, pattern]) => {
        const answer = reportDiagnosis(diagnosis, false)
          .replace(/\n\n.*/s, '')
          .replace(/\s+/g, ' ')
        if (wanted.never?.test(answer)) return `${files}: unexpected ${wanted.never} in ${answer}`
        return pattern.test(answer) ? [] : `${files}: missing ${pattern} in ${answer}`
      })
      if (lines.length > 0) failures.push({ name: `${name} on ${stack}`, lines })
      played++
      looks += views.length
    }
  return { suite, matched: played - failures.length, played, looks, failures, leftOut: [] }
}

type View = readonly [files: string, diagnosis: Diagnosis, wanted: RegExp]

async function viewsOf(run: string, isPacemaker: boolean, { logs, status, eachOfMuster }: Expected): Promise<View[]> {
  const views: View[] = []
  for (const names of [systemLogs, detailLogs]) views.push([names.join(), await diagnosisOf(logsIn(run, names)), logs])
  for (const log of logsIn(run, systemLogs))
    views.push([log.file, await diagnosisOf([log]), (!isPacemaker && eachOfMuster) || /^What: /])
  for (const file of isPacemaker ? Object.keys(statuses) : [])
    views.push([file, diagnose([], { statuses: [{ file, text: readFileSync(path.join(run, file), 'utf8') }] }), status])
  return views
}
