import type { CsError } from '../wire.ts'

/** CS_TRACK_CURRENT, CS_TRACK_CHANGES and CS_TRACK_CHANGES_ONLY. */
const [current, changes, changesOnly] = [1, 2, 4]

/** Handles trackstart for both quorum libraries. As in corosync, the current state is sent even if the request then fails. */
export function startTracking(
  flags: number,
  tracks: boolean,
  { sendCurrent, track }: { readonly sendCurrent: () => void; readonly track: () => void },
): CsError {
  if (flags & (current | changes)) sendCurrent()
  if (tracks) return 'Exist'
  if (flags & (changes | changesOnly)) track()
  return 'Ok'
}
