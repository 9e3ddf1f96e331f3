/* Runs the scenarios, the tests of commands and the live suites of the previous release, unchanged, on today's product. */

import { chmodSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { groupedBy } from '../../../src/core/lists.ts'
import type { TProgram } from '../../../src/lang/typed.ts'
import { runScenario } from '../../../src/simulate/scenario.ts'
import {
  linkMachines,
  loadSources,
  packageRoot,
  readSources,
  type Source,
  shippedFolder,
} from '../../../src/spec-loader/load.ts'
import { command } from '../../lab/command.ts'
import { previousCommit } from '../installed/releases.ts'
import type { SuiteResult } from '../suite.ts'
import { excuses } from './excuses.ts'

interface Played {
  readonly count: number
  readonly failures: SuiteResult['failures']
}

const parts: Readonly<Record<string, (folder: string) => Promise<Played>>> = { scenarios, commands, live }

export async function previousRelease(): Promise<SuiteResult> {
  const wanted = process.env.MUSTER_PARTS?.split(',') ?? Object.keys(parts)
  const all: Played[] = []
  for (const name of wanted) {
    const play = parts[name]
    if (!play) throw new Error(`MUSTER_PARTS has ${name}; there are ${Object.keys(parts).join(', ')}`)
    const folder = mkdtempSync(path.join(tmpdir(), 'muster-previous-'))
    // Some daemons and commands run as another user.
    chmodSync(folder, 0o755)
    all.push(await play(folder).finally(() => process.env.MUSTER_KEEP || rmSync(folder, { recursive: true })))
  }
  const reasonOf = (name: string): string | undefined => excuses.find(([pattern]) => pattern.test(name))?.[1]
  const failed = all.flatMap(one => one.failures)
  const leftOut = failed.flatMap(({ name }) => [reasonOf(name) ?? []].flat().map(reason => ({ name, reason })))
  const failures = failed.filter(({ name }) => reasonOf(name) === undefined)
  const played = all.reduce((sum, one) => sum + one.count, 0) - leftOut.length
  const told = all.map(({ count, failures: own }, i) => `${wanted[i]}: ${count - own.length} of ${count} pass`)
  return {
    suite: 'previous-release',
    played,
    matched: played - failures.length,
    looks: played,
    failures,
    leftOut,
    told,
  }
}

/** Runs a script in `folder`, with this checkout as `$1`. `old PATTERN…` unpacks files of the release there. */
async function script(folder: string, text: string): Promise<string> {
  const old = `old() { git -C "$checkout" archive ${previousCommit} | tar -x --wildcards "$@"; }; checkout=$1`
  const words = ['env', '-C', folder, 'bash', '-eo', 'pipefail', '-c', `${old}\n${text}`, 'bash', packageRoot()]
  const { ok, output } = await command(words, 7200)
  if (!ok) throw new Error(`a step in ${folder} has failed: ${output}`)
  return output
}

/** Compiles these modules on today's library. Each one with an error is a failure, and is left out so that the others can run. */
async function compiled(own: readonly Source[]): Promise<{ program: TProgram; failures: SuiteResult['failures'] }> {
  const library = readSources(shippedFolder()).filter(one => !/\/(?:models|scenarios|mutants)\//.test(one.file))
  const { program, diagnostics } = await loadSources([...library, ...own])
  const errors = groupedBy(
    diagnostics.filter(one => one.severity === 'error'),
    one => one.file,
  )
  if (program && errors.size === 0) return { program, failures: [] }
  const broken = own.filter(one => errors.has(one.file))
  if (broken.length === 0) throw new Error(`the library does not compile: ${[...errors.keys()].join(', ')}`)
  const rest = await compiled(own.filter(one => !broken.includes(one)))
  const failures = broken.map(({ module, file }) => ({
    name: `module ${module}`,
    lines: (errors.get(file) ?? []).map(({ span, message }) => `line ${span.line}: ${message}`),
  }))
  return { program: rest.program, failures: [...failures, ...rest.failures] }
}

/** The old models and scenarios are a user's files on today's library. */
async function scenarios(folder: string): Promise<Played> {
  await script(folder, `old 'spec/*/models/*' 'spec/*/scenarios/*'`)
  const { program, failures } = await compiled(readSources(path.join(folder, 'spec')))
  const link = { program, machineOf: await linkMachines(program), warnsOfInvariants: true }
  const results = [...program.modules].flatMap(([module, { scenarios: all }]) =>
    all.map(one => ({ name: `scenario "${one.title}" in ${module}`, result: runScenario(one, link) })),
  )
  const failed = results.flatMap(({ name, result }) =>
    result.ok ? [] : { name, lines: [`line ${result.failure.line}: ${result.failure.why}`] },
  )
  return { count: results.length + failures.length, failures: [...failures, ...failed] }
}

/** If `node_modules` is a symbolic link, the tests of commands fail to load commander. */
const todaysTree = `(cd "$1"; git ls-files -z --cached --others --exclude-standard | tar -c --null -T - --ignore-failed-read) | tar -x
  cp -al "$1/node_modules/." node_modules || cp -af "$1/node_modules/." node_modules
  git init -q; git fetch -q "$1" HEAD; git reset -q FETCH_HEAD`

/**
 * The old tests import the source by its paths, which users never see. Each module that has moved is exported from its old path too.
 * fast-check has also lost its default export.
 */
const fitOldImports = `git -C "$1" diff --name-status --find-renames=30% -l0 --diff-filter=R ${previousCommit} -- src conformance/checker |
  while read -r _ from to; do
    [[ $from == *.ts && $from != *.test.ts && ! -e $from && -e $to ]] || continue
    mkdir -p "\${from%/*}"
    echo "export * from './$(realpath --relative-to="\${from%/*}" "$to")'" >"$from"
  done
  find src/cli conformance -name '*.ts' -exec sed -i "s/^import fc from/import * as fc from/" {} +`

interface TestReport {
  readonly numTotalTests: number
  readonly testResults: readonly {
    readonly name: string
    readonly message: string
    readonly assertionResults: readonly { readonly fullName: string; readonly failureMessages: readonly string[] }[]
  }[]
}

/** `models.test.ts` is left out: it is about the mutants of that release's own specs. */
async function commands(folder: string): Promise<Played> {
  await script(
    folder,
    `${todaysTree}
    find src/cli -name '*.test.ts' -delete; old 'src/cli/*.test.ts'
    ${fitOldImports}
    npx vitest run src/cli --exclude src/cli/check/models.test.ts --reporter json --outputFile report.json >/dev/null 2>&1 || true`,
  )
  const report = JSON.parse(readFileSync(path.join(folder, 'report.json'), 'utf8')) as TestReport
  const failures = report.testResults.flatMap(({ name, message, assertionResults }) =>
    [{ fullName: 'the file', failureMessages: message ? [message] : [] }, ...assertionResults].flatMap(
      ({ fullName, failureMessages: [first] }) =>
        first ? { name: `${path.relative(folder, name)}: ${fullName}`, lines: first.split('\n').slice(0, 6) } : [],
    ),
  )
  return { count: report.numTotalTests, failures }
}

/** The checker is a part of the product, so it stays today's. So do the lab's drivers, which type the product's commands. */
async function live(folder: string): Promise<Played> {
  await script(
    folder,
    `${todaysTree}
    mv conformance today; old 'conformance/*'; cp -r today/checker conformance
    cp today/lab/hosts/{muster,installed}.ts conformance/lab/hosts
    # fast-check's samples have become asynchronous.
    cp today/suites/resources/patchsets.ts conformance/suites/resources; rm -r today
    sed -i 's/= comparePatchsets(/= await comparePatchsets(/' conformance/suites/resources/suite.ts
    ${fitOldImports}
    npm run build >/dev/null
    node dist/conformance/main.js --daemons --json >report.json || test -s report.json`,
  )
  const { suites } = JSON.parse(readFileSync(path.join(folder, 'report.json'), 'utf8')) as { suites: SuiteResult[] }
  return {
    count: suites.reduce((sum, one) => sum + one.played, 0),
    failures: suites.flatMap(({ suite, failures, skipped }) =>
      skipped ? { name: suite, lines: [skipped] } : failures.map(one => ({ ...one, name: `${suite}: ${one.name}` })),
    ),
  }
}
