import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { muster } from '../../../src/testing/muster.ts'
import type { SuiteResult } from '../suite.ts'
import { type Expected, expected } from './expected.ts'

/** Explains the files of incidents that were staged on Debian 13, with Pacemaker 3, systemd and Debian's agents and services. */
export async function debianIncidents(): Promise<SuiteResult> {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-debian-incidents-'))
  try {
    execFileSync('tar', [
      '-xJf',
      path.join(packageRoot(), 'conformance/examples/incidents/debian-13.tar.xz'),
      '-C',
      folder,
    ])
    const cases = Object.entries(expected)
    const failures = []
    for (const [name, wanted] of cases) {
      const lines = differences(await answerTo(path.join(folder, name)), wanted)
      if (lines.length > 0) failures.push({ name, lines })
    }
    const played = cases.length
    return {
      suite: 'debian-incidents',
      matched: played - failures.length,
      played,
      looks: played,
      failures,
      leftOut: [],
    }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** Returns the first five lines of the answer as one. */
async function answerTo(folder: string): Promise<string> {
  const files = readdirSync(folder).map(name => path.join(folder, name))
  const { stdout, stderr } = await muster('explain', ...files.sort())
  return `${stdout}${stderr}`.trim().split('\n').slice(0, 5).join(' ').replace(/\s+/g, ' ')
}

function differences(answer: string, { fault, has, never }: Expected): string[] {
  const wrong = [
    ...(has.test(answer) ? [] : [`missing ${has}`]),
    ...(never?.test(answer) ? [`unexpected ${never}`] : []),
  ]
  return wrong.length > 0 ? [fault, ...wrong, answer] : []
}
