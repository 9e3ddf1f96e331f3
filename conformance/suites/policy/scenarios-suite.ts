import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { Cib } from '../../../gen/policy/cib.ts'
import { cibOf } from '../../../gen/policy/models/cibs.ts'
import type { Fact } from '../../../gen/policy/models/facts.ts'
import { finalScores, planOf } from '../../../gen/policy/models/plans.ts'
import { schedule } from '../../../gen/policy/scheduler.ts'
import { type List, mapOf } from '../../../src/core/value.ts'
import { show } from '../../../src/explore/model/difference.ts'
import { digestOf } from '../../../src/formats/cib/digest.ts'
import { printXml } from '../../../src/formats/cib/print-xml.ts'
import { type Environment, evaluate } from '../../../src/lang/interpret/evaluate.ts'
import type { TExpr, TProgram } from '../../../src/lang/typed.ts'
import { decide, dotText } from '../../../src/policy/decide.ts'
import { inputOf } from '../../../src/policy/input.ts'
import { digestedParameters, parametersIn } from '../../../src/policy/parameters.ts'
import { scoresText } from '../../../src/policy/scores.ts'
import { loadSpecs, shippedFolder } from '../../../src/spec-loader/load.ts'
import { obstacleToRelease, onDebian13 } from '../../lab/hosts/release.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { cibTag } from './cib-xml.ts'
import { differences, distinctLines, rootOf, scoreValues } from './levels.ts'

const suite = 'policy-scenarios'

/** By scenario, the lines that may differ. With `clone-max=0`, Muster also lists the scores of the instance that it never places. */
const knownDifferences: Readonly<Record<string, readonly string[]>> = {
  'a clone-max of 0 starts nothing': ['+a:0 allocation score on n1: 0', '+a:0 allocation score on n2: 0'],
}

/** The input of one `run Schedule(…)` of a scenario. */
interface Case {
  readonly name: string
  readonly title: string
  readonly cib: Cib
}

interface Outcome {
  readonly looks: number
  readonly lines: readonly string[]
}

/**
 * Compares the scheduler with crm_simulate 3 on the CIBs of spec/policy/scenarios. Each is written as XML, for which the scheduler has
 * to give the graph and scores of the scenario, and those of crm_simulate. The scenarios' own run checks their expectations.
 */
export async function policyScenarios(): Promise<SuiteResult> {
  const obstacle = process.getuid?.() === 0 ? obstacleToRelease(13) : 'it needs root'
  if (obstacle) return skipped(suite, obstacle)
  const { program } = await loadSpecs(shippedFolder())
  if (!program) throw new Error('the specs have errors')
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-policy-'))
  const played = casesOf(program).map(({ name, title, cib }, at) => {
    const file = path.join(folder, `${at}.xml`)
    return { name: `${name}: ${file}`, ...compare(cib, file, title) }
  })
  const failures = played.filter(one => one.lines.length > 0)
  // The files are kept for inspection if anything differs.
  if (failures.length === 0) rmSync(folder, { recursive: true })
  return {
    suite,
    played: played.length,
    matched: played.length - failures.length,
    looks: played.reduce((sum, one) => sum + one.looks, 0),
    failures,
    leftOut: [],
  }
}

/** Pacemaker lacks what `extensions` tests. */
function casesOf(program: TProgram): Case[] {
  const modules = [...program.modules.values()].filter(one => /^policy\/scenarios\/(?!extensions$)/.test(one.name))
  return modules
    .flatMap(module => module.scenarios)
    .flatMap(({ file, title, acts }) =>
      acts.flatMap(act => {
        if (act.kind !== 'run' || act.signal.name !== 'Schedule') return []
        const facts = evaluate(act.args[0] as TExpr, { program } as Environment, file) as List<Fact>
        return { name: `${file}:${act.span.line}`, title, cib: cibOf(facts) }
      }),
    )
}

function compare(cib: Cib, file: string, title: string): Outcome {
  const xml = xmlOf(cib)
  writeFileSync(file, xml)
  const decision = decide(rootOf(xml), cib.now)
  const lost = differences(resultOf(cib), resultOf(decision.input.cib))
  if (lost.length > 0) return { looks: 0, lines: ['its XML gives the scheduler another result:', ...lost] }
  const { dot, scores } = crmSimulate(file, cib.now)
  const wanted = [...distinctLines(dot), ...scoreValues(scores)]
  const found = [...distinctLines(dotText(decision)), ...scoreValues(scoresText(decision))]
  const known = knownDifferences[title] ?? []
  return { looks: wanted.length, lines: differences(wanted, found).filter(line => !known.includes(line)) }
}

/** The graph and the scores, in the form in which scenarios expect them. */
function resultOf(cib: Cib): string[] {
  const transition = schedule(cib)
  return [...planOf(transition), ...finalScores(transition.work)].map(pair => pair.map(one => show(one)).join(': '))
}

/** The digests depend on the configuration, so that is written and read first. */
function xmlOf(cib: Cib): string {
  const { document, resources } = inputOf(rootOf(printXml(cibTag(cib, () => ''))), cib.now)
  const find = parametersIn(document, resources, mapOf([]))
  return printXml(
    cibTag(cib, (name, operation, node) => {
      const found = find(name)
      const parameters = new Map(found && digestedParameters(document, found, operation, mapOf([])).all)
      // The connection to a replica without an address goes to the node of its container.
      if (parameters.get('addr') === '#uname') parameters.set('addr', node)
      return digestOf(parameters)
    }),
  )
}

function crmSimulate(file: string, now: number): { readonly dot: string; readonly scores: string } {
  const time = `${new Date(now * 1000).toISOString().slice(0, 19).replace('T', ' ')}Z`
  const [program = '', ...args] = onDebian13('crm_simulate', '-RsQ', '-x', file, '-t', time, '-D', `${file}.dot`)
  const env = { ...process.env, CIB_shadow_dir: path.dirname(file) }
  const { status, stdout, stderr } = spawnSync(program, args, { encoding: 'utf8', env })
  if (status !== 0) throw new Error(`crm_simulate has failed on ${file}: ${stderr}`)
  return { dot: readFileSync(`${file}.dot`, 'utf8'), scores: stdout }
}
