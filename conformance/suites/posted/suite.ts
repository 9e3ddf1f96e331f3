import { readdirSync } from 'node:fs'
import path from 'node:path'
import { diagnose } from '../../../src/diagnose/diagnosis.ts'
import { textOf } from '../../../src/diagnose/incidents/answer.ts'
import { linesIn } from '../../../src/diagnose/survey.ts'
import { loadSpecs } from '../../../src/spec-loader/load.ts'
import { checkLogs, logMonitorOf } from '../../checker/logs/check.ts'
import type { SuiteOptions, SuiteResult } from '../suite.ts'
import { logSourcesIn } from './log-sources.ts'

/** Patterns for the diagnosis that each poster was looking for, by the number of the excerpt. */
const answers: Readonly<Record<string, RegExp>> = {
  '01': /link to node 3 went down 3 s before/,
  '02': /Node 24 was shut down by an administrator/,
  '03': /gave up on a missing packet.*about 107 rings/,
  '04': /token was missed before the loss of node 2.*about 59 rings/,
  '06': /shows whether a node was lost/,
  '07': /no node left/,
  '08': /no link to node 2 then/,
  '09': /link to node 2 went down right after/,
  '11': /services hang/,
  '15': /Packet 6724 did not get through.*MTU/,
  '20': /token was missed before the loss of nodes 3 and 4/,
  '21': /lost the token\. Most likely because link 0 from this node to node 2 went down/,
  '22': /Most likely because link 0 from 02 to node 2 went down/,
  '23': /token was missed before the loss of hana02.*joined again at 03:27:25/,
  '26': /harmless/,
  '28': /2 links to node 2 went down 1 s before.*00:36:43: node 2 was back/,
  '30': /token was missed before the loss of node 2/,
  '31': /link to node 6 went down/,
  '35': /token was missed before the loss of node 2/,
  '36': /token was missed before the loss of node 3232261507/,
}

/** The expected verdicts of the small files that are not accepted. */
const verdicts: Readonly<Record<string, string>> = { 'grep-totem-quorum-restart.log': 'undetermined' }

/**
 * Checks publicly posted logs. None may be rejected, since none shows a fault of the protocol, and each must get the diagnosis that its
 * poster was looking for.
 */
export async function postedLogs({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const suite = 'posted-logs'
  const folder = path.join(corpus, 'logs-as-posted')
  const { program } = await loadSpecs()
  const monitor = program && (await logMonitorOf(program))
  if (!monitor) throw new TypeError('the shipped specs have no monitor LogLaws')
  const logs = [folder, path.join(folder, 'small')].flatMap(where =>
    readdirSync(where)
      .filter(name => name.endsWith('.log'))
      .sort()
      .map(name => path.join(where, name)),
  )
  const failures: { name: string; lines: string[] }[] = []
  let looks = 0
  for (const file of logs) {
    const name = path.basename(file)
    const tellers = await logSourcesIn([file])
    const judged = await checkLogs(
      tellers.map(({ node, logs: all }) => ({
        node,
        texts: all.map(log => ({ ...log.text, lines: () => linesIn(log) })),
        tellsStarts: all.some(one => one.tellsStarts),
      })),
      monitor,
    )
    const diagnosis = textOf(diagnose(tellers).answers.flatMap(({ what, why, over }) => [...what, ...why, ...over]))
    const small = path.basename(path.dirname(file)) === 'small'
    const answer = small ? undefined : answers[name.slice(0, 2)]
    const right = small ? judged.judgement === (verdicts[name] ?? 'accepted') : judged.judgement !== 'rejected'
    const lines = [
      ...(right ? [] : [`judged: ${judged.judgement}`]),
      ...(answer && !answer.test(diagnosis) ? [`expected ${answer}, told: ${diagnosis || 'nothing'}`] : []),
    ]
    looks += answer ? 2 : 1
    if (lines.length > 0) failures.push({ name, lines })
  }
  return { suite, matched: logs.length - failures.length, played: logs.length, looks, failures, leftOut: [] }
}
