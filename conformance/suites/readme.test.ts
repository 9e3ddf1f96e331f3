import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, test } from 'vitest'
import { packageRoot } from '../../src/specs/load.ts'
import { muster } from '../../src/testing/muster.ts'
import { thorough } from '../../src/testing/random.ts'

/** The pages whose commands are run. What runs for ever, or needs a cluster, stands in blocks of `text` there. */
const pages = [
  'README.md',
  'src/docs/check/corosync.md',
  'src/docs/check/cib.md',
  'src/docs/write/model-checking.md',
  'src/docs/run/nodes.md',
  'src/docs/run/resources.md',
  'src/docs/run/tickets.md',
  'src/docs/explain/scheduler.md',
  'src/docs/explain/conform.md',
]

interface Command {
  readonly command: string
  readonly exit: number
}

/**
 * Every `npx muster …` in a shell block, in order, each command once: it has to end with the exit code that its comment
 * `# exit N` names, 0 without one.
 */
function commandsOf(page: string, seen: Set<string>): Command[] {
  const text = readFileSync(path.join(packageRoot(), page), 'utf8')
  const blocks = [...text.matchAll(/^```sh\n([\s\S]*?)^```/gm)].map(found => found[1] ?? '')
  return blocks
    .flatMap(block => [...block.matchAll(/^npx muster (.*?)(?:\s*# exit (\d+))?$/gm)])
    .map(found => ({ command: found[1] ?? '', exit: Number(found[2] ?? 0) }))
    .filter(({ command }) => !seen.has(command) && seen.add(command))
}

/** What takes more than some seconds. `.ci/run` sees to it. */
const dear = /--matrix|--fix|qdevice|mutate|Clusters|TwoPhase8|--resume|TicketRegistry|gen --check|fmt --check/

/** As the shell takes a line apart. */
function wordsOf(command: string): string[] {
  const { stdout } = spawnSync('bash', ['-c', `printf '%s\\0' ${command}`], { cwd: packageRoot(), encoding: 'utf8' })
  return stdout.split('\0').slice(0, -1)
}

const seen = new Set<string>()

describe.each(pages.map(page => [page, commandsOf(page, seen)] as const))('%s', (_, all) => {
  const commands = all.filter(({ command }) => thorough || !dear.test(command))
  test('has commands', () => expect(commands.length).toBeGreaterThan(0))

  test.each(commands)('muster $command', async ({ command, exit }) => {
    const ran = await muster(...wordsOf(command))
    expect(`${ran.status}${ran.status === exit ? '' : `\n${ran.stdout}${ran.stderr}`}`).toBe(String(exit))
  })
})

test('the first screen shows what the commands print', async () => {
  const page = readFileSync(path.join(packageRoot(), 'README.md'), 'utf8')
  const shown = [...page.matchAll(/```text\n\$ npx muster ((?:check|conform) .*)\n([\s\S]*?)```/g)]
  expect(shown.length).toBe(2)
  for (const [, command = '', lines = ''] of shown) {
    const { stdout } = await muster(...wordsOf(command))
    for (const line of lines.trimEnd().split('\n')) expect(stdout).toContain(line)
  }
})
