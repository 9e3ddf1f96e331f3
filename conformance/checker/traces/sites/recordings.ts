import type { Judgement } from '../judgement.ts'
import { noEvents } from '../judgement.ts'
import type { Selection } from '../selection.ts'
import { Sites } from './sites.ts'

/** Segments that are checked together: those of one ring or ticket, or the evidence of one rejection. */
export interface Recording {
  readonly name: string
  readonly files: readonly string[]
}

export type Verdict = Judgement & { readonly recording: string }

/** Checks the files of one recording, or returns a text on misuse. */
export type CheckFiles = (files: readonly string[], selection: Selection) => Promise<Judgement | string>

export const isEvidence = (recording: string): boolean => recording.startsWith('rejected.')
const isRing = (recording: string): boolean => /^node(?::\d+)?$/.test(recording)

/**
 * Checks each recording, and then the sites against each other, as the recording `sites`. One without events, such as an idle ticket's, is
 * left out unless all are.
 */
export async function checkRecordings(
  recordings: readonly Recording[],
  check: CheckFiles,
  since?: number,
): Promise<Verdict[] | string> {
  const sites = new Sites(recordings.filter(one => isRing(one.name)).length > 1)
  const checked: Verdict[] = []
  for (const { name, files } of recordings) {
    const judgement = await check(files, isEvidence(name) ? {} : { follower: () => sites.follow(name) })
    if (typeof judgement === 'string') return judgement
    checked.push({ recording: name, ...judgement })
  }
  if (checked.every(isEmpty)) return checked
  const own = checked
    .filter(one => !isEmpty(one))
    .map(one => ({ ...one, notes: [...one.notes, ...sites.notes(one.recording)] }))
  const across = sites.verdict(
    own.filter(one => !isEvidence(one.recording)),
    since,
  )
  return across ? [...own, { recording: 'sites', ...across }] : own
}

function isEmpty(one: Judgement): boolean {
  return one.judgement === 'undetermined' && one.reasons.every(why => why === noEvents)
}
