/* Decides whether the cause that a headline names is a fault that was injected. */
import type { Clause } from '../../../src/history/clause.ts'
import type { Entry, Period } from '../../../src/history/entries.ts'
import { diskKinds, type Fault, type Kind } from '../../../src/simulate/cluster/schedule.ts'
import type { Injected } from './truth.ts'

const network: readonly Kind[] = ['partition', 'one-way-cut', 'packet-loss', 'link-down']
const states: readonly Kind[] = [
  'state-lost',
  'state-stale',
  'state-torn',
  'state-foreign',
  'replace-node',
  'rename-node',
]
const ends: readonly Kind[] = ['kill', 'power-off', 'power-off-in-write', 'apply-and-die', 'sbd-fails', ...states]
const stalls: readonly Kind[] = ['sigstop', 'pause']
const agents: readonly Kind[] = ['agent-fails', 'agent-slow', 'agent-hangs', 'agent-missing', 'resource-dies', 'fail']
const tickets: readonly Kind[] = [
  'grant',
  'revoke',
  'release',
  'bid',
  'edit-members',
  'grant-by-hand',
  'handler-fails',
  'handler-hangs',
]
const changes: readonly Kind[] = [
  ...([
    'replace',
    'standby',
    'maintenance',
    'cleanup',
    'resource-edit',
    'rollback',
    'restart',
    'edit',
    'apply',
    'hold',
  ] as const),
  ...([
    'attribute',
    'conditional-edit',
    'apply-and-die',
    'old-export',
    'add-node',
    'remove-node',
    'fence',
    'fail',
    'sigterm',
  ] as const),
]

/** By the entry behind a cause, the kinds of faults that it may stand for: on the machine that it names, and on any. */
const meanings: Partial<Record<Entry['kind'], { readonly own?: readonly Kind[]; readonly any?: readonly Kind[] }>> = {
  lost: { own: [...ends, ...stalls, 'fence', 'remove-node'], any: network },
  traced: { own: [...ends, ...stalls, 'sigterm'] },
  stall: { own: stalls },
  'slow-save': { own: [...diskKinds, ...stalls] },
  'state-lost': { own: states },
  action: { own: agents, any: ['fail'] },
  lease: { own: [...ends, ...stalls], any: network },
  ticket: { any: tickets },
  fencing: { own: ['fence', 'confirm-fenced'] },
  'fence-call': { own: ['fence', 'fencing-fails'] },
  command: { any: [...changes, ...tickets] },
  decision: { any: changes },
}

/** A monitor notices a fault, and a plan answers a command, within this time. */
const noticeMs = 120_000
const toleranceMs = 2000

/** `machines` are those that the cause names, and `moment` is its true time. */
export function isInjected(
  { entry }: Clause,
  machines: readonly string[],
  moment: Period,
  injected: readonly Injected[],
): boolean {
  const { own = [], any = [] } = meanings[entry.kind] ?? {}
  const fits = ({ kind, on }: Fault): boolean =>
    any.includes(kind) || (own.includes(kind) && on.some(one => machines.includes(one)))
  const lateMs = /^(?:action|decision|state-lost|ticket)$/.test(entry.kind) ? noticeMs : 10 * toleranceMs
  return injected.some(
    one => fits(one.fault) && one.from <= moment.until + toleranceMs && one.until >= moment.from - lateMs,
  )
}
