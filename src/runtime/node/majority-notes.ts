import type { Reloader } from '../control/reload.ts'
import type { QuorumInfo } from '../groups/quorum-info.ts'
import type { Log } from '../host/log.ts'

/**
 * Warns if a reload has raised the expected votes so far that the partition has no majority. votequorum's verdict cannot be used,
 * because it follows only when the ring has delivered the new votes. Returns the notes of the latest reload.
 */
export function majorityNotes(
  reloads: Pick<Reloader, 'watch'>,
  info: () => QuorumInfo | undefined,
  log: Log,
): () => readonly string[] {
  let expectedBefore = 0
  let notes: readonly string[] = []
  reloads.watch({
    began: () => {
      expectedBefore = info()?.expected ?? 0
    },
    ended: () => {
      const now = info()
      const isShort = now && now.expected > expectedBefore && !now.twoNode && 2 * now.total <= now.expected
      notes = isShort
        ? [
            `This partition now has only ${now.total} of ${now.expected} votes. ` +
              'Without quorum, no-quorum-policy applies to its resources. Start the missing nodes.',
          ]
        : []
      for (const note of notes) log('reload', note, 'warning')
    },
  })
  return () => notes
}
