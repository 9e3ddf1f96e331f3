import type { Cause, Replay } from './replay.ts'

const most = { causes: 4, steps: 3, consequences: 2, problems: 3 }

/** Formats a replay as a heading and labelled lines, not yet wrapped. Returns `undefined` if the input is missing. */
export function replayText({ result, file, problems, causes }: Replay): { heading: string; rows: Row[] } | undefined {
  if (result === 'missing') return undefined
  if (result !== 'matches') {
    const verdict = result === 'differs' ? 'differs from the log' : 'could not be checked against the log'
    return {
      heading: `The replay of ${file} ${verdict}, so nothing is concluded from it:`,
      rows: first(problems, most.problems).map(one => [result === 'differs' ? 'differs' : 'reason', one]),
    }
  }
  const more = causes.length - most.causes
  const rest: Row[] = more > 0 ? [['…', `${more} more causes, which --json has`]] : []
  return {
    heading: `The replay of ${file} matches the log${causes.length > 0 ? ':' : ', and stops or moves nothing.'}`,
    rows: [...causes.slice(0, most.causes).flatMap(rowsOf), ...rest],
  }
}

type Row = readonly [label: string, text: string]

function rowsOf({ steps, text, consequences, change, noChange }: Cause): Row[] {
  return [
    ['actions', first(steps, most.steps).join(', ')],
    ['cause', text],
    ...first(consequences, most.consequences).map((one): Row => ['then', one]),
    change ? ['avoid', `${change.text} (replayed: ${change.effect})`] : ['no change', noChange ?? ''],
  ]
}

function first(all: readonly string[], count: number): readonly string[] {
  return all.length > count + 1 ? [...all.slice(0, count), `and ${all.length - count} more`] : all
}
