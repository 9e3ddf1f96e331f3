import { counted } from '../core/lists.ts'
import type { TModel } from '../lang/typed.ts'
import { count } from '../report/check-text.ts'

/** Milliseconds between two lines of progress. */
const pause = 10_000

const statesOf = (models: readonly TModel[]): number => models.reduce((sum, one) => sum + (one.expect.distinct ?? 0), 0)

/** Says how many models are about to be searched. Returns a function that is called before each, and reports the progress. */
export function announce(
  models: readonly TModel[],
  scenarios: number,
  write: (text: string) => unknown = text => process.stderr.write(text),
  clock: () => number = Date.now,
): (next: TModel) => void {
  const unknown = models.filter(one => one.expect.distinct === undefined).length
  const violated = models.filter(one => one.expect.verdict === 'violated').length
  const total = count(statesOf(models))
  const notes = [
    ...(unknown < models.length ? [`${total} states expected`] : []),
    ...(unknown > 0 ? [`${unknown} of unknown size`] : []),
    ...(violated > 0 ? [`${violated} meant to be violated`] : []),
  ]

  const sizes = notes.length > 0 ? ` (${notes.join(', ')})` : ''
  write(`muster: checking ${counted(models.length, 'model')}${sizes} and ${counted(scenarios, 'scenario')}\n`)
  const begun = clock()
  let last = begun
  return next => {
    if (clock() - last < pause) return
    last = clock()
    const done = models.slice(0, models.indexOf(next))
    const states = unknown < models.length ? `, ${count(statesOf(done))} of ${total} states` : ''
    const seconds = count(Math.round((last - begun) / 1000))
    write(`muster: ${done.length} of ${models.length} models${states} in ${seconds} s; next is ${next.name}\n`)
  }
}
