import type { Explanation } from './lookup.ts'

// The meanings of codes and reasons that are details of a message, rather than whole messages.

type Reason = Pick<Explanation, 'text' | 'advice'>

export const checkConf =
  'Run `muster check corosync.conf` for mistakes in the file, and `getent hosts` for each ring0_addr.'

/** The exit statuses of corosync that name a cause, as `e_corosync_done` in its exec/util.h numbers them. */
export const exitStatuses: Readonly<Record<string, readonly [meaning: string, remedy: string]>> = {
  7: ['it could not apply the logging section of corosync.conf', checkConf],
  8: [
    'it could not read or apply its configuration, as when the file has a mistake, or no ring0_addr resolves to an address of this host',
    checkConf,
  ],
  16: ['its state directory is missing', 'Check /var/lib/corosync.'],
  17: ['it could not lock its PID file', 'Check the directory of corosync.pid, and that corosync runs as root.'],
  18: ['another corosync was already running', 'See `pgrep -a corosync`, and find out what started that process.'],
  20: [
    'one of its services could not start. Usually that is votequorum, because no ring0_addr of the nodelist is the address that corosync is bound to, or expected_votes is missing',
    checkConf,
  ],
  21: ['it could not store its ring id', 'Check that /var/lib/corosync is writable, and that its disk is not full.'],
}

/** Why a daemon usually ends with a signal. */
export const signalCauses: readonly (readonly [signal: RegExp, cause: string])[] = [
  [/ABRT|SEGV|signal (?:6|11)$/, 'that is a bug of the program'],
  [/KILL|signal 9$/, 'a process sent that signal, or the kernel did for lack of memory'],
]

/** What usually keeps each daemon from starting. */
export const obstacles: readonly (readonly [name: RegExp, obstacle: string])[] = [
  [/qdevice/i, 'corosync.conf has no quorum device, corosync does not run, or the certificates are missing'],
  [/qnetd/i, 'its certificate database is missing, or its port is in use'],
  [/^corosync/i, 'corosync.conf has a mistake, the authkey is missing, or no ring0_addr is an address of this host'],
  [/^pacemaker/i, 'corosync or sbd, which it needs, has not started'],
  [
    /^sbd|based fencing/i,
    'its disk is missing or not initialised, there is no watchdog, or its slot still has a fencing message',
  ],
  [
    /pve-cluster|cluster filesystem/,
    'the host name does not resolve in /etc/hosts, /etc/pve is not empty, or config.db is damaged',
  ],
]

export const peerIsGone = /no longer part of|un-?expectedly down|left the cluster/

const startTogether =
  'If the cluster had just started, find out why that node did not join in time. `wait_for_all` makes the others wait for it.'

const fencingReasons: readonly (readonly [reason: RegExp, clause: string, advice?: string])[] = [
  [/stayed away/, 'it had left the cluster and stayed away'],
  [peerIsGone, 'it had left the cluster unexpectedly'],
  [
    /^node is unclean/,
    'its state was unknown, as when it has not been seen since the cluster started (startup-fencing)',
    startTogether,
  ],
  [/not been seen|unseen/, 'it had not been seen since the cluster started (startup-fencing)', startTogether],
  [/process is no longer available/, 'its Pacemaker had ended, while it was still a member'],
  [
    /deadman ticket/,
    'it ran a resource whose ticket was lost, under loss-policy=fence',
    "Read boothd's log of that time.",
  ],
  [/cluster does not have quorum/, 'its partition had no quorum, under no-quorum-policy=suicide or fence'],
  [
    /left resources active|is thought to be active there/,
    'it had left without stopping its resources, as a node does during maintenance',
    'If that was during maintenance, start the cluster on every node before you end it.',
  ],
  [/termination was requested/, 'its attribute terminate was set, as by `crm node fence`'],
]

/** Explains the scheduler's reason for a fencing, in a clause that completes "Because". */
export function meaningOfFencingReason(reason: string): Reason {
  const [, text = `of the reason "${reason}"`, advice] = fencingReasons.find(([pattern]) => pattern.test(reason)) ?? []
  return { text, ...(advice && { advice }) }
}

/** Why a servant of sbd is usually late. */
export const servantCauses: Readonly<Record<string, string>> = {
  cluster: 'corosync on that node hangs or has ended, or it is waiting for a new membership',
  pcmk: 'Pacemaker on that node does not answer, has no quorum, or finds the node unclean',
}
