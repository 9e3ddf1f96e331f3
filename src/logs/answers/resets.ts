import { type Entry, type EntryKind, sameHost } from '../timeline/entry.ts'
import { say } from '../timeline/say.ts'
import { lastOf, ofKind, type Run, runsOf, shortName, within } from '../timeline/timeline.ts'
import { type DatedAnswer, dated, type Evidence, hostTrouble, inferred, links, minute, sentence } from './answer.ts'

const alarms: readonly EntryKind[] = [
  'watchdog-starved',
  'watchdog-expired',
  'self-reset',
  'servant-late',
  'disk-slow',
  'disks-lost',
  'disk-unreadable',
]
const ofDisk = ({ kind }: Entry): boolean => kind.startsWith('disk')
const restarts: readonly EntryKind[] = ['boot', 'zeros']

/** Explains watchdog resets, near resets, and the reboots that no other answer accounts for. */
export function resetAnswers(evidence: Evidence): DatedAnswer[] {
  const runs = (kinds: readonly EntryKind[]) =>
    runsOf(
      evidence.timeline.filter(one => kinds.includes(one.kind) && !evidence.used.has(one)),
      shortName,
      (_, __, pause) => pause > 3 * minute,
    )
  const watchdogs = runs(alarms).map(run => watchdogAnswer(run, evidence))
  return [...watchdogs, ...runs(restarts).flatMap(run => rebootAnswer(run, evidence))]
}

function watchdogAnswer(run: Run, evidence: Evidence): DatedAnswer {
  const { node, at, program } = lastOf(run)
  const near = (kinds: readonly EntryKind[], from: number, until: number) =>
    within(evidence.timeline, { kinds, node, from, until })
  const fired = ofKind(run, 'watchdog-expired', 'self-reset')
  const starved = ofKind(run, 'watchdog-starved')
  const fed = fired
    ? undefined
    : near(['watchdog-fed', 'servant-well'], at, at + minute).find(
        one => feeds(one) || (one.told.line > lastOf(run).told.line && run.some(({ name }) => name === one.name)),
      )
  // A boot mark has the time of the last line before it; the kernel's first line comes minutes later.
  const boots = near(restarts, at, at + 10 * minute).filter(
    one => fired ?? (!fed && (one.program === 'kernel' ? starved : one.at - at < minute / 2)),
  )
  const before = near(
    ['quorum-lost', 'quorum-gained', 'device-awaited', 'cannot-send', 'lock-lost', 'corosync-lost', 'loop-slow'],
    at - 2 * minute,
    at,
  )
  const quorum = before.findLast(({ kind }) => kind.startsWith('quorum-'))
  const awaited =
    program === 'sbd' && !ofKind(run, 'disk-slow', 'disks-lost', 'disk-unreadable')
      ? before.findLast(one => one.kind === 'device-awaited' && at - one.at < minute)
      : undefined
  const inquorate = quorum?.kind === 'quorum-lost' ? quorum : undefined
  const cause =
    inquorate ??
    awaited ??
    ofKind(before, 'corosync-lost') ??
    ofKind(before, 'cannot-send') ??
    ofKind(before, 'lock-lost', 'loop-slow') ??
    ofKind(run, 'disk-unreadable') ??
    ofKind(run, 'disk-slow', 'disks-lost', 'servant-late')
  const alarm = fired ?? starved ?? ofKind(run, 'disk-unreadable') ?? lastOf(run)
  const lost = within(evidence.timeline, { kinds: ['node-lost'], from: run[0].at - minute, until: at }).findLast(one =>
    sameHost(one.host, node),
  )
  const outcome =
    fired?.kind === 'self-reset'
      ? ''
      : boots.length > 0
        ? ` The watchdog ${fired ? '' : 'most likely '}reset ${node}.`
        : fired
          ? ' That resets the node within 10 s.'
          : starved && !fed
            ? ' Unless that ends within seconds the watchdog resets the node, which leaves no line in its log.'
            : ` These logs show no reset${fed ? `: ${fed.name ? 'the servant recovered' : 'it was updated in time'}` : ''}.`
  const misfit = awaited && cause === awaited ? " The device's sync_timeout must be below sbd's watchdog timeout." : ''
  for (const one of boots) evidence.used.add(one)
  return {
    kind: fired || boots.length > 0 ? 'reset' : 'host',
    ...dated(alarm),
    text:
      sentence(cause && cause !== alarm ? `${say(alarm)} after ${say(cause)}` : say(alarm)) +
      (lost && !inquorate ? ` At that time ${say(lost)}.` : '') +
      outcome +
      misfit,
    chain: [
      ...links(evidence, 'context', [...hostTrouble(evidence, node, at), lost]),
      ...inferred(
        links(evidence, 'trigger', [
          inquorate,
          awaited,
          ofKind(before, 'cannot-send'),
          ofKind(before, 'lock-lost', 'loop-slow'),
        ]),
      ),
      ...links(evidence, 'trigger', run.filter(ofDisk)),
      ...links(evidence, 'decision', [...run.filter(one => !ofDisk(one)), fed]),
      ...inferred(links(evidence, 'fencing', boots.slice(0, 1))),
    ],
    unknown: [
      ...(cause ? [] : [`Why the watchdog was not fed: see the full journal of ${node} for the two minutes before.`]),
      ...(cause?.kind === 'cannot-send' ? ["Why corosync took no messages: see the other nodes' corosync logs."] : []),
      ...((fired ?? (starved && !fed)) && boots.length === 0
        ? [`Whether ${node} rebooted: see \`journalctl --list-boots\` there.`]
        : []),
    ],
  }
}

/** Whether the entry shows that the watchdog is fed. pve-ha-crm does not count: the watchdog of pve-ha-lrm keeps running. */
function feeds({ kind, program }: Entry): boolean {
  return kind === 'watchdog-fed' && program !== 'pve-ha-crm'
}

function rebootAnswer(run: Run, evidence: Evidence): DatedAnswer[] {
  const [{ node, at }] = run
  const orderly = within(evidence.timeline, { kinds: ['host-shutdown'], node, from: at - 10 * minute, until: at }).at(
    -1,
  )
  const trouble = hostTrouble(evidence, node, at)
  const cause: Entry | undefined = ofKind(trouble, 'panic') ?? orderly
  const starving = cause ? undefined : starvingOfProxmox(run[0], evidence)
  if (starving) return [starvedAnswer(run, starving, evidence)]
  // The victim's log ends before the others decide to fence it: the fencing has its own answer.
  if (
    evidence.timeline.some(
      one => one.kind === 'fenced' && sameHost(one.node, node) && Math.abs(one.at - at) < 3 * minute,
    ) &&
    !cause
  )
    return []
  return [
    {
      kind: cause?.kind === 'panic' ? 'reset' : 'host',
      ...dated(run[0]),
      text: sentence(
        `${say(ofKind(run, 'boot') ?? run[0])}${cause ? ` after ${say(cause)}` : '; these logs do not show why'}`,
      ),
      chain: [
        ...links(
          evidence,
          'context',
          trouble.filter(one => one !== cause),
        ),
        ...links(evidence, 'trigger', [cause]),
        ...links(evidence, 'recovery', run),
      ],
      unknown: cause
        ? []
        : [
            `Whether ${node} was fenced, crashed or lost power: see the other nodes' logs, and its management controller's event log.`,
          ],
    },
  ]
}

/** Finds the cause of a Proxmox watchdog reset. It comes a minute after quorum is lost, often before the last lines reach disk. */
function starvingOfProxmox({ node, at, program }: Entry, { timeline }: Evidence): Entry | undefined {
  const kinds = ['quorum-lost', 'quorum-gained', 'lock-lost', 'cannot-send', 'watchdog-fed'] as const
  const all = within(timeline, { kinds, node, from: at - (program === 'kernel' ? 8 : 2) * minute, until: at })
  const since = all.slice(all.findLastIndex(one => one.kind === 'quorum-gained' || feeds(one)) + 1)
  if (!since.some(one => /^(?:pmxcfs|pve-)/.test(one.program))) return undefined
  return ofKind(since, 'quorum-lost') ?? since[0]
}

function starvedAnswer(run: Run, cause: Entry, evidence: Evidence): DatedAnswer {
  const [{ node, at }] = run
  const signs = within(evidence.timeline, { kinds: ['watchdog-armed', 'lock-lost'], node, from: 0, until: at }).at(-1)
  const how = 'the HA watchdog reset it, as it does after 60 s'
  return {
    kind: 'reset',
    ...dated(run[0]),
    text: `${sentence(`${node} rebooted after ${say(cause)}`)} ${signs ? `Most likely ${how}` : `If HA was active there, ${how}`}.`,
    chain: [...inferred(links(evidence, 'trigger', [cause, signs])), ...inferred(links(evidence, 'fencing', run))],
    unknown: ["Whether the watchdog expired: its last lines are often lost. See pve-ha-crm's log on the other nodes."],
  }
}
