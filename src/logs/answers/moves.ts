import { shellWord } from '../../core/shell.ts'
import { listed } from '../../report/check-text.ts'
import { type Entry, sameHost } from '../timeline/entry.ts'
import { say } from '../timeline/say.ts'
import { runsOf, within } from '../timeline/timeline.ts'
import {
  type DatedAnswer,
  dated,
  type Evidence,
  inferred,
  links,
  minute,
  outage,
  sayStarted,
  sentence,
} from './answer.ts'

/** Explains the decisions to move or stop resources that no failure or fencing accounts for. */
export function moveAnswers(evidence: Evidence): DatedAnswer[] {
  const { timeline, used } = evidence
  const plans = timeline.filter(one => one.kind === 'planned' && !used.has(one))
  const runs = runsOf(
    plans,
    () => '',
    (run, next) => next.at - run[0].at > 2_000,
  )
  return runs.flatMap((run): DatedAnswer[] => {
    const plan = run.find(({ to }) => to !== undefined) ?? run.find(({ action }) => action !== 'Promote')
    if (!plan) return []
    const { at } = plan
    // The scheduler repeats what is left of a plan after each interruption.
    const told = within(timeline, { kinds: ['planned'], from: at - minute, until: at })
    if (told.some(one => used.has(one) && say(one) === say(plan))) return []
    const kinds = [
      'attribute',
      'node-shutdown',
      'node-lost',
      'remote-lost',
      'quorum-lost',
      'inquorate',
      'commanded',
      'ticket-revoked',
      'ticket-withdrawn',
      'banned',
      'barred',
      'active-twice',
      'configured',
    ] as const
    const before = within(timeline, { kinds, from: at - 10_000, until: at }).filter(one => bearsOn(one, run))
    // Promotion scores also change as a result of the other events.
    const telling = before.filter(one => one.kind !== 'configured' || one.name)
    const trigger = telling.findLast(({ name }) => !name?.startsWith('master-')) ?? telling.at(-1) ?? before.at(-1)
    const returned = trigger || plan.why || plan.reason ? undefined : joinBefore(plan, timeline)
    const failback = returned
      ? ` ${returned.node} had just joined: it may be a move back, for lack of resource-stickiness.`
      : ''
    const saved = within(timeline, { kinds: ['input-saved'], from: at, until: at + 1000 })[0]
    const results = within(timeline, { kinds: ['operation-done'], from: at, until: at + 5 * minute })
    const started = run.flatMap(
      ({ resource, to }) =>
        results.find(one => one.resource === resource && one.action === 'start' && sameHost(one.node, to)) ?? [],
    )
    const others = new Set(run.map(({ resource }) => resource)).size - 1
    const more = others > 0 ? ` (and acted on ${others} more)` : ''
    const after = trigger ? `, right after ${say(trigger)}` : plan.reason ? '' : '; these logs do not show why'
    const lost = lacksQuorum(plan) ? within(timeline, { kinds: ['node-lost'], from: at - 10_000, until: at }) : []
    const gone = [...new Set(lost.map(({ node }) => node))].sort()
    const why =
      (plan.why ? `: ${plan.why}` : '') + (gone.length > 0 ? `, after ${listed(gone)} had left` : plan.why ? '' : after)
    const elsewhere = [
      ...new Set(run.flatMap(({ resource, to }) => (started.some(one => one.resource === resource) ? [] : (to ?? [])))),
    ]
    return [
      {
        kind: lacksQuorum(plan) ? 'cluster' : 'move',
        ...dated(plan),
        text: sentence(`${say({ ...plan, why: '' })}${more}${why}`) + meaningOf(plan) + failback + sayStarted(started),
        chain: [
          ...links(evidence, 'context', [returned]),
          ...inferred(links(evidence, 'trigger', [...lost, trigger])),
          ...links(evidence, 'decision', [...run, saved]),
          ...links(evidence, 'recovery', started),
          // A live migration stops nothing.
          ...(plan.action === 'Move'
            ? outage(
                plan,
                started.toSorted((a, b) => a.at - b.at),
                'plan',
              )
            : []),
        ],
        unknown: [
          ...unexplained(plan, trigger, saved),
          ...(elsewhere.length > 0
            ? [`Whether the resources started on ${listed(elsewhere)}: see the log there.`]
            : []),
        ],
      },
    ]
  })
}

/** Finds a recent join of the target node. It does not count if the resource was started after it. */
function joinBefore({ resource, node, to, at }: Entry, timeline: readonly Entry[]): Entry | undefined {
  const recent = within(timeline, { kinds: ['node-joined', 'operation-done'], from: at - minute / 2, until: at })
  const last = recent.findLast(one =>
    one.kind === 'node-joined' ? sameHost(one.node, to) : one.resource === resource && one.action === 'start',
  )
  // When the cluster starts, the old node joins too.
  const starts = recent.some(one => one.kind === 'node-joined' && sameHost(one.node, node))
  return last?.kind === 'node-joined' && !starts ? last : undefined
}

function lacksQuorum({ reason, why }: Entry): boolean {
  return /no quorum$/.test(reason ?? why ?? '')
}

function unexplained(plan: Entry, trigger: Entry | undefined, saved: Entry | undefined): string[] {
  if (plan.program.startsWith('pve-'))
    return trigger ? [] : ['Which HA group or rule decided: see `ha-manager config`.']
  if (lacksQuorum(plan))
    return ['Whether the other nodes were down or cut off, and whether they fenced this one: see their logs.']
  if (plan.program === 'muster') return []
  return [
    ...(trigger ? [] : [`What was changed: see "aborted by" in pacemaker.log of ${plan.host}.`]),
    `Which constraint or score decided: run \`muster policy --why ${shellWord(plan.resource ?? 'RESOURCE')}\` on ${saved?.name ?? 'the pe-input file'} of ${plan.host}.`,
  ]
}

/** Agents set their scores and attributes all the time: only a change that can drive a resource away counts. */
function bearsOn({ kind, name = '', value = '' }: Entry, plans: readonly Entry[]): boolean {
  if (kind !== 'attribute') return true
  if (name.startsWith('master-'))
    return plans.some(({ resource, action }) => name === `master-${resource}` && /mote$/.test(action ?? ''))
  return name !== 'maintenance' || value !== 'true'
}

/** A sentence that explains the scheduler's reason, if that is jargon. */
export function meaningOf({ reason = '', resource }: Entry): string {
  if (reason === 'node availability') return ` That means that no node is left on which ${resource} may run.`
  if (reason === 'resource definition change') return ' That means that its parameters were changed.'
  const [, other] = /^(?:unrunnable|colocation with|required) (\S+)/.exec(reason) ?? []
  return other ? ` That means that it depends on ${other}.` : ''
}
