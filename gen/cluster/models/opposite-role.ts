// Written by `npm run gen` from spec/cluster/models/opposite-role.mu. Do not edit.

import { alter } from '../../../src/core/ops.ts'
import { maker } from '../../../src/core/value.ts'
import type { Features } from '../../cluster/models/pairwise/features.ts'

/**
 * A site in which the promoted role of `web` needs the ticket, and `replica` needs its absence. Unpromoted instances run beside `replica`.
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

export const restarting: Features = Features$({
  promotion: 'score',
  migration: false,
  notification: false,
  group: false,
  ticket: 'opposite role',
  unfencing: false,
  quorumPolicy: 'stop',
  onFail: 'default',
  failureTimeout: false,
  change: 'restart',
  failing: 'none',
  everywhere: false,
  slowNode: 2,
})

export const migrating: Features = alter(restarting, { migration: true, change: 'none' })
