import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { conform } from '../../../conformance/checker/traces/conform.ts'
import { lawsOf } from '../../../conformance/checker/traces/laws.ts'
import type { TProgram } from '../../lang/typed.ts'
import { ink } from '../../search/explore-models.ts'
import { loadSpecs, shippedFolder } from '../../specs/load.ts'
import { printProblems } from '../../specs/problems.ts'
import { explored } from './models.ts'
import type { Part } from './part.ts'
import type { Stage } from './stage.ts'
import { play } from './story.ts'

/**
 * What `npm start` does, for somebody who has never seen it: explores the shipped models, runs clusters of real processes
 * through faults, rechecks what they recorded, and says what came of it. 0 when all of it went as it should, else 1.
 */
export async function run(options: { readonly json?: boolean }): Promise<number> {
  const say = (line: string) => void process.stderr.write(`${line}\n`)
  const specs = await loadSpecs(shippedFolder())
  printProblems(specs)
  if (!specs.program) return 4
  say('1/3  Checking the shipped models: every interleaving within their bounds.')
  const parts = [await explored(specs.program, say)]
  say(`     ${parts[0]?.told}`)
  say('\n2/3  Running two sites on this machine: three nodes with resources and satellites, and a single node.')
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-'))
  const began = performance.now()
  let facts = 0
  const fact = (text: string) => {
    facts++
    say(`     ${((performance.now() - began) / 1000).toFixed(0).padStart(2)} s  ${text}`)
  }
  const { stage, wrong } = await play(folder, fact)
  const ran = `${facts} checks passed: resources failed over after a node crash and a partition`
  parts.push({ what: 'run', good: wrong.length === 0, told: wrong.length === 0 ? ran : wrong.join('; ') })
  say('\n3/3  Checking every recorded step against the same specs.')
  const judged = await rechecked(specs.program, stage, folder)
  parts.push(judged)
  if (judged.good) rmSync(folder, { recursive: true, force: true })
  if (options.json) process.stdout.write(`${JSON.stringify({ version: 1, parts }, null, 2)}\n`)
  else process.stdout.write(summary(parts))
  return parts.every(part => part.good) ? 0 : 1
}

async function rechecked(program: TProgram, { traces }: Stage, folder: string): Promise<Part> {
  const laws = await lawsOf(program)
  const judgements = [traces.ring, traces.other, traces.booth].map(files => conform(files, laws))
  const bad = judgements.find(one => one.judgement !== 'accepted')
  const sum = (of: (one: (typeof judgements)[number]) => number) => judgements.reduce((all, one) => all + of(one), 0)
  const properties = new Set(judgements.flatMap(one => one.properties))
  const told = bad
    ? `the traces in ${folder} are ${bad.judgement}: run muster conform for details`
    : `${sum(one => one.events).toLocaleString('en-GB')} recorded events of ${sum(one => one.lives)} process starts replayed: each effect and state matches the spec, and ${properties.size} properties held`
  return { what: 'conform', good: bad === undefined, told }
}

function summary(parts: readonly Part[]): string {
  const paint = ink()
  const lines = parts.map(
    part => `  ${part.good ? paint.good('✓') : paint.bad('✗')} ${paint.bold(part.what.padEnd(8))} ${part.told}`,
  )
  const all = parts.every(part => part.good)
  const end = all
    ? 'One spec, three uses: spec/*.mu was model-checked, run, and used to check the traces.\nNext: npx muster check PairFresh, or npx muster check with your corosync.conf or cib.xml'
    : 'The tour failed; see the lines marked ✗.'
  return `\n${lines.join('\n')}\n\n${end}\n`
}
