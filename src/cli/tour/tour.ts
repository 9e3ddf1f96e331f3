import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { shellWord } from '../../core/shell.ts'
import { ink } from '../../explore-runner/explore-models.ts'
import { hasAddress } from '../../launch/ports.ts'
import { compileBriefly } from '../../policy/compile-briefly.ts'
import { Excerpt } from '../../report/excerpt.ts'
import { loadSpecs, shippedFolder } from '../../spec-loader/load.ts'
import { printProblems } from '../../spec-loader/problems.ts'
import { commandName } from '../../spec-loader/project.ts'
import type { Verdict } from '../conform/stored.ts'
import { replayHistory } from '../replay-history.ts'
import { pageOf } from '../show-replay.ts'
import { demonstrate } from './demonstration.ts'
import type { Deployment } from './deployment.ts'
import { exploreTourModels } from './models.ts'
import { exitCodeOf, type Part } from './part.ts'

/**
 * `muster tour`, which `npm start` runs: explores some shipped models, runs real clusters through faults, checks and draws their traces,
 * and prints a summary. Exit codes: 0 all passed, 2 a timeout, 1 any other failure.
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
  if (!(await hasAddress('127.0.0.2'))) {
    const skipped =
      'The other two parts were skipped: their clusters need all of 127.0.0.0/8 on loopback, as Linux has.'
    const result = options.json ? JSON.stringify({ version: 1, parts, skipped }, null, 2) : `\n${skipped}`
    process.stdout.write(`${result}\n`)
    return exitCodeOf(parts)
  }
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
  const { part, html } = await checkTraces(stage, timedOut)
  parts.push(part)
  if (part.good)
    for (const name of readdirSync(folder)) rmSync(path.join(folder, name), { recursive: true, force: true })
  const page = html && path.join(folder, 'timeline.html')
  if (page) writeFileSync(page, html)
  if (options.json) process.stdout.write(`${JSON.stringify({ version: 1, parts, page }, null, 2)}\n`)
  else process.stdout.write(summary(parts, page))
  return exitCodeOf(parts)
}

/** One replay checks the traces and draws them. */
async function checkTraces(
  { traces }: Deployment,
  timedOut: boolean,
): Promise<{ readonly part: Part; readonly html?: string }> {
  const recordings = Object.entries({ node: traces.ring, 'node:2': traces.other, 'ticket.shop': traces.booth })
    // A process that was slow to start may have no trace yet.
    .map(([name, files]) => ({ name, files: timedOut ? files.filter(existsSync) : files }))
    .filter(({ files }) => files.length > 0)
  const replayed = await replayHistory({ recordings }, {}, () => new Excerpt({}))
  if (typeof replayed === 'string') return { part: { what: 'conform', good: false, told: replayed.trim() } }
  const { verdicts } = replayed
  const rejected = verdicts.find(one => one.judgement === 'rejected')
  const bad = rejected ?? verdicts.find(one => one.judgement !== 'accepted')
  const own = verdicts.filter(one => recordings.some(({ name }) => name === one.recording))
  const sum = (of: (one: Verdict) => number) => own.reduce((all, one) => all + of(one), 0)
  const properties = new Set(verdicts.flatMap(one => one.properties))
  const files = recordings.find(({ name }) => name === bad?.recording)?.files ?? recordings.flatMap(one => one.files)
  const told = bad
    ? `the traces are ${bad.judgement}: for details, run ${commandName()} conform ${files.map(shellWord).join(' ')}`
    : `${sum(one => one.events).toLocaleString('en-GB')} recorded events of ${sum(one => one.lives)} process starts replayed: each effect and state matches the spec, and ${properties.size} properties held`
  const part: Part = {
    what: 'conform',
    good: bad === undefined,
    told,
    ...(timedOut && bad && !rejected && { timedOut: true }),
  }
  return { part, html: pageOf('The tour of Muster: two sites on one machine', replayed) }
}

function summary(parts: readonly Part[], page: string | undefined): string {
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
  const shown = page ? `See the failovers in a browser: ${page}\n\n` : ''
  return `\n${lines.join('\n')}\n\n${shown}${ends[exitCodeOf(parts)]}\n`
}
