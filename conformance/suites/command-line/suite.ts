import { execFile, execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { mainProgram } from '../../../src/runtime/resources/agents/shipped.ts'
import { loneNode } from '../../../src/runtime/resources/operator/testing/lone-node.ts'
import { trial } from '../../../src/runtime/resources/testing/cib.ts'
import { type SuiteResult, skipped } from '../suite.ts'

const suite = 'command-line'
const muster = (...words: readonly string[]): string =>
  execFileSync(process.execPath, [mainProgram, ...words], { encoding: 'utf8' })

/** What a user types before the tab key, and the line afterwards. */
const completions: Readonly<Record<string, string>> = {
  'muster reso': 'muster resource',
  'muster help reso': 'muster help resource',
  'muster completion z': 'muster completion zsh',
  'muster resource mo': 'muster resource move',
  'muster resource move web beta --life': 'muster resource move web beta --lifetime',
  'muster resource --wat': 'muster resource --watch',
  'muster check --search de': 'muster check --search depth',
  'muster cib replace exam': 'muster cib replace example.xml',
  'muster resource move --state node we': 'muster resource move --state node webshop',
  'muster resource move --state node --wait webshop al': 'muster resource move --state node --wait webshop alpha',
  'muster maintenance on --state node --node al': 'muster maintenance on --state node --node alpha',
  'muster resource create --state node a ocf:muster:Tr': 'muster resource create --state node a ocf:muster:Trial',
}

const cib = `<cib><configuration><resources>${trial('webshop')}</resources></configuration></cib>`

/** Types each line and a tab into an interactive shell on a terminal. In that shell, `muster` prints its command line. */
const typist = `zmodload zsh/zpty
zpty shell $1
zpty -w shell "$2; muster() { echo \\"[muster \\$*]\\"; }; echo is-\\$?-ready"
zpty -r shell output '*is-0-ready*'
for line in \${@:3}; do
  zpty -w shell "$line"$'\\t'
  zpty -r shell output '*\\[muster [a-z]*\\]*'
  print -r -- \${\${output##*\\[muster }%%\\]*}
done`

interface Outcome {
  readonly name: string
  readonly lines: readonly string[]
}

/** Tries the completion scripts in bash and zsh, and has groff set the manual pages. */
export async function commandLine(): Promise<SuiteResult> {
  const missing = ['zsh', 'groff'].find(program => spawnSync(program, ['--version']).error)
  if (missing) return skipped(suite, `${missing} is not installed`)
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-completion-'))
  const files = { 'muster.bash': muster('completion', 'bash'), _muster: muster('completion', 'zsh'), 'example.xml': '' }
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text)
  const pages = path.join(folder, 'man')
  muster('manual-pages', pages, '/manual')
  const compinit = 'autoload compinit; compinit -D -u'
  const node = await loneNode(cib)
  symlinkSync(node.folder, path.join(folder, 'node'))
  writeFileSync(path.join(folder, 'muster'), `#!/bin/sh\nexec '${process.execPath}' '${mainProgram}' "$@"\n`, {
    mode: 0o755,
  })
  const outcomes = [
    await typeInto(folder, 'bash --norc', 'source ./muster.bash'),
    await typeInto(folder, 'zsh -f', `fpath+=$PWD; ${compinit}`),
    await typeInto(folder, 'zsh -f', `${compinit}; source ./_muster`),
    ...readdirSync(pages).map(name => typeset(path.join(pages, name))),
  ]
  await node.close()
  rmSync(folder, { recursive: true })
  const failures = outcomes.filter(one => one.lines.length > 0)
  const played = outcomes.length
  return { suite, played, matched: played - failures.length, looks: played, failures, leftOut: [] }
}

async function typeInto(folder: string, shell: string, setup: string): Promise<Outcome> {
  const typed = Object.keys(completions)
  const { stdout } = await promisify(execFile)('zsh', ['-fc', typist, 'typist', shell, setup, ...typed], {
    cwd: folder,
    env: { PATH: `${folder}:${process.env.PATH}`, HOME: folder, TERM: 'dumb', COLUMNS: '200' },
    encoding: 'utf8',
    timeout: 120_000,
  })
  const found = stdout.split('\n').map(line => `muster ${line}`)
  const lines = typed.flatMap((line, i) => (found[i] === completions[line] ? [] : `${line} became ${found[i]}`))
  return { name: `${shell}: ${setup}`, lines }
}

/** Each page but the overview has an example, which has to keep its plain hyphens. */
function typeset(file: string): Outcome {
  const { stdout, stderr } = spawnSync('groff', ['-man', '-ww', '-Tutf8', '-P-cbou', file], { encoding: 'utf8' })
  const name = path.basename(file, '.1')
  const examples = /^EXAMPLES$(.*?)^EXIT/ms.exec(stdout)?.[1] ?? ''
  const isRight = name === 'muster' || (examples.includes(name.replace('-', ' ')) && /^[ -~\n]*$/.test(examples))
  return { name, lines: [...stderr.split('\n').filter(Boolean), ...(isRight ? [] : [`the examples are: ${examples}`])] }
}
