import { readdirSync } from 'node:fs'
import path from 'node:path'
import type { Diagnosis } from '../../../src/diagnose/diagnosis.ts'
import type { Answer } from '../../../src/diagnose/incidents/answer.ts'
import { reportDiagnosis } from '../../../src/diagnose/report/text.ts'
import type { Told } from '../../../src/diagnose/told.ts'
import { hostNames } from '../oracle/scenario.ts'
import { diagnosisOf } from '../posted/log-sources.ts'
import type { SuiteResult } from '../suite.ts'
import { detailLogs, type Log, logsIn, systemLogs, truthIn } from './saved.ts'
import { falsehoods, omissions } from './truth.ts'

/** Checks the histories in FOLDER/STACK/SEED. */
export async function checkHistories(suite: string, folder: string): Promise<SuiteResult> {
  const runs = readdirSync(folder).flatMap(stack =>
    readdirSync(path.join(folder, stack)).flatMap(seed =>
      /^\d+$/.test(seed) ? { stack, name: `${stack}/${seed}` } : [],
    ),
  )
  const failures: { name: string; lines: string[] }[] = []
  let looks = 0
  for (const { stack, name } of runs) {
    const run = path.join(folder, name)
    const lines = [
      ...(await mistakesInHistory(run, stack, systemLogs)),
      ...(await mistakesInHistory(run, stack, detailLogs)),
    ]
    for (const host of hostNames) lines.push(...(await mistakesInHistory(run, stack, systemLogs, host)))
    if (lines.length > 0) failures.push({ name, lines })
    looks += readdirSync(run).length
  }
  return { suite, matched: runs.length - failures.length, played: runs.length, looks, failures, leftOut: [] }
}

/**
 * Diagnoses the logs of a history after each fault and each repair, and returns the mistakes. Every fault so far must have its own
 * right answer, which cites no line of another fault. The latest must be in the first five lines, and none may outlast its repair.
 * The log of one `host` alone may lack a fault or its repair, so its answers need only be true, and admit it if an end is of another fault.
 */
async function mistakesInHistory(
  folder: string,
  stack: string,
  names: readonly string[],
  host = '',
): Promise<string[]> {
  const steps = readdirSync(folder)
    .sort()
    .map(name => ({
      name,
      truth: truthIn(path.join(folder, name)),
      logs: logsIn(path.join(folder, name), names).filter(({ file }) => file.startsWith(host)),
    }))
  if (steps.every(({ logs }) => logs.length === 0)) return []
  const mistakes = new Map<string, string>()
  for (const [now, { name }] of steps.entries()) {
    const note = (text: string) =>
      mistakes.has(text) || mistakes.set(text, `after ${name}${host && ` on ${host}`}: ${text}`)
    const { logs, stepOf } = joined(steps.slice(0, now + 1).map(one => one.logs))
    const whole = joined(steps.map(one => logsIn(path.join(folder, one.name), systemLogs))).logs
    const diagnosis = await diagnosisOf(logs)
    const roundOf = (told: Told | undefined) => Math.floor(stepOf(told) / 2)
    for (const [step, { truth }] of steps.entries()) {
      if (step % 2 === 1 || step > now) continue
      const answers = diagnosis.answers.filter(one => roundOf(one.what[0]?.told[0]) === step / 2)
      const own = { ...diagnosis, answers }
      // Equal decisions within ten seconds are told once.
      const isRepeated = [truth, steps[step - 2]?.truth].every(
        one => one?.node === truth.node && /standby|ban/.test(one.fault),
      )
      if (!host && !isRepeated) omissions(truth, own, stack, true).forEach(note)
      for (const text of falsehoods(truth, own, whole.map(one => one.text).join('\n'))) note(`false: ${text}`)
      const faults = answers.filter(({ severity }) => severity === 'fault')
      for (const { text, told } of faults.flatMap(one => statementsOf(one)))
        if (told.some(one => roundOf(one) !== step / 2)) note(`cites another fault: ${text}`)
      if (!host) (step < now ? unended(faults) : hidden(faults, diagnosis)).forEach(note)
    }
  }
  return [...mistakes.values()]
}

function unended(repaired: readonly Answer[]): string[] {
  return repaired.filter(one => !one.ended).map(one => `not over after its repair: ${one.text}`)
}

/** Returns a mistake if the first paragraph of the report lacks the latest fault. */
function hidden(latest: readonly Answer[], diagnosis: Diagnosis): string[] {
  const lead = latest[0]?.what[0]?.text ?? ''
  return reportDiagnosis(diagnosis, false).split('\n\n')[0]?.includes(lead) ? [] : [`hidden: ${lead}`]
}

/**
 * Returns the statements that must rest on one fault. The last line of a host that has lost power may be of any age. An answer may quote the
 * errors and changed parameters of a whole minute, name a relapse, or say that its end may be that of a later fault.
 */
function statementsOf({ what, why, over }: Answer): Answer['what'] {
  const quoted = why.findIndex(({ text }) => text.startsWith('At about that time'))
  return [...what, ...(quoted < 0 ? why : why.slice(0, quoted)), ...over].filter(
    ({ text }) => !/breaks off|may show an earlier recovery|^It failed again after a cleanup|a parameter of/.test(text),
  )
}

/** Concatenates the logs of consecutive steps, and tells from which step a line is. */
function joined(steps: readonly (readonly Log[])[]): { logs: Log[]; stepOf: (told: Told | undefined) => number } {
  const texts = new Map<string, string>()
  const ends = steps.map(logs => {
    for (const { file, text } of logs) texts.set(file, (texts.get(file) ?? '') + text)
    return new Map([...texts].map(([file, text]) => [file, text.split('\n').length - 1]))
  })
  return {
    logs: [...texts].map(([file, text]) => ({ file, text })),
    stepOf: told => ends.findIndex(lines => told && told.line <= (lines.get(told.file) ?? 0)),
  }
}
