import type { Entry } from '../history/entries.ts'
import type { Account } from '../history/incidents.ts'
import { exactly } from '../history/moments.ts'
import { sentenceOf } from '../history/summary.ts'
import { clocksText, entryText, momentText } from '../history/words.ts'
import type { Verdict } from './conform/stored.ts'

const mostOfKind = 3

/** What is special about these traces, as sentences for the first lines of a page or an answer. */
export function warningsOf({ history, from }: Account, verdicts: readonly Verdict[]): string[] {
  const latest = (all: readonly string[], what: string): string[] => [
    ...all.slice(-mostOfKind),
    ...(all.length > mostOfKind ? [`There are ${all.length} ${what} in all, which muster conform lists.`] : []),
  ]
  const dated = (entries: readonly Entry[]): string[] =>
    entries
      .filter(one => ('until' in one ? one.until : one.at) >= from)
      .map(one => sentenceOf(history, `${momentText(exactly(one.at))} `, [entryText(history, one) ?? '']))
  const roles = verdicts.flatMap(({ recording, warnings = [] }) => {
    const nameOf = (text: string, id: string): string =>
      history.machines.find(one => one.recording === recording && one.id === Number(id))?.name ?? text
    return warnings.flatMap(({ kind, text }) =>
      kind === 'unknownRole' || kind === 'startInIsolation'
        ? sentenceOf(history, '', [text.replace(/\bnode (\d+)/g, nameOf)])
        : [],
    )
  })
  return [
    ...[clocksText(history)].filter(Boolean),
    ...latest(dated(history.all('state-lost')), 'starts without a state'),
    ...latest(dated(history.all('second-primary')), 'second primaries'),
    ...latest(roles, 'unknown roles and starts on isolated nodes'),
    ...latest(dated(history.all('gap')), 'gaps'),
  ]
}
