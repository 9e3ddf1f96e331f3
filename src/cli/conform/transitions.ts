import { exitCodes } from '../../../conformance/checker/traces/judgement.ts'
import { type CheckedTransition, checkTransitions, seriesOf } from '../../../conformance/checker/transitions/check.ts'
import { reportSeries } from '../../../conformance/checker/transitions/report.ts'
import type { Diagnosis } from '../../diagnose/diagnosis.ts'
import { reportAnswers } from '../../diagnose/report/text.ts'
import { sieved } from '../../diagnose/sieve.ts'
import { type TransitionLog, transitionsIn } from '../../diagnose/transitions.ts'
import { piecesOf } from '../../formats/input/files.ts'
import { inputName, type Series } from '../../formats/input/series.ts'
import { Intractable } from '../../policy/intractable.ts'
import { openCib } from '../shared/load-cib.ts'
import { misuse } from '../shared/verdict-code.ts'

/** Checks the transitions of a Pacemaker cluster, with one pe-input file in memory at a time. */
export async function conformTransitions(
  { inputs, logs: files }: Series,
  json: boolean,
  nameOf: (file: string) => string,
  incident: Diagnosis | undefined,
): Promise<number> {
  const wanted = new Set(inputs.flatMap(one => inputName(one) ?? []))
  const logs: TransitionLog[] = []
  for (const file of files)
    try {
      logs.push(await transitionsIn({ file: nameOf(file), pieces: () => sieved(piecesOf(file)) }, wanted))
    } catch (error) {
      return refuse(`muster: the log ${nameOf(file)} cannot be read: ${(error as Error).message}\n`)
    }
  const named = new Set(logs.flatMap(log => log.transitions.map(one => one.input)))
  const checked: (readonly CheckedTransition[])[] = []
  for (const input of inputs.filter(one => named.has(inputName(one) ?? ''))) {
    const { root, findings } = await openCib(input)
    if (!root) return refuse(findings)
    try {
      for (const log of logs) checked.push(checkTransitions(input, root, log))
    } catch (error) {
      if (error instanceof Intractable) return refuse(`muster: ${input}: ${error.message}\n`)
      throw error
    }
  }
  const series = seriesOf(inputs, logs, checked.flat())
  process.stdout.write(
    json
      ? `${JSON.stringify({ version: 1, ...series, incident }, null, 2)}\n`
      : reportAnswers(incident?.answers ?? []) + reportSeries(series),
  )
  return exitCodes[series.judgement]
}

function refuse(text: string): number {
  process.stderr.write(text)
  return misuse
}
