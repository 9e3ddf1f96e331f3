import { expect, test } from 'vitest'
import { isShownRunning } from '../../../gen/cluster/models/whole-nodes.ts'
import { outcomesOf, withAgentResult, withPendingOperation } from '../../../gen/cluster/outcomes.ts'
import { List, rec } from '../../../src/core/value.ts'

const agent = { name: 'web', number: null, class: 'ocf', provider: 'heartbeat', type: 'Dummy' }
const jobOf = task =>
  rec({ ...agent, task, interval: 0, timeout: 1000, expected: task === 'monitor' ? 7 : 0, notifies: null })

// An operation without an exit code is pending.
test.each([
  ['monitor=7 asyncmon=1 stop', false],
  ['monitor=7 asyncmon=1 stop=1', false],
  ['monitor=1 stop', false],
  ['monitor=1 stop=1', false],
  ['start=0 stop=0', false],
  ['start=0 asyncmon=1 stop', true],
  ['monitor=0 stop', true],
  ['monitor=1 stop=0 start=0 stop', true],
])('after %s, runsOnce counts the resource: %s', (operations, counts) => {
  let own = rec({ transient: new List([]), failures: new List([]), histories: new List([]) })
  for (const [task, code] of operations.split(' ').map(one => one.split('='))) {
    own = withPendingOperation(own, jobOf(task))
    if (code) own = withAgentResult(own, jobOf(task), rec({ status: 0, code: Number(code), at: 0, reason: '' }), true)
  }
  expect(isShownRunning(outcomesOf(own, jobOf('stop')))).toBe(counts)
})
