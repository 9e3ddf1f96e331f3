import { shellWord } from '../../core/shell.ts'
import { type FencingEntry, readFencingEntry } from '../../formats/cib/text/fencing-entry.ts'
import { type Line, type Trouble, trouble } from './trouble.ts'

// The problems in a fencing history.

/** Returns the last successful fencing of each node in a history. */
export function lastFencings(lines: readonly Line[]): ReadonlyMap<string, FencingEntry> {
  const entries = lines.flatMap(({ text }) => readFencingEntry(text) ?? [])
  const successes = entries.filter(one => one.result === 'successful' && !one.isUnfencing && timeOf(one) > 0)
  return new Map(successes.sort((a, b) => timeOf(a) - timeOf(b)).map(one => [one.target, one]))
}

function timeOf(entry: FencingEntry | undefined): number {
  return Date.parse(entry?.time ?? '')
}

/** `success` is the last successful fencing of the same node. */
export function fencingTrouble(
  at: Line,
  entry: FencingEntry,
  isUnclean: boolean,
  success: FencingEntry | undefined,
): Trouble | undefined {
  const { action, isUnfencing, target, result, reason } = entry
  if (result === 'successful') return isUnfencing ? undefined : pastFencing(at, entry)
  const what = isUnfencing
    ? `Unfencing of ${target}`
    : `Fencing${action === 'fencing' ? '' : ` (${action})`} of ${target}`
  const history = `stonith_admin --history ${shellWord(target)} --verbose`
  const pending = `${what} is pending: ${isUnfencing ? 'what needs it' : 'if that node has failed, recovery'} waits for it.`
  if (result === 'pending') return trouble('error', at, pending, history)
  const failed = `${what} failed${reason ? `: "${reason}"` : ''}.`
  const next = `${history}; stonith_admin --list ${shellWord(target)} names the devices that can fence it`
  const hasLater = !isUnfencing && timeOf(success) > timeOf(entry)
  const isConfirmed = (hasLater && success?.delegate === 'a human') || at.text.includes('attempt from a human')
  if (entry.isSuperseded && !isConfirmed) return trouble('note', at, `${failed} A later attempt succeeded.`)
  const waiting = reason ? `${failed} Its resources` : `${what} failed, and its resources`
  if (isUnclean) return trouble('error', at, `${waiting} are not recovered until it is fenced.`, next)
  const retried = `${what} failed${reason ? ` with "${reason}"` : ''}, but a later attempt succeeded.`
  if (hasLater && !isConfirmed) return trouble('open', at, retried, history)
  const since = isConfirmed ? 'An operator then confirmed that it was down' : 'This output does not show it as unclean'
  return trouble('open', at, `${failed} ${since}, but its fence device may still not work.`, next)
}

function pastFencing(at: Line, { target, delegate, client = '', origin = 'the DC', time }: FencingEntry): Trouble {
  const when = time ? ` at ${time}` : ''
  if (delegate === 'a human') return trouble('note', at, `An operator confirmed${when} that ${target} was down.`)
  const fenced = `${target} was fenced${delegate ? ` by ${delegate}` : ''}${when}`
  const isDecided = /^(?:crmd|pacemaker-controld|scheduler)$/.test(client)
  if (client && !isDecided && !/^(?:pacemaker-fenced|stonith-ng)$/.test(client))
    return trouble('note', at, `${fenced}, because ${client} on ${origin} asked for it.`)
  return trouble(
    'note',
    at,
    `${fenced}${isDecided ? ', as the cluster had decided' : ''}. A status does not show why.`,
    `muster explain on the log of ${origin}`,
  )
}
