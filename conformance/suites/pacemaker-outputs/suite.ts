import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { schedulerTests } from '../policy/corpus.ts'
import { selectedOf } from '../selection.ts'
import { type SuiteOptions, type SuiteResult, skipped } from '../suite.ts'
import { clusterIn } from './cluster.ts'
import { mistakesInLog } from './logs.ts'
import { mistakesInStatus } from './statuses.ts'

const suite = 'pacemaker-outputs'
const tools = '/usr/sbin'

/** Each form lists the bans, since only then does crm_mon apply the constraints of tickets, as it does for XML. */
const forms = ['-1L', '-1rfAL', '-1rfARL', '-1rnfAL']

/** Each of these CIBs shows another kind of state. The nightly run takes all. */
const sample = [
  'bug-1572-2',
  'bug-rh-880249',
  'bundle-order-partial-start',
  'clone-anon-dup',
  'clone-anon-failcount',
  'dc-fence-ordering',
  'group10',
  'guest-node-cleanup',
  'migrate-fail-6',
  'orphan-0',
  'remote-recover',
  'systemhealthm3',
]

/** Lets Pacemaker's tools print the status and the log for each CIB of its scheduler tests, and checks Muster's diagnosis of them. */
export async function pacemakerOutputs({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const source = path.join(corpus, 'pacemaker-scheduler')
  if (!existsSync(path.join(tools, 'crm_mon'))) return skipped(suite, 'crm_mon is not installed')
  const tests = selectedOf(schedulerTests(source), ({ name }) => sample.includes(name))
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-outputs-'))
  const file = path.join(folder, 'cib.xml')
  const failures: { name: string; lines: string[] }[] = []
  const leftOut: { name: string; reason: string }[] = []
  try {
    for (const { name, cib } of tests) {
      writeFileSync(file, cib())
      const lines = await mistakesFor(file)
      if (!lines && !sample.includes(name)) leftOut.push({ name, reason: 'crm_mon prints no status for it' })
      else if (lines?.length !== 0) failures.push({ name, lines: lines ?? ['crm_mon prints no status for it'] })
    }
  } finally {
    rmSync(folder, { recursive: true })
  }
  const played = tests.length - leftOut.length
  return { suite, played, matched: played - failures.length, looks: played * (forms.length + 2), failures, leftOut }
}

async function mistakesFor(cib: string): Promise<string[] | undefined> {
  const xml = outputOf(cib, 'crm_mon', '--output-as=xml', '-rf').stdout
  const cluster = clusterIn(xml)
  if (!cluster) return undefined
  const outputs = [['XML', xml], ...forms.map(form => [form, outputOf(cib, 'crm_mon', form).stdout] as const)] as const
  const { stdout, stderr } = outputOf(cib, 'crm_simulate', '--xml-file', cib, '--run', '-VVV')
  return [
    ...outputs.flatMap(([form, text]) => mistakesInStatus(text, cluster).map(one => `${form}: ${one}`)),
    ...(await mistakesInLog(stderr, stdout)).map(one => `log: ${one}`),
  ]
}

/** With CIB_file, the tools contact no daemon. */
function outputOf(cib: string, tool: string, ...args: readonly string[]): { stdout: string; stderr: string } {
  const options = { env: { CIB_file: cib }, encoding: 'utf8', timeout: 60_000, maxBuffer: 2 ** 26 } as const
  const { stdout, stderr, error } = spawnSync(path.join(tools, tool), args, options)
  if (error) throw error
  return { stdout, stderr }
}
