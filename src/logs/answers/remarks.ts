import { shellWord } from '../../core/shell.ts'
import { isInfinite, meaningOfInfinity } from '../../formats/agent-results.ts'
import { listed } from '../../report/check-text.ts'
import { type Entry, type EntryKind, sameHost } from '../timeline/entry.ts'
import { say } from '../timeline/say.ts'
import { lastOf, type Run, runsOf, within } from '../timeline/timeline.ts'
import {
  type Answer,
  type DatedAnswer,
  dated,
  type Evidence,
  inferred,
  links,
  minute,
  sayStarted,
  sentence,
} from './answer.ts'
import { type Commands, commandsFor } from './commands.ts'
import type { Departure } from './fencings.ts'
import { meaningOf } from './moves.ts'

interface Remark {
  readonly kind: Answer['kind']
  /** Sentences that follow the description of the event. */
  readonly more?: (entry: Entry) => string
  readonly unknown?: (entry: Entry, commands: Commands) => string
  /** The kinds of earlier events that may have caused this one, the most significant first. */
  readonly after?: readonly EntryKind[]
  /** The kinds of events that this one accounts for. */
  readonly brings?: readonly EntryKind[]
  /** The event also occurs while a healthy cluster starts or stops. */
  readonly minor?: true
}

const votes = (_: Entry, commands: Commands) => `Which votes are missing, and why: see ${commands.votes}.`
export const why = ({ resource }: Entry) =>
  `What keeps ${resource} from running: run \`muster policy CIB --why ${shellWord(resource ?? 'RESOURCE')}\`.`

/** The order matters: each remark skips the entries that earlier ones have used. */
const known: Partial<Record<EntryKind, Remark>> = {
  'timeouts-misfit': { kind: 'settings' },
  'no-fencing': {
    kind: 'settings',
    brings: ['blocked', 'unplaceable', 'unfenceable'],
  },
  'cannot-start': { kind: 'cluster', unknown: ({ value }) => `What to repair: see ${value}.` },
  'daemon-died': {
    kind: 'cluster',
    after: ['out-of-memory'],
    brings: ['corosync-lost'],
    unknown: ({ name, node }) => `Why ${name} ended: see the system log and \`coredumpctl\` on ${node}.`,
  },
  'corosync-lost': {
    kind: 'cluster',
    after: ['out-of-memory', 'host-shutdown'],
    more: () => ' corosync was stopped or had crashed there.',
    brings: ['corosync-absent'],
    unknown: ({ node }) => `Why corosync ended: see \`journalctl -u corosync\` on ${node}.`,
  },
  inquorate: {
    kind: 'cluster',
    after: ['node-lost'],
    more: () => ' Without quorum the cluster by default stops resources, starts none and fences no node.',
    brings: ['blocked', 'unfenceable', 'quorum-lost', 'unplaceable'],
    unknown: votes,
  },
  'lock-lost': {
    kind: 'cluster',
    after: ['quorum-lost', 'cannot-send', 'corosync-lost'],
    more: () => ' Unless it regains the lock within 60 s, the watchdog resets a node with active HA guests.',
    unknown: ({ node }) => `Whether ${node} was reset: see \`journalctl --list-boots\` there.`,
  },
  'quorum-lost': { kind: 'cluster', after: ['qnetd-unreachable', 'node-lost', 'card-down'], unknown: votes },
  unfenceable: {
    kind: 'cluster',
    more: () => ' Pacemaker does not fence without quorum, without a fence device, or with stonith-enabled=false.',
    brings: ['node-lost', 'blocked'],
    unknown: () => 'Which of these holds: see `crm_mon -1` and the cluster properties.',
  },
  'split-brain': {
    kind: 'resource',
    unknown: () => 'Whose changes are to be kept: see `drbdadm status` on both nodes.',
  },
  'active-twice': {
    kind: 'resource',
    more: () =>
      ' By default it is stopped everywhere and started on one. Usual causes: it is also started outside the cluster, as at boot; a probe failed; or the nodes ran apart without fencing.',
    unknown: ({ resource }) => `Which of these holds: see the result of the probe of ${resource} in each node's log.`,
  },
  banned: {
    kind: 'resource',
    more: ({ value }) =>
      `${isInfinite(value) ? meaningOfInfinity : ''} It may not run there until its failures are cleaned up.`,
    unknown: ({ resource, node }, { failures }) =>
      `How ${resource} failed: see ${failures}, and the earlier log of ${node}.`,
  },
  barred: { kind: 'resource' },
  'given-up': { kind: 'resource', unknown: ({ resource }) => `Why ${resource} failed: see its start task's log.` },
  blocked: {
    kind: 'move',
    more: meaningOf,
    unknown: (e, commands) =>
      e.reason === 'no quorum'
        ? votes(e, commands)
        : e.program.startsWith('pve-')
          ? 'Which nodes are allowed: see `ha-manager config`.'
          : why(e),
  },
  'remote-lost': {
    kind: 'cluster',
    unknown: ({ node }) => `Whether ${node} was down or cut off: see the log of pacemaker_remote there.`,
  },
  'fence-agent-error': {
    kind: 'cluster',
    more: ({ reason = '' }) => meaningOfDevice(reason),
    unknown: () => "Whether a fencing failed for it: see `stonith_admin --history '*'`.",
  },
  'locks-blocked': {
    kind: 'cluster',
    minor: true,
    more: () => ' Until then GFS2, OCFS2 and clustered LVM hang.',
    unknown: () => 'Whether it still waits: see `dlm_tool ls` and `dlm_tool status`.',
  },
  'locks-merged': {
    kind: 'cluster',
    unknown: () => "Why contact was lost, and why the fencing did not come first: see corosync's and the fencer's log.",
  },
  'client-refused': { kind: 'quorum-device' },
  'corosync-absent': {
    kind: 'cluster',
    minor: true,
    more: () => ' At a start this passes within seconds; if it continues, corosync does not run.',
    unknown: ({ node }) => `Why corosync does not run: see \`journalctl -u corosync\` on ${node}.`,
  },
}

/** Makes answers of the events that need no further analysis. */
export function remarks(evidence: Evidence, departures: readonly Departure[]): DatedAnswer[] {
  const told = new Set([...evidence.used].map(say))
  // If corosync logged the membership change, the membership diagnosis explains the loss of quorum.
  const rings = [
    ...departures.map(({ formed }) => formed),
    ...evidence.timeline.flatMap(one => (one.program === 'corosync' && one.kind === 'quorum-lost' ? one.at : [])),
  ]
  const ringed = ({ kind, at }: Entry) => kind === 'quorum-lost' && rings.some(formed => Math.abs(formed - at) < minute)
  return Object.entries(known).flatMap(([kind, remark]) => {
    const rest = evidence.timeline.filter(
      one =>
        one.kind === kind && (kind === 'inquorate' || !(evidence.used.has(one) || told.has(say(one)) || ringed(one))),
    )
    return runsOf(
      rest,
      one => (kind === 'unfenceable' ? one.node : say(one)),
      (_, __, pause) => pause > 60 * minute,
    ).map(run => remarkOn(run, remark, evidence))
  })
}

function remarkOn(run: Run, remark: Remark, evidence: Evidence): DatedAnswer {
  const [entry] = run
  const { at, host } = entry
  const near = (kinds: readonly EntryKind[] = [], from: number, until: number) =>
    within(evidence.timeline, { kinds, from, until }).filter(one => sameHost(one.host, host))
  const before = near(remark.after, at - minute, at)
  const cause = remark.after?.flatMap(kind => before.findLast(one => one.kind === kind) ?? [])[0]
  const brought = near(remark.brings, at - 1000, lastOf(run).at + 5_000)
  const waiting = [...new Set(brought.flatMap(({ resource }) => resource ?? []))]
  const lacks = entry.kind === 'inquorate' || entry.kind === 'quorum-lost'
  const back = lacks ? near(['quorum-gained'], lastOf(run).at, Number.POSITIVE_INFINITY)[0] : undefined
  const waits = lacks && run.some(({ value }) => value === 'wait_for_all')
  const unfenced = entry.kind === 'no-fencing'
  const later = unfenced
    ? within(evidence.timeline, {
        kinds: ['operation-done'],
        from: lastOf(run).at + 1000,
        until: Number.POSITIVE_INFINITY,
      })
    : []
  const started = later.filter(({ action }) => action === 'start').slice(0, 4)
  const cure =
    started.length > 0
      ? ` That ended${started[0]?.told.time ? ` at ${started[0].told.time}` : ''}.${sayStarted(started)}`
      : unfenced
        ? ' Configure a fence device.'
        : ''
  return {
    kind: remark.kind,
    ...dated(entry),
    minor: remark.minor === true || (entry.kind === 'inquorate' && !!back),
    text:
      sentence(say(entry) + (cause ? `, after ${say(cause)}` : '')) +
      (waiting.length > 0
        ? ` That holds up ${waiting.length > 4 ? `${waiting.length} resources` : listed(waiting)}.`
        : '') +
      (remark.more?.(entry) ?? '') +
      cure +
      (waits ? ' wait_for_all withholds quorum after a start until all nodes have been members at once.' : '') +
      (back ? ' It gained quorum later.' : ''),
    chain: [
      ...inferred(links(evidence, 'context', [cause])),
      ...links(evidence, 'trigger', run),
      ...links(evidence, 'decision', brought),
      ...links(evidence, 'recovery', [back, ...started]),
    ],
    unknown:
      remark.unknown && !waits && !(back && entry.kind === 'inquorate')
        ? [remark.unknown(entry, commandsFor(entry, evidence))]
        : [],
  }
}

/** Explains the error messages that all fence agents share. */
export function meaningOfDevice(message: string): string {
  if (/plug/.test(message))
    return " The device does not know the machine by that name: compare pcmk_host_map with the agent's action list."
  return /connect\/login|timed out/i.test(message)
    ? ' The device is out of reach, or refuses the login: check its address, credentials and TLS options.'
    : ''
}
