// Written by `npm run gen` from spec/cluster/scenarios/remote-executor.mu. Do not edit.

import { alter } from '../../../src/core/ops.ts'
import { maker } from '../../../src/core/value.ts'
import { nextRing } from '../../cluster/models/scripted.ts'
import { probe } from '../../cluster/models/world.ts'
import type { Ending, Job } from '../../cluster/outcomes.ts'
import type { Direct, Directive, Tenure } from '../../cluster/remote-messages.ts'

/** A satellite that runs resources. The scenarios play its parents and its agents. */

const Tenure$ = maker<Tenure>('ring', 'serial')
const Direct$ = maker<Direct>('kind', 'tenure', 'directive', 'notice', 'call')
const Ending$ = maker<Ending>('status', 'code', 'at', 'reason')

/** spec/cluster/scenarios/remote-executor.mu:12 */
export function session(): Tenure {
  return Tenure$({ ring: nextRing, serial: 2 })
}

/** spec/cluster/scenarios/remote-executor.mu:13 */
export function command(directive: Directive): Direct {
  return Direct$({ kind: 'Direct', tenure: session(), directive, notice: null, call: 'sealed' })
}

/** spec/cluster/scenarios/remote-executor.mu:14 */
export function exitCode(code: number): Ending {
  return Ending$({ status: 0, code, at: 0, reason: '' })
}

/** spec/cluster/scenarios/remote-executor.mu:15 */
export function starting(): Job {
  return alter(probe, { task: 'start', expected: 0 })
}

/** spec/cluster/scenarios/remote-executor.mu:16 */
export function watching(): Job {
  return alter(probe, { interval: 1000, expected: 0 })
}
