import { listed } from '../../report/check-text.ts'
import { type Entry, sameHost } from '../timeline/entry.ts'
import { say } from '../timeline/say.ts'
import { lastOf, ofKind, type Run, within } from '../timeline/timeline.ts'
import {
  type DatedAnswer,
  dated,
  type Evidence,
  hostTrouble,
  inferred,
  type Link,
  links,
  minute,
  outage,
  sayStarted,
  sentence,
} from './answer.ts'
import { commandsFor } from './commands.ts'
import { fateOf } from './fate.ts'
import { acting, type Departure, failing, idIn, orderIn, peerIsGone } from './fencings.ts'
import { meaningOfDevice } from './remarks.ts'
import { agentOn, bestOf, failures } from './resources.ts'

interface Trigger {
  /** Completes "because …". */
  readonly clause?: string
  /** The explanation from the node's own log, as the rest of that sentence or as a new one. */
  readonly fate?: string
  /** The trigger is inferred: no line gives it as the reason. */
  readonly guessed?: boolean
  readonly chain: readonly Link[]
  readonly first?: Pick<Entry, 'at' | 'told'>
  readonly unknown: readonly string[]
}

/** Explains why a node was to be fenced, whether that succeeded, and which resources were recovered. */
export function fencingAnswer(run: Run, evidence: Evidence, departures: readonly Departure[]): DatedAnswer {
  const [{ node, at }] = run
  const done = ofKind(run, 'fenced') ?? ofKind(run, 'fence-received', 'fenced-alive')
  const end = (done ?? lastOf(run)).at
  const trigger = triggerOf(run, end, evidence, departures)
  const near = (kinds: Entry['kind'][], until: number) => within(evidence.timeline, { kinds, node, from: at, until })
  const plans = near(['planned'], end + minute / 2)
  const started = done ? recovered(evidence, plans, done) : []
  const alive = ofKind(run, 'fenced-alive')
  const shutdown = alive && ofKind(near(['cluster-shutdown'], alive.at + minute), 'cluster-shutdown')
  const saved = within(evidence.timeline, { kinds: ['input-saved'], from: at, until: at + 1000 })[0]
  const wanted = run.find(({ kind, reason }) => kind === 'fence-wanted' && reason) ?? ofKind(run, 'fence-wanted')
  const requested = ofKind(run, 'fence-requested')
  const steps = run.filter(one => one.kind !== 'fence-wanted' && (one.kind !== 'fence-requested' || one === requested))
  const moves = plans.filter(({ to }) => to !== undefined)
  const elsewhere = [
    ...new Set(moves.flatMap(({ to = '' }) => (started.some(one => sameHost(one.node, to)) ? [] : to))),
  ]
  const recovery = links(evidence, 'recovery', started)
  for (const one of near(['boot', 'zeros', 'self-reset'], end + 10 * minute)) evidence.used.add(one)
  const failure = ofKind(run, 'device-failed', 'fence-failed')
  const complaints = within(evidence.timeline, { kinds: ['fence-agent-error'], from: at, until: end })
  const complaint = failure && complaints[0]
  const said = complaint ? ` ${sentence(say(complaint))}${meaningOfDevice(complaint.reason ?? '')}` : ''
  const rival = within(evidence.timeline, {
    kinds: ['fence-requested'],
    node: run[0].host,
    from: at - minute / 2,
    until: end,
  }).find(one => sameHost(one.host, node) && !sameHost(one.host, one.node))
  const race = rival ? ` ${node} tried to fence ${rival.node} at the same time, as both sides of a split do.` : ''
  const after = alive
    ? ` It was running when the fencing was reported${shutdown ? ', so Pacemaker shut down there' : ''}: it rebooted faster than the report came, or the device did not reset it, as one that only cuts off storage (fence_scsi, fence_mpath) never does.`
    : sayStarted(started)
  return {
    kind: 'fencing',
    ...dated(run[0]),
    text: (done ? sayDone(run, done, trigger) + after : sayUndone(run, trigger) + said) + race,
    chain: [
      ...trigger.chain,
      ...links(evidence, 'decision', [wanted, ...plans, saved]),
      ...links(evidence, 'fencing', [
        ...steps,
        ...(failure ? complaints : []),
        rival,
        ...near(['self-reset'], end + minute),
        shutdown,
      ]),
      ...(plans.length > 0 ? recovery : inferred(recovery)),
      ...outage(trigger.first ?? run[0], started),
    ],
    unknown: [
      ...trigger.unknown,
      ...(failure && !complaint && failure.program !== 'muster'
        ? ["Why the device failed: see the fence agent's output in pacemaker.log of the node that ran it."]
        : []),
      ...(!done && !failure && ofKind(run, 'no-device')
        ? [
            `Whether a device is configured and enabled for the exact name ${node}: see ${commandsFor(run[0], evidence).devices(node)}, pcmk_host_list and pcmk_host_map.`,
          ]
        : []),
      ...(done && elsewhere.length > 0
        ? [`Whether the resources started on ${listed(elsewhere)}: see the log there.`]
        : []),
      ...(done && started.length === 0 && elsewhere.length === 0
        ? ["Whether resources were recovered: see the other nodes' logs after the fencing."]
        : []),
    ],
  }
}

function sayDone(run: Run, done: Entry, trigger: Trigger): string {
  const { clause } = trigger
  const how = ofKind(run, 'fence-received', 'fence-written') ? ' through sbd' : ''
  const what = done.kind === 'fenced' ? say(done) : `${done.node} was fenced by ${done.by}`
  if (done.by === 'a human') return sentence(`${clause ? `${clause}, and ` : ''}${what}`)
  return sentence(`${what}${how}${because(trigger) || '; these logs do not show why'}${trigger.fate ?? ''}`)
}

function because({ clause, guessed }: Trigger): string {
  return clause ? `${guessed ? ', most likely' : ''} because ${clause}` : ''
}

function sayUndone(run: Run, trigger: Trigger): string {
  const [{ node }] = run
  const opening = `${node} was to be fenced${because(trigger)}`
  const cause = ofKind(run, 'device-failed') ?? ofKind(run, 'no-device') ?? ofKind(run, 'fence-failed')
  const said = [cause, ofKind(run, 'fence-given-up')].flatMap(one => (one ? say(one) : []))
  if (!ofKind(run, ...failing))
    return sentence(
      `${opening}; these logs do not show ${ofKind(run, ...acting) ? 'the outcome' : 'that it was attempted'}`,
    )
  return `${sentence(`${opening}, but ${said.join(', and ')}`)} Its resources are not recovered until fencing succeeds or is confirmed.`
}

/** Without the scheduler's plan, only the time connects a start with the fencing. */
function recovered({ timeline }: Evidence, plans: readonly Entry[], done: Entry): Entry[] {
  const until = done.at + (plans.length > 0 ? 10 : 1) * minute
  const all = within(timeline, { kinds: ['operation-done'], from: done.at, until }).filter(
    ({ action, node, resource }) =>
      (action === 'start' || action === 'promote') &&
      !sameHost(node, done.node) &&
      (plans.length === 0 || plans.some(one => one.resource === resource)),
  )
  return all.filter(
    one => all.find(({ resource, action }) => resource === one.resource && action === one.action) === one,
  )
}

function triggerOf(run: Run, end: number, evidence: Evidence, departures: readonly Departure[]): Trigger {
  const [{ node, at }] = run
  const reason = run.find(one => one.kind === 'fence-wanted' && one.reason)?.reason
  const before = (kinds: readonly Entry['kind'][], span: number) =>
    within(evidence.timeline, { kinds, node, from: at - span, until: at })
  const client = orderIn(run)
  if (client)
    return {
      clause: `${client.client} asked for it`,
      chain: [],
      unknown: [
        `Who ${client.program === 'muster' ? 'that was' : `ran ${client.client}`}: see the shell history or audit log of the requesting node.`,
      ],
    }

  const blamed = /^(\S+?)(?::\d+)? failed there/.exec(reason ?? '')?.[1]
  const failed = before(failures, 10 * minute).filter(one => (blamed ? one.resource === blamed : one.action === 'stop'))
  const stops = failed.filter(({ action }) => action === 'stop')
  const best = bestOf(stops.length > 0 ? stops : failed)
  if (best && (reason === undefined || blamed || /resource failure/.test(reason))) {
    for (const one of before(failures, 10 * minute)) if (one.resource === best.resource) evidence.used.add(one)
    // The attempt to recover it in place, and its ban, are part of this incident.
    const since = { kinds: ['planned', 'banned'], node, from: failed[0]?.at ?? at, until: at + minute } as const
    for (const one of within(evidence.timeline, since)) evidence.used.add(one)
    const agent = agentOn(evidence, best, at - 10 * minute)
    const chain = links(evidence, 'trigger', [
      bestOf(failed.filter(({ action }) => action !== best.action)),
      agent,
      best,
    ])
    return {
      clause:
        say(best) + (agent && !best.reason?.includes(agent.reason ?? '') ? ` (the agent said: "${agent.reason}")` : ''),
      chain: [...links(evidence, 'context', hostTrouble(evidence, node, at)), ...(reason ? chain : inferred(chain))],
      first: failed[0] ?? best,
      guessed: !reason,
      unknown: agent ? [] : [`What the agent of ${best.resource} logged: see the system log of ${node}.`],
    }
  }
  if (reason !== undefined && !peerIsGone.test(reason))
    return {
      clause: reason.replace('termination was requested', 'its attribute terminate was set, as by `crm node fence`'),
      chain: links(evidence, 'trigger', before(['remote-lost'], 3 * minute)),
      unknown: blamed
        ? [`How ${blamed} failed, by a stop or an operation with on-fail=fence: see the log of ${node}.`]
        : [],
    }

  const lost = before(['node-lost'], 3 * minute).at(-1)
  const ring = departures.findLast(
    one =>
      one.first.at <= at &&
      one.formed <= at + 1000 &&
      at - one.formed < 3 * minute &&
      idIn(one, node, evidence.timeline) !== undefined,
  )
  // A fencing is reported after it has cut the node off: without its request, either may be the cause of the other.
  if (!reason && !((lost ?? ring) && run[0].kind !== 'fenced' && run[0].kind !== 'fenced-alive'))
    return {
      chain: links(evidence, 'context', [...hostTrouble(evidence, node, at), lost]),
      unknown: [`Why ${node} was to be fenced: see ${commandsFor(run[0], evidence).fencingReason}.`],
    }
  const left = !reason || /no longer part|unexpectedly down/.test(reason)
  const text = `corosync${ring?.witness ? ` on ${ring.witness}` : ''} lost contact with node ${ring && idIn(ring, node, evidence.timeline)}`
  const sign = lost && firstSign(evidence, lost)
  const first = ring?.first ?? sign ?? lost
  const fate = fateOf(evidence, node, first?.at ?? at, end)
  const chain = [
    ...(ring ? [{ role: 'trigger', text, told: [ring.first.told] } as const] : []),
    ...links(evidence, 'trigger', [sign, lost]),
  ]
  const account =
    fate.entry?.kind === 'node-lost' ? { ...fate.entry, node: `as ${node} saw it, ${fate.entry.node}` } : fate.entry
  // The events on the other side of a partition get no answer of their own.
  for (const one of within(evidence.timeline, {
    kinds: ['quorum-lost', 'inquorate', 'planned', 'stalled'],
    node,
    from: first?.at ?? at,
    until: end,
  }))
    if (sameHost(one.host, node)) evidence.used.add(one)
  if (fate.entry) evidence.used.add(fate.entry)
  const context = hostTrouble(evidence, node, at).filter(one => one !== fate.entry)
  return {
    clause: left
      ? `it had left the cluster${reason ? ' unexpectedly' : ''}`
      : `its ${reason}`
          .replace(/its peer has (.*)/, 'it has $1 since the start (startup-fencing)')
          .replace('its peer process', 'its Pacemaker process'),
    fate: left ? fate.clause : '',
    chain: [
      ...links(evidence, 'context', context),
      ...inferred(links(evidence, 'trigger', [account])),
      ...(reason ? chain : inferred(chain)),
    ],
    ...(first && { first }),
    guessed: !reason,
    unknown: fate.unknown,
  }
}

/** Finds the line in which Muster first reports the loss of contact. For corosync, the `Departure` has that line. */
function firstSign({ timeline }: Evidence, lost: Entry): Entry | undefined {
  return within(timeline, {
    kinds: ['contact-lost'],
    node: lost.host,
    from: lost.at - minute / 2,
    until: lost.at,
  }).find(({ value }) => (value ?? lost.value) === lost.value)
}
