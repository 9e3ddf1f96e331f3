import { type Diagnosis, diagnose } from '../diagnosis.ts'
import type { Present } from '../facts/present.ts'
import type { FileFacts } from '../facts/store.ts'
import { textOf } from '../incidents/answer.ts'
import { survey } from '../survey.ts'
import { tellersOf } from '../tellers.ts'

/** Diagnoses logs that are given as text. */
export async function diagnosed(texts: readonly string[], present: Present = {}): Promise<Diagnosis> {
  const given = []
  const idle: FileFacts[] = []
  for (const [i, text] of texts.entries()) {
    const pieces = async function* () {
      yield Buffer.from(`${text}\n`)
    }
    for (const log of await survey({ file: `${i}.log`, pieces }, undefined, idle)) given.push({ log, told: undefined })
  }
  return diagnose(tellersOf(given, () => undefined).tellers, present, idle)
}

/** Returns all sentences of each answer that is more than a note. */
export async function answersTo(...texts: readonly string[]): Promise<string[]> {
  const { answers } = await diagnosed(texts)
  return answers.flatMap(({ severity, what, why, over, todo }) =>
    severity === 'note' ? [] : textOf([...what, ...why, ...over, ...todo]),
  )
}

/** Writes a journal of alpha. Each line begins with its minute and second, and its program. */
export function journal(text: string): string {
  return text.trim().replace(/^ *(`?)(\d\d:\d\d) (\S+) /gm, '$1Jan 02 10:$2 alpha $3[7]: ')
}

/** Writes Muster's journal. Each line begins with its minute and second, and its host, such as `n1`. */
export function musterJournal(text: string): string {
  return text.trim().replace(/^ *(\d\d:\d\d) (\w)(\d) /gm, 'Jan 02 10:$1 $2$3 muster[7]: node $3: ')
}
