// Written by `npm run gen` from spec/cluster/models/cleared-failure.mu. Do not edit.

import { maker } from '../../../src/core/value.ts'
import type { Features } from '../../cluster/models/pairwise/features.ts'
import { taskStart } from '../../policy/ocf.ts'

/**
 * A start with `on-fail=stop` fails while its parameters change. The change clears the failure before the resource has stopped.
 */

const Features$ = maker<Features>(
  'promotion',
  'migration',
  'notification',
  'group',
  'ticket',
  'unfencing',
  'quorumPolicy',
  'onFail',
  'failureTimeout',
  'change',
  'failing',
  'everywhere',
  'slowNode',
)

export const corrected: Features = Features$({
  promotion: 'none',
  migration: false,
  notification: false,
  group: false,
  ticket: 'none',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'stop',
  failureTimeout: false,
  change: 'restart',
  failing: taskStart,
  everywhere: false,
  slowNode: 1,
})
