import { musterHeading } from '../../formats/cib/text/muster-status.ts'
import { historyLine, nodeHeading } from '../../formats/muster-outputs.ts'
import { leftUncleanly } from './pacemaker.ts'
import { inactive, type Line, type StatusText, type Trouble, trouble } from './trouble.ts'

const counterparts: readonly (readonly [RegExp, string])[] = [
  [/crm_resource --cleanup -r (\S+)(?: -N \S+)?/g, 'muster resource cleanup $1'],
  [/crm_resource --cleanup/g, 'muster resource cleanup RESOURCE'],
  [/cibadmin --query > cib.xml; muster policy cib.xml/g, 'muster policy'],
  [/crm_mon -1\w*/g, 'muster resource status'],
  [/corosync-quorumtool -s/g, 'muster quorum'],
  [/stonith_admin --history \S+(?: --verbose)?/g, 'muster fence history'],
  [/stonith_admin --confirm/g, 'muster fence confirm'],
  [/stonith_admin --list \S+ names the devices that can fence it/g, 'the logs of the members have the reason'],
  [/corosync-cfgtool -s/g, 'muster status'],
  [/corosync-quorumtool -e/g, 'muster quorum expected'],
  [/systemctl status (?:pacemaker|corosync)(?!-)/g, 'systemctl status muster'],
]

/** The lines of Muster's outputs that have no counterpart in those of corosync and Pacemaker. */
const ownLines: readonly (readonly [RegExp, Trouble['severity'], meaning: string, next?: string])[] = [
  [/^No node has been fenced since the cluster started\.$/, 'note', '$&'],
  [
    /^(?:phase (?:Gather|Commit|Recovery|unknown)|quorate unknown|synchronising ring \S+ with [\d ]+)$/,
    'open',
    'The node is forming a ring. Its members and votes may be those of the previous one.',
    'muster status again; if it lasts, muster explain on the log of this node',
  ],
  [/^satellites without a parent ([\d ]+)$/, 'open', 'These satellites have no parent: $1.', 'muster status there'],
  [/^group state blocked: (.*)/, 'error', 'The group with views is blocked: $1.'],
  [/^local process evicted$/, 'open', 'The local process was evicted from its group.'],
]

const leftover = /^([\w.:-]+) ((?:prefers|may not (?:run|be promoted) on) (?!.*which has passed).*) \(cli-\S+\)$/

export function musterTroubles(lines: readonly Line[]): Trouble[] {
  return lines.flatMap(at => {
    const [, resource, effect] = leftover.exec(at.text) ?? []
    const clear = `once it may run anywhere again, muster resource clear ${resource}`
    if (resource) return inactive(at, `A move or a ban has left a constraint: ${resource} ${effect}.`, clear)
    const found = ownLines.find(([pattern]) => pattern.test(at.text))
    if (!found) return []
    const [pattern, severity, meaning, next] = found
    return trouble(severity, at, at.text.replace(pattern, meaning), next)
  })
}

/** Muster's status does not show whether an unclean node is still a member. */
const mayBeMember = 'It was lost or never seen, or else a failure there or a request requires its fencing.'

/** Words the advice on a status of Muster with Muster's commands. */
export function withMusterCommands(troubles: readonly Trouble[], texts: readonly StatusText[]): readonly Trouble[] {
  const files = new Set(
    texts
      .filter(({ text }) => [musterHeading, nodeHeading, historyLine].some(one => one.test(text)))
      .map(({ file }) => file),
  )
  return troubles.map(one =>
    one.next && files.has(one.file)
      ? {
          ...one,
          ...(one.kind === 'lost' && { kind: 'unclean', meaning: one.meaning.replace(leftUncleanly, mayBeMember) }),
          next: counterparts.reduce((next, pair) => next.replace(...pair), one.next),
        }
      : one,
  )
}
