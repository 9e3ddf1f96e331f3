// Written by `npm run gen` from spec/cluster/dlm-fencing.mu. Do not edit.

import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import type { Rec } from '../../src/core/value.ts'

/**
 * The answer to dlm_controld, which blocks the locks of a lost node until its fence agent reports that node as fenced.
 *
 * The cluster usually fences the same node at the same time, so the agent waits for that result, and asks for a fencing of its own only
 * if none is coming. A clean shutdown proves nothing: in maintenance mode it leaves the file systems mounted.
 */

const file = 'spec/cluster/dlm-fencing.mu'
const { int } = partialOps(file)

/**
 * What a node knows about the lost one. The times are milliseconds since 1970.
 *
 * - `lastShared`, `lastFenced`: the sequence numbers of rings, as in `cluster/attributes`.
 * - `failedAt`: when dlm_controld noticed the loss. `fencedAt`: the end of the last successful fencing, by the fencer's clock.
 * - `busy`: a transition or a fencing of the node is in progress or due.
 */
export type DlmLoss = Rec & {
  readonly member: boolean
  readonly lastShared: number | null
  readonly lastFenced: number | null
  readonly failedAt: number
  readonly fencedAt: number | null
  readonly busy: boolean
  readonly now: number
}

export type DlmAnswer = 'ReportFenced' | 'KeepWaiting' | 'RequestFencing'

export const DlmLossShape: RecordShape = {
  kind: 'record',
  name: 'DlmLoss',
  tag: false,
  fields: [
    { name: 'member', shape: { kind: 'bool' } },
    { name: 'lastShared', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'lastFenced', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'failedAt', shape: { kind: 'int' } },
    { name: 'fencedAt', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'busy', shape: { kind: 'bool' } },
    { name: 'now', shape: { kind: 'int' } },
  ],
}

export const DlmAnswerShape: EnumShape = {
  kind: 'enum',
  name: 'DlmAnswer',
  cases: [
    { name: 'ReportFenced', fields: [] },
    { name: 'KeepWaiting', fields: [] },
    { name: 'RequestFencing', fields: [] },
  ],
}

/**
 * A target that is a member has either rebooted, which DLM accepts once its dlm_controld runs, or DLM is about to kill it.
 */
export const memberGraceMs: number = 120000

export function dlmAnswer(loss: DlmLoss): DlmAnswer {
  if (!loss.member && loss.lastFenced !== null && loss.lastFenced === loss.lastShared) {
    return 'ReportFenced'
  }
  const fenced = loss.fencedAt
  matched: {
    if (fenced !== null) {
      if (fenced >= loss.failedAt) {
        return 'ReportFenced'
        break matched
      }
    }
    {
      break matched
    }
  }
  const mayResolve = loss.member && loss.now < int(loss.failedAt + memberGraceMs, '24:47')
  return loss.busy || mayResolve ? 'KeepWaiting' : 'RequestFencing'
}
