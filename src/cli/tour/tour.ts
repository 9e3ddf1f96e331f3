import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { conform } from '../../../conformance/checker/traces/conform.ts'
import { lawsOf } from '../../../conformance/checker/traces/laws.ts'
import { shellWord } from '../../core/shell.ts'
import { ink } from '../../explore-runner/explore-models.ts'
import type { TProgram } from '../../lang/typed.ts'
import { compileBriefly } from '../../policy/compile-briefly.ts'
import { loadSpecs, shippedFolder } from '../../spec-loader/load.ts'
import { printProblems } from '../../spec-loader/problems.ts'
import { commandName } from '../../spec-loader/project.ts'
import { demonstrate } from './demonstration.ts'
import type { Deployment } from './deployment.ts'
import { exploreTourModels } from './models.ts'
import { exitCodeOf, type Part } from './part.ts'

/**
 * `muster tour`, which `npm start` runs: explores some shipped models, runs real clusters through faults, checks their traces, and prints
 * a summary. Exit codes: 0 all passed, 2 a timeout, 1 any other failure.
 */
export async function run(options: { readonly json?: boolean }): Promise<number> {
  const print = (line: string) => void process.stderr.write(`${line}\n`)
  compileBriefly()
  const specs = await loadSpecs(shippedFolder())
  printProblems(specs)
  if (!specs.program) return 4
  print(
    '1/3  Checking models of membership, quorum, resources, tickets and satellites: every interleaving within their bounds.',
  )
  const parts = [await exploreTourModels(specs.program, print)]
  print(`     ${parts[0]?.told}`)
  print('\n2/3  Running two sites on this machine: three nodes with resources and satellites, and a single node.')
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-'))
  const began = performance.now()
  let facts = 0
  const fact = (text: string) => {
    facts++
    print(`     ${((performance.now() - began) / 1000).toFixed(0).padStart(2)} s  ${text}`)
  }
  const { stage, wrong, timedOut } = await demonstrate(folder, fact)
  const ran = `${facts} checks passed: resources failed over after a node crash and a partition`
  const good = wrong.length === 0
  parts.push({ what: 'run', good, told: good ? ran : wrong.join('; '), ...(timedOut && { timedOut: true }) })
  print('\n3/3  Checking every recorded step against the same specs.')
  const conformance = await checkTraces(specs.program, stage, timedOut)
  parts.push(conformance)
  if (conformance.good) rmSync(folder, { recursive: true, force: true })
  if (options.json) process.stdout.write(`${JSON.stringify({ version: 1, parts }, null, 2)}\n`)
  else process.stdout.write(summary(parts))
  return exitCodeOf(parts)
}

async function checkTraces(program: TProgram, { traces }: Deployment, timedOut: boolean): Promise<Part> {
  const laws = await lawsOf(program)
  // A process that was slow to start may have no trace yet.
  const groups = [traces.ring, traces.other, traces.booth].map(files => (timedOut ? files.filter(existsSync) : files))
  const judgements = groups.filter(files => files.length > 0).map(files => ({ ...conform(files, laws), files }))
  const rejected = judgements.find(one => one.judgement === 'rejected')
  const bad = rejected ?? judgements.find(one => one.judgement !== 'accepted')
  const sum = (of: (one: (typeof judgements)[number]) => number) => judgements.reduce((all, one) => all + of(one), 0)
  const properties = new Set(judgements.flatMap(one => one.properties))
  const told = bad
    ? `the traces are ${bad.judgement}: for details, run ${commandName()} conform ${bad.files.map(shellWord).join(' ')}`
    : `${sum(one => one.events).toLocaleString('en-GB')} recorded events of ${sum(one => one.lives)} process starts replayed: each effect and state matches the spec, and ${properties.size} properties held`
  return { what: 'conform', good: bad === undefined, told, ...(timedOut && bad && !rejected && { timedOut: true }) }
}

function summary(parts: readonly Part[]): string {
  const paint = ink()
  const lines = parts.map(
    part => `  ${part.good ? paint.good('✓') : paint.bad('✗')} ${paint.bold(part.what.padEnd(8))} ${part.told}`,
  )
  const muster = commandName()
  const ends = [
    `One spec, three uses: spec/*.mu was model-checked, run, and used to check the traces.\nNext: ${muster} check PairFresh, or ${muster} check with your corosync.conf or cib.xml`,
    'The tour failed; see the lines marked ✗.',
    'The tour timed out; see the lines marked ✗. If the machine is busy, run it again later.',
  ] as const
  return `\n${lines.join('\n')}\n\n${ends[exitCodeOf(parts)]}\n`
}
