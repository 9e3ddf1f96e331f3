import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { mainProgram } from '../../../src/runtime/resources/agents/shipped.ts'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { Child } from '../../lab/child.ts'
import { type SuiteResult, skipped } from '../suite.ts'

interface Scenario {
  readonly name: string
  readonly bug?: readonly [file: string, right: string, wrong: string]
  /** All nodes write one file. */
  readonly shared?: boolean
  /** The clock of the Go client is an hour behind. */
  readonly skewed?: boolean
  readonly expected: RegExp
}

const [python, go] = ['python/lock.py', 'go/client.go']
const accepted = (order: string) =>
  new RegExp(
    `^accepted: .* 4 process starts, 1 crash.*order of the ${order}.*Fencing: held\n.*exclusive: held\n.*served: met`,
    's',
  )

const scenarios: readonly Scenario[] = [
  { name: 'a file for each node', expected: accepted('times') },
  { name: 'one file', shared: true, expected: accepted('(lines|times)') },
  { name: 'clocks that differ', skewed: true, expected: accepted('messages') },
  {
    name: 'the server forgets its state in a crash',
    bug: [python, 'os.path.exists("server.json")', 'False'],
    expected: /^rejected at 1\.jsonl:\d+.*\(incarnation 1\).*expected: .*handler spec\/lock\.mu:\d+/s,
  },
  {
    name: 'the server counts tokens wrongly',
    bug: [python, '+= 1', '+= 2'],
    expected:
      /^rejected at 1\.jsonl:3:.*expected: send Grant\(attempt: 1, token: 1\).*found: +send Grant\(attempt: 1, token: 2\)/s,
  },
  {
    name: 'the Python client does not release',
    bug: [python, 'send(1, "Release", token=token)', 'pass'],
    expected: /^rejected at 2\.jsonl.*expected: send Release.*found: +nothing.*on Done in Holding/s,
  },
  {
    name: 'the Go client does not cancel its timer',
    bug: [go, 'c.resend = nil', 'c.resend = time.After(0)'],
    expected: /^rejected at 3\.jsonl.*the timer retry is not armed/s,
  },
  {
    name: 'the Go client releases another token',
    bug: [go, 'Token: c.token}', 'Token: c.token - 1}'],
    shared: true,
    expected: /^rejected at all\.jsonl.* of node 3.*expected: send Release.*found: +send Release/s,
  },
]

/**
 * Runs Python and Go programs over UDP and kills their server. `muster conform` must accept their traces, and reject each injected bug.
 */
export async function programs(): Promise<SuiteResult> {
  const suite = 'programs'
  const missing = ['python3', 'go'].find(tool => spawnSync(tool, ['--help']).error)
  if (missing && !process.env.CI) return skipped(suite, `${missing} is not installed`)
  const failures: { name: string; lines: string[] }[] = []
  for (const scenario of scenarios) {
    const output = missing ? `${missing} is not installed` : await play(scenario).catch(String)
    if (process.env.MUSTER_VERBOSE) process.stderr.write(`${scenario.name}\n${output}\n`)
    if (!scenario.expected.test(output))
      failures.push({ name: scenario.name, lines: [`expected ${scenario.expected}`, ...output.split('\n')] })
  }
  const played = scenarios.length
  return { suite, played, matched: played - failures.length, looks: played, failures, leftOut: [] }
}

async function play({ bug, shared, skewed }: Scenario): Promise<string> {
  const cwd = mkdtempSync(path.join(tmpdir(), 'muster-programs-'))
  const change = (file: string, from: string, to: string) =>
    writeFileSync(path.join(cwd, file), readFileSync(path.join(cwd, file), 'utf8').replace(from, to))
  try {
    cpSync(path.join(packageRoot(), 'conformance', 'examples', 'programs'), cwd, { recursive: true })
    if (bug) change(...bug)
    if (skewed) change('go/trace.go', 'time.Now()', 'time.Now().Add(-time.Hour)')
    execFileSync('go', ['build', '-o', 'client', go, 'go/trace.go'], { cwd })
    const traceOf = (node: number) => `${shared ? 'all' : node}.jsonl`
    await runNodes(cwd, traceOf)
    const traces = new Set([1, 2, 3].map(traceOf))
    const muster = [mainProgram, 'conform', '--map', 'go/map.json']
    const env = { ...process.env, NO_COLOR: '1' }
    const { stdout, stderr } = spawnSync(process.execPath, [...muster, ...traces], { cwd, env, encoding: 'utf8' })
    return stdout + stderr
  } finally {
    rmSync(cwd, { recursive: true })
  }
}

const times = 5

async function readLines(child: Child, count: number): Promise<void> {
  for (let i = 0; i < count; i++) await child.line()
}

async function runNodes(cwd: string, traceOf: (node: number) => string): Promise<void> {
  const all: Child[] = []
  const start = (node: number, port: string): Child => {
    const program = node === 3 ? ['./client'] : ['python3', python]
    // It runs until its input ends.
    const one = new Child([...program, `${node}`, traceOf(node), port, `${times}`], {
      cwd,
      hasInput: true,
      seconds: 30,
    })
    all.push(one)
    return one
  }
  try {
    const server = start(1, '0')
    const port = await server.line()
    const first = start(2, port)
    await readLines(first, 2)
    await server.kill()
    start(1, port)
    await Promise.all([readLines(first, times - 2), readLines(start(3, port), times)])
  } finally {
    await Promise.all(all.map(one => one.endInput()))
  }
}
