import type { Outcome } from '../state/locals.ts'

/** The kinds of action, in the order in which a state's actions are numbered. */
export const actionKinds = [
  'deliver',
  'deliverAndKeep',
  'lose',
  'timer',
  'operator',
  'crash',
  'crashWithin',
  'restart',
  'reboot',
  'split',
  'heal',
  'cut',
  'mend',
  'pause',
  'resume',
  'scheduled',
  'tick',
  'complete',
  'leave',
  'initial',
  'drop',
] as const
export type ActionKind = (typeof actionKinds)[number]
export const kindOf = Object.fromEntries(actionKinds.map((kind, i) => [kind, i])) as Record<ActionKind, number>

/** The kinds of action that are faults. */
export const faultKinds: ReadonlySet<number> = new Set(
  (['deliverAndKeep', 'lose', 'crash', 'crashWithin', 'reboot', 'split', 'cut', 'pause'] as const).map(
    one => kindOf[one],
  ),
)

/** Called for each enabled action with its kind, its node (an index), its argument (an input id, an operator, …) and its outcome. */
export type Visit = (kind: number, node: number, arg: number, outcome: Outcome | undefined) => void

/** Asked before a costly action is computed. A duplicating delivery is asked for as `deliver`, and all ticks as one. */
export type Wanted = (kind: number, node: number, arg: number) => boolean
