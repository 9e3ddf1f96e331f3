import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { packageRoot } from '../../src/spec-loader/load.ts'
import { muster } from '../../src/testing/muster.ts'
import { nightly, thorough } from '../../src/testing/random.ts'
import { partsOf } from './manual-parts.ts'

/** Commands that run until stopped, or need a cluster, are in `text` blocks and are not run. */
const pages = [
  'README.md',
  ...readdirSync(path.join(packageRoot(), 'src/docs'), { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith('.md'))
    .map(name => `src/docs/${name}`),
]

interface Example {
  readonly page: string
  /** Each must exit with the code in its comment `# exit N`, or with 0. */
  readonly commands: readonly { readonly command: string; readonly exit: number }[]
  /** The `text` block right after the commands: lines of their output, where `…` stands for anything. */
  readonly quoted: string
}

function examplesOf(page: string): Example[] {
  const text = partsOf(page).rest
  return [...text.matchAll(/^```sh\n([\s\S]*?)^```(?:\n\n```text\n([\s\S]*?)^```)?/gm)].map(
    ([, block = '', quoted = '']) => ({
      page,
      quoted,
      commands: [...block.matchAll(/^npx muster (.*?)(?:\s*# exit (\d+))?$/gm)].map(([, command = '', exit = 0]) => ({
        command,
        exit: Number(exit),
      })),
    }),
  )
}

/** Commands that take more than a few seconds. The check before a release runs them. */
const slow = /--matrix|--fix|qdevice|mutate|Clusters|TwoPhase8|--resume|TicketRegistry|gen --check|fmt --check/
/** These take about a minute each, and run nightly. */
const slowest = /--matrix --nodes 2|mutate Manager/

/** Splits a line into words with the shell. */
function wordsOf(command: string): string[] {
  const { stdout } = spawnSync('bash', ['-c', `printf '%s\\0' ${command}`], { cwd: packageRoot(), encoding: 'utf8' })
  return stdout.split('\0').slice(0, -1)
}

/** Pages wrap long lines differently from the terminal. */
function unwrapped(text: string): string {
  return stripVTControlCharacters(text).replace(/\s+/g, ' ').trim()
}

const examples = pages.flatMap(examplesOf).filter(({ commands }) => commands.length > 0)

test('the pages have examples', () => expect(examples.length).toBeGreaterThan(20))

for (const { page, commands, quoted } of examples) {
  const chosen = commands.filter(({ command }) => nightly || !(thorough ? slowest : slow).test(command))
  if (chosen.length === 0) continue
  test(`${page}: muster ${chosen[0]?.command}`, async () => {
    let output = ''
    for (const { command, exit } of chosen) {
      const { status, stdout, stderr } = await muster(...wordsOf(command))
      expect(status, `${command}\n${stdout}${stderr}`).toBe(exit)
      output += stdout + stderr
    }
    if (chosen.length < commands.length) return
    const missing = quoted.split(/\n|…/).filter(part => !unwrapped(output).includes(unwrapped(part)))
    expect(missing, output).toEqual([])
  })
}

test('the checker finds the counterexample of the first screen in its spec', async () => {
  const page = readFileSync(path.join(packageRoot(), 'README.md'), 'utf8')
  const [, spec = ''] = /^```mu\n([\s\S]*?)^```/m.exec(page) ?? []
  const [, name = '', shown = ''] = /^```text\n\$ npx muster check (.*)\n([\s\S]*?)^```/m.exec(page) ?? []
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-readme-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = path.join(folder, path.basename(name))
  writeFileSync(file, spec)
  const { status, stdout, stderr } = await muster('check', file)
  const output = stripVTControlCharacters(stdout + stderr).replace(/[\d.]+ s CPU.*/, '…')
  expect([status, output]).toEqual([1, shown])
})

test('the second part of the tutorial quotes its example files', () => {
  const read = (file: string) => readFileSync(path.join(packageRoot(), file), 'utf8')
  const files = ['draft', 'handover'].map(name => unwrapped(read(`conformance/examples/guide/${name}.mu`)))
  const blocks = [...partsOf('src/docs/tutorial.md').rest.matchAll(/^```mu\n([\s\S]*?)^```/gm)].map(found =>
    unwrapped(found[1]),
  )
  expect(blocks.length).toBeGreaterThan(3)
  expect(blocks.filter(block => !files.some(file => file.includes(block)))).toEqual([])
})
