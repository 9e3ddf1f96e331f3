import { entry, type Volume } from './drbd-volumes.ts'
import type { Trouble } from './trouble.ts'

/** The reasons for suspended I/O, each with its cause and remedy. The last applies if the output gives none. */
const suspensions: readonly (readonly [reason: RegExp, why: string, next: string])[] = [
  [
    /fencing/,
    'It has lost a peer, and waits until the fence-peer handler reports that peer as fenced',
    "read the handler's result in the kernel's log; only if the peer is surely off, drbdadm resume-io",
  ],
  [
    /no-data/,
    'It has neither an UpToDate disk nor a connected peer with one',
    'restore the disk or the peer with drbdadm adjust',
  ],
  [
    /quorum/,
    "It has lost DRBD's own quorum, and on-no-quorum is suspend-io",
    'bring back the peers, and check with drbdadm status',
  ],
  [/user/, 'Usually `drbdadm suspend-io` was run, as for a snapshot', 'once that work has ended, drbdadm resume-io'],
  [
    /./,
    'Usually it has lost its peer and waits for the fence-peer handler to succeed, or it has no access to UpToDate data',
    'look for "fence-peer" in the kernel\'s log; only if the peer is surely off and this disk is UpToDate, drbdadm resume-io',
  ],
]

/** Diagnoses the replicas that lack quorum or have suspended their I/O. */
export function blockedWrites({ replicas, resource, word, nodes }: Volume): Trouble[] {
  const inquorate = replicas.filter(({ lacksQuorum }) => lacksQuorum)
  const frozen = replicas.filter(({ suspended, lacksQuorum }) => suspended && !(lacksQuorum && suspended === 'quorum'))
  const effect = inquorate.every(one => one.suspended) ? 'its I/O is suspended' : 'it cannot be promoted or written to'
  return [
    ...entry(
      'error',
      inquorate,
      `${resource} lacks DRBD's own quorum on ${nodes(...inquorate)}, so ${effect} there. Usually too few of its nodes with current data are connected; corosync's quorum does not count.`,
      `restore the missing connections and disks that drbdadm status ${word} shows`,
      { kind: 'drbd-blocked' },
    ),
    ...frozen.flatMap(one => {
      const [, why, next] = suspensions.find(([reason]) => reason.test(one.suspended ?? '')) ?? []
      const text = `${resource} on ${nodes(one)} has suspended its I/O, so any access to it hangs. ${why}.`
      return entry(one.suspended === 'user' ? 'open' : 'error', [one], text, `${next} ${word}`, {
        kind: 'drbd-blocked',
      })
    }),
  ]
}
