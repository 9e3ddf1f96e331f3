import { expect, test } from 'vitest'
import { emptyHistory, withAgentResult } from '../../../../gen/cluster/outcomes.ts'
import { asOnline } from '../../../../gen/cluster/peers.ts'
import type { NodeEntry } from '../../../../gen/policy/cib.ts'
import { rec } from '../../../core/value.ts'
import { cib, clusterIn, job, trial } from '../testing/cib.ts'
import { fencingCause, resultText } from './log-texts.ts'

const watch = { interval: 1_000 }
test.each([
  [job('web', 'start'), { status: 0, code: 0 }, 'start of web done'],
  [job('web', 'start'), { status: 2, code: 1, reason: 'too slow' }, 'start of web failed with 1 (error): too slow'],
  [job('web', 'monitor', { expected: 7 }), { status: 0, code: 7 }, 'web does not run here'],
  [job('web', 'monitor', { expected: 7 }), { status: 0, code: 0 }, 'web runs here'],
  [job('web', 'monitor', { expected: 7 }), { status: 7, code: 5 }, 'monitor of web failed with 5 (not installed)'],
  [job('web', 'monitor', watch), { status: 0, code: 7, reason: 'no file' }, 'web does not run any more: no file'],
  [job('web', 'monitor', watch), { status: 0, code: 1 }, 'monitor of web failed with 1 (error)'],
  [job('web', 'monitor', watch), { status: 0, code: 190 }, undefined],
  [job('web', 'monitor', { expected: 7 }), { status: 0, code: 191 }, 'web runs here, promoted'],
  [job('web', 'monitor', watch), { status: 0, code: 0 }, undefined],
  [job('web', 'monitor', watch), { status: 1, code: 1, reason: 'monitor was cancelled' }, undefined],
])('the job %j with the result %j is logged as: %s', (one, how, text) => expect(resultText(one, how)).toBe(text))

test('a node is fenced because it is unseen, or because a stop failed there', () => {
  const [alpha] = clusterIn(cib(trial('web'))).cib.nodes.items as [NodeEntry]
  expect(fencingCause(alpha)).toBe('it is unseen (startup fencing)')
  const failed = withAgentResult(emptyHistory, job('web', 'stop'), rec({ status: 0, code: 1, at: 0 }) as never, true)
  expect(fencingCause(asOnline(alpha, failed))).toBe('web could not be stopped there')
})
