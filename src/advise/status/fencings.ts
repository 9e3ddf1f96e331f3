import { shellWord } from '../../core/shell.ts'
import { type Line, type Trouble, trouble } from './trouble.ts'

// The entries of a fencing history.

/** Returns the time of the last successful fencing of each node in a history. */
export function lastFencings(lines: readonly Line[]): ReadonlyMap<string, number> {
  const found = new Map<string, number>()
  for (const { text } of lines) {
    const [, node] = /^(?:reboot|turning off|off) of ([\w.-]+) successful/.exec(text) ?? []
    const at = node ? completionIn(text) : Number.NaN
    if (node && at > (found.get(node) ?? -Infinity)) found.set(node, at)
  }
  return found
}

function completionIn(text: string): number {
  return Date.parse(/(?:completed|last-failed|last-successful)='([^']*)'/.exec(text)?.[1] ?? '')
}

/** `absent`: the nodes that are still unclean. `fenced`: the result of `lastFencings`. */
export function fencingTrouble(
  at: Line,
  absent: ReadonlySet<string>,
  fenced?: ReadonlyMap<string, number>,
): Trouble | undefined {
  const [, action, node = '', how, rest = ''] =
    /^(reboot|turning off|off|on|unfencing) of ([\w.-]+) (failed|pending|successful)(.*)/.exec(at.text) ?? []
  if (how === undefined) return undefined
  const what = action === 'on' || action === 'unfencing' ? `Unfencing of ${node}` : `Fencing (${action}) of ${node}`
  const history = `stonith_admin --history ${shellWord(node)} --verbose`
  if (how === 'successful') return what.startsWith('Fencing') ? pastFencing(at, node, rest) : undefined
  if (how === 'pending')
    return trouble(
      'error',
      at,
      `${what} is pending: ${what.startsWith('Fencing') ? 'recovery' : 'what needs it'} waits for it.`,
      history,
    )
  const reason = /^ \((.*?)\):/.exec(rest)?.[1]
  const failed = `${what} failed${reason ? `: "${reason}"` : ''}.`
  if (/later attempt succeeded/.test(rest)) return trouble('note', at, `${failed} A later attempt succeeded.`)
  const next = `${history}; stonith_admin --list ${shellWord(node)} names the devices that can fence it`
  const waiting = reason ? `${failed} Its resources` : `${what} failed, and its resources`
  if (absent.has(node)) return trouble('error', at, `${waiting} are not recovered until it is fenced.`, next)
  if (what.startsWith('Fencing') && (fenced?.get(node) ?? Number.NaN) > completionIn(rest))
    return trouble(
      'open',
      at,
      `${what} failed${reason ? ` with "${reason}"` : ''}, but a later attempt succeeded.`,
      history,
    )
  return trouble(
    'open',
    at,
    `${failed} This output does not show it as unclean, but its fence device may still not work.`,
    next,
  )
}

function pastFencing(at: Line, node: string, rest: string): Trouble {
  const field = (name: string) => new RegExp(`${name}=(?:'([^']*)'|([\\w.-]+))`).exec(rest)?.slice(1).join('')
  const [by, origin = 'the DC', time] = [field('delegate'), field('origin'), field('(?:completed|last-successful)')]
  const client = field('client')?.replace(/\.\d+$/, '')
  const fenced = `${node} was fenced${by ? ` by ${by}` : ''}${time ? ` at ${time}` : ''}`
  if (client && !/^(?:crmd|pacemaker-controld|pacemaker-fenced|stonith-ng)$/.test(client))
    return trouble('note', at, `${fenced}, because ${client} on ${origin} asked for it.`)
  return trouble(
    'note',
    at,
    `${fenced}${/^(?:crmd|pacemaker-controld)$/.test(client ?? '') ? ', as the cluster had decided' : ''}. A status does not show why.`,
    `muster explain on the log of ${origin}`,
  )
}
